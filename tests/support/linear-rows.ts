// Made-up rows for the linear stage, with an encoder that needs no model: its vectors are drawn from each row's number.

import type { NamedTensors } from '../../src-enclave/common/base/named-tensors.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { poolWindows } from '../../src-enclave/ml/model/heads/window-pooling.ts';
import { classTarget, labelsOf } from '../../src-enclave/ml/model/objectives/objective.ts';
import { evaluatorOf } from '../../src-enclave/ml/tasks/index.ts';
import type { EncodedText } from '../../src-enclave/ml/training/batching/encode.ts';
import { windowLogits } from '../../src-enclave/ml/training/head-first/dense-head.ts';
import type { LinearTask } from '../../src-enclave/ml/training/linear/fit-linear.ts';
import type { Encoder } from '../../src-enclave/ml/training/linear/site.ts';
import type { RecordedPolicy } from '../../src-enclave/common/options/tuning-policy.ts';
import type { WithIntercepts } from '../../src-enclave/ml/training/linear/site-intercepts.ts';

export const width = 6;
const common = 'pain fever cough rash nausea chest head back knee skin heart lung blood sleep weight throat'.split(' ');
const signs = ['thrombosis', 'pneumonia', 'delirium'];

export type Shape = { readonly classes: number; readonly isMultiLabel: boolean } & RecordedPolicy & WithIntercepts;
export const shapes = {
  binary: { classes: 2, isMultiLabel: false, revision: 4 },
  'three classes': { classes: 3, isMultiLabel: false, revision: 4 },
  'multi-label': { classes: 3, isMultiLabel: true, revision: 4 },
} as const;

export function linearTask({ classes, isMultiLabel, ...recipe }: Shape): LinearTask {
  const labels = classes === 2 ? ['no', 'yes'] : Array.from({ length: classes }, (_, at) => signs[at] ?? `code ${at}`);
  const evaluator = evaluatorOf({ task: isMultiLabel ? 'multi-label' : 'classification', labels });
  return { ...evaluator, isMultiLabel, ...recipe, headTensors: ['weight', 'bias'] };
}

/** `gain` stands for a trained adapter: it strengthens what the vectors say about the labels. */
export const initialAdapter = ({ classes }: Shape, gain = 0): NamedTensors =>
  new Map([
    ['gain', { shape: [1], values: Float32Array.of(gain) }],
    ['weight', { shape: [classes, width], values: new Float32Array(classes * width) }],
    ['bias', { shape: [classes], values: new Float32Array(classes) }],
  ]);

/** @param named The share of a row's labels whose sign its text names. */
export function linearRows({ classes, isMultiLabel }: Shape, count: number, from = 0, named = 0.9): EncodedText[] {
  return Array.from({ length: count }, (_, place): EncodedText => {
    const random = createRandom(from + place, 'row');
    const label = classes === 2 ? Number(random.uniform() < 0.25) : random.integer(classes);
    const labels = isMultiLabel ? [0, 1, 2].filter(() => random.uniform() < 0.25) : [label];
    const words = Array.from({ length: 12 }, () => common[random.integer(common.length)]);
    const said = labels.flatMap((one) => ((classes > 2 || one === 1) && random.uniform() < named ? signs[one] : []));
    const target = isMultiLabel ? { kind: 'labels' as const, labels } : classTarget(label);
    return { ids: [from + place], typeIds: [], source: [[...words, ...said].join(' ')], target };
  });
}

function vectorsOf(text: EncodedText, gain: number): Float32Array {
  const random = createRandom(text.ids[0] ?? 0, 'vectors');
  const vectors = Float32Array.from({ length: width * (1 + random.integer(3)) }, () => 2 + random.normal());
  for (const label of labelsOf(text)) vectors[label] = (vectors[label] ?? 0) + 1.5 + gain;
  return vectors;
}

export function adapterLogits(adapter: NamedTensors, text: EncodedText): Float64Array {
  const [gain = [], weight = [], bias = []] = ['gain', 'weight', 'bias'].map((name) => adapter.get(name)?.values);
  const head = Float64Array.from([...weight, ...bias]);
  const classes = bias.length;
  return poolWindows(windowLogits({ width, classes }, vectorsOf(text, gain[0] ?? 0), head), classes).logits;
}

export const toyEncoder: Encoder = {
  width,
  vectors: (texts) => Promise.resolve(texts.map((text) => vectorsOf(text, 0))),
  logits: (adapter, texts) => Promise.resolve(texts.map((text) => adapterLogits(adapter, text))),
};
