// A key finds its person as a cell shows it and as it stores it, also in what the first readers made of it.

import { expect, it, onTestFinished } from 'vitest';
import type { ImportAnswers } from '../../../src-enclave/common/schemas/datasets/import-steps.ts';
import { datasetView } from '../../../src-enclave/data/registry/dataset-view.ts';
import { write } from '../readers/reading.ts';
import { shortRows } from '../../support/cli-data.ts';
import { formattedWorkbook, type Cell } from '../../support/formatted-workbook.ts';
import { importFile, openStewardData, questionAnswers } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { withdraw } from '../../support/withdraw.ts';

const header = ['pid', 'chq', 'faq', 'entails'];

async function hospital() {
  const data = await openStewardData(temporaryFolder());
  onTestFinished(() => data.close());
  const add = async (kind: 'xlsx' | 'jsonl', keys: readonly Cell[], change: Partial<ImportAnswers> = {}) => {
    const rows = shortRows(20).map((row, at) => [keys[at] ?? `other-${at}`, ...row.split(',').slice(1)]);
    const lines = rows.map((row) => JSON.stringify(Object.fromEntries(header.map((name, at) => [name, row[at]]))));
    const content = kind === 'xlsx' ? formattedWorkbook([header, ...rows]) : lines.join('\n');
    const answers = questionAnswers({ permission: { when: 'later' }, ...change });
    await importFile(data, write(temporaryFolder(), `data.${kind}`, content), answers);
  };
  return {
    add,
    /** Cards of earlier releases name no version of the readers. */
    age: () => data.vault.database.run(`update dataset_version set card = json_remove(card, '$.source.readers')`, []),
    withdraw: async (...keys: readonly string[]) =>
      await data.log.use(
        async (log) =>
          await withdraw({ scope: 'list', keys, dataset: null }, { ...data, log, hospital: 'North', nowMs: () => 1 }),
      ),
    withdrawn: async () => (await datasetView('questions', data)).consent?.refused,
  };
}

it('finds a patient ID both as Excel displays it and as Excel stores it', async () => {
  const { add, withdraw: take, withdrawn } = await hospital();
  const cells: Cell[] = [
    ['4821', '00000000'],
    ['4822', '00000000'],
    ['12', '"P-"0000'],
    ['13', '"P-"0000'],
    ['48211', 49],
  ];
  await add('xlsx', cells);
  const { signed, unmatched } = await take('00004821', '4822', 'P-0012', '13', '48211');
  expect([signed.certificate.people, signed.certificate.rows, unmatched, await withdrawn()]).toEqual([5, 5, [], 5]);
});

it('finds IDs that an earlier release misread, and keeps those patients out of a new import', async () => {
  const { add, age, withdraw: take, withdrawn } = await hospital();
  await add('xlsx', ['4821', '12', '2031-12-29', '4827361940572619776', '4823']);
  age();
  const { signed, foundAs } = await take('00004821', 'P-0012', '48211', '4827361940572619483', '4823');
  expect(foundAs.map(({ as }) => as)).toEqual(['4821', '12', '2031-12-29', '4827361940572619776']);
  expect([signed.certificate.rows, await withdrawn()]).toEqual([5, 5]);
  await add('xlsx', [
    ['4821', '00000000'],
    ['12', '"P-"0000'],
    ['48211', 49],
    ['4827361940572619483', 0],
    ['4823', '00000000'],
  ]);
  expect(await withdrawn()).toBe(5);
});

it('matches a rounded JSON ID if an earlier release read it, and otherwise only suggests it', async () => {
  const { add, age, withdraw: take } = await hospital();
  await add('jsonl', ['4827361940572620000']);
  expect((await take('4827361940572619483')).unmatched).toMatchObject([{ near: ['4827361940572620000'] }]);
  age();
  expect((await take('4827361940572619483')).signed.certificate).toMatchObject({ people: 1, rows: 1 });
});

it('tells 007 from 7 if both are patients, and otherwise ignores leading zeros', async () => {
  const { add, withdraw: take, withdrawn } = await hospital();
  await add('jsonl', ['007', '7', '0008', '9']);
  const { foundAs } = await take('007', '8', '0009');
  expect(foundAs).toEqual([
    { key: '8', as: '0008' },
    { key: '0009', as: '9' },
  ]);
  expect(await withdrawn()).toBe(3);
});

it('lists a dataset without patient IDs as not searched', async () => {
  const { add, withdraw: take } = await hospital();
  await add('jsonl', ['7'], { fields: { columns: { chq: 'text', faq: 'pair', entails: 'answer' } } });
  expect((await take('7')).signed.certificate).toMatchObject({ people: 0, notSearched: ['questions'] });
});
