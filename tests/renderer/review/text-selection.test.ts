import { expect, it } from 'vitest';
import type { TextPlace } from '../../../src-enclave/common/schemas/datasets/dataset-table.ts';
import {
  markedParts,
  moveSelection,
  wholeWords,
  type Move,
} from '../../../src-renderer/features/review/text-selection.ts';

const texts = { first: 'Frau Müller takes iron.\nHER2+ tumour, 2.5 cm. 肺炎', second: 'Second text' };
const wordsAt = (place: TextPlace | null): string | undefined =>
  place ? texts[place.field].slice(place.start, place.end) : undefined;

it.each<[readonly Move[], string]>([
  [[], 'Frau'],
  [['previous', 'shrink', 'previous-sentence'], 'Frau'],
  [['next', 'extend', 'extend', 'shrink'], 'Müller takes'],
  [['extend', 'next'], 'takes'],
  [['next-sentence'], 'HER2'],
  [['next-sentence', 'next-sentence'], '肺'],
  [['next-sentence', 'next-sentence', 'extend', 'extend'], '肺炎'],
  [['next-sentence', 'next-sentence', 'next-sentence', 'next', 'next'], 'text'],
  [['next-sentence', 'next', 'previous-sentence'], 'HER2'],
])('the moves %j select "%s"', (moves, words) => {
  const start = moveSelection(texts, null, 'next');
  expect(wordsAt(moves.reduce((place, move) => moveSelection(texts, place, move), start))).toBe(words);
});

it.each([
  ['ller tak', 'Müller takes'],
  [' takes ', 'takes'],
  ['ER2+ ', 'HER2+'],
  ['.\n', undefined],
])('extends the dragged "%s" to "%s"', (dragged, words) => {
  const start = texts.first.indexOf(dragged);
  expect(wordsAt(wholeWords(texts, { field: 'first', start, end: start + dragged.length }))).toBe(words);
});

it('splits a text at overlapping marks without losing any of it', () => {
  const site = { start: 2, end: 10 };
  const side = { start: 2, end: 6 };
  expect(markedParts('a left hip.', [site, side]).map(({ text, marks }) => [text, marks])).toEqual([
    ['a ', []],
    ['left', [site, side]],
    [' hip', [site]],
    ['.', []],
  ]);
});
