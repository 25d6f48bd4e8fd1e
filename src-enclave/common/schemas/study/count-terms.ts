// The part of a study's terms that governs which counts leave a hospital: feasibility counts before training, and the model's results on
// test rows. Under terms without this part, hospitals send neither.

import { z } from 'zod';
import { hasTwoClasses, isGenerative, responds, type Task } from '../tasks/index.ts';

/** The id of a study, or of a hospital within a study. */
export const nameInStudySchema = z
  .string()
  .regex(/^[a-z0-9][a-z0-9-]{0,62}$/, 'must be at most 63 lower-case letters, digits and hyphens');

const visibleName = z.string().regex(/^\P{C}{1,100}$/u, 'must be a name of 1 to 100 visible characters');

/** The spellings of each subgroup. The first is its name in the results. */
export type Subgroups = readonly (readonly string[])[];

/** Returns the name of the subgroup that a value of a dataset's subgroup column belongs to. Case is ignored. */
export const subgroupOf = (subgroups: Subgroups, value = ''): string | undefined =>
  subgroups.find((spellings) => spellings.some((one) => one.toLowerCase() === value.toLowerCase()))?.[0];

export const countTermsSchema = z.strictObject({
  /** True if the hospitals' row and label counts are summed first, and training waits until the study office starts it. */
  feasibility: z.literal(true).optional(),
  /** With `by-hospital`, the study office also gets the individual results of each hospital that allows it. */
  results: z.enum(['pooled', 'by-hospital']).optional(),
  /** True if each hospital also trains a local-only model for comparison. */
  alone: z.literal(true).optional(),
  /** The fields of JSON responses whose F1 is pooled. A nested field is written as `dose.mg`. Nothing is sent about other fields. */
  jsonFields: z.array(visibleName).min(1).max(100).optional(),
  /** The subgroups in which the study model's sensitivity and specificity are pooled. Nothing is sent about others. */
  subgroups: z.array(z.array(visibleName).min(1).max(20)).min(1).max(50).optional(),
  /** The hospitals that do not train, and only test the final model on all their rows. */
  validators: z.array(nameInStudySchema).min(1).max(10_000).optional(),
  /** Present if the study trains nothing and all hospitals validate this adapter. Its files are sent in place of the initial adapter. */
  given: z.strictObject({ name: z.string().min(1).max(400), isMasked: z.literal(true).optional() }).optional(),
  /**
   * True if hospitals apply disclosure control before they send anything: they round small counts, replace scores by group means, and check
   * that results shown by name expose no other hospital. Only a retired study can lack it: its stored sums hold exact counts, and the
   * histogram bin of every score.
   */
  hidesSmallCounts: z.literal(true).optional(),
  /**
   * True if hospitals leave out test rows that overlap with their training rows, and add the sums of federation/counts/unit-counts.ts.
   */
  countsUnits: z.literal(true).optional(),
  /** True if hospitals add the sums of federation/counts/trivial-counts.ts, for a model that generates responses. */
  trivialResponses: z.literal(true).optional(),
});
export type CountTerms = z.infer<typeof countTermsSchema>;

export const countTopics = ['feasibility', 'results', 'validation'] as const;
export type CountTopic = (typeof countTopics)[number];

/**
 * The small-cell threshold. Smaller counts are suppressed in feasibility counts and in a named hospital's results, and no group of scores
 * has fewer rows.
 */
export const minShownCount = 5;
/** The minimum number of rows behind results that are reported under one hospital's name. */
export const minOwnRows = 10;
export const isSmallCount = (count: number): boolean => count > 0 && count < minShownCount;
/** How long the server waits for the other hospitals after the first one has finished testing, if the study has a deadline. */
export const resultsWaitSeconds = 86_400;

type Terms = { readonly hospitals: readonly string[]; readonly counts?: CountTerms | undefined };

/** Returns every hospital that is invited when the study is created, including the validators. */
export const everyoneIn = ({ hospitals, counts }: Terms): readonly string[] => [
  ...hospitals,
  ...(counts?.validators ?? []),
];

/** Returns the hospitals that the terms name as contributors to a topic's sum. */
export function namedFor({ hospitals, counts }: Terms, topic: CountTopic): readonly string[] {
  if (topic === 'validation') return counts?.given ? hospitals : (counts?.validators ?? []);
  return counts?.given || counts?.[topic] === undefined ? [] : hospitals;
}

