import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Metrics, RunEvent } from '../../src-enclave/common/schemas/results/run-events.ts';
import { readEvents } from '../../src-enclave/reports/read-events.ts';
import { rareFindingEvents } from '../support/screens/finding-scenarios.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

async function reread(events: readonly RunEvent[]): Promise<readonly RunEvent[]> {
  const file = join(temporaryFolder(), 'metrics.jsonl');
  writeFileSync(file, events.map((event) => `${JSON.stringify(event)}\n`).join(''));
  return await readEvents(file);
}

const bare = ({ examples, loss, accuracy }: Metrics): Metrics => ({ examples, loss, accuracy });

it('derives the metrics of the positive label for a run that stored only confusion matrices', async () => {
  const events = await reread(
    rareFindingEvents().map((event) => {
      if (event.kind === 'evaluation') return { ...event, metrics: bare(event.metrics) };
      return event.kind === 'result' && event.federated ? { ...event, federated: bare(event.federated) } : event;
    }),
  );
  const finding = { label: 'yes', cases: 36, found: 29, others: 264, falseAlarms: 4 };
  const test = events.findLast(
    (event) => event.kind === 'evaluation' && event.setting === 'federated' && event.hospital === null,
  );
  expect(test).toMatchObject({ split: 'test', metrics: { finding } });
  expect(events.find(({ kind }) => kind === 'result')).toMatchObject({ federated: { finding, commonest: 264 / 300 } });
});
