// Packs a complete model into one set of tensors, the form in which a server stores and publishes it. The adapter's tensors keep their
// names. The word head, the decision, the baseline and a replaced linear stage use prefixes that no adapter has.

import { z } from 'zod';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { jsonOrNull } from '../../../common/base/json.ts';
import { vectorOf, type NamedTensor, type NamedTensors } from '../../../common/base/named-tensors.ts';
import { wordHeadOf, wordTensors, expectNoUnknownTensors } from '../../model/adapters/word-file.ts';
import { decisionSchema, type Decision } from '../../../common/schemas/results/decision.ts';
import type { CompleteModel } from './fit-linear.ts';
import { underPrefix, withPrefix } from './sums.ts';
import {
  fineTuningSchema,
  type FineTuning,
  outcomeFor,
  keptRoundSchema,
} from '../../../common/schemas/results/kept-model.ts';
import { decodeTerms, type StudyTerms } from '../../../common/schemas/study/study.ts';
import { linearForm } from '../../../common/options/reading.ts';
import type { Baseline } from './fit-baseline.ts';

/** How a model came about. */
export type ModelHistory = {
  readonly fineTuning?: FineTuning | undefined;
  /** The linear stage, if a fine-tuned model has replaced it. Its `adapter` has only the head, because the rest is the initial adapter. */
  readonly linear?: CompleteModel | undefined;
};

type Part = Omit<CompleteModel, 'adapter'> & Pick<ModelHistory, 'fineTuning'>;

export type PublishedModel = CompleteModel &
  ModelHistory & {
    readonly baseline: Baseline | null;
    /** False for a bare adapter, as studies without a linear stage publish it. */
    readonly isComplete: boolean;
    readonly keptRound?: number | undefined;
  };

const prefixes = ['model', 'baseline', 'linear', 'linear-head', 'kept'] as const;
const [modelPrefix, baselinePrefix, linearPrefix, linearHeadPrefix, keptPrefix] = prefixes;
const keptRoundName = `${keptPrefix}/round`;
const decisionName = 'decision';
const carriedSchema = z.object({ decision: decisionSchema.nullable(), fineTuning: fineTuningSchema.optional() });

function entriesOf(prefix: string, { words, decision, fineTuning }: Part): [string, NamedTensor][] {
  // Each float32 value holds one byte of the JSON text.
  const bytes = vectorOf(Float32Array.from(Buffer.from(JSON.stringify({ decision, fineTuning }))));
  return withPrefix(prefix, new Map([...(words ? wordTensors(words) : []), [decisionName, bytes]]));
}

export function packModel(
  model: CompleteModel,
  baseline: Baseline | null,
  { fineTuning, linear }: ModelHistory = {},
): NamedTensors {
  const ofBaseline = baseline ? entriesOf(baselinePrefix, baseline) : [];
  const ofLinear = linear ? [...entriesOf(linearPrefix, linear), ...withPrefix(linearHeadPrefix, linear.adapter)] : [];
  return new Map([...model.adapter, ...entriesOf(modelPrefix, { ...model, fineTuning }), ...ofBaseline, ...ofLinear]);
}

/** Returns the history of the model that is published after a round of fine-tuning. @param before The model published before it. */
export function historyAfter(before: PublishedModel, isTuned: boolean, headTensors: readonly string[]): ModelHistory {
  if (before.fineTuning === undefined) return {};
  if (!isTuned) return { fineTuning: 'discarded' };
  const adapter = new Map([...before.adapter].filter(([name]) => headTensors.includes(name)));
  return { fineTuning: 'kept', linear: before.linear ?? { adapter, words: before.words, decision: before.decision } };
}

/** Returns the adapter's own tensors. */
export const adapterIn = (tensors: NamedTensors): NamedTensors =>
  new Map([...tensors].filter(([name]) => !prefixes.some((prefix) => name.startsWith(`${prefix}/`))));

/** Marks a bare adapter with the round that trained it (../federated/choose-round.ts). */
export const withKeptRound = (adapter: NamedTensors, round: number): NamedTensors =>
  new Map([...adapter, [keptRoundName, vectorOf(Float32Array.of(round))]]);

/** Returns undefined for an unmarked model, which is that of the round that published it. */
export const keptRoundIn = (tensors: NamedTensors): number | undefined =>
  keptRoundSchema.safeParse(tensors.get(keptRoundName)?.values[0]).data;

const carriedIn = ({ values }: NamedTensor) =>
  carriedSchema.safeParse(jsonOrNull(Buffer.from(Uint8Array.from(values)).toString())).data;

/** Returns the decision rule of a published model without unpacking the rest, or null if it has none. */
export function decisionIn(tensors: NamedTensors): Decision | null {
  const carried = tensors.get(`${modelPrefix}/${decisionName}`);
  return (carried && carriedIn(carried)?.decision) ?? null;
}

function partOf(tensors: NamedTensors, classes: number): Part {
  const carried = tensors.get(decisionName);
  const words = wordHeadOf(tensors, classes);
  const { decision, fineTuning } = (carried && carriedIn(carried)) ?? {};
  if (decision === undefined || (words === null && tensors.size > 1))
    throw failureFor('adapter-mismatch', 'publishedModelDiffers');
  if (words !== null)
    expectNoUnknownTensors(
      words,
      [...tensors.keys()].filter((name) => name !== decisionName),
    );
  return { words, decision, ...(fineTuning && { fineTuning }) };
}

/** @throws Failure adapter-mismatch if the word heads or decisions are damaged; adapter-invalid if they are of a newer release. */
export function unpackModel(tensors: NamedTensors, classes: number): PublishedModel {
  const [own, other] = [underPrefix(modelPrefix, tensors), underPrefix(baselinePrefix, tensors)];
  const adapter = adapterIn(tensors);
  if (own.size === 0)
    return { adapter, words: null, decision: null, baseline: null, isComplete: false, keptRound: keptRoundIn(tensors) };
  const { words = null, decision = null } = other.size === 0 ? {} : partOf(other, classes);
  const head = underPrefix(linearHeadPrefix, tensors);
  const replaced = head.size > 0 && {
    linear: { adapter: head, ...partOf(underPrefix(linearPrefix, tensors), classes) },
  };
  return { adapter, ...partOf(own, classes), ...replaced, baseline: words && { words, decision }, isComplete: true };
}

/** Returns the outcome of fine-tuning for a study's published model. It is undefined if it is unknown, and for the linear extractor. */
export function fineTuningIn(terms: StudyTerms, tensors: NamedTensors): FineTuning | undefined {
  const { recipe, isLinearOnly, counts } = decodeTerms(terms);
  if (linearForm(recipe) || counts?.given !== undefined) return undefined;
  const carried = tensors.get(`${modelPrefix}/${decisionName}`);
  const outcome = carried === undefined ? 'kept' : isLinearOnly ? 'head-only' : carriedIn(carried)?.fineTuning;
  return outcomeFor(recipe.adapter === 'head' && recipe.sparse === undefined, outcome);
}