/**
 * True if the hospital's counts are reported under its name because there is no sum to hide them in. That applies to a sole contributor,
 * and to a validator that is invited later.
 */
export function countsAlone(terms: Terms, topic: CountTopic, hospital: string): boolean {
  const named = namedFor(terms, topic);
  return named.length < 2 || (topic === 'validation' && !named.includes(hospital));
}

/** Returns the minimum number of test rows that a hospital needs in order to contribute to the results. */
export function minTestRows(terms: Terms, topic: CountTopic, hospital: string): number {
  return countsAlone(terms, topic, hospital) ? minOwnRows : minShownCount;
}

type Chosen = {
  readonly feasibility: boolean;
  readonly results: CountTerms['results'] | 'none' | null;
  readonly compareAlone: boolean;
  readonly jsonFields: string | null;
  readonly subgroups?: string | null;
  readonly validators: string | null;
  readonly validate: string | null;
};

const namesIn = (list: string, separator: string): string[] => [
  ...new Set(list.split(separator).flatMap((name) => name.trim() || [])),
];

/** Builds the `counts` part of the terms from the options. `given.name` holds the adapter's path until the study is created. */
export function countTermsOf(chosen: Chosen): { readonly counts?: CountTerms } {
  const { feasibility, compareAlone, jsonFields, subgroups = null, validators, validate } = chosen;
  const asked = chosen.results === 'none' ? null : chosen.results;
  const results =
    asked ?? (compareAlone || (jsonFields ?? subgroups ?? validators ?? validate) !== null ? 'pooled' : null);
  if (!feasibility && results === null) return {};
  return {
    counts: {
      ...(feasibility && { feasibility }),
      ...(results !== null && { results, countsUnits: true }),
      ...(compareAlone && { alone: true }),
      ...(jsonFields !== null && { jsonFields: namesIn(jsonFields, ',') }),
      ...(subgroups !== null && { subgroups: namesIn(subgroups, ',').map((one) => namesIn(one, '|')) }),
      ...(validators !== null && { validators: validators.split(',').map((name) => name.trim()) }),
      ...(validate !== null && { given: { name: validate } }),
      hidesSmallCounts: true,
    },
  };
}

/** Completes the `counts` part once the task is known. */
export const withTaskCounts = (counts: CountTerms, task: Task): CountTerms =>
  counts.results !== undefined && responds(task) ? { ...counts, trivialResponses: true } : counts;

type Study = Terms & {
  readonly flower?: unknown;
  readonly recipe: { readonly task: Task; readonly labels: readonly string[] };
  readonly mode: string;
  readonly privacy: unknown;
  readonly keepsModel: boolean;
};

/** Returns why the `counts` part conflicts with the rest of the decoded terms, or null if it does not. */
export function countsProblem(terms: Study): string | null {
  const { counts, hospitals, flower, recipe, mode, privacy, keepsModel } = terms;
  if (counts === undefined) return null;
  const { feasibility, results, alone, validators, given, subgroups } = counts;
  const spellings = subgroups?.flatMap((own) => [...new Set(own.map((one) => one.toLowerCase()))]) ?? [];
  const problems = [
    flower !== undefined && 'cannot be aggregated on Flower. Remove --feasibility, --results and --validators',
    results !== undefined &&
      keepsModel &&
      'on test sets require hospitals to receive the model. Remove --keep-model, or remove --results and --validators',
    feasibility && hospitals.length < 2 && 'need at least two hospitals for secure aggregation. Remove --feasibility',
    counts.jsonFields &&
      !isGenerative(recipe.task) &&
      'by JSON field need a task that generates text. Remove --json-fields',
    subgroups && !hasTwoClasses(recipe) && 'by subgroup need a classifier with two labels. Remove --subgroups',
    new Set(spellings).size < spellings.length && 'require each value in --subgroups to belong to one subgroup',
    alone &&
      privacy !== undefined &&
      'from local-only models are not covered by differential privacy and could reveal training data. Remove --compare-alone',
    new Set(everyoneIn(terms)).size < everyoneIn(terms).length &&
      'require each hospital to be listed once: in --hospitals if it trains, otherwise in --validators',
    given &&
      (mode === 'split' || Boolean(feasibility ?? alone ?? validators ?? privacy)) &&
      'from --validate involve no training. Remove --feasibility, --compare-alone, --validators, --epsilon and --cut',
  ];
  return problems.find((problem) => typeof problem === 'string') ?? null;
}
