import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { describedLabel, fitBlend } from '../../../src-enclave/workflows/runs/labelling/blend.ts';
import { Description, weighKeywords } from '../../../src-enclave/workflows/runs/labelling/description.ts';
import { ActiveLearner } from '../../../src-enclave/workflows/runs/labelling/follower.ts';
import { maxKeywordMatches, maxRandomCandidates } from '../../../src-enclave/workflows/runs/labelling/ranking.ts';
import { openTextReader, type ReadText } from '../../../src-enclave/workflows/runs/labelling/text-reader.ts';
import { modelsInTest } from '../../support/steward.ts';

const options = { labels: ['yes', 'no'], isMultiLabel: false, proposes: true, onChanged: () => {} };
const rowOf = (first: string, row: number) => ({ row, first, second: null, part: 'train' as const });

it('matches words by their beginning, counts rare ones more, and treats punctuation as text', async () => {
  const share = await weighKeywords('(Pleural) effusion*', [
    ['pleural pain'],
    ['pleural rub'],
    ['an effusion'],
    ['well'],
  ]);
  expect(share(['Bilateral PLEURAL effusions.'])).toBeCloseTo(1);
  expect(share(['an effusion'])).toBeGreaterThan(share(['pleural pain']));
  expect(share(['a subpleural nodule'])).toBe(0);
  expect((await weighKeywords('flu', []))(['fluids'])).toBe(0);
  expect((await weighKeywords('?', []))(['?'])).toBe(0);
});

it('highlights the sentence with the words in either text of a pair, and nothing without them', async () => {
  const description = new Description(await weighKeywords('effusion', []));
  const highlight = description.highlight({ source: ['Well.', 'A cough. No effusion at 2.5 cm. Home.'] });
  expect(highlight).toEqual({ text: 'second', start: 9, end: 31 });
  expect(description.highlight({ source: ['Well.'] })).toBeNull();
});

it('finds and highlights a passage in other words with the built-in model', async () => {
  const filler = 'The wound healed well. She walked with a frame and took her usual tablets. '.repeat(8);
  const passage = 'She suffered a myocardial infarction.';
  const pool = [filler, `${filler}${passage} ${filler}`, `${filler}He broke his wrist.`].map(rowOf);
  const openReader = async () => await openTextReader({ cores: 1, storeRoot: join(tmpdir(), 'no-models') });
  const learner = new ActiveLearner({ ...options, pool, answered: new Set(), openReader });
  onTestFinished(async () => await learner.end());
  learner.describe('heart attack');
  await learner.settled();
  const { next } = expectDefined(learner.next() ?? undefined, 'row');
  const highlight = learner.ranking.highlight(next);
  expect(next.first.slice(highlight?.start, highlight?.end)).toBe(passage);
});

it('searches the rows outside the pool, holds a bounded number of them, and takes none from the test set', async () => {
  const all = Array.from({ length: 6000 }, (_, row) => {
    const text = row === 5000 || row === 5001 ? 'pleural effusion' : row >= 1500 ? 'pleural pain' : 'well';
    return { ...rowOf(text, row), part: row === 5000 ? ('test' as const) : ('train' as const) };
  });
  const allRows = async function* () {
    yield* await Promise.resolve(all);
  };
  const pool = all.slice(0, 1500);
  const learner = new ActiveLearner({ ...options, ...modelsInTest, pool, allRows, answered: new Set() });
  learner.describe('pleural effusion');
  await learner.settled();
  const bound = maxKeywordMatches + maxRandomCandidates;
  expect(learner.next()).toMatchObject({ next: { row: 5001 }, isProposed: true });
  expect(learner.progress()).toEqual({ read: bound, candidates: bound, isDone: true });
  expect(learner.ranking.rows.has(5000)).toBe(false);
  learner.describe(null);
  await learner.settled();
  expect([learner.ranking.rows.size, learner.ranking.texts.size]).toEqual([pool.length, maxRandomCandidates]);
  expect(learner.next()).toMatchObject({ next: { row: 0 }, isProposed: false });
});

it.each([
  ['effusion', ['no', 'yes'], false, 1],
  ['no appetite', ['ja', 'nein'], false, 0],
  ['a fall at home', ['delirium', 'fall', 'ulcer'], true, 1],
  ['fallopian tube', ['delirium', 'fall'], true, null],
  ['confusion', ['delirium'], true, 0],
  ['cancer', ['mild', 'severe'], false, null],
] as const)('relates "%s" to one of %j', (description, labels, isMultiLabel, label) => {
  expect(describedLabel(description, labels, isMultiLabel)).toBe(label);
});

const scored = (score: number): ReadText => ({ vectors: Float32Array.of(score), source: [] });

it('lets the labels take over gradually, and sooner if they contradict the description', () => {
  /** Returns what one unit of the description's score is worth in the model's log-odds. */
  const worth = (count: number, isRelated: boolean): number => {
    const labelled = Array.from({ length: count }, (_, row) => ({
      ...scored((row % 7) + (isRelated && row % 2 === 0 ? 4 : 0)),
      labels: [row % 2],
    }));
    const blend = fitBlend(({ vectors }) => vectors[0] ?? 0, 0, labelled);
    return blend(scored(1), [0, 0]) / blend(scored(0), [1, 0]);
  };
  expect(worth(14, true)).toBeGreaterThan(2);
  expect(worth(56, true)).toBeLessThan(1);
  expect(worth(560, true)).toBeLessThan(0.1);
  expect(Math.abs(worth(56, false))).toBeLessThan(0.05);
});
