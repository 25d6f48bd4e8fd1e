// What a server asks of hospitals, one thing after the other, to learn the sum of what they have and nothing else, and what they answer.
// The arithmetic is in `secagg`.

import { z } from 'zod';

const idSchema = z.string().min(1).max(128);
/** So many bytes as text. */
export const base64Of = (bytes: number) =>
  z.base64().refine((text) => (text.length / 4) * 3 - (text.match(/=+$/)?.[0].length ?? 0) === bytes);
const idsSchema = z.array(idSchema).max(10_000);

const publicKeysSchema = z.strictObject({
  /** X25519: what others seal shares for it with. */
  seal: base64Of(32),
  /** X25519: what its masks with neighbours follow from. */
  mask: base64Of(32),
  /** Of the seed of its own mask: whoever puts the seed together sees whether it is the right one. */
  own: base64Of(32),
  /** That a hospital of the study has made them, for this sum: its server could not. */
  proof: base64Of(32),
});
export type PublicKeys = z.infer<typeof publicKeysSchema>;

/** Two shares with their numbers, sealed. */
const boxBytes = 120;
/** A share of 32 bytes with its number. */
export const shareBytes = 52;

export const sumQuestionSchema = z.discriminatedUnion('kind', [
  /** New keys, for this attempt alone. */
  z.strictObject({ kind: z.literal('keys') }),
  /** Shares of its secrets for each of these, itself included, in this order. */
  z.strictObject({
    kind: z.literal('shares'),
    /** All who have given keys, in the order that says whose neighbour each is. */
    ring: idsSchema,
    neighbours: z.array(z.strictObject({ id: idSchema, keys: publicKeysSchema })).max(10_000),
  }),
  /** What it has, masked. */
  z.strictObject({
    kind: z.literal('masked'),
    /** Who of the ring has shared nothing, and takes no part. */
    absent: idsSchema,
    /** It counts for at most so many rows. */
    mostRows: z.int().min(1).max(1e12),
    /** The shares that neighbours have sealed for it. */
    boxes: z.array(z.strictObject({ from: idSchema, box: base64Of(boxBytes) })).max(10_000),
    /** How far a hospital usually moves the adapter, for the root of one row: it cuts its own change back by it. Null: unknown. */
    usual: z.number().positive().nullable(),
  }),
  /** Its word that the sum is that of `counted`. `proof`: that each of them has sent its part, and was told what this one was. */
  z.strictObject({ kind: z.literal('agree'), counted: idsSchema, proof: base64Of(32) }),
  /** Shares that take the masks off that sum. `proof`: the word of those who have `agreed`. */
  z.strictObject({ kind: z.literal('open'), counted: idsSchema, agreed: idsSchema, proof: base64Of(32) }),
]);
export type SumQuestion = z.infer<typeof sumQuestionSchema>;

export const sumAnswerSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('keys'), keys: publicKeysSchema }),
  z.strictObject({
    kind: z.literal('shares'),
    boxes: z.array(z.strictObject({ to: idSchema, box: base64Of(boxBytes) })).max(10_000),
  }),
  /** With the masked integers as a tensor. */
  z.strictObject({ kind: z.literal('masked'), proof: base64Of(32) }),
  z.strictObject({ kind: z.literal('agree'), proof: base64Of(32) }),
  z.strictObject({
    kind: z.literal('open'),
    shares: z.array(z.strictObject({ of: idSchema, share: base64Of(shareBytes) })).max(10_000),
  }),
  /** It knows nothing of this attempt any more: its folder was lost or set back. */
  z.strictObject({ kind: z.literal('forgotten') }),
]);
export type SumAnswer = z.infer<typeof sumAnswerSchema>;
