// The card beside a study's adapter: whose rows are in it, and how people were hidden.

import { expect, it } from 'vitest';
import { officeCardContent } from '../../../src-enclave/programs/office/study-card.ts';
import type { OfficeRound, OfficeView } from '../../../src-enclave/common/schemas/study/office.ts';
import type { StudyTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import { trainingOfStudy } from '../../../src-enclave/workflows/runs/provenance/trainings.ts';
import { cardOf } from '../../support/model-cards.ts';
import { noisyStudy } from '../../support/screens/study-views.ts';

const studyCard = (agreed: StudyTerms, round: OfficeRound, seen: OfficeView): string =>
  cardOf(officeCardContent(agreed, round, seen), [trainingOfStudy(agreed, null)]);

const { privacy: _privacy, ...plainRecipe } = noisyStudy().terms.recipe;
const terms = { ...noisyStudy().terms, recipe: plainRecipe };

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

it('names the hospitals of a study with differential privacy, but not their numbers of examples', () => {
  const hiding = { ...terms, recipe: { ...terms.recipe, privacy: { epsilon: 8, delta: 1e-5 } } };
  expect(studyCard(terms, roundOf(0.6676), view)).toContain('| ash | 80 | 0.6676 |');
  const card = studyCard(hiding, roundOf(0), view);
  expect(card).toContain('trained on data from: ash.');
  expect(card).not.toMatch(/\b80\b/);
  expect(card).toContain('(ε 8, δ 0.00001), which limits what it reveals about any one person, or any one row where');
});

it('says when the round was completed in readable UTC', () => {
  expect(studyCard(terms, roundOf(0.5), view)).toContain('Completed at 22 Dec 2026, 23:49 UTC');
});

it('names a hospital that contributed only to an earlier round, but none from a later round', () => {
  const alsoWith = (round: number, hospital: string): OfficeRound => {
    const { contributions, ...rest } = roundOf(0.5);
    return { ...rest, round, contributions: [...contributions, { hospital, examples: 12, loss: 0.7 }] };
  };
  const second = { ...roundOf(0.4), round: 2 };
  const card = studyCard(terms, second, {
    ...view,
    completed: [alsoWith(1, 'birch'), second, alsoWith(3, 'cedar')],
  });
  expect(card).toContain('| ash | 80 | 0.4000 | all |\n| birch | 12 | 0.7000 | 1 |\n\n');
});
