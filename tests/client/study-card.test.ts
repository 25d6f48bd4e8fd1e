// The card beside a study's adapter, where hospitals hide the people in their data.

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

it('has no loss where none was told, and says how people were hidden', () => {
  const { terms } = noisyStudy();
  const hiding = { ...terms, recipe: { ...terms.recipe, privacy: { epsilon: 8, delta: 1e-5 } } };
  const view: OfficeView = {
    study: terms.id,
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
  expect(studyCard(terms, roundOf(0.6676), view)).toContain('| ash | 80 | 0.6676 |');
  const card = studyCard(hiding, roundOf(0), view);
  expect(card).toContain('| ash | 80 | – |');
  expect(card).toContain('Noise hid each person, or each row where nothing says whose it is: ε 8, δ 0.00001');
});
