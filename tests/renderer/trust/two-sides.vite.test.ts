import { createElement } from 'react';
import { renderToString } from 'react-dom/server';
import { expect, it } from 'vitest';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { TwoSides } from '../../../src-renderer/features/trust/two-sides.tsx';
import { LocaleProvider } from '../../../src-renderer/i18n/locale-provider.tsx';
import { hardwareStudy, sendingStudy } from '../../support/screens/study-views.ts';
import { changeLocale } from '../../../src-renderer/i18n/use-texts.ts';
import { changedTerms } from '../../support/federation/changed-terms.ts';

const study = hardwareStudy();
const secure: StudyView = {
  ...study,
  terms: changedTerms(study.terms, { aggregation: { rule: 'mean', secure: true } }),
};

function validating({ terms, ...view }: StudyView, validators: string[]): StudyView {
  return { ...view, hospital: 'fir', validates: true, terms: { ...terms, counts: { results: 'pooled', validators } } };
}

const ownCounts = 'The server reads your hospital’s own test counts.';
const summedCounts = 'the server sees only the total of the test counts.';

it.each([
  ['plain aggregation', study, 'The server reads and combines the model updates.'],
  ['secure aggregation', secure, 'the server sees only the total of the model updates.'],
  ['split training', sendingStudy(), 'The server trains on hidden states, from which text can be recovered.'],
  ['one of two validators', validating(study, ['fir', 'oak']), summedCounts],
  ['the only validator, even with secure aggregation', validating(secure, ['fir']), ownCounts],
  ['a validator that was invited later', validating(study, ['oak', 'pine']), ownCounts],
  ['a validator in a split study', validating(sendingStudy(), ['fir', 'oak']), summedCounts],
])('says what the server sees: %s', (_, view, expected) => {
  changeLocale('en');
  const diagram = createElement(TwoSides, { study: view });
  expect(renderToString(createElement(LocaleProvider, null, diagram))).toContain(expected);
});
