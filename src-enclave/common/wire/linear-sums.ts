// The queries of the linear stage, which fits linear classifiers from totals alone. Each query names one sum over the rows of all sites
// (hospitals), and training/linear/site.ts computes one site's contribution. The terms of a study describe all of these sums
// (common/schemas/study/disclosures.ts).

import { z } from 'zod';
import { minShownCount } from '../schemas/study/count-terms.ts';

/**
 * A term enters the vocabulary only if it occurs in the texts of at least this many people, not counting redacted identifiers. It gets a
 * weight for a label only if as many people with that label have it.
 */
export const minTermPeople = minShownCount;

/**
 * The variants of the linear stage, as plans and terms record them. `sparse` is for many labels, where dense word weights would force the
 * vocabulary to shrink, so that rare labels would lose their words.
 */
const revisions = { extractor: 2, dense: 4, sparse: 5 } as const;
export const extractorRevision = revisions.extractor;
export const maxDenseLabels = 32;
export const revisionSchema = z.literal([2, 3, 4, 5]).optional();
export type Revised = { readonly revision?: z.infer<typeof revisionSchema> };

export const revisionFor = ({ length }: readonly string[]) => revisions[length > maxDenseLabels ? 'sparse' : 'dense'];
export const isForManyLabels = ({ revision }: Revised): boolean => revision === revisions.sparse;
/** Returns true if terms are hashed with the salts of ml/model/heads/word-head.ts. */
export const saltsTerms = ({ revision }: Revised): boolean =>
  revision === revisions.dense || revision === revisions.sparse;
/** Returns true if the stage may fit the parts `described` and `overlap`. With many labels, they would cost too much or tell too little. */
export const hasOptionalParts = ({ revision }: Revised): boolean => revision === revisions.dense;

/**
 * The linear models: the encoder's head, a second head that starts from the labels' descriptions, the same with their keywords, naive-Bayes-weighted words,
 * naive-Bayes-weighted character n-grams, the overlap of a pair's texts, and plain TF-IDF of words and of character n-grams.
 */
export const linearParts = [
  'head',
  'described',
  'keywords',
  'words',
  'chars',
  'overlap',
  'baseline',
  'baselineChars',
] as const;
export type LinearPart = (typeof linearParts)[number];
export const isHead = (part: LinearPart) => part === 'head' || part === 'described' || part === 'keywords';
export const isPlainTfIdf = (part: LinearPart) => part === 'baseline' || part === 'baselineChars';

const kinds = z.array(z.enum(['words', 'chars'])).max(2);
/** With two classes the models have a single logit, and this is the index of the class that it scores. Null otherwise. */
const positive = z.int().min(0).max(1).nullable();
/**
 * The linear models that score the training rows out of fold. If null, a fine-tuned adapter and its word-count model score the validation
 * rows.
 */
const scoredBy = z.array(z.enum(linearParts)).max(linearParts.length).nullable();

