// The ethics section of the report for a journal, from this computer's records.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { termsHash } from '../../../src-enclave/security/channel/invitation.ts';
import { DataVault } from '../../../src-enclave/programs/desktop/data/data-vault.ts';
import { approvalsOf } from '../../../src-enclave/programs/desktop/papers/approvals.ts';
import { paperHandlers } from '../../../src-enclave/programs/desktop/papers/paper-service.ts';
import { datasetAccess } from '../../../src-enclave/data/registry/dataset-access.ts';
import { officeSourceFile, officeSourceSchema } from '../../../src-enclave/reports/journal/facts-of-study.ts';
import { noKeystore } from '../../../src-enclave/security/storage/keystore.ts';
import { officeSource } from '../../support/screens/paper-samples.ts';
import {
  importFile,
  passphrase,
  pilotApproval,
  pilotStudy,
  prepareStore,
  questionAnswers,
} from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('states the approval under which the rows were used, and no other', async () => {
  const [dataRoot, path, source] = [temporaryFolder(), temporaryFolder(), officeSourceSchema.parse(officeSource())];
  prepareStore(dataRoot);
  writeFileSync(join(path, officeSourceFile), JSON.stringify(source));
  const vault = new DataVault({ dataRoot, keystore: noKeystore, nowMs: Date.now, onChanged() {} });
  onTestFinished(() => vault.close());
  const unused = { record: () => expect.unreachable() };
  const papers = paperHandlers({ dataRoot, runs: unused, studies: unused, hospital: { vault } });
  const ethics = async (): Promise<string> =>
    (await papers.get({ of: 'office', path, language: 'en' })).sections
      .flatMap(({ parts }) => parts.flatMap(({ blocks }) => blocks))
      .map((block) => (block.kind === 'field' && block.field === 'ethics' ? block.generated : ''))
      .join('');
  expect(await ethics()).toContain('Unlock the stored data');

  await vault.unlock(passphrase);
  const [data, terms] = [vault.expectOpen(), { termsHash: termsHash(source.terms) }];
  for (const record of [{ ...pilotStudy, ...terms }, pilotApproval]) data.records.add(record, Date.now());
  const rows = Array.from({ length: 40 }, (_, row) => `p${row},why ${'o'.repeat(row)},so,${row % 2 ? 'yes' : 'no'}`);
  writeFileSync(join(path, 'rows.csv'), ['pid,chq,faq,entails', ...rows].join('\n'));
  await importFile(data, join(path, 'rows.csv'), questionAnswers());
  expect(await ethics()).toBe('');

  for (const kind of ['train', 'join'] as const) {
    const opened = await datasetAccess(data, Date.now)({ dataset: 'questions', study: 'pilot', kind, ...terms });
    await opened.begin({ run: kind, folder: null, isResumed: false });
    await opened.end('done');
  }
  expect(await ethics()).toBe(
    'The use of data from Northern General was approved by Northern Research Ethics Committee (reference NREC 26/0417). Its legal basis was: Public data. [To be completed: the ethics approvals of the other hospitals]',
  );
  expect(approvalsOf(data, { run: 'train' })).toMatchObject([{ number: pilotApproval.number }]);
  expect(approvalsOf(data, { run: 'another' })).toEqual([]);
  expect(approvalsOf(data, { termsHash: '0'.repeat(64) })).toEqual([]);
});
