// What the terms of a study say of counts that leave a hospital: before training, to see whether it is feasible, and of the model on test
// rows. Terms without this part send none.

import { z } from 'zod';

/** Of a study, and of a hospital in it. */
export const nameInStudySchema = z
  .string()
  .regex(/^[a-z0-9][a-z0-9-]{0,62}$/, 'must be lower-case letters, digits and hyphens, at most 63 of them');

export const countTermsSchema = z.strictObject({
  /** Rows and cases are added up, and training waits until the office lets it begin. */
  feasibility: z.literal(true).optional(),
  /** `by-hospital`: the office also gets the figures of each hospital that allows it. */
  results: z.enum(['pooled', 'by-hospital']).optional(),
  /** Each hospital also trains on its own rows alone, to compare. */
  alone: z.literal(true).optional(),
  /** They train nothing, and test the result on all their rows. */
  validators: z.array(nameInStudySchema).min(1).max(10_000).optional(),
  /** Nothing is trained: all hospitals validate this adapter, whose files travel in the place of the initial one. */
  given: z.strictObject({ name: z.string().min(1).max(400), isMasked: z.literal(true).optional() }).optional(),
  /**
   * Hospitals round small counts, group their scores, and check who is shown by name, before anything leaves. It is absent in the terms of
   * earlier releases, which send exact counts and the bin of every score.
   */
  hidesSmallCounts: z.literal(true).optional(),
});
export type CountTerms = z.infer<typeof countTermsSchema>;

export const countTopics = ['feasibility', 'results', 'validation'] as const;
export type CountTopic = (typeof countTopics)[number];

/** A count below this is small: it is not shown of the feasibility or by a hospital's name, and no group of scores has fewer rows. */
export const smallestCount = 5;
/** Figures of one hospital by its name rest on at least so many rows. */
export const fewestOwnRows = 10;
export const isSmallCount = (count: number): boolean => count > 0 && count < smallestCount;
/** From the first hospital that has tested, for the others. */
export const resultsWaitSeconds = 86_400;

type Terms = { readonly hospitals: readonly string[]; readonly counts?: CountTerms | undefined };

/** All that get an invitation when the study is made. */
export const everyoneIn = ({ hospitals, counts }: Terms): readonly string[] => [
  ...hospitals,
  ...(counts?.validators ?? []),
];

/** Who adds to a sum, as far as the terms name them. */
export function namedFor({ hospitals, counts }: Terms, topic: CountTopic): readonly string[] {
  if (topic === 'validation') return counts?.given ? hospitals : (counts?.validators ?? []);
  return counts?.given || counts?.[topic] === undefined ? [] : hospitals;
}

/** There is no sum to hide in: its figures go by its name. So for the only one, and for a validator that is invited later. */
export function countsAlone(terms: Terms, topic: CountTopic, hospital: string): boolean {
  const named = namedFor(terms, topic);
  return named.length < 2 || (topic === 'validation' && !named.includes(hospital));
}

/** Returns the number of test rows without which a hospital adds nothing to the figures. */
export function minTestRows(terms: Terms, topic: CountTopic, hospital: string): number {
  if (countsAlone(terms, topic, hospital)) return fewestOwnRows;
  return terms.counts?.hidesSmallCounts ? smallestCount : 1;
}

type Chosen = {
  readonly feasibility: boolean;
  readonly results: CountTerms['results'] | null;
  readonly compareAlone: boolean;
  readonly validators: string | null;
  readonly validate: string | null;
};

/** As a part of the terms. `given` has the path of the adapter until the study is made. */
export function countTermsOf(chosen: Chosen): { readonly counts?: CountTerms } {
  const { feasibility, compareAlone, validators, validate } = chosen;
  const results = chosen.results ?? (compareAlone || validators !== null || validate !== null ? 'pooled' : null);
  if (!feasibility && results === null) return {};
  return {
    counts: {
      ...(feasibility && { feasibility }),
      ...(results !== null && { results }),
      ...(compareAlone && { alone: true }),
      ...(validators !== null && { validators: validators.split(',').map((name) => name.trim()) }),
      ...(validate !== null && { given: { name: validate } }),
      hidesSmallCounts: true,
    },
  };
}

type Study = Terms & {
  readonly flower?: unknown;
  readonly recipe: { readonly privacy?: unknown; readonly split?: { readonly keepsModel?: unknown } | undefined };
};

/** Why these counts do not go with the rest of the terms; null where they do. */
export function countsProblem(terms: Study): string | null {
  const { counts, hospitals, flower, recipe } = terms;
  if (counts === undefined) return null;
  const { feasibility, results, alone, validators, given } = counts;
  const problems = [
    flower !== undefined && 'are not added up on Flower. Leave out --feasibility, --results and validators',
    results !== undefined &&
      recipe.split?.keepsModel !== undefined &&
      'of test rows need the model at the hospitals. Leave out --keep-model, or --results and validators',
    feasibility && hospitals.length < 2 && 'of one hospital are no sum. Leave out --feasibility',
    alone &&
      recipe.privacy !== undefined &&
      'of a model that is trained alone have no noise, and would tell of the training rows. Leave out --compare-alone',
    new Set(everyoneIn(terms)).size < everyoneIn(terms).length &&
      'need each hospital named once: in --hospitals if it trains, else in --validators',
    given &&
      Boolean(feasibility ?? alone ?? validators ?? recipe.privacy ?? recipe.split) &&
      'of --validate come without training. Leave out --feasibility, --compare-alone, --validators, --epsilon and --cut',
  ];
  return problems.find((problem) => typeof problem === 'string') ?? null;
}
