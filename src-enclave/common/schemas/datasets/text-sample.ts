// To find identifiers that redaction missed, a steward reads a random sample of redacted texts. These pure functions define the sample's
// size, track what was read, and bound the miss rate over all texts.

import { z } from 'zod';
import { proportionUpperBound } from '../results/confidence-intervals.ts';
import type { ImportFacts } from './import-facts.ts';

const count = z.int().nonnegative();

/** A finding's id: its position plus a keyed hash of its text, so that the id no longer matches if the text changes. */
export const findingIdSchema = z.string().regex(/^\d{1,10}\.[0-2]\.\d{1,9}-\d{1,9}\.[0-9a-f]{12}$/);
/** A steward's review of the sample: how many redacted texts were read, and which identifiers remained in them. */
export const readSampleSchema = z.strictObject({
  /** The value of `facts.sample.of` at the time of the review. If the source is read differently later, the review no longer counts. */
  of: z.string().max(64),
  /** The number of texts read, counted from the start of the sample. */
  read: count.max(10_000),
  /** The missed identifiers as finding ids, which hold their position but never their text. They are then redacted in all texts. */
  left: z.array(findingIdSchema).max(2000).default([]),
});
export type ReadSample = z.infer<typeof readSampleSchema>;

type SampledText = {
  readonly text: string;
  readonly resumes: readonly (readonly [number, number])[];
  readonly row: string;
  readonly hash: string;
};

/** Returns a finding id for `words` in a redacted text, based on their position in the original. Null if the text does not contain them. */
export function missedIdentifierId({ text, resumes, row, hash }: SampledText, words: string): string | null {
  const start = words === '' ? -1 : text.indexOf(words);
  if (start === -1) return null;
  const origin = (offset: number): number => {
    const next = resumes.findLastIndex(([at]) => at <= offset) + 1;
    const [at, from] = resumes[next - 1] ?? [0, 0];
    // The clamp handles an offset inside a placeholder that is longer than the text that it replaced.
    return Math.min(from + offset - at, resumes[next]?.[1] ?? Infinity);
  };
  return `${row}.${origin(start)}-${origin(start + words.length)}.${hash}`;
}

type SampledImport = {
  readonly answers: { readonly identifiers?: { readonly sample: ReadSample | null } | undefined };
  readonly facts: Pick<ImportFacts, 'sample'>;
};

/** The size of the sample. If this many texts have no missed identifier, fewer than 5% of all texts have one, with 95% confidence. */
export const sampleSize = 60;

type SampleState = {
  readonly wanted: number;
  readonly read: number;
  readonly textsLeft: number;
  /** The 95% upper confidence bound on the fraction of texts with a missed identifier. */
  readonly upperBoundShare: number;
};

/** Returns the state of the steward's review of the sample, or null if the source has not been read yet. */
export function sampleState({ answers, facts }: SampledImport): SampleState | null {
  if (facts.sample === null) return null;
  const given = answers.identifiers?.sample ?? null;
  const isOfThese = given !== null && given.of === facts.sample.of;
  const read = isOfThese ? Math.min(given.read, facts.sample.texts) : 0;
  const textsLeft = new Set(isOfThese ? given.left.map((id) => id.slice(0, id.indexOf('.'))) : []).size;
  return {
    wanted: Math.min(sampleSize, facts.sample.texts),
    read,
    textsLeft,
    upperBoundShare:
      read === facts.sample.texts ? textsLeft / Math.max(1, read) : proportionUpperBound(textsLeft, read),
  };
}
