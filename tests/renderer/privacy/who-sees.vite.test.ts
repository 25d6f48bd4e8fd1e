import { expect, it } from 'vitest';
import { describeServerView, renderMessage } from '../../../src-main/contract/index.ts';
import { correctGuessesPerHundred } from '../../../src-renderer/features/privacy/epsilon-choice.tsx';
import { seenBy } from '../../../src-renderer/features/privacy/who-sees.tsx';
import { hardwareStudy, invitedStudy, keptStudy, noisyStudy, sendingStudy } from '../../support/screens/study-views.ts';
import { unattested } from '../../support/screens/unattested-scenarios.ts';
import { changedTerms } from '../../support/federation/changed-terms.ts';

it('says what the server’s operator, the other hospitals and the office see in each training mode', () => {
  const of = (study: ReturnType<typeof hardwareStudy>) => Object.values(seenBy(study));
  expect(of(hardwareStudy())).toEqual(['operatorSealed', 'othersRounds', 'officeCounts']);
  expect(of(invitedStudy())).toEqual(['operatorAll', 'othersRounds', 'officeCounts']);
  expect(of(noisyStudy())).toEqual(['operatorAll', 'othersRounds', 'officeSums']);
  expect(of(sendingStudy())).toEqual(['operatorSealed', 'othersSplit', 'officeCounts']);
  expect(of(unattested(hardwareStudy()))).toEqual(['operatorAll', 'othersRounds', 'officeSums']);
  const software = { releases: [], hasUnnamed: true, isSimulated: false, digest: '', isApproved: true };
  expect(of({ ...hardwareStudy(), software: { ...software, server: 'tpm' } })[0]).toBe('operatorMemory');
  expect(of(keptStudy())).toEqual(['operatorAll', 'othersKept', 'officeKept']);
});

it('derives the description of what the server sees from the table of disclosures', () => {
  const steps = { leastRows: 4, passes: 1, fitted: [], rates: {}, restarts: 1 };
  const view = ({ terms }: ReturnType<typeof hardwareStudy>, hasNoise: boolean, language: 'en' | 'de' = 'en') =>
    renderMessage(describeServerView(changedTerms(terms, { steps }), { hasNoise }), language);
  expect(view(hardwareStudy(), false)).toMatch(
    /^From your hospital alone: the number of rows, label counts,? and gradients\. Text/,
  );
  expect(view(noisyStudy(), true)).toBe(
    'Only as the total of several hospitals: gradients. Differential privacy covers the gradients',
  );
  expect(view(noisyStudy(), false, 'de')).toMatch(
    /^Nur als Summe mehrerer Krankenhäuser: Label-Häufigkeiten und Gradienten/,
  );
});

it('estimates a lower membership inference accuracy for a smaller ε', () => {
  const [loose = 0, strict = 0] = [8, 1].map(correctGuessesPerHundred);
  expect(strict).toBeGreaterThan(50);
  expect(loose).toBeGreaterThan(strict);
});
