// The requests and replies of the secure aggregation protocol, through which the server learns the sum of the hospitals' values and nothing
// else. The requests are listed in protocol order, and the arithmetic is in src-enclave/security/secagg.

import { z } from 'zod';

const idSchema = z.string().min(1).max(128);
/** Returns a schema for base64 text that encodes exactly this number of bytes. */
export const base64Of = (bytes: number) =>
  z.base64().refine((text) => (text.length / 4) * 3 - (text.match(/=+$/)?.[0].length ?? 0) === bytes);
/** A signing key and its signature, followed by the study office's certificate unless the hospital made the key itself. */
export const memberProofSchema = base64Of(96).or(base64Of(160));
const idsSchema = z.array(idSchema).max(10_000);

const publicKeysSchema = z.strictObject({
  /** The X25519 public key that other hospitals use to encrypt shares for this one. */
  seal: base64Of(32),
  /** The X25519 public key from which the pairwise masks with its neighbours are derived. */
  mask: base64Of(32),
  /** A commitment to the seed of the hospital's self-mask, so that whoever reconstructs the seed can verify it. */
  own: base64Of(32),
  /**
   * A MAC under the hospitals' shared secret, which the server lacks. It shows that a hospital of the study made these keys for this sum.
   */
  proof: base64Of(32),
  /** With an unattested server or the hospitals' own keys: the hospital's signature on these keys, which no other hospital can make. */
  signature: memberProofSchema.optional(),
});
export type PublicKeys = z.infer<typeof publicKeysSchema>;

/** The size of two indexed secret shares after encryption. */
const boxBytes = 120;
/** The size of one share of a 32-byte secret, with its index. */
export const shareBytes = 52;

export const sumQuestionSchema = z.discriminatedUnion('kind', [
  /** Requests fresh keys, which are used for this attempt only. */
  z.strictObject({ kind: z.literal('keys') }),
  /** Requests shares of the hospital's secrets for each of `neighbours`, in that order. The list includes the hospital itself. */
  z.strictObject({
    kind: z.literal('shares'),
    /** All hospitals that have sent keys, in the ring order that determines their neighbours. */
    ring: idsSchema,
    neighbours: z.array(z.strictObject({ id: idSchema, keys: publicKeysSchema })).max(10_000),
  }),
  /** Requests the hospital's masked contribution. */
  z.strictObject({
    kind: z.literal('masked'),
    /** The hospitals in the ring that sent no shares and so do not take part. */
    absent: idsSchema,
    /** The maximum number of rows that a contribution is weighted by. */
    mostRows: z.int().min(1).max(1e12),
    /** The shares that the hospital's neighbours have encrypted for it. */
    boxes: z.array(z.strictObject({ from: idSchema, box: base64Of(boxBytes) })).max(10_000),
    /**
     * The typical update norm divided by the square root of the row count, from which the hospital clips its own update. Null if unknown.
     */
    usual: z.number().positive().nullable(),
  }),
  /**
   * Asks the hospital to confirm that the sum consists of `counted`. `proof` is an aggregate MAC which shows that each of them sent its
   * part and received the same parameters as this hospital.
   */
  z.strictObject({ kind: z.literal('agree'), counted: idsSchema, proof: base64Of(32) }),
  /** Requests the shares that unmask the sum. `proof` is the aggregate MAC of the confirmations from the hospitals in `agreed`. */
  z.strictObject({ kind: z.literal('open'), counted: idsSchema, agreed: idsSchema, proof: base64Of(32) }),
]);
export type SumQuestion = z.infer<typeof sumQuestionSchema>;

export const sumAnswerSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('keys'), keys: publicKeysSchema }),
  z.strictObject({
    kind: z.literal('shares'),
    boxes: z.array(z.strictObject({ to: idSchema, box: base64Of(boxBytes) })).max(10_000),
  }),
  /** The masked integers are attached as a tensor. */
  z.strictObject({ kind: z.literal('masked'), proof: base64Of(32) }),
  z.strictObject({ kind: z.literal('agree'), proof: base64Of(32) }),
  z.strictObject({
    kind: z.literal('open'),
    shares: z.array(z.strictObject({ of: idSchema, share: base64Of(shareBytes) })).max(10_000),
  }),
  /** The hospital cannot take part in this attempt, for example because its folder was lost or restored to an earlier state. */
  z.strictObject({ kind: z.literal('forgotten') }),
]);
export type SumAnswer = z.infer<typeof sumAnswerSchema>;
