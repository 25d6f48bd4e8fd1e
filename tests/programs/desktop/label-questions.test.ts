// The questions about labels that a person answers: on the terminal during an import, and in the app before a hospital agrees to a study.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { askLabelValues } from '../../../src-enclave/programs/cli/data/import-label-prompts.ts';
import { createStudyService } from '../../../src-enclave/programs/desktop/studies/study-service.ts';
import { makeStudyOnDisk, smallRecipe } from '../../support/federation/study-on-disk.ts';
import { emptyRecords } from '../../support/local-records.ts';
import { modelsInTest, openStewardData, questionAnswers } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { simulatedBook } from '../../../src-enclave/data/registry/member-book.ts';

const unused = async () => await Promise.reject(new TypeError('this test does not use it'));

it('asks on the terminal until each value of columns coded 1/2 has a meaning', async () => {
  const folder = temporaryFolder();
  const path = join(folder, 'notes.csv');
  const lines = Array.from(
    { length: 12 },
    (_, row) => `The patient in bed ${row}.,${row < 3 ? 2 : 1},${row < 5 ? 2 : 1}`,
  );
  writeFileSync(path, ['text,fever,cough', ...lines].join('\n'));
  const data = await openStewardData(folder);
  try {
    const { id } = await data.imports.begin(path);
    await data.imports.answer(id, 'task', { ...questionAnswers().task, task: 'multi-label' });
    await data.imports.answer(id, 'fields', { columns: { text: 'text', fever: 'answer', cough: 'answer' } });
    await data.imports.answer(id, 'minimise', {});
    const asked: string[] = [];
    const replies = ['', 'yes', 'no'];
    const select = async (message: string) => await Promise.resolve(replies[asked.push(message) - 1] ?? '');
    const { signal } = new AbortController();
    const view = await askLabelValues(
      await data.imports.work(id),
      {
        ...modelsInTest,
        data,
        signal,
        say: () => {},
        onProgress: () => {},
        openDetector: unused,
        withConsent: (answers) => answers,
        suggested: ({ suggestions }) => suggestions,
        given: {},
        study: null,
        nowMs: Date.now,
      },
      { select, confirm: async () => await Promise.resolve(true), input: unused, secret: unused },
    );
    expect(asked.slice(1)).toEqual([
      'What does “2” mean in fever (3), cough (5)?',
      'What does “1” mean in fever (9), cough (7)?',
    ]);
    expect(view.facts.reading?.labels).toEqual([
      { label: 'cough', rows: 5 },
      { label: 'fever', rows: 3 },
    ]);
  } finally {
    data.close();
  }
});

it('does not let a hospital agree in the app until it has decided on codes that lack the study’s dots', async () => {
  const recipe = { ...smallRecipe, task: 'multi-label' as const, labels: ['E11.9', 'I10', 'J45.9'] };
  const { folder, invite } = await makeStudyOnDisk(temporaryFolder(), { hospitals: ['ash', 'cedar'], recipe });
  const invitation = join(folder, 'cedar.cloister-study');
  writeFileSync(invitation, invite('cedar', 'ws://127.0.0.1:1', new Date('2099-01-01')));
  const { handlers } = createStudyService({
    dataRoot: temporaryFolder(),
    openDataset: unused,
    folderKey: async () => null,
    padFolder: unused,
    storedBook: () => simulatedBook(temporaryFolder(), 'ash'),
    records: emptyRecords(),
    nowMs: () => 0,
  });
  const { id, termsHash } = await handlers.open({ path: invitation });
  const path = join(import.meta.dirname, '../../fixtures/label-forms/cedar.csv');
  const columns = { text: 'text', pair: null, label: 'codes', answer: null };
  expect(await handlers.labels({ id, path, columns })).toEqual({ labels: ['E119', 'I10', 'J459'], others: 0 });
  const agree = async (labelMap: Record<string, string>) =>
    await handlers.agree({ id, termsHash, data: { path, isOwned: false, columns }, labelMap, padBook: null });
  await expect(agree({ E119: 'E11.9' })).rejects.toMatchObject({
    code: 'label-unknown',
    message: expect.stringContaining('J459=J45.9'),
  });
  expect(await agree({ E119: 'E11.9', J459: '' })).toMatchObject({ agreement: { trainRows: 40 } });
});