export const linearQuerySchema = z.discriminatedUnion('kind', [
  /** Sums the numbers of rows, people, windows and labels, and the statistics for the mean and spread of the encoder's vectors. */
  z.strictObject({ kind: z.literal('counts') }),
  /** Counts the people in each bucket of disguised terms. Terms are disguised by a permutation whose key the server does not have. */
  z.strictObject({ kind: z.literal('buckets'), kinds }),
  /** Counts the people who have each disguised term in the given buckets. */
  z.strictObject({ kind: z.literal('terms'), kinds }),
  /** Reveals the hashes behind the given disguised terms, which are those chosen for the vocabulary. */
  z.strictObject({ kind: z.literal('reveal'), kinds }),
  /** Counts the rows and the people that have each term of the vocabulary, by fold and label. Many labels are counted in blocks. */
  z.strictObject({ kind: z.literal('ratios'), kinds, positive }),
  /** Sums the loss and gradient of each linear model, both for the fit on all rows and for the fit of each fold. */
  z.strictObject({
    kind: z.literal('gradient'),
    positive,
    parts: z.array(z.enum(linearParts)).max(linearParts.length),
  }),
  /** Sums the loss and gradient of the linear extractor for each field of a form. */
  z.strictObject({ kind: z.literal('fields') }),
  /** Counts, for each feature and field, the people whose value rests on that feature (training/fields/cues.ts). */
  z.strictObject({ kind: z.literal('cues') }),
  /** Counts, for each field, the people with each word or unit beside its value, and with each size (training/fields/profile.ts). */
  z.strictObject({ kind: z.literal('traits') }),
  /** Counts, for each field, the people whose value fails each check of the rule for review. */
  z.strictObject({ kind: z.literal('checks') }),
  /** Counts, for each field and option, the people whose value is negated, a relative's and so on (training/fields/usual-assertions.ts). */
  z.strictObject({ kind: z.literal('assertions') }),
  /** Sums the loss of blends of held-out logits, and its gradient with respect to the blend coefficients. */
  z.strictObject({ kind: z.literal('blend'), positive, scoredBy }),
  /** Sums the histograms of the blended logits for each label. */
  z.strictObject({ kind: z.literal('histogram'), positive, scoredBy }),
  /** Sums an adapter's results on the validation rows. It is the only sum without a linear stage (training/federated/choose-round.ts). */
  z.strictObject({ kind: z.literal('validation') }),
]);
export type LinearQuery = z.infer<typeof linearQuerySchema>;

export const isOfExtractor = ({ kind }: LinearQuery): boolean =>
  ['fields', 'cues', 'traits', 'checks', 'assertions'].includes(kind);

export function isAboutWords(query: LinearQuery): boolean {
  const parts = 'parts' in query ? query.parts : 'scoredBy' in query ? query.scoredBy : null;
  return 'kinds' in query || isOfExtractor(query) || (parts ?? []).some((part) => !isHead(part));
}

export const maxLinearBytes = 2 ** 28;

/** The settings of the linear stage in a study's terms or a run's plan. */
export const linearTermsSchema = z.strictObject({
  /** If false, only the classification head is fitted, and no word statistics are aggregated. */
  words: z.boolean(),
  revision: revisionSchema,
  /** The adapter's learning rate is divided by this if the head has learned nothing, so that fine-tuning starts from a random one. */
  tuningFactor: z.number().min(1).max(100).optional(),
  /** The names of the head's tensors, for training in rounds. Synchronous training lists them with its head-only steps. */
  headTensors: z.array(z.string().max(400)).min(1).max(2).optional(),
  /** For training in rounds: the largest factor by which the server extends the adapter's mean update (aggregation/server-rate.ts). */
  maxServerRate: z.number().min(1).max(2).optional(),
  /** True if classifiers use all rows, and any sample is stratified (docs/limits.md#sizes). */
  usesAllRows: z.literal(true).optional(),
  /** True if each hospital adds an intercept of its own to the logits in all losses (ml/training/linear/site-intercepts.ts). */
  hasIntercepts: z.literal(true).optional(),
  /** True if the word-count baseline weighs all character n-grams as well as all words (ml/training/linear/fit-baseline.ts). */
  hasCharBaseline: z.literal(true).optional(),
  /** True if the linear extractor takes the sum `cues`. */
  countsCues: z.literal(true).optional(),
  /** True if the linear extractor takes the sums `traits`, `checks` and `assertions`, and has terms for traits, assertions and codes. */
  countsProfile: z.literal(true).optional(),
  /** True if the linear extractor finds sentences and their headings with the reader of notes. It needs `countsProfile`. */
  readsStatements: z.literal(true).optional(),
  /** True if the linear model is the final result, and no training steps follow. */
  isFinal: z.literal(true).optional(),
  /** The maximum size of a query or a reply. */
  maxBytes: z.int().positive().max(maxLinearBytes),
});
export type LinearTerms = z.infer<typeof linearTermsSchema>;
