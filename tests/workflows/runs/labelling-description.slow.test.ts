import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { describedLabel, Description } from '../../../src-enclave/workflows/runs/labelling/description.ts';
import { ActiveLearner } from '../../../src-enclave/workflows/runs/labelling/follower.ts';
import { maxKeywordMatches, maxRandomCandidates } from '../../../src-enclave/workflows/runs/labelling/ranking.ts';
import { openTextReader } from '../../../src-enclave/workflows/runs/labelling/text-reader.ts';
import { modelsInTest } from '../../support/steward.ts';

const options = { labels: ['yes', 'no'], isMultiLabel: false, proposes: true, onChanged: () => {} };
const rowOf = (first: string, row: number) => ({ row, first, second: null, part: 'train' as const });

it('counts the texts that affirm each phrase, and those that only deny it', () => {
  const description = new Description('effusion, hydrothorax');
  for (const text of ['An effusion.', 'No effusion.', 'No effusion, but a hydrothorax.', 'Well.'])
    description.search([text]);
  expect(description.summary).toEqual({
    searched: 4,
    found: 2,
    denied: 1,
    phrases: [
      { phrase: 'effusion', found: 1, denied: 2 },
      { phrase: 'hydrothorax', found: 1, denied: 0 },
    ],
  });
});

it('highlights the sentence with the words in either text of a pair, and nothing without them', () => {
  const description = new Description('effusion');
  const evidence = description.evidenceIn({ source: ['Well.', 'A cough. No effusion at 2.5 cm. Home.'] });
  expect(evidence).toEqual({ text: 'second', start: 9, end: 31, status: 'denied', phrase: 'effusion' });
  expect(description.evidenceIn({ source: ['Well.'] })).toBeNull();
});

it('finds and highlights a passage in other words with the built-in model', async () => {
  const filler = 'The wound healed well. She walked with a frame and took her usual tablets. '.repeat(8);
  const passage = 'She suffered a myocardial infarction.';
  const pool = [filler, `${filler}${passage} ${filler}`, `${filler}He broke his wrist.`].map(rowOf);
  const openReader = async () =>
    await openTextReader({ cores: 1, storeRoot: join(tmpdir(), 'no-models') }, 'minilm-notes');
  const learner = new ActiveLearner({ ...options, pool, answered: new Set(), openReader });
  onTestFinished(async () => await learner.end());
  learner.describe('heart attack');
  await learner.settled();
  const best = expectDefined(pool[learner.ranking.bestMatches()[0] ?? -1], 'row');
  const evidence = learner.ranking.evidenceIn(best);
  expect([evidence?.status, best.first.slice(evidence?.start, evidence?.end)]).toEqual(['similar', passage]);
});

it('searches the rows outside the pool, holds a bounded number of them, and takes none from the test set', async () => {
  const all = Array.from({ length: 7000 }, (_, row) => {
    const text = row === 5000 || row === 5001 ? 'pleural effusion' : row >= 2500 ? 'no pleural effusion' : 'well';
    return { ...rowOf(text, row), part: row === 5000 ? ('test' as const) : ('train' as const) };
  });
  const allRows = async function* () {
    yield* await Promise.resolve(all);
  };
  const pool = all.slice(0, 2500);
  const learner = new ActiveLearner({ ...options, ...modelsInTest, pool, allRows, answered: new Set() });
  learner.describe('pleural effusion');
  await learner.settled();
  const bound = maxKeywordMatches + maxRandomCandidates;
  expect(learner.next()).toMatchObject({ next: { row: 5001 }, isProposed: true });
  expect(learner.progress()).toEqual({ read: bound, candidates: bound, isDone: true });
  expect(learner.ranking.rows.has(5000)).toBe(false);
  expect(learner.ranking.search?.description.summary).toMatchObject({ searched: 6999, found: 1, denied: 4498 });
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

it('proposes matches and other rows in turn, and lets their labels overrule a misleading phrase', async () => {
  const texts = ['An ulcer.', 'A sore.', 'Well.'];
  const pool = Array.from({ length: 60 }, (_, row) => rowOf(texts[row % 3] ?? '', row));
  const given = new Map<number, readonly number[]>();
  const learner = new ActiveLearner({ ...options, ...modelsInTest, pool, answered: given });
  learner.describe('ulcer, sore');
  await learner.settled();
  const oddsOf = (row: number) =>
    learner.ranking.models.described?.oddsOf(expectDefined(learner.ranking.texts.get(row), 'text'));
  expect([0, 1, 2].map((row) => Math.sign(oddsOf(row) ?? 0))).toEqual([1, 1, -1]);
  while (given.size < 10) {
    const { next } = expectDefined(learner.next() ?? undefined, 'row');
    given.set(next.row, [next.first === 'An ulcer.' ? 0 : 1]);
    learner.follow(new Map(given));
    await learner.settled();
  }
  expect(new Set([...given.values()].flat())).toEqual(new Set([0, 1]));
  expect([0, 1, 2].map((row) => Math.sign(oddsOf(row) ?? 0))).toEqual([1, -1, -1]);
});
