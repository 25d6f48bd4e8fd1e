// The rule that keeps a hospital's exact sums in two studies from being subtracted. docs/security.md gives the reasons.

import { z } from 'zod';
import { identitySchema } from './consortium.ts';
import { isSmallCount, nameInStudySchema } from './count-terms.ts';

/**
 * What a sum adds up: totals over one part of the split or over `all` rows, or the `updates` of training. Only sums of one scope can be
 * subtracted.
 */
const scopeSchema = z.enum(['train', 'validation', 'test', 'all', 'updates']);
export type SumScope = z.infer<typeof scopeSchema>;

export const sketchBuckets = 256;
const bucketsSchema = z.array(z.uint32()).length(sketchBuckets);

/** Checksums of groups of patients, without and with their labels (data/rows/row-sketch.ts). They name no patient. */
const sketchSchema = z.object({ letters: bucketsSchema, labelled: bucketsSchema });
export type RowSketch = z.infer<typeof sketchSchema>;

/** `identities` is empty if the member has presented none. It has several if different hospitals have used the name. */
const memberSchema = z.object({ hospital: nameInStudySchema, name: z.string(), identities: z.array(identitySchema) });
export type SumMember = z.infer<typeof memberSchema>;

/** `others` are the members besides this hospital. */
export const exactSumSchema = z.object({ scope: scopeSchema, others: z.array(memberSchema), rows: sketchSchema });
export type ExactSum = z.infer<typeof exactSumSchema>;

/** `study` is the earlier study's title, and `hospitals` are those that only one of the two sums has. */
export const sumConflictSchema = z.object({
  reason: z.enum(['members', 'rows']),
  study: z.string(),
  hospitals: z.array(z.string()),
});
export type SumConflict = z.infer<typeof sumConflictSchema>;

/** Records a sum that the hospital is about to add to. If it conflicts with another study's, it returns why and records nothing. */
export type RecordSum = (sum: ExactSum) => Promise<SumConflict | null>;

/** The sums that the protocols ask about: of the linear stage, of model selection, of the label counts, and of training. */
export type TrainingSum = 'linear' | 'selection' | 'labels' | 'training';

/** Returns true if the hospital may add exact values to a sum of these members, which is then on record. */
export type MayBeExact = (sum: TrainingSum, members: readonly string[]) => Promise<boolean>;

type Member = Pick<SumMember, 'hospital' | 'identities'>;

const areIdentified = (one: Member, other: Member): boolean => one.identities.length > 0 && other.identities.length > 0;

const isSame = (one: Member, other: Member): boolean =>
  areIdentified(one, other) ? one.identities.join() === other.identities.join() : one.hospital === other.hospital;

/** A study office chooses the names, so only identities can show that two members are different hospitals. */
const mayBeSame = (one: Member, other: Member): boolean =>
  !areIdentified(one, other) || one.identities.some((identity) => other.identities.includes(identity));

const onlyIn = <One extends Member>(members: readonly One[], others: readonly Member[]): One[] =>
  members.filter((one) => !others.some((other) => isSame(one, other)));

/** One changed patient changes one bucket, so the number of buckets that differ is at most the number of patients that do. */
const differInFew = (one: RowSketch, other: RowSketch): boolean =>
  (['letters', 'labelled'] as const).some((kind) =>
    isSmallCount(one[kind].filter((checksum, bucket) => checksum !== other[kind][bucket]).length),
  );

/** True if a group of patients has the same letters in both. */
export const shareLetters = (one: RowSketch, other: RowSketch): boolean =>
  one.letters.some((checksum, bucket) => checksum !== 0 && checksum === other.letters[bucket]);

/** Returns why two sums of one scope over the same patients must not both be revealed, or null if they may. */
export function conflictBetween(earlier: ExactSum, next: ExactSum): Omit<SumConflict, 'study'> | null {
  const [before, now] = [earlier.others, next.others];
  const differing = [...onlyIn(before, now), ...onlyIn(now, before)];
  if (differing.length === 0) return differInFew(earlier.rows, next.rows) ? { reason: 'rows', hospitals: [] } : null;
  const hasPair = before.length === 1 || now.length === 1;
  if (!hasPair && !before.some((one) => now.some((other) => mayBeSame(one, other)))) return null;
  return { reason: 'members', hospitals: [...new Set(differing.map(({ name }) => name))] };
}

/** True if a hospital that is in both lists would refuse the second one's exact sums. It is for a study office, whose names are its own. */
export function wouldConflict(earlier: readonly string[], next: readonly string[]): boolean {
  const shared = next.filter((hospital) => earlier.includes(hospital)).length;
  if (shared === earlier.length && shared === next.length) return false;
  return shared > 1 || (shared === 1 && (earlier.length === 2 || next.length === 2));
}
