// Checks that repeat read only new entries, and must still notice a change to an old one.

import { readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openAuditChain } from '../../../src-enclave/security/ledger/audit-chain.ts';
import { openAuditLog } from '../../../src-enclave/security/ledger/audit-log.ts';
import { listSegments, segmentPath } from '../../../src-enclave/security/ledger/segments.ts';
import { setPrivacyBudget, spendPrivacy } from '../../../src-enclave/data/registry/privacy-account.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

async function longLog() {
  const folder = temporaryFolder();
  const chain = await openAuditChain(folder, { nowMs: Date.now, segmentBytes: 4096 });
  for (let run = 0; run < 40; run++)
    await chain.append({
      action: 'run.started',
      role: 'system',
      outcome: 'done',
      object: { kind: 'run', id: `run-${run}` },
    });
  await chain.close();
  expect((await listSegments(folder)).length).toBeGreaterThan(3);
  utimesSync(segmentPath(folder, 1), 1000, 1000);
  const log = openAuditLog(folder, Date.now);
  return {
    folder,
    history: async () => await log.use(async (open) => await open.history()),
    check: async () => await spendPrivacy(log, { dataset: 'letters', run: 'pilot' }, null),
  };
}

it('parses no entry twice, and sees a budget that another program sets', async () => {
  const { folder, history, check } = await longLog();
  const before = await history();
  await check();
  await setPrivacyBudget(openAuditLog(folder, Date.now), 'letters', { epsilon: 3, delta: 1e-5 });
  await expect(check()).rejects.toMatchObject({ code: 'not-permitted' });
  expect(before).toHaveLength(40);
  expect((await history()).filter((entry) => !before.includes(entry))).toMatchObject([
    { event: { action: 'privacy.limited' } },
  ]);
});

const edit = (change: (text: string) => string) => (folder: string) => {
  const file = segmentPath(folder, 1);
  writeFileSync(file, change(readFileSync(file, 'utf8')));
  utimesSync(file, 1000, 1000);
};

it.each([
  ['an edit that keeps the size and modification time', edit((text) => text.replace('run-1', 'run-7'))],
  ['a removed line', edit((text) => text.replace(/.*run-1".*\n/, ''))],
  ['a shortened file', edit((text) => text.replace(/.*\n$/, ''))],
  ['a removed file', (folder: string) => rmSync(segmentPath(folder, 2))],
])('refuses after %s in a part that it has already read', async (_, damage) => {
  const { folder, check } = await longLog();
  // A minute later, unchanged files are no longer opened.
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 60_000 });
  onTestFinished(() => void vi.useRealTimers());
  await check();
  damage(folder);
  await expect(check()).rejects.toMatchObject({ code: 'run-invalid' });
});

it('returns an empty history after the log was deleted', async () => {
  const { folder, history } = await longLog();
  await history();
  rmSync(folder, { recursive: true });
  expect(await history()).toEqual([]);
});
