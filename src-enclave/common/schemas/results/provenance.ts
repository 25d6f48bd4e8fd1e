// The provenance record of an adapter: what it was trained on, and with which privacy guarantee. It is stored in cloister.json and
// travels with the adapter, so it must never hold a path, a file name, or a hash or count of rows (docs/output-formats.md).

import { z } from 'zod';
import { wantedPrivacySchema, type WantedPrivacy } from '../dp/dp-plan.ts';
import { fineTuningSchema, type FineTuning, keptRoundSchema } from './kept-model.ts';

const name = z.string().min(1).max(400);

/** What differential privacy and the word counts treat as one individual. It is `row` if the data has no person column. */
const privacyUnitSchema = z.enum(['person', 'row', 'unknown']);
export type PrivacyUnit = z.infer<typeof privacyUnitSchema>;

const datasetSchema = z.discriminatedUnion('kind', [
  /** The name includes the version, as in `letters@2`. */
  z.object({ kind: z.literal('registered'), name }),
  /** Without `file`, it is not known which sample was used. */
  z.object({ kind: z.literal('sample'), file: name.optional() }),
  /** `hospitals` stands for the data of all hospitals in a study. */
  z.object({ kind: z.enum(['file', 'hospitals']) }),
]);

const trainingSchema = z.object({
  /** `unknown` stands for an adapter that came without a record. Nothing is known about its data, its privacy or its parents. */
  kind: z.enum(['train', 'simulate', 'study', 'unknown']),
  datasets: z.array(datasetSchema).max(16),
  /** The name of the run in withdrawal certificates. Only a run on a registered dataset has one. */
  run: name.optional(),
  study: z.object({ id: name, termsHash: z.string().max(64), isUnattested: z.literal(true).optional() }).optional(),
  /** Null without differential privacy. */
  privacy: wantedPrivacySchema.nullable(),
  unit: privacyUnitSchema,
  isTestRun: z.boolean(),
  /** Absent for the linear extractor, and if the outcome is unknown. */
  fineTuning: fineTuningSchema.optional(),
  keptRound: keptRoundSchema,
  /** The parent adapter (`--from`), as plans and terms name it: its name and the beginning of its hash. */
  from: name.optional(),
});
export type Training = z.infer<typeof trainingSchema>;

/** The training that made an adapter, followed by that of its parent, its parent's parent, and so on. */
export const lineageSchema = z.tuple([trainingSchema], trainingSchema).readonly();
export type Lineage = z.infer<typeof lineageSchema>;

export const provenanceSchema = z.object({
  lineage: lineageSchema,
  /** The files of the adapter from which words or passages of the training texts may be recovered. */
  revealsText: z.array(name).max(16).readonly(),
  /** The version of Cloister that saved the adapter, if known. It is not a top-level key, because readers refuse unknown ones. */
  release: z.string().max(64).optional(),
});
export type Provenance = z.infer<typeof provenanceSchema>;

export const unknownTraining: Training = {
  kind: 'unknown',
  datasets: [],
  privacy: null,
  unit: 'unknown',
  isTestRun: false,
};

/** @param parents The lineage of the adapter that `training.from` names, or null if it is not known. */
export function withParents(training: Training, parents: Lineage | null): Lineage {
  return training.from === undefined ? [training] : [training, ...(parents ?? [unknownTraining])];
}

/** Records the outcome of fine-tuning in the adapter's own training. */
export function withFineTuning(
  [own, ...parents]: Lineage,
  fineTuning: FineTuning | undefined,
  keptRound?: number,
): Lineage {
  return [{ ...own, ...(fineTuning && { fineTuning }), ...(keptRound && { keptRound }) }, ...parents];
}

/** Returns the beginning of the parent's hash from the way a plan or the terms name it. */
export const parentHashOf = (from: string | undefined): string | null =>
  /\(([0-9a-f]{12})\)$/.exec(from ?? '')?.[1] ?? null;

export type Guarantee = WantedPrivacy & { readonly unit: PrivacyUnit };

/**
 * Returns the privacy guarantee of a whole lineage, or null unless each of its trainings used differential privacy. A person may be in
 * the data of all of them, so their ε and δ add up (basic composition; Dwork and Roth 2014, theorem 3.16).
 */
export function guaranteeOf(lineage: Lineage): Guarantee | null {
  const budgets = lineage.flatMap(({ privacy }) => privacy ?? []);
  if (budgets.length < lineage.length) return null;
  // The rounding removes the error of binary addition, such as that of 0.1 + 0.2.
  const total = (key: keyof WantedPrivacy): number =>
    Number(budgets.reduce((sum, budget) => sum + budget[key], 0).toPrecision(12));
  const weakest = (['row', 'unknown'] as const).find((unit) => lineage.some((training) => training.unit === unit));
  return { epsilon: total('epsilon'), delta: total('delta'), unit: weakest ?? 'person' };
}
