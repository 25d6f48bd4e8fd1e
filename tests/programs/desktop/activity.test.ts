// What is done in the app besides datasets, in the audit log.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openAuditLog } from '../../../src-enclave/security/ledger/audit-log.ts';
import { newestEntries } from '../../../src-enclave/programs/desktop/data/audit-reader.ts';
import { withRunLogging, openActivity } from '../../../src-enclave/programs/desktop/activity.ts';
import type { RunEvent } from '../../../src-enclave/common/schemas/results/run-events.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const nowMs = (): number => Date.UTC(2026, 11, 1);
const status = (message: string): RunEvent => ({ kind: 'status', message });

async function* events(hasFailed: boolean): AsyncGenerator<RunEvent, void, undefined> {
  yield status('under way');
  await Promise.resolve();
  if (hasFailed) throw new TypeError('broken');
}

const run = async (hasFailed: boolean, ledger: string, signal = new AbortController().signal): Promise<void> => {
  const followed = withRunLogging(
    events(hasFailed),
    { id: '2026-12-01-0900-ab12', isResumed: false, signal },
    openActivity(ledger, nowMs),
  );
  for await (const event of followed) expect(event.kind).toBe('status');
};

it('does not create an audit log for a run if there is none', async () => {
  const ledger = join(temporaryFolder(), 'ledger');
  await run(false, ledger);
  expect(existsSync(ledger)).toBe(false);
});

it('creates the audit log when the hospital joins a study', async () => {
  const ledger = join(temporaryFolder(), 'ledger');
  const agreed = { study: 'pilot', hashes: { terms: 'a'.repeat(64) } };
  await openActivity(ledger, nowMs)('study.joined', 'study', 'pilot', agreed);
  const entries = await newestEntries(ledger, null, 100);
  expect(entries.flatMap(({ event }) => event ?? [])).toMatchObject([{ action: 'study.joined', ...agreed }]);
});

it('logs the start and the outcome of a run, and rethrows its error', async () => {
  const ledger = join(temporaryFolder(), 'ledger');
  await openAuditLog(ledger, nowMs).append({ action: 'node.set-up', role: 'system', outcome: 'done' });
  await expect(run(true, ledger)).rejects.toThrow('broken');
  await run(false, ledger, AbortSignal.abort());
  const entries = await newestEntries(ledger, null, 100);
  const actions = entries.flatMap(({ event }) =>
    event?.object?.kind === 'run' ? [`${event.action} ${event.outcome}`] : [],
  );
  expect(actions).toEqual(['run.started done', 'run.stopped failed', 'run.started done', 'run.stopped cancelled']);
});
