// Rows that were withdrawn are erased, also when the process ended before it had done so.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { withdraw } from '../../../src-enclave/data/registry/withdrawal.ts';
import { importFile, openStewardData, pilotApproval, pilotStudy, questionAnswers } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('completes at the next start an erasure that a killed process had already certified', async () => {
  const folder = temporaryFolder();
  const home = join(folder, 'home');
  const source = join(folder, 'questions.csv');
  const rows = Array.from({ length: 40 }, (_, row) => `${row},ask ${row * 7919},answer ${row * 104729},${row % 2}`);
  writeFileSync(source, ['pid,chq,faq,entails', ...rows].join('\n'));
  const data = await openStewardData(home);
  data.records.add(pilotStudy, Date.now());
  data.records.add(pilotApproval, Date.now());
  const { contentSha256 } = await importFile(data, source, questionAnswers());
  vi.spyOn(data.vault.content, 'remove').mockRejectedValueOnce(new Error('killed'));
  const request = { scope: 'dataset', dataset: 'questions' } as const;
  const withdrawing = data.log.use(
    async (log) => await withdraw(request, { ...data, log, hospital: 'Northern General', nowMs: () => Date.now() }),
  );
  await expect(withdrawing).rejects.toThrow('killed');
  expect(data.vault.content.has(contentSha256)).toBe(true);
  data.close();
  const again = await openStewardData(home);
  expect(again.vault.content.has(contentSha256)).toBe(false);
  expect(again.datasets.version('questions', null).state).toBe('removed');
  again.close();
});
