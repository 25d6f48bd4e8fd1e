// Tests listing a dataset's files and removing one.

import { expect, it } from 'vitest';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { saveForm } from '../../../src-enclave/data/registry/reviewed-forms.ts';
import { changingSite } from '../../support/changing-site.ts';
import {
  type Letter,
  growingDataset,
  labelledInApp,
  letter,
  letterFile,
  letters,
} from '../../support/growing-dataset.ts';
import { maskAll } from '../../support/steward.ts';

const dataset = 'letters';
const amended = (at: number, change: Letter = {}): Letter =>
  letter(at, { note: `${letter(at)['note']} amended`, ...change });
const wrong = [amended(1), letter(2, { ward: 'north' }), ...letters(30, 35)];

it.each([true, false])('reverts a file, and names the models that saw it (recorded: %s)', async (isRecorded) => {
  const site = await changingSite(letterFile(letters(0, 30)));
  const before = await site.rows();
  await expect(site.remove(1)).rejects.toThrow('only file');
  await site.train('before', 'notes');
  await site.add(letterFile(wrong));
  await site.add(letterFile(wrong));
  await site.train('after', 'notes');
  if (!isRecorded) site.data.vault.database.run('delete from dataset_file');
  expect(site.files()).toMatchObject([{ added: 30 }, { number: 2, added: 5, changed: 2, state: 'in-use' }]);
  await expect(site.remove('letters.csv')).rejects.toThrow('Several files');
  await expect(site.remove(3)).rejects.toThrow('no such file');
  expect(await site.remove(2)).toMatchObject({
    leaving: 5,
    reverted: 2,
    runs: ['after'],
    signed: { certificate: { rows: 5 } },
  });
  expect([await site.rows(), await site.versionsWith(letter(30)['note'])]).toEqual([before, []]);
  await expect(site.remove(2)).rejects.toThrow('already been removed');
  expect(await site.add(letterFile([letter(30), letter(36, { note_id: '0031' })]))).toMatchObject({ added: 2 });
  expect(await site.add(letterFile([amended(36, { note_id: '0031' })]))).toMatchObject({
    matchedBy: 'note_id',
    changed: 1,
  });
  await site.train('last', 'notes');
  expect(await site.remove(4)).toMatchObject({ reverted: 1, runs: ['last'], signed: null });
});

it('survives a restore to before the removal, and to before the file', async () => {
  const site = await changingSite(letterFile(letters(0, 30)));
  const before = await site.rows();
  const withoutFile = await site.save('vault');
  await site.add(letterFile(wrong));
  const withFile = await site.save('vault');
  await site.remove(2);
  await site.putBack('vault', withFile);
  expect([(await site.rows()).length, site.files()[1]?.state]).toEqual([30, 'partly-removed']);
  await site.remove(2);
  expect(await site.rows()).toEqual(before);
  await site.putBack('vault', withoutFile);
  await site.add(letterFile(letters(30, 35)));
  expect(await site.rows()).toHaveLength(35);
});

it('takes labelled rows out of training, and restores their labels when the rows are added again', async () => {
  const site = await growingDataset({ fields: labelledInApp });
  const trainedRows = async (): Promise<number> => {
    const { train, test } = (await site.data.datasets.load(dataset, null)).examples;
    return train.length + test.length;
  };
  await site.add(letters(30, 33));
  for (const { row } of await site.rows()) await site.label(row, row % 2);
  await site.train();
  expect(await site.labels.planFileRemoval({ dataset, file: 2 })).toMatchObject({ leavingValues: 3 });
  await site.labels.removeFile({ dataset, file: 2 });
  expect(await trainedRows()).toBe(30);
  await site.add(letters(30, 33));
  expect(await trainedRows()).toBe(33);
});

