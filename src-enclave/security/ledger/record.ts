// Encodes and decodes one line of the audit chain: a record in canonical JSON whose hash covers the previous record's hash. A line is valid
// only if it matches its canonical encoding byte for byte, so even a change that yields equivalent JSON is detected. A segment's first
// record keeps this form in all later formats, so that an older program can tell a newer log from a damaged one.

import { z } from 'zod';
import { canonicalJson, sha256Hex } from '../../common/base/digest.ts';
import { readAuditEventSchema } from '../../common/schemas/datasets/audit-event.ts';

export const chainFormat = 1;
/** The maximum length of a line that is read. Events that `append` accepts are far shorter. */
export const maxLineBytes = 16_384;
export const maxUnsigned = 256;
/** The value of `previous` in the first record. */
export const noHash = '0'.repeat(64);

export const hashSchema = z.string().regex(/^[0-9a-f]{64}$/);
export const signatureSchema = z.string().regex(/^[A-Za-z0-9+/]{86}==$/);
export const chainIdSchema = z.string().regex(/^[0-9a-f]{32}$/);
export const momentSchema = z.string().regex(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/);

/**
 * Formats a time in UTC, as records store it.
 * @throws RangeError if the time is invalid or out of range.
 */
export function momentOf(ms: number): string {
  const text = new Date(ms).toISOString();
  if (!momentSchema.safeParse(text).success)
    throw new RangeError(`the time is out of range for an audit record: ${ms}`);
  return text;
}
const position = z.int().positive();

const segmentStartSchema = z.strictObject({
  kind: z.literal('segment'),
  format: z.literal(chainFormat),
  chain: chainIdSchema,
  segment: position,
  /** The device's public key, Ed25519, in hexadecimal. */
  key: hashSchema,
  /**
   * The number of records after which the device key signs the chain in this segment. At most this many can be unsigned, plus up to two
   * that are added when the log is opened after a crash.
   */
  signEvery: z.int().min(1).max(maxUnsigned),
});

/** The device key's signature over the previous record, and therefore over all earlier ones. */
const signedHeadSchema = z.strictObject({ kind: z.literal('head'), signature: signatureSchema });

/** Records that the last line was incomplete when the log was opened, with the size and hash of the removed bytes. */
const tornSchema = z.strictObject({ kind: z.literal('torn'), bytes: position, sha256: hashSchema });

/** Records that the previous writer did not close the log, with the number of entries that were unsigned when it was reopened. */
const unclosedSchema = z.strictObject({ kind: z.literal('unclosed'), unsigned: position });

/** Records that the oldest segments were removed on purpose. The remaining chain starts after `lastHash`. */
const retentionSchema = z.strictObject({
  kind: z.literal('retention'),
  segments: z.strictObject({ first: position, last: position }),
  entries: z.strictObject({ first: position, last: position }),
  lastHash: hashSchema,
  signature: signatureSchema,
});
export type Retention = z.infer<typeof retentionSchema>;

const recordEventSchema = z.discriminatedUnion('kind', [
  segmentStartSchema,
  signedHeadSchema,
  tornSchema,
  unclosedSchema,
  retentionSchema,
  readAuditEventSchema.extend({ kind: z.literal('event') }),
]);
export type RecordEvent = z.infer<typeof recordEventSchema>;

const envelope = { at: momentSchema, hash: hashSchema, index: position, previous: hashSchema };
const recordSchema = z.strictObject({ ...envelope, event: recordEventSchema });
export type AuditRecord = z.infer<typeof recordSchema>;
export type RecordPlace = Pick<AuditRecord, 'index' | 'previous' | 'at'>;

const newerSchema = z.strictObject({
  ...envelope,
  event: z.looseObject({ kind: z.literal('segment'), format: z.int().min(chainFormat + 1) }),
});

export type Encoded = { readonly record: AuditRecord; readonly line: Buffer };

export function encodeRecord(body: Omit<AuditRecord, 'hash'>): Encoded {
  const hash = sha256Hex(canonicalJson(body));
  const record = { ...body, hash };
  return { record, line: Buffer.from(`${canonicalJson(record)}\n`) };
}

/** Decodes a line without its line feed. Returns null if it is invalid, and `newer` if it starts a segment in a newer format. */
export function decodeLine(line: Uint8Array): AuditRecord | 'newer' | null {
  if (line.length > maxLineBytes) return null;
  try {
    // ignoreBOM keeps a byte order mark in the text, so that adding one is detected.
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(line);
    const json: unknown = JSON.parse(text);
    const { data } = recordSchema.safeParse(json);
    if (data !== undefined) return isCanonicalWithValidHash(data, text) ? data : null;
    const newer = newerSchema.safeParse(json).data;
    return newer !== undefined && isCanonicalWithValidHash(newer, text) ? 'newer' : null;
  } catch {
    return null;
  }
}

function isCanonicalWithValidHash(record: z.infer<typeof newerSchema> | AuditRecord, text: string): boolean {
  const { hash, ...body } = record;
  return canonicalJson(record) === text && sha256Hex(canonicalJson(body)) === hash;
}

/**
 * Returns true if the bytes after the last line feed could have been left by a crash. That means the start of a record, or the rest of one
 * that was being overwritten, optionally followed by zeros. A complete record followed by more bytes does not qualify, because its line
 * feed must have been altered.
 */
export function looksUnfinished(tail: Uint8Array): boolean {
  let end = tail.length;
  while (end > 0 && tail[end - 1] === 0) end--;
  if (end > 2 * maxLineBytes) return false;
  const text = Buffer.from(tail.subarray(0, end)).toString('latin1');
  if (!/^[ -~]*$/.test(text)) return false;
  const size = objectSize(text);
  return size === null || size === tail.length || decodeLine(tail.subarray(0, size)) === null;
}

/**
 * Returns the length of the JSON object at the start of the text, or null if it is not closed. Strings in a record never contain quotes.
 */
function objectSize(text: string): number | null {
  let depth = 0;
  let isInString = false;
  for (let index = 0; index < text.length; index++) {
    const character = text[index];
    if (character === '"') isInString = !isInString;
    else if (!isInString && character === '{') depth++;
    else if (!isInString && character === '}' && --depth === 0) return index + 1;
  }
  return null;
}
