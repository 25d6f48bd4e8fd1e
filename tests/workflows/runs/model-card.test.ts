// What a model card claims about privacy, for each kind of lineage.

import { expect, it } from 'vitest';
import { unknownTraining } from '../../../src-enclave/common/schemas/results/provenance.ts';
import { cardOf, training } from '../../support/model-cards.ts';

const content = {
  title: 'Model',
  baseModel: 'tiny',
  tags: [],
  introduction: [],
  sections: [{ title: 'Result', fromRows: ['It got 17 of 21 right.'] }],
};
const from = 'first (0123456789ab)';
const noisy = (epsilon: number) => ({ privacy: { epsilon, delta: 1e-5 } });

it('adds up ε and δ over the parents, for the weakest unit among them', () => {
  const card = cardOf(content, [training({ ...noisy(0.1), from }), training({ ...noisy(0.2), unit: 'row' })]);
  expect(card).toContain('(ε 0.3, δ 0.00002), which limits what it reveals about any one row.');
  expect(card).toContain('sums over all 2 training runs');
  expect(card).not.toContain('17 of 21');
});

it.each([
  ['was trained without noise', training(), 'which was trained without it'],
  ['has no record', unknownTraining, 'whose training is unknown'],
])('claims no ε if a grandparent %s', (_, grandparent, why) => {
  const lineage = [training({ ...noisy(1), from: 'second' }), training({ ...noisy(1), from }), grandparent] as const;
  const card = cardOf(content, lineage);
  expect(card).not.toContain('ε');
  expect(card).toContain(`the earlier adapter ${from}, ${why}`);
});

it('claims no ε if a file beside the weights was fitted without noise', () => {
  const card = cardOf(content, [training(noisy(1))], { filesWithoutNoise: ['decision.json'] });
  expect(card).not.toContain('ε');
  expect(card).toContain('computed without it: `decision.json`');
});

it('gives the result of a model without differential privacy, and says that it has none', () => {
  expect(cardOf(content, [training()])).toMatch(/17 of 21[^]*trained without differential privacy/);
});

it.each([
  ['person', 'the training texts of at least 5 people.'],
  ['row', 'at least 5 training rows. The training data had no patient ID, so these rows may all be about one patient.'],
  ['unknown', 'the training texts of at least 5 people, or in 5 rows where the data had no patient ID.'],
] as const)('says what the word counts reveal if the unit is %s', (unit, words) => {
  expect(cardOf(content, [training({ unit })], { hasWords: true })).toContain(`that occur in ${words}`);
});

it('escapes markup in the names of an imported training record', () => {
  const lineage = [training({ from: '<b>x</b>\n## Privacy' }), unknownTraining] as const;
  expect(cardOf(content, lineage)).toContain(String.raw`Started from \<b\>x\</b\> ## Privacy:`);
});
