import { expect, it } from 'vitest';
import { describeFullTerms } from '../../../src-enclave/programs/cli/study/describe-terms.ts';
import type { StudyTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import { termRows } from '../../../src-enclave/common/schemas/study/term-rows.ts';
import { renderMessage, sentence } from '../../../src-enclave/common/i18n/sentence.ts';
import { studyView } from '../../support/screens/study-views.ts';
import { changedTerms, type TermsChange } from '../../support/federation/changed-terms.ts';

const plain = studyView().terms;
const steps = { leastRows: 4, passes: 3, fitted: [], rates: {}, restarts: 2 };
const split = { cut: 2, format: 'int8', noise: 0.5 } as const;
const privacy = { epsilon: 8, delta: 1e-5 };
const masks = { rule: 'mean', secure: true } as const;
const head = { steps: 60, rate: 1, penalty: 0, tensors: [] };
const linear = { words: true, maxBytes: 1000, isFinal: true } as const;
const startSeconds = 3 * 86_400;
const termsWith = (more: TermsChange, recipe: Partial<StudyTerms['recipe']> = {}): StudyTerms =>
  changedTerms(plain, { ...more, recipe });

it.each([
  [termsWith({}), /the mean loss [^\n]* can be read by the server and the study office\n/],
  [termsWith({}), /each round: the adapter [^\n]* can be read by the server\. /],
  [termsWith({ steps }), /Office {4}receives [^\n]* any mean loss that it sent/],
  [termsWith({}, { privacy }), /the adapter .* \(ε\) covers this data[^]*ε 8, δ 0\.00001/],
  [termsWith({ steps, deadlineSeconds: 600 }), /each step: a gradient[^]*FedSGD[^]*after 10\smin, a step continues/],
  [
    termsWith({ steps: { ...steps, startSeconds }, deadlineSeconds: 600 }),
    /present\. For hospitals to join, .* 3\sd instead/,
  ],
  [
    termsWith({ steps: { ...steps, head, linear, startSeconds }, deadlineSeconds: 600 }),
    /present\. For hospitals to join and in the linear stage, the server waits up to 3\sd instead/,
  ],
  [
    termsWith({ steps: { ...steps, head, linear } }),
    /linear stage only\. If that stage is abandoned, .* planned epochs: 3\nEpochs +the following applies only if/,
  ],
  [
    termsWith({ steps: { ...steps, head, linear, startSeconds }, deadlineSeconds: 600, deadlineFactor: 4 }),
    /grows to 4 times .* first step of each round.*\nDropouts +if hospitals leave .* the head is trained in synchronous steps instead\n/,
  ],
  [
    termsWith({ steps: { ...steps, head, linear }, deadlineSeconds: 600, minimumHospitals: plain.hospitals.length }),
    /Deadline +none: every sum needs all .*\nDropouts +if a hospital leaves, training ends.* before the linear stage is complete\n/,
  ],
  [
    termsWith({ flower: { app: '0'.repeat(64) }, deadlineSeconds: 600 }),
    /Deadline +the Flower app decides .*\n(?!Dropouts)/,
  ],
  [termsWith({}, { split }), /Dropouts .* no model before the first round is complete\n/],
  // 16 passes, of which two restarts repeat a third each and a longer last round adds one.
  [
    termsWith({ rounds: 3, steps: { ...steps, fitted: ['epochs'] } }),
    /planned epochs: 3\nEpochs {4}Training can take up to 32 epochs if/,
  ],
  [termsWith({ steps, aggregation: masks }), /a gradient .* the server sees only the total of 3 or more hospitals/],
  [termsWith({}, { split }), /at layer 2[^]*as int8, with added noise of 0\.5/],
  [
    termsWith({}, { split, privacy }),
    /each of your training texts.* \(ε\) does not cover this data[^]*the server adds random noise[^]*not protect against the server/,
  ],
  [
    termsWith({ steps, aggregation: masks, hospitals: ['a', 'b', 'c', 'd'] }, { privacy, adapter: 'head' }),
    /two hospitals .* ε is about 19\.2\nAccuracy +Expect .* by about \d+ percentage points[^]*needs about 140 patients in total/,
  ],
  [
    termsWith({ steps: { ...steps, head: { steps: 30, rate: 1, penalty: 0, tensors: [] } } }, { task: 'multi-label' }),
    /gradient of the head shows how many of its rows have each label\. If only one row has a label/,
  ],
  [termsWith({}, { privacy, from: 'pilot' }), /ε covers only this study’s training, and not what the adapter pilot/],
  [termsWith({ flower: { app: 'ab' } }), /Flower app ab[^]*no protection against the server’s operator/],
  [
    termsWith(
      {},
      { adapter: 'lora', dora: true, rslora: true, biases: true, sparse: { ratio: 0.5, ranking: 'joint' } },
    ),
    /DoRA rank 8[^]*rsLoRA.*Biases.*SPF\) 50%/,
  ],
])('says what a study does, in both languages: %#', (terms, expected) => {
  expect(describeFullTerms(terms).join('\n')).toMatch(expected);
  for (const language of ['en', 'de'] as const)
    expect(
      renderMessage(
        termRows(terms).map(({ says }) => says),
        language,
      ),
    ).not.toMatch(/en[ck]lave/i);
  for (const { says } of termRows(terms)) expect(renderMessage(says, 'de')).toMatch(/^[^{}]+$/);
});

it('says once what is sent only if the linear stage is abandoned', () => {
  const lines = describeFullTerms(termsWith({ steps: { ...steps, head, linear }, aggregation: masks })).join('\n');
  expect(lines.match(/sent only if the linear stage is abandoned/g)).toHaveLength(1);
  expect(lines).toMatch(/is abandoned: before the first step: .*; each step: .*; in the first 60 steps: /);
});

const flower = { app: 'ab' };

it.each([
  ['secure aggregation', termsWith({ aggregation: masks }), 'terms.restsOnMasks'],
  ['secure aggregation on Flower', termsWith({ aggregation: masks, flower }), 'terms.restsOnMasks'],
  ['Flower with differential privacy', termsWith({ flower }, { privacy }), 'terms.flowerNoise'],
  ['Flower without differential privacy', termsWith({ flower }), 'terms.flowerNone'],
  ['a simulated server', termsWith({ isSimulated: true }), 'terms.restsOnOperator'],
  ['an attested server', termsWith({ isSimulated: false }), 'terms.restsOnEvidence'],
] as const)('says what protects the updates from the operator: %s', (_, terms, code) => {
  expect(termRows(terms)).toContainEqual({ topic: 'privacy', says: sentence(code) });
});

it('counts a hospital’s own ε as protection on Flower', () => {
  const rows = termRows(termsWith({ flower }), privacy);
  expect(rows).toContainEqual({ topic: 'privacy', says: sentence('terms.flowerNoise') });
});

it('leaves text that a user wrote unchanged', () => {
  expect(renderMessage(sentence('terms.labels', { labels: ['{{labels}}', '$&'] }))).toMatch(/^\{\{labels\}\}, \$&\. /);
});
