// The register's content, in the form in which it is stored and logged. It names patients only by shortened keyed hashes (`shortHash`).
// Contents can be combined in any order and any number of times, which is what a restore does.

import { z } from 'zod';
import { sha256Hex } from '../../../common/base/digest.ts';
import { type DatasetCard, importedVersionOf } from '../../../common/schemas/datasets/dataset.ts';
import {
  decisionSchema,
  decisionScopeSchema,
  decisionSourceSchema,
} from '../../../common/schemas/datasets/patient-consent.ts';

const time = z.number().nullable();
const pairs = z.array(z.tuple([z.number(), z.number()]));

/** One decision of any number of patients. */
const entrySchema = z.object({
  kind: z.literal('entry'),
  decision: decisionSchema,
  source: decisionSourceSchema,
  scope: decisionScopeSchema,
  decidedAtMs: time,
  untilMs: time,
  recordedAtMs: z.number(),
  certificate: z.string().nullable(),
  /** The result of `packHashes`. */
  patients: z.string(),
  /** Each patient's own `decidedAtMs` and `untilMs`, in the order of `patients`. */
  dates: z.array(z.tuple([time, time])).optional(),
  /** True if these patients had already refused. Only the latest repetition is kept. */
  isRepetition: z.boolean().optional(),
  /** True for a refusal that also stands for other files, whose own entries are not kept. Removing its file does not take it back. */
  isShared: z.boolean().optional(),
});
export type Entry = z.infer<typeof entrySchema>;

/** Remembers that a file has made a statement, even if that only repeated what was known. The same statement has no effect afterwards. */
const statementSchema = entrySchema
  .pick({ decision: true, source: true, scope: true, recordedAtMs: true })
  .extend({ kind: z.literal('statement'), digest: z.string() });
export type FileStatement = z.infer<typeof statementSchema>;

/** Takes back the entries and statements with these keys (`keyOf`), for all their patients or only for the packed `patients`. */
const revocationSchema = z.object({
  kind: z.literal('revocation'),
  keys: z.array(z.string()),
  patients: z.string().optional(),
});

/** Pairs of hashes that denote one patient: two spellings of an ID, or two merged IDs. */
const linksSchema = z.object({ kind: z.literal('links'), scope: decisionScopeSchema, pairs });
export type Links = z.infer<typeof linksSchema>;

/** Pairs the normalised ID of each FHIR Patient in the dataset's files with each of its identifiers. */
const identifiersSchema = z.object({ kind: z.literal('identifiers'), dataset: z.string(), pairs });
export type Identifiers = z.infer<typeof identifiersSchema>;

/** The position of an erased row, and the hashes of its text, its patient and its record ID. */
const erasedLetterSchema = z.object({
  row: z.int(),
  text: z.number(),
  person: z.number().nullable(),
  record: z.number().optional(),
});
export type ErasedLetter = z.infer<typeof erasedLetterSchema>;

/** Each row is a position and the mark of its text, because another letter can take that position after a restore. */
const removalSchema = z.object({
  kind: z.literal('removal'),
  dataset: z.string(),
  layout: z.string(),
  rows: pairs,
  /** Orders the items of a dataset. The last one that applies to a row counts. */
  order: z.int().optional(),
  /** Present if the rows are used again from this version on. They stay out of the earlier versions. */
  returnsIn: z.int().optional(),
  /** Present if the item erases rows. They never return. */
  erased: z.array(erasedLetterSchema).optional(),
});
export type Removal = z.infer<typeof removalSchema>;

const numberingSchema = z.object({
  kind: z.literal('numbering'),
  dataset: z.string(),
  idKind: z.string(),
  /** False if no steward has confirmed the kind. */
  isDeclared: z.boolean(),
  recordedAtMs: z.number(),
});
export type Numbering = z.infer<typeof numberingSchema>;

