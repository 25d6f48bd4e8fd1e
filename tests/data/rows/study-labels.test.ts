// The labels of a hospital's file are those of its study: matched by spelling, mapped where a person says how, refused with both
// lists, and one of them is enough.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadDataset, type TaskDataset } from '../../../src-enclave/data/rows/task-data.ts';
import { withLabels } from '../../../src-enclave/workflows/runs/run-data.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

async function joined(labels: readonly string[], map: Readonly<Record<string, string>> = {}): Promise<TaskDataset> {
  const path = join(temporaryFolder(), 'rows.csv');
  const lines = Array.from({ length: 40 }, (_, row) => `question ${row},answer ${row},${labels[row % labels.length]}`);
  writeFileSync(path, ['first,second,same', ...lines].join('\n'));
  return await loadDataset({
    path,
    task: 'pair',
    text: 'first',
    pair: 'second',
    label: 'same',
    labels: ['false', 'true'],
    split: '80/10/10',
    seed: 1,
    study: { labelOf: new Map(Object.entries(map)), divide: (drawn) => drawn },
  });
}

const trainedOn = ({ examples }: TaskDataset): ReadonlySet<number | null> =>
  new Set(examples.train.map(({ label }) => label));

it('accepts TRUE and FALSE, as a spreadsheet writes them', async () => {
  expect(trainedOn(await joined(['TRUE', 'FALSE']))).toEqual(new Set([0, 1]));
});

it('names the labels of the file and of the study, and how to map them', async () => {
  await expect(joined(['yes', 'no'])).rejects.toMatchObject({
    code: 'label-unknown',
    message: expect.stringMatching(
      /does not use: no, yes\. The study's labels are: false, true\. .* --map "no=…,yes=…"/,
    ),
  });
  expect(trainedOn(await joined(['yes', 'no'], { yes: 'true', no: 'false' }))).toEqual(new Set([0, 1]));
});

it('lets a hospital with only one label take part, with a warning', async () => {
  const data = await joined(['true']);
  expect(trainedOn(data)).toEqual(new Set([1]));
  expect(data.notes.map(({ message }) => message).join(' ')).toMatch(
    /have the label true\. This hospital can still take part/,
  );
});

it('counts the rows that it leaves out', async () => {
  const { notes, rowsDropped } = await joined(['true', 'false', '', 'true']);
  expect(rowsDropped).toMatchObject({ withoutLabel: 10 });
  expect(notes.map(({ message }) => message).join(' ')).toMatch(/10 of 40 rows are left out: .*10 without a label/);
});

it('matches the labels of a registered dataset in the same way', async () => {
  const own = { ...(await joined(['true', 'false'])), labels: ['NO', 'TRUE'] };
  const studyHas = ['true', 'false'];
  expect(() => withLabels(own, studyHas)).toThrow('--map');
  const { labels, examples } = withLabels(own, studyHas, new Map([['no', 'false']]));
  expect(labels).toEqual(studyHas);
  expect(examples.train.map(({ label }) => label)).toEqual(own.examples.train.map(({ label }) => 1 - (label ?? 0)));
});
