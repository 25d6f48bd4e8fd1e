// Whether masking left something is known by reading: a steward reads a random sample of masked texts. How large it is, what was read
// and what that says of all texts. Pure.

import { z } from 'zod';
import { largestShareOf } from '../results/certainty.ts';
import type { ImportFacts } from './import-facts.ts';

const count = z.int().nonnegative();

/** Names a finding: its place, and a keyed hash of its text, so that it names nothing once the text is another. */
export const findingIdSchema = z.string().regex(/^\d{1,10}\.[0-2]\.\d{1,9}-\d{1,9}\.[0-9a-f]{12}$/);
/** Masked texts of a random sample that a steward has read, and what was left in them. */
export const readSampleSchema = z.strictObject({
  /** `facts.sample.of`: once other texts are read from the source, nothing of them was looked at. */
  of: z.string().max(64),
  /** So many of the sample, from its first on. */
  read: count.max(10_000),
  /** What was left, named as a finding is: the place of the words, never the words. They are masked everywhere. */
  left: z.array(findingIdSchema).max(2000).default([]),
});
export type ReadSample = z.infer<typeof readSampleSchema>;

type SampledText = {
  readonly text: string;
  readonly resumes: readonly (readonly [number, number])[];
  readonly row: string;
  readonly hash: string;
};

/** Names words of a masked text by their place in the text that was read; null where they do not stand in it. */
export function leftIdOf({ text, resumes, row, hash }: SampledText, words: string): string | null {
  const start = words === '' ? -1 : text.indexOf(words);
  if (start === -1) return null;
  const origin = (offset: number): number => {
    const next = resumes.findLastIndex(([at]) => at <= offset) + 1;
    const [at, from] = resumes[next - 1] ?? [0, 0];
    // Inside a mask that is longer than what it hides.
    return Math.min(from + offset - at, resumes[next]?.[1] ?? Infinity);
  };
  return `${row}.${origin(start)}-${origin(start + words.length)}.${hash}`;
}

type SampledImport = {
  readonly answers: { readonly identifiers?: { readonly sample: ReadSample | null } | undefined };
  readonly facts: Pick<ImportFacts, 'sample'>;
};

/** No miss in so many texts: with a certainty of 95 % fewer than 5 in 100 have one. */
export const sampleSize = 60;

type SampleState = {
  readonly wanted: number;
  readonly read: number;
  readonly textsLeft: number;
  /** With a certainty of 95 %, no more of the texts than this share had something left. */
  readonly mostShare: number;
};

/** What a steward has read of the masked texts; null before the source is read. */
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
    mostShare: read === facts.sample.texts ? textsLeft / Math.max(1, read) : largestShareOf(textsLeft, read),
  };
}
