// A result's page says only what was measured, and on which rows.

import { createElement } from 'react';
import { renderToString } from 'react-dom/server';
import { expect, it } from 'vitest';
import { sayForms } from '../../../src-enclave/common/i18n/form-messages.ts';
import { describeCount, sayCalibration, type RunPoint, type RunState } from '../../../src-main/contract/index.ts';
import { NotLearningNote } from '../../../src-renderer/features/runs/not-learning-note.tsx';
import { LocaleProvider } from '../../../src-renderer/i18n/locale-provider.tsx';
import { summary } from '../records.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { changeLocale } from '../../../src-renderer/i18n/use-texts.ts';

it('quotes the validation set in its advice to stop, and gives that advice only during the run', () => {
  changeLocale('en');
  const point = (split: RunPoint['split'], examples: number): RunPoint => ({
    setting: 'federated',
    hospital: null,
    round: 1,
    split,
    metrics: { examples, loss: 1, accuracy: 0.5, commonest: 0.5 },
  });
  const points = [point('validation', 64), point('test', 176)];
  const note = (state: RunState): string =>
    renderToString(
      createElement(LocaleProvider, null, createElement(NotLearningNote, { points, summary: summary({ state }) })),
    );
  expect(note('running')).toContain('on 64 validation rows');
  expect(note('finished')).toBe('');
});

it('gives no percentage for too few forms', () => {
  const headline = (right: number): string =>
    sayForms({ right, baselineRight: 0, toReview: 0, wrongUnmarked: 0, fields: [] }, right, 'en')[0];
  expect(headline(1)).toBe('Too few test forms for a reliable result: 1 of 1 without an error.');
  expect(headline(50)).toBe('The model filled 50 of 50 forms without an error (100.0%).');
});

it('ties the accuracy of confident predictions to the test set', () => {
  expect(sayCalibration({ sure: { examples: 151, right: 149, mean: 0.98 } }, 'en')).toBe(
    'On the test set, 149 of 151 predictions with at least 90% confidence were correct (98.7%).',
  );
});

it.each([
  ['few', { examples: 20, accuracy: 1, commonest: 0.5 }],
  ['guessing', { examples: 100, accuracy: 0.55, commonest: 0.5 }],
  ['guessing', { examples: 100, rouge1: 0.2 }],
  [undefined, { examples: 100, rouge1: 0.4 }],
  [undefined, { examples: 100, accuracy: 0.8, commonest: 0.5 }],
])('attaches the caveat %s to the pooled result %j', (kind, model) => {
  const pooled = { model, baseline: { examples: model.examples, rouge1: 0.3 } };
  const rest = { fewest: 3, awaited: [], deadline: null, hospitals: ['a', 'b', 'c'], byHospital: [] };
  expect(describeCount({ topic: 'results', state: 'done', pooled, ...rest }, sampleTerms(), 'en').doubt?.kind).toBe(
    kind,
  );
});