/** Says that `dataset` is a further question about the letters of the dataset `of`. Every decision then applies to both. */
const questionSchema = z.object({ kind: z.literal('question'), dataset: z.string(), of: z.string() });

/** Lists the stored letters of one import that a withdrawal's certificate covers, so that it can record their erasure. */
const certifiedSchema = z.object({
  kind: z.literal('certified'),
  certificate: z.string(),
  dataset: z.string(),
  /** The version that was imported. */
  version: z.int(),
  /** The result of `packHashes` for each letter's `letterHash`. */
  letters: z.string(),
});
export type Certified = z.infer<typeof certifiedSchema>;

/** Identifies a stored letter by its position, text and patient, all of which an erasure keeps. */
export const letterHash = ({ row, text, person }: ErasedLetter): number => (row + text + (person ?? 0)) % 2 ** 52;

export const registerItemSchema = z.discriminatedUnion('kind', [
  entrySchema,
  statementSchema,
  revocationSchema,
  linksSchema,
  identifiersSchema,
  removalSchema,
  numberingSchema,
  questionSchema,
  certifiedSchema,
]);
export type RegisterItem = z.infer<typeof registerItemSchema>;

/** Returns the dataset for which a decision was entered. */
export const datasetOf = (scope: Entry['scope']): string | null => (scope.kind === 'all' ? null : scope.dataset);

/** Identifies an entry or a statement without its patients, whom a later repetition may take from it. */
export function keyOf(decided: Entry | FileStatement): string {
  const { decision, source, scope, recordedAtMs } = decided;
  const parts = [recordedAtMs, decision, decisionSourceSchema.parse(source), decisionScopeSchema.parse(scope)];
  return sha256Hex(JSON.stringify([...parts, decided.kind === 'entry' && decided.isShared === true])).slice(0, 24);
}

/** Returns a name that the versions share whose rows have the same positions. */
export const layoutOf = (card: DatasetCard): string =>
  card.labelled === undefined ? String(importedVersionOf(card)) : card.contentSha256;

/** True for a dataset's list of those who may stay, which also says something about the patients whom it lacks. */
export const isKeepList = ({ source, scope, decision }: Entry): boolean =>
  source.kind === 'keep-list' && decision === 'consented' && scope.kind === 'dataset';

export const effectiveMs = ({ decidedAtMs, recordedAtMs }: Pick<Entry, 'decidedAtMs' | 'recordedAtMs'>): number =>
  decidedAtMs ?? recordedAtMs;

export const byDate = (one: Parameters<typeof effectiveMs>[0], other: typeof one): number =>
  effectiveMs(one) - effectiveMs(other) || one.recordedAtMs - other.recordedAtMs;

const hashDigits = 13;

/** Writes hashes as hexadecimal digits without separators, so that a million patients are one value in the database. */
export function packHashes(hashes: ArrayLike<number>): string {
  const digits = Buffer.alloc(hashes.length * hashDigits);
  for (const [at, hash] of Float64Array.from(hashes).toSorted().entries())
    digits.write(BigInt(hash).toString(16).padStart(hashDigits, '0'), at * hashDigits, 'latin1');
  return digits.toString('latin1');
}

/** Returns the hashes in ascending order, which the migration of earlier withdrawals does not guarantee. */
export function unpackHashes(packed: string): Float64Array {
  const hashes = new Float64Array(packed.length / hashDigits);
  let previous = 0;
  let isSorted = true;
  for (let at = 0; at < hashes.length; at++) {
    const hash = Number.parseInt(packed.slice(at * hashDigits, (at + 1) * hashDigits), 16);
    isSorted &&= previous <= hash;
    hashes[at] = hash;
    previous = hash;
  }
  return isSorted ? hashes : hashes.toSorted();
}

/** Returns the first position of a hash among sorted ones, or -1. */
export function positionOf(sorted: Float64Array, hash: number): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] ?? Infinity) < hash) low = middle + 1;
    else high = middle;
  }
  return sorted[low] === hash ? low : -1;
}
