// A review of entities starts from the predicted ones, except in the test set.

import { expect, it } from 'vitest';
import { growingDataset, letters } from '../../support/growing-dataset.ts';
import { predictAll } from '../../support/predicted-table.ts';

const drugAt = (start: number) => [{ start, end: start + 4, label: 'drug' }];

it.each([
  ['with its stored offsets', drugAt(23), drugAt(23)],
  ['from the words that release 0.4.0 stored', undefined, drugAt(12)],
])('suggests a predicted entity %s', async (_, stored, expected) => {
  const rows = letters(0, 20, { ward: JSON.stringify(drugAt(0)) }).map((row) => ({
    ...row,
    note: `iron ${row['note']}`,
  }));
  const site = await growingDataset({ task: 'spans', rows });
  const added = letters(20, 40).map((row) => ({ ...row, note: `environment iron, then iron ${row['note']}` }));
  await site.add(added, { columns: ['note_id', 'patient', 'note'] });
  await predictAll(site.data, 'drug: iron', stored);
  const open = (await site.rows()).slice(20);
  expect(new Set(open.map(({ part }) => part))).toEqual(new Set(['train', 'test']));
  for (const { row, part } of open) {
    const { reasons } = await site.labels.text({ dataset: 'letters', row });
    expect(reasons.spans).toEqual(part === 'test' ? undefined : expected);
  }
});
