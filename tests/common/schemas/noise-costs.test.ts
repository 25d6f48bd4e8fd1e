import { expect, it } from 'vitest';
import { noiseFor } from '../../../src-enclave/common/schemas/dp/calibrate-noise.ts';
import { choiceSentences } from '../../../src-enclave/common/schemas/dp/costly-choices.ts';
import {
  minPeopleNeeded,
  minPositives,
  noiseCost,
  rareLabelNote,
  sizeSentence,
  type NoisyRun,
} from '../../../src-enclave/common/schemas/dp/noise-costs.ts';
import { renderNote } from '../../../src-enclave/common/i18n/note-messages.ts';
import { renderMessage } from '../../../src-enclave/common/i18n/sentence.ts';
import { noiseShare } from '../../../src-enclave/common/schemas/study/contributors.ts';

const run: NoisyRun = { epsilon: 3, task: 'pair', labels: 2, adapter: 'head', mode: 'central', hospitals: 4 };

it('gives the measured cost of DP at the measured size, and more for fewer patients, a smaller ε or per-hospital noise', () => {
  expect(noiseCost(run, 800)).toBe(19);
  for (const [worse, people] of [
    [run, 300],
    [{ ...run, epsilon: 1 }, 800],
    [{ ...run, mode: 'rounds' }, 800],
  ] as const)
    expect(noiseCost(worse, people)).toBeGreaterThan(20);
  // No worse than the commonest answer.
  expect(noiseCost(run, 1)).toBe(45);
});

it('gives no cost for an adapter or task that was not measured', () => {
  expect(noiseCost({ ...run, adapter: 'lora' }, 800)).toBeNull();
  expect(noiseCost({ ...run, task: 'generation' }, 800)).toBeNull();
});

it('says when there are too few patients', () => {
  expect(minPeopleNeeded(run)).toBe(280);
  expect(sizeSentence(run, 279)?.code).toBe('noise.tooFew');
  expect(sizeSentence(run, 280)).toBeNull();
});

it('needs more positives for a smaller ε and where each hospital adds all the noise', () => {
  expect([8, 3, 1].map((epsilon) => minPositives({ ...run, epsilon }))).toEqual([30, 70, 190]);
  expect(minPositives({ ...run, mode: 'rounds' })).toBe(230);
  expect(minPositives({ ...run, task: 'generation' })).toBeNull();
});

it.each([2, 3, 10])('expects the noise that %i hospitals add in synchronous training', (hospitals) => {
  const names = Array.from({ length: hospitals }, (_, at) => `H${at}`);
  const variance = hospitals * noiseShare({ hospitals: names }, 'H0', names);
  const ratio = minPeopleNeeded({ ...run, mode: 'steps', hospitals }) / minPeopleNeeded(run);
  expect(ratio).toBeCloseTo(Math.sqrt(variance), 1);
});

it('states the positives that are needed where the data is not known', () => {
  expect(renderMessage(sizeSentence(run, null))).toContain('about 280 patients in total, and about 70 with each label');
  expect(sizeSentence({ ...run, task: 'generation' }, null)?.code).toBe('noise.needs');
});

it.each([
  [{}, { describedLabels: ['yes'] }, []],
  [{}, {}, ['--meanings']],
  [{ mode: 'rounds' }, {}, ['--meanings', '--mode steps']],
  [{ mode: 'rounds', hospitals: 2 }, {}, ['--meanings']],
  [{ adapter: 'lora' }, {}, ['--adapter head']],
  [{ adapter: 'lora' }, { from: 'earlier' }, []],
  [{}, { classifier: 'published' }, []],
  [{ task: 'pair' }, {}, []],
  [{ task: 'generation', adapter: 'lora', mode: 'rounds' }, {}, []],
] as const)('recommends only the better choices that are open to %j with %j', (chosen, start, flags) => {
  const said = choiceSentences({ ...run, task: 'classification', ...chosen }, start);
  for (const language of ['en', 'de'] as const)
    expect(renderMessage(said, language).match(/--[^.]+/g) ?? []).toEqual(flags);
});

it('finds the noise for an ε just below where the accountant returns infinity', () => {
  expect(noiseFor(2, (noise) => (noise < 0.45 ? Infinity : 1 / noise))).toBeCloseTo(0.5, 5);
});

const withPositives = (positives: number | null) => [
  { label: 'no', positives: 5000 },
  { label: 'yes', positives },
];

it('warns about the rarest label, however many people there are', () => {
  expect(rareLabelNote(run, withPositives(70))).toBeNull();
  const [rare, hidden] = [rareLabelNote(run, withPositives(69)), rareLabelNote(run, withPositives(null))];
  expect(rare && renderNote(rare, 'en')).toMatch(/“yes” has too few positives for ε 3: .* has 69, and about 70/);
  expect(hidden && renderNote(hidden, 'de')).toMatch(/„yes“ .* enthalten < \d+, nötig sind etwa 70/);
});
