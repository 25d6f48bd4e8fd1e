// A hospital adds its own intercept to the logits in every loss: the amount by which its log-odds of a label exceed those of the whole
// study. A letterhead then explains nothing that the intercept has not (docs/design.md#the-linear-stage). It is never sent. The server of a
// split study has the labels, and computes the intercepts itself.
//
// An intercept is computed from label counts instead of being fitted, so a response still depends only on the request.

import { hasLabelSets, type Task } from '../../../common/schemas/tasks/index.ts';
import type { EncodedText } from '../batching/encode.ts';
import { vectorOf, type NamedTensor } from '../../../common/base/named-tensors.ts';
import { sigmoid } from '../../model/objectives/label-set.ts';
import type { Targeted } from '../../model/objectives/objective.ts';
import { countLabels } from '../collapse-detection.ts';
import { mixOfCounts, priorShare } from './label-prior.ts';
import { toClasses, toOutputs, type Outputs } from './outputs.ts';

/** A prevalence within this many standard errors of the study's may differ by chance, so it gets no intercept. */
const chanceErrors = 2.5;
/** Without this limit, a hospital whose rows all have the same label would teach the model nothing. */
const maxIntercept = 2.5;

/** The name of the tensor with the study's log-odds of each output. */
export const priorTensor = 'prior';

export type WithIntercepts = { readonly hasIntercepts?: boolean | undefined };

/** With more than two classes, intercepts would leave nothing to tell apart the classes that no single hospital has together. */
export function interceptTerms({ task, labels }: { readonly task: Task; readonly labels: readonly string[] }) {
  const hasIntercepts = hasLabelSets(task) || labels.length === 2;
  return hasIntercepts && { hasIntercepts };
}

/** Returns the tensors that a request needs so that the sites can compute their intercepts. */
export function interceptTensors(
  { hasIntercepts }: WithIntercepts,
  outputs: Outputs,
  { labels, rows }: { readonly labels: readonly number[]; readonly rows: number },
): [string, NamedTensor][] {
  const { prior } = mixOfCounts(labels, rows, outputs.isMultiLabel);
  return hasIntercepts ? [[priorTensor, vectorOf(Float32Array.from(toOutputs(outputs, prior)))]] : [];
}

/** Returns a site's intercept for each output. @param prior The study's log-odds of each output. */
function interceptsOf(outputs: Outputs, train: readonly Targeted[], prior: ArrayLike<number>): Float64Array {
  const [counts, rows] = [countLabels(train, outputs.classes), train.length];
  return Float64Array.from(prior, (logOdds, output) => {
    const [cases, share] = [counts[outputs.positive ?? output] ?? 0, sigmoid(logOdds)];
    if (Math.abs(cases - rows * share) <= chanceErrors * Math.sqrt(rows * share * (1 - share))) return 0;
    const intercept = Math.log((cases + 0.5) / (rows - cases + 0.5)) - logOdds;
    return Math.max(-maxIntercept, Math.min(maxIntercept, intercept));
  });
}

const byHospital = (texts: readonly EncodedText[]) => [...Map.groupBy(texts, ({ hospital }) => hospital)];

export type InterceptGroup = { readonly intercepts: Float64Array | null; readonly rows: readonly number[] };

/** Groups the indices of `texts` by their hospitals' intercepts. There is always at least one group. */
export function interceptGroups(
  outputs: Outputs,
  { train, texts }: Readonly<Record<'train' | 'texts', readonly EncodedText[]>>,
  prior: ArrayLike<number> | null,
): readonly InterceptGroup[] {
  if (prior === null || texts.length === 0) return [{ intercepts: null, rows: [...texts.keys()] }];
  const all = byHospital(train).map(([hospital, own]) => [hospital, interceptsOf(outputs, own, prior)] as const);
  const nonZero = new Map(all.filter(([, intercepts]) => intercepts.some(Boolean)));
  const groups = Map.groupBy([...texts.keys()], (row) => nonZero.get(texts[row]?.hospital) ?? null);
  return [...groups].map(([intercepts, rows]) => ({ intercepts, rows }));
}

/** Returns a copy of `values` with the intercepts added in turn to its last `biases` values. */
export function withIntercepts(values: Float32Array, intercepts: Float64Array | null, biases: number): Float32Array {
  if (intercepts === null) return values;
  const shifted = values.slice();
  const last = shifted.subarray(-biases);
  last.set(last.map((bias, at) => bias + (intercepts[at % intercepts.length] ?? 0)));
  return shifted;
}

/** Adds a site's intercepts to the offsets of fine-tuning, which the server derives from the study's prior (`priorOffsets`). */
export function ownLabelOffsets(
  offsets: readonly number[],
  train: readonly Targeted[],
  { hasIntercepts }: WithIntercepts = {},
): readonly number[] {
  if (!hasIntercepts) return offsets;
  const isMultiLabel = train[0]?.target.kind === 'labels';
  const outputs = { classes: offsets.length, isMultiLabel, positive: isMultiLabel ? null : 1 };
  const prior = toOutputs(outputs, offsets).map((offset) => offset / (1 - priorShare));
  const own = toClasses(outputs, interceptsOf(outputs, train, prior));
  return offsets.map((offset, label) => offset + (own[label] ?? 0));
}

/** Returns `ownLabelOffsets` for each hospital of a split study that has intercepts. */
export function offsetsByHospital(offsets: Float32Array, texts: readonly EncodedText[], terms: WithIntercepts) {
  const all = byHospital(texts).map(
    ([hospital, own]) => [hospital, Float32Array.from(ownLabelOffsets([...offsets], own, terms))] as const,
  );
  return new Map(all.filter(([, own]) => own.some((offset, label) => offset !== offsets[label])));
}
