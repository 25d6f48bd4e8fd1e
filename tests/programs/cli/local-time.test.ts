// The terminal shows times in this computer's time zone. With --json, they stay in ISO 8601.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import { openAuditChain } from '../../../src-enclave/security/ledger/audit-chain.ts';
import { statusFileName, statusFileText } from '../../../src-enclave/common/ipc/status-file.ts';
import { localDate, localTime, withLocalTimes } from '../../../src-enclave/reports/local-time.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fakeContext } from './support/fake-context.ts';

// The moment is given in local time, so the expected text is the same in every time zone.
const moment = new Date(2026, 0, 14, 14, 30, 3);
const iso = moment.toISOString();
const local = '14 Jan 2026, 14:30:03';

async function printedTimes(...args: readonly string[]) {
  const [human, json] = [fakeContext(), fakeContext()];
  expect([await runProgram(args, human), await runProgram([...args, '--json'], json)]).toEqual([0, 0]);
  const timesIn = (text: string) => ({ local: text.includes(local), iso: /\d{4}-\d\d-\d\dT/.test(text) });
  return { human: timesIn(human.stdout.text), json: timesIn(json.stdout.text) };
}

const localUnlessJson = { human: { local: true, iso: false }, json: { local: false, iso: true } };

it('formats ISO times and milliseconds, and leaves other text unchanged', () => {
  expect([localTime(iso), localTime(moment.getTime()), localDate(iso)]).toEqual([local, local, '14 Jan 2026']);
  expect([localTime('never'), localDate('never')]).toEqual(['never', 'never']);
  expect(withLocalTimes(`From ${iso} to ${iso}.`)).toBe(`From ${local} to ${local}.`);
});

it('cloister status prints local times, and ISO times with --json', async () => {
  const folder = temporaryFolder();
  const status = { role: 'server', sentence: `Waiting for ash since ${iso}.`, isFinished: false } as const;
  writeFileSync(join(folder, statusFileName), statusFileText(process.pid, moment, status));
  expect(await printedTimes('status', folder)).toEqual(localUnlessJson);
});

it('cloister audit show prints local times, and ISO times with --json', async () => {
  const folder = join(temporaryFolder(), 'ledger');
  const chain = await openAuditChain(folder, { nowMs: () => moment.getTime() });
  await chain.close();
  expect(await printedTimes('audit', 'show', '--state', folder)).toEqual(localUnlessJson);
});
