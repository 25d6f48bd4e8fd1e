// Reports name the kept model, and studies publish and count the linear stage only under terms that provide for it.

import { expect, it } from 'vitest';
import { countedIn, testCountsLength } from '../../src-enclave/federation/counts/test-counts.ts';
import { describeDisclosures } from '../../src-enclave/common/schemas/study/disclosures.ts';
import { termsSchema } from '../../src-enclave/common/schemas/study/study.ts';
import { renderMessage } from '../../src-enclave/common/i18n/sentence.ts';
import { renderReport } from '../../src-enclave/reports/run/render-report.ts';
import { describeModels } from '../../src-enclave/workflows/runs/release/run-result.ts';
import { historyAfter, packModel, unpackModel } from '../../src-enclave/ml/training/linear/published-model.ts';
import { keptEvents, rareFindingEvents } from '../support/screens/finding-scenarios.ts';
import { wordCountingStudy } from '../support/screens/study-views.ts';
import { changedTerms } from '../support/federation/changed-terms.ts';

it.each([
  ['discarded', 'Fine-tuning was discarded'],
  ['not-needed', 'nothing left to gain'],
] as const)('calls no model fine-tuned if fine-tuning was %s', (outcome, sentence) => {
  const events = keptEvents(outcome);
  const report = renderReport(events);
  expect(report).toContain(sentence);
  expect(report).not.toMatch(/fine-tuned/i);
  // A small dataset has no validation set, and cross-validation decides instead.
  expect(report).not.toMatch(/because[^.]*validation set/);
  expect(renderReport(events, 'de')).toContain('Lineare Stufe (behalten)');
  const card = describeModels(events.find((event) => event.kind === 'result')?.federated ?? null);
  expect(card.slice(-2).map((row) => row.split('|')[1])).toEqual([' Word-count baseline ', ' Linear stage (kept) ']);
});

it('claims no training stage for the result of an earlier release', () => {
  expect(renderReport(rareFindingEvents())).not.toMatch(/fine-tun|linear stage/i);
});

it('publishes the first linear stage through later rounds, and nothing new under earlier terms', () => {
  const model = (value: number, names = ['body', 'head']) => ({
    adapter: new Map(names.map((name) => [name, { shape: [1], values: Float32Array.of(value) }])),
    words: null,
    decision: null,
  });
  let published = unpackModel(packModel(model(0), null, { fineTuning: 'not-reached' }), 2);
  expect(historyAfter(published, false, ['head'])).toEqual({ fineTuning: 'discarded' });
  for (const round of [1, 2])
    published = unpackModel(packModel(model(round), null, historyAfter(published, true, ['head'])), 2);
  expect(published).toMatchObject({ ...model(2), fineTuning: 'kept', linear: model(0, ['head']) });
  expect(historyAfter(unpackModel(packModel(model(0), null), 2), true, ['head'])).toEqual({});
});

it.each([
  [undefined, 4],
  [2, 5],
] as const)('counts the models that terms of revision %s list', (revision, models) => {
  const { terms: earlier } = wordCountingStudy();
  const linear = { words: true, maxBytes: 1000, revision };
  const terms = termsSchema.parse(changedTerms(earlier, { linear, counts: { results: 'pooled' } }));
  expect(testCountsLength(countedIn(terms))).toBe((testCountsLength(terms.recipe) / 4) * models);
  const listed = describeDisclosures(terms, { hasNoise: false }).map(({ says }) => renderMessage(says));
  expect(listed.join().includes('its linear stage')).toBe(models === 5);
  const reveals = JSON.stringify(describeDisclosures(terms, { hasNoise: false }));
  expect(reveals.includes('wordSumsRevealPeople')).toBe(revision === 2);
});