it('keeps a text in which a person has marked spans, and does not count the rows of a withdrawn patient', async () => {
  const value = [{ start: 0, end: 4, label: 'side' }];
  const ward = JSON.stringify(value);
  const site = await growingDataset({
    task: 'spans',
    rows: letters(0, 30, { ward }),
    answers: { identifiers: { ...maskAll, confirmedReading: true } },
  });
  await site.add([0, 1, 30, 31].map((at) => amended(at, { ward })));
  await site.labels.correct({ dataset, row: 1, by: 'Dr Ash', value });
  await site.withdraw('031');
  expect(await site.labels.planFileRemoval({ dataset, file: 2 })).toMatchObject({
    leaving: 1,
    reverted: 1,
    keptTexts: 1,
  });
  await site.labels.removeFile({ dataset, file: 2 });
  expect((await site.rows()).slice(0, 2).map(({ source }) => source.first)).toEqual([
    letter(0)['note'],
    amended(1)['note'],
  ]);
});

it('drops the labels that only the file had', async () => {
  const site = await growingDataset({ task: 'multi-label', rows: letters(0, 30, { ward: '["b"]' }) });
  await site.add(letters(29, 32, { ward: '["a"]' }));
  await site.labels.removeFile({ dataset, file: 2 });
  await site.label(0, 0);
  expect((await site.train()).card.labels).toEqual(['b']);
});

it('reverts single fields of a form, and keeps a reviewed form', async () => {
  const columns = { patient: 'person', note: 'text', ward: 'answer', pulse: 'answer' } as const;
  const site = await growingDataset({ task: 'fields', rows: letters(0, 30, { pulse: '60' }), fields: { columns } });
  await site.add([0, 2, 30].map((at) => letter(at, { ward: 'north', pulse: '70' })));
  await saveForm(
    site.data,
    { dataset, version: 2, row: 2, by: 'Dr Ash', entries: [{ name: 'pulse', entry: '90' }] },
    Date.now(),
  );
  await site.train();
  await site.add([letter(0, { ward: '', pulse: '80' })]);
  await site.labels.removeFile({ dataset, file: 2 });
  expect((await site.rows()).slice(0, 3).map(({ human }) => human)).toEqual([
    ['south', 80],
    ['north', 60],
    ['north', 90],
  ]);
  expect(await site.rows(2)).toHaveLength(30);
});

it.each([0, 1, 2])('keeps just the values of remaining files and users, in any order (seed %i)', async (seed) => {
  const random = createRandom(seed, 'remove-file');
  const site = await growingDataset();
  const files = new Map([[1, letters(0, 30)]]);
  const entered = new Set<string | null | undefined>();
  for (let step = 0; step < 14; step++) {
    const [file = 1] = random.shuffle([...files.keys()]);
    if (files.size > 1 && random.integer(5) < 2) {
      await site.labels.removeFile({ dataset, file });
      files.delete(file);
    } else {
      const from = 20 + random.integer(15);
      const rows = Array.from({ length: 8 }, (_, at) =>
        (random.integer(3) ? letter : amended)(from + at, { ward: ['north', 'south', ''][random.integer(3)] ?? '' }),
      );
      await site.add(rows, { replacesTexts: true });
      files.set((await site.labels.files({ dataset })).length, rows);
    }
    const expected = new Map<string | null | undefined, (string | undefined)[]>();
    for (const { note_id: id, note, ward } of [...files.values()].flat())
      expected.set(id, [note, ward || expected.get(id)?.[1]]);
    const rows = await site.rows();
    expect(rows).toHaveLength(expected.size);
    for (const id of entered) if (!expected.has(id)) entered.delete(id);
    for (const { id, source, human, by } of rows) {
      const [note, ward] = expected.get(id) ?? [];
      expect([source.first, human?.[0]], `${id} in step ${step}`).toEqual([
        note,
        entered.has(id) || by ? 'north' : ward,
      ]);
    }
    for (const { row, id } of random.shuffle(rows.filter(({ human }) => human?.[0] !== 'north')).slice(0, 1)) {
      await site.label(row, 0);
      entered.add(id);
    }
  }
});
