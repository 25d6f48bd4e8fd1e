// The sums that the linear stage is fitted against. Each query names one sum over the rows of all sites; training/linear/site.ts
// computes a site's part of it. The terms of a study describe all of them (protocol/study/disclosures.ts).

import { z } from 'zod';

/** A term enters the vocabulary only if at least this many people have it outside the identifiers of their texts. */
export const minTermPeople = 5;

/** The linear models: the encoder's head, NB-weighted words, NB-weighted character n-grams, and plain TF-IDF of words. */
export const linearParts = ['head', 'words', 'chars', 'baseline'] as const;
export type LinearPart = (typeof linearParts)[number];

const kinds = z.array(z.enum(['words', 'chars'])).max(2);
/** With two classes, the models have one logit, which speaks for this class. Null otherwise. */
const positive = z.int().min(0).max(1).nullable();
/** Training rows are scored out of fold by these parts. Null: validation rows are scored by an adapter and its word head. */
const scoredBy = z.array(z.enum(linearParts)).max(linearParts.length).nullable();

export const linearQuerySchema = z.discriminatedUnion('kind', [
  /** Rows, people, windows and labels, and the mean and spread of the encoder's vectors. */
  z.strictObject({ kind: z.literal('counts') }),
  /** For each bucket of disguised terms, the people who have them. */
  z.strictObject({ kind: z.literal('buckets'), kinds }),
  /** The same for each disguised term in the given buckets. */
  z.strictObject({ kind: z.literal('terms'), kinds }),
  /** The hashes behind the given disguised terms, which are those of the vocabulary. */
  z.strictObject({ kind: z.literal('reveal'), kinds }),
  /** For each term of the vocabulary, the rows that have it by fold and label. */
  z.strictObject({ kind: z.literal('ratios'), kinds, positive }),
  /** The loss and the gradient of each part, for the model of all rows and for the model of each fold. */
  z.strictObject({
    kind: z.literal('gradient'),
    positive,
    parts: z.array(z.enum(linearParts)).max(linearParts.length),
  }),
  /** The loss of blends of held-out logits, and its gradient by their coefficients. */
  z.strictObject({ kind: z.literal('blend'), positive, scoredBy }),
  /** Histograms of the blended logits, by label. */
  z.strictObject({ kind: z.literal('histogram'), positive, scoredBy }),
]);
export type LinearQuery = z.infer<typeof linearQuerySchema>;

export function isAboutWords(query: LinearQuery): boolean {
  const parts = 'parts' in query ? query.parts : 'scoredBy' in query ? query.scoredBy : null;
  return 'kinds' in query || (parts ?? []).some((part) => part !== 'head');
}

/** The part of a study's terms, or of a run's plan, that asks for the linear stage. */
export const linearTermsSchema = z.strictObject({
  /** False: only the head is fitted, and no sum is about words. */
  words: z.boolean(),
  /** The linear model is the result, and no steps follow it. */
  isFinal: z.literal(true).optional(),
  /** No query and no answer is larger. */
  maxBytes: z
    .int()
    .positive()
    .max(2 ** 28),
});
export type LinearTerms = z.infer<typeof linearTermsSchema>;
