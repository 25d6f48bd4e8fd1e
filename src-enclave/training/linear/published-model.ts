// Packs a complete model into one set of tensors, the form in which a server stores and publishes it. The adapter's tensors keep their
// names. The word head, the decision and the baseline use prefixes that no adapter has.

import { z } from 'zod';
import { Failure } from '../../base/failure.ts';
import { jsonOrNull } from '../../base/json.ts';
import { vectorOf, type NamedTensor, type NamedTensors } from '../../base/named-tensors.ts';
import { wordHeadOf, wordTensors } from '../../model/adapters/word-file.ts';
import { decisionSchema } from '../../protocol/results/decision.ts';
import type { Baseline, CompleteModel } from './fit-linear.ts';
import { underPrefix, withPrefix } from './sums.ts';

export type PublishedModel = CompleteModel & {
  readonly baseline: Baseline | null;
  /** False for a bare adapter, as studies without a linear stage publish it. */
  readonly isComplete: boolean;
};

const [modelPrefix, baselinePrefix] = ['model', 'baseline'];
const decisionName = 'decision';
const carriedSchema = z.object({ decision: decisionSchema.nullable() });

function entriesOf(prefix: string, { words, decision }: Omit<CompleteModel, 'adapter'>): [string, NamedTensor][] {
  // Each float32 value holds one byte of the JSON text.
  const bytes = vectorOf(Float32Array.from(Buffer.from(JSON.stringify({ decision }))));
  return withPrefix(prefix, new Map([...(words ? wordTensors(words) : []), [decisionName, bytes]]));
}

export function packModel(model: CompleteModel, baseline: Baseline | null): NamedTensors {
  const ofBaseline = baseline ? entriesOf(baselinePrefix, baseline) : [];
  return new Map([...model.adapter, ...entriesOf(modelPrefix, model), ...ofBaseline]);
}

/** Returns the adapter's own tensors. */
export const adapterIn = (tensors: NamedTensors): NamedTensors =>
  new Map(
    [...tensors].filter(([name]) => !name.startsWith(`${modelPrefix}/`) && !name.startsWith(`${baselinePrefix}/`)),
  );

function partOf(tensors: NamedTensors, classes: number): Omit<CompleteModel, 'adapter'> {
  const bytes = tensors.get(decisionName)?.values;
  const words = wordHeadOf(tensors, classes);
  const { decision } =
    (bytes && carriedSchema.safeParse(jsonOrNull(Buffer.from(Uint8Array.from(bytes)).toString())).data) ?? {};
  if (decision === undefined || (words === null && tensors.size > 1))
    throw new Failure(
      'adapter-mismatch',
      'The model from the server does not match this study. Tell the study office.',
    );
  return { words, decision };
}

/** @throws Failure adapter-mismatch if the word heads or decisions are damaged. */
export function unpackModel(tensors: NamedTensors, classes: number): PublishedModel {
  const [own, other] = [underPrefix(modelPrefix, tensors), underPrefix(baselinePrefix, tensors)];
  const adapter = adapterIn(tensors);
  if (own.size === 0) return { adapter, words: null, decision: null, baseline: null, isComplete: false };
  const { words = null, decision = null } = other.size === 0 ? {} : partOf(other, classes);
  return { adapter, ...partOf(own, classes), baseline: words && { words, decision }, isComplete: true };
}
