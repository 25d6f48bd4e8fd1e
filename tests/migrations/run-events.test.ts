import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Metrics, RunEvent } from '../../src-enclave/common/schemas/results/run-events.ts';
import { readEvents } from '../../src-enclave/reports/read-events.ts';
import { trainEvents } from '../support/run-events.ts';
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

it('recomputes the macro-F1 of the first release over the labels that occur', async () => {
  const counts = [
    [3, 1, 0],
    [0, 4, 0],
    [0, 0, 0],
  ];
  const metrics = { examples: 8, loss: 1, accuracy: 7 / 8, macroF1: 0.582 };
  const events = await reread(
    trainEvents().map((event) => {
      if (event.kind === 'result') return { ...event, test: metrics };
      return event.kind === 'evaluation'
        ? { ...event, metrics, confusion: { labels: ['a', 'b', 'c'], counts } }
        : event;
    }),
  );
  // 2·3 / (4 + 3) and 2·4 / (4 + 5); their mean.
  expect(events.find(({ kind }) => kind === 'result')).toMatchObject({ test: { macroF1: expect.closeTo(0.873, 3) } });
});

it.each([
  ['pair', 0.5],
  ['generation', undefined],
] as const)('keeps the passes of a %s run of release 0.4.0 only if they counted rows', async (task, passes) => {
  const events = await reread(
    trainEvents(task).map((event) => (event.kind === 'step' ? { ...event, passes: 0.5 } : event)),
  );
  expect(events.find((event) => event.kind === 'step')?.passes).toBe(passes);
});
