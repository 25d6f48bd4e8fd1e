import { expect, it } from 'vitest';
import { guessedOf } from '../../../src-renderer/features/privacy/hiding-choice.tsx';
import { seenBy } from '../../../src-renderer/features/privacy/who-sees.tsx';
import { hardwareStudy, invitedStudy, keptStudy, noisyStudy, sendingStudy } from '../../support/study-views.ts';

it('says of each way to train together what the server, whoever runs it and the others see', () => {
  const of = (study: ReturnType<typeof hardwareStudy>) =>
    Object.values(seenBy(study.terms, study.hidingEpsilon !== null));
  expect(of(hardwareStudy())).toEqual(['serverRounds', 'operatorSealed', 'othersRounds', 'officeCounts']);
  expect(of(invitedStudy())).toEqual(['serverRounds', 'operatorAll', 'othersRounds', 'officeCounts']);
  expect(of(noisyStudy())).toEqual(['serverSums', 'operatorAll', 'othersRounds', 'officeSums']);
  expect(of(sendingStudy())).toEqual(['serverSplit', 'operatorSealed', 'othersSplit', 'officeCounts']);
  expect(of(keptStudy())).toEqual(['serverSplit', 'operatorAll', 'othersKept', 'officeKept']);
});

it('says that the server of masked steps sees sums', () => {
  const terms = { ...noisyStudy().terms, steps: { leastRows: 4, passes: 1, fitted: [], rates: {} } };
  expect([false, true].map((hasNoise) => seenBy(terms, hasNoise).server)).toEqual([
    'serverStepSums',
    'serverNoisySums',
  ]);
});

it('leaves less to guess with more noise', () => {
  const [loose = 0, strict = 0] = [8, 1].map(guessedOf);
  expect(strict).toBeGreaterThan(50);
  expect(loose).toBeGreaterThan(strict);
});
