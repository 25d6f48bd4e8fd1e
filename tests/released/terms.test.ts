// Terms that earlier releases wrote keep their hashes and their meaning. Each expected hash is the one that the release itself reported.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, expectTypeOf, it } from 'vitest';
import {
  decodeTerms,
  signedForm,
  summedStageOf,
  type StudyTerms,
  type TermsIn,
} from '../../src-enclave/common/schemas/study/study.ts';
import { readInvitation, readTerms, termsHash } from '../../src-enclave/security/channel/invitation.ts';

const released = (file: string): Buffer => readFileSync(join(import.meta.dirname, '../fixtures/released', file));

const firstHash = '97e11a79161224a6bccd6d6a595fdc47d521bde5c267b090ce2fca0aaffbe8ab';
const defaults = {
  linear: undefined,
  totalEpochs: 3,
  fitted: [],
  restarts: 0,
  recipe: { frozenLayers: 0 },
  fitsHeadFirst: false,
  isLinearOnly: false,
  isSecure: false,
  privacy: undefined,
  keepsModel: false,
};
const linear = { words: true, revision: 2 };
const fitted = ['epochs', 'batch', 'learningRate', 'headLearningRate'];

it.each([
  ['stored/study/study.json', firstHash, { mode: 'rounds', totalEpochs: 2 }],
  [
    'terms-0.3.0/rounds.json',
    '7c1e8766160e6be5d16d84cbee0f296417feb2250ce612120d7cf7aa77ec38cd',
    { mode: 'rounds', linear, recipe: { frozenLayers: 2 }, fitsHeadFirst: true },
  ],
  [
    'terms-0.3.0/steps.json',
    'def1c3663e10c914d34cc7b066f7e2ee79c90a672671dc580ee2c25c84d349bd',
    { mode: 'steps', linear, fitted, restarts: 2, fitsHeadFirst: true, isSecure: true, steps: { minOtherRows: 8 } },
  ],
  [
    'terms-0.3.0/private.json',
    '1aa067c2e2104e08485503bdd34e2966ce239f49b21ede011bf9237e1a33d9a9',
    {
      mode: 'steps',
      totalEpochs: 30,
      fitted: ['epochs', 'batch', 'learningRate', 'headLearningRate'],
      isSecure: true,
      privacy: { epsilon: 3, delta: 1e-5 },
    },
  ],
  [
    'terms-0.3.0/split.json',
    'e58e3cc6963eeb91ef069fa1ec44b5bfc509a06cd926a3fc129eb64310c8cb93',
    { mode: 'split', linear, fitted, fitsHeadFirst: true, keepsModel: true, split: { cut: 2 } },
  ],
  [
    'terms-0.3.0/form.json',
    'f4c1f3b4c65faef5b59e039b5773c6663ff5ce79cb1b007e1bc91734dc839fa7',
    { mode: 'steps', linear, isLinearOnly: true },
  ],
])('%s is decoded without a change to its content or its hash', (file, hash, expected) => {
  const terms = readTerms(released(file));
  expect(decodeTerms(terms)).toMatchObject({ ...defaults, ...expected });
  expect(signedForm(terms)).toStrictEqual(JSON.parse(released(file).toString()));
  expect(termsHash(terms)).toBe(hash);
});

it('the signature of a released invitation is still valid', () => {
  const officeKey = '28734c6522128106f5beef803063987b9dd914fd1408343d825fb60a0683502c';
  const { invitation } = readInvitation(released('stored/ash.cloister-study'), officeKey);
  expect(termsHash(invitation.terms)).toBe(firstHash);
});

it('hospitals send sums for the linear stage in every mode except split training', () => {
  const stages = ['rounds', 'steps', 'split'].map((mode) =>
    summedStageOf(readTerms(released(`terms-0.3.0/${mode}.json`))),
  );
  expect(stages).toMatchObject([linear, linear, undefined]);
});

it('the compiler refuses decoded terms where terms are hashed or signed', () => {
  expectTypeOf<TermsIn<'rounds'>>().not.toExtend<StudyTerms>();
});
