// The calls behind the review view and the table's filters: what they select, what they reveal, and what an undo takes back.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { expect, it } from 'vitest';
import { type LabelFilter, noLabelFilter } from '../../../src-enclave/common/schemas/datasets/label-review.ts';
import { growingDataset, letters } from '../../support/growing-dataset.ts';
import { predictEach } from '../../support/predicted-table.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const dataset = 'letters';
const by = 'Dr Ash';
const north = { at: 0, value: 'north' };
const probabilityOf = (text: string): number => 0.6 + Number(/day (\d+)/.exec(text)?.[1] ?? 0) / 200;

/** Has 30 labelled letters, and 40 added ones whose probability grows with their position. */
async function predictedSite() {
  const site = await growingDataset();
  const added = letters(30, 70).map((row, at) => ({ ...row, note: `${row['note']} Seen on day ${at}` }));
  await site.add(added, { columns: ['note_id', 'patient', 'note'] });
  await predictEach(site.data, (text) => {
    const probability = probabilityOf(text);
    const isNorth = text.startsWith('left');
    return {
      values: [{ value: isNorth ? 'north' : 'south', probability }],
      probabilities: isNorth ? [probability, 1 - probability] : [1 - probability, probability],
      passage: { field: 'first', start: 0, end: 4, textLength: text.length },
      notes: ['wording'],
    };
  });
  const rows = (await site.rows()).slice(30);
  return {
    ...site,
    open: rows.filter(({ part }) => part === 'train').map(({ row }) => row),
    blind: rows.filter(({ part }) => part === 'test').map(({ row }) => row),
    queue: async (filter: Partial<LabelFilter>) =>
      await site.labels.queue({ dataset, filter: { ...noLabelFilter, ...filter } }),
  };
}

it('filters on predictions and sorts by probability, without revealing a blind row', async () => {
  const { labels, open, blind, queue } = await predictedSite();
  const predictedNorth = open.filter((row) => row % 2 === 1);
  expect(await queue({ isToReview: true, predicted: north, order: 'highest' })).toEqual(predictedNorth.toReversed());
  expect(await queue({ isToReview: true, order: 'lowest' })).toEqual([...open, ...blind]);
  expect(await queue({ isToReview: true })).toEqual([...blind, ...open]);
  expect(await queue({ predicted: 'hidden' })).toEqual(blind);
  const page = await labels.page({ dataset, filter: { ...noLabelFilter, isToReview: true }, page: 0 });
  expect(page.hidden).toBe(blind.length);
  expect(page.rows[0]).toMatchObject({ status: 'sample', predicted: null, probability: null, notes: [] });
  expect(page.rows.at(-1)).toMatchObject({ probability: expect.any(Number), notes: ['wording'] });
});

it('finds letters by separate words, by a quoted phrase, by their file and by their patient’s ID', async () => {
  const { queue } = await predictedSite();
  expect(await queue({ search: '"day 12"  SEEN' })).toEqual([42]);
  expect(await queue({ search: '"seen day"' })).toEqual([]);
  expect(await queue({ search: 'day seen' })).toHaveLength(40);
  expect(await queue({ file: 2 })).toEqual(await queue({ search: 'day seen' }));
  expect(await queue({ search: ' 007 ' })).toEqual(expect.arrayContaining([6, 46]));
});

it('gives the reasons for a prediction, and those of a test row only while it has a value', async () => {
  const { labels, open, blind } = await predictedSite();
  const [row = 0] = blind;
  const { reasons, first } = await labels.text({ dataset, row: open.find((one) => one % 2 === 0) ?? 0 });
  expect(reasons).toMatchObject({ passages: [{ start: 0, end: 4 }], notes: ['wording'] });
  expect(reasons.probabilities?.[0]).toEqual({ label: 'south', probability: probabilityOf(first) });
  const hidden = await labels.text({ dataset, row });
  expect([hidden.predicted, hidden.reasons]).toEqual([null, { notes: [] }]);
  await labels.correct({ dataset, row, by, value: { labels: [0] } });
  expect((await labels.text({ dataset, row })).predicted).not.toBeNull();
  await labels.undo({ dataset, row });
  expect(await labels.text({ dataset, row })).toEqual(hidden);
});

it('exports no prediction of a random check before it has a value', async () => {
  const { labels, blind } = await predictedSite();
  const [checked = 0, unchecked = 0] = blind;
  await labels.correct({ dataset, row: checked, by, value: { labels: [0] } });
  const folder = temporaryFolder();
  const { fileName } = await labels.export({ dataset, folder, format: 'csv', language: 'en', includesText: true });
  const lines = parse<Record<string, string>>(readFileSync(join(folder, fileName)), { bom: true, columns: true });
  const empty = { label: '', 'label (prediction)': '', 'p(north)': '', passage: '' };
  expect(lines[unchecked]).toMatchObject({ ...empty, status: 'random check', note: expect.stringContaining('hidden') });
  expect(lines[checked]?.['label (prediction)']).toMatch(/north|south/);
});

const span = (start: number, end: number) => [{ start, end, label: 'side' }];

it.each([
  ['classification', {}, { labels: [0] }, { labels: [1] }],
  ['multi-label', {}, { labels: [] }, { labels: [0, 1] }],
  ['spans', { ward: JSON.stringify(span(0, 4)) }, [], span(5, 8)],
  ['generation', {}, 'Rest.', 'Walk.'],
  ['fields', {}, { entries: [{ name: 'ward', entry: '' }] }, { entries: [{ name: 'ward', entry: 'north' }] }],
] as const)('takes back corrections one by one in the task %s', async (task, change, first, second) => {
  const rows = letters(0, 30, change).map((row) => ({ ...row, note: `left hip ${row['note']}` }));
  const { labels } = await growingDataset({ task, rows });
  const read = async () => await labels.text({ dataset, row: 0 });
  const states = [await read()];
  for (const value of [first, second]) {
    await labels.correct({ dataset, row: 0, by, value: JSON.parse(JSON.stringify(value)) });
    states.push(await read());
    expect(states.at(-1)?.human).not.toEqual(states.at(-2)?.human);
  }
  for (const state of states.slice(0, 2).toReversed()) {
    expect(await labels.undo({ dataset, row: 0 })).toBe(true);
    expect(await read()).toEqual(state);
  }
  expect(await labels.undo({ dataset, row: 0 })).toBe(false);
});

it('undoes nothing after a withdrawal, so that no value of that patient returns', async () => {
  const site = await growingDataset();
  for (const label of [0, 1]) await site.labels.correct({ dataset, row: 0, by, value: { labels: [label] } });
  await site.withdraw('001');
  expect(await site.labels.undo({ dataset, row: 0 })).toBe(false);
});
