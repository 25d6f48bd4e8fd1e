// The card beside a study's adapter: whose rows are in it, and how people were hidden.

import { expect, it } from 'vitest';
import { studyCard } from '../../src-enclave/client/office/study-card.ts';
import type { OfficeRound, OfficeView } from '../../src-enclave/protocol/study/office.ts';
import { noisyStudy } from '../support/study-views.ts';

const roundOf = (loss: number): OfficeRound => ({
  round: 1,
  adapterHash: 'ab',
  hospitals: 1,
  examples: 80,
  loss,
  hasAdapter: true,
  completedAt: '2026-12-22T23:49:13.066Z',
  contributions: [{ hospital: 'ash', examples: 80, loss }],
});

const view: OfficeView = {
  study: 'small',
  state: 'running',
  sentence: '',
  round: 2,
  rounds: 2,
  waitingSince: '',
  deadline: null,
  minimum: 2,
  policy: null,
  trouble: null,
  hospitals: [],
  completed: [],
  refusals: [],
};

it('has no loss where none was told, and says how people were hidden', () => {
  const { terms } = noisyStudy();
  const hiding = { ...terms, recipe: { ...terms.recipe, privacy: { epsilon: 8, delta: 1e-5 } } };
  expect(studyCard(terms, roundOf(0.6676), view)).toContain('| ash | 80 | 0.6676 |');
  const card = studyCard(hiding, roundOf(0), view);
  expect(card).toContain('| ash | 80 | – |');
  expect(card).toContain('Noise hid each person, or each row where nothing says whose it is: ε 8, δ 0.00001');
});

it('names a hospital whose rows were in an earlier round only, and nobody of a later one', () => {
  const alsoWith = (round: number, hospital: string): OfficeRound => {
    const { contributions, ...rest } = roundOf(0.5);
    return { ...rest, round, contributions: [...contributions, { hospital, examples: 12, loss: 0.7 }] };
  };
  const second = { ...roundOf(0.4), round: 2 };
  const card = studyCard(noisyStudy().terms, second, {
    ...view,
    completed: [alsoWith(1, 'birch'), second, alsoWith(3, 'cedar')],
  });
  expect(card).toContain('| ash | 80 | 0.4000 | all |\n| birch | 12 | 0.7000 | 1 |\n\n');
});
