// Finds the end of a chain so that a writer can continue it. Only the newest segment's links and signatures are checked. Older segments are
// left to verify-chain.ts, so the cost of opening does not grow with the chain.

import { sha256Hex } from '../../common/base/digest.ts';
import { verifierOf } from './device-key.ts';
import { retentionStatement, statementOf } from './head.ts';
import { brokenChain, newerChain } from './read-chain.ts';
import { type AuditRecord, decodeLine, looksUnfinished, type Retention } from './record.ts';
import { listSegments, readSegment } from './segments.ts';
import type { Cursor } from './segment-writer.ts';

/** The end of the newest segment, counting complete lines only. `records` is 0 if its first line was never completed. */
type ChainEnd = Cursor & {
  readonly chain: string;
  /** The public key, in hexadecimal. */
  readonly key: string;
  readonly retention: Retention | null;
};

type FoundEnd = {
  /** Null if the chain has no records. */
  readonly end: ChainEnd | null;
  /** The bytes that a crash left after the last complete line. */
  readonly tail: Uint8Array;
  readonly firstSegment: number;
};

/**
 * Remembers how much of a segment has been verified, for a program that opens the chain repeatedly. Those bytes are then only hashed, which
 * is far cheaper than parsing every record and checking every signature. If any of them has changed, the whole segment is verified again.
 */
export class VerifiedPrefix {
  #known: { readonly end: ChainEnd; readonly digest: string } | null = null;

  /** Returns the end of the verified records if the segment still starts with them, and null otherwise. */
  endIn(segment: number, bytes: Uint8Array): ChainEnd | null {
    if (this.#known?.end.segment !== segment) return null;
    const { end, digest } = this.#known;
    return sha256Hex(bytes.subarray(0, end.sizeBytes)) === digest ? end : null;
  }

  remember(end: ChainEnd, bytes: Uint8Array): void {
    this.#known = { end, digest: sha256Hex(bytes.subarray(0, end.sizeBytes)) };
  }
}

/** @throws Failure run-invalid, state-newer. File system errors are passed on unchanged. */
export async function findEnd(folder: string, verified = new VerifiedPrefix()): Promise<FoundEnd> {
  const segments = await listSegments(folder);
  const newest = segments.at(-1);
  const firstSegment = segments[0] ?? 1;
  if (newest === undefined) return { end: null, tail: new Uint8Array(), firstSegment };
  const { end, tail } = await readEnd(folder, newest, verified);
  if (end !== null) return { end, tail, firstSegment };
  // A crash occurred between creating a segment and writing its first record.
  if (newest === 1) return { end: null, tail, firstSegment };
  if (segments.at(-2) !== newest - 1) throw brokenChain(1);
  const before = await readEnd(folder, newest - 1, verified);
  if (before.end === null || before.tail.length > 0) throw brokenChain(before.end?.index ?? 1);
  return { end: { ...before.end, segment: newest, records: 0, sizeBytes: 0 }, tail, firstSegment };
}

/**
 * Returns false if a head or retention record has an invalid signature; other records are unsigned and pass. Old log segments must not be
 * deleted because of a retention record that the device key did not sign.
 */
function hasValidSignature(record: AuditRecord, { chain, key }: Pick<ChainEnd, 'chain' | 'key'>): boolean {
  const { event } = record;
  if (event.kind === 'head') return verifierOf(key)(statementOf(chain, record), event.signature);
  if (event.kind === 'retention') return verifierOf(key)(retentionStatement(chain, event, record), event.signature);
  return true;
}

/** Returns the end of a segment after one more line. `end` is null before the first line. @throws Failure run-invalid, state-newer. */
function extended(end: ChainEnd | null, line: Uint8Array, segment: number): ChainEnd {
  const record = decodeLine(line);
  if (record === 'newer') throw newerChain();
  const isNext = end === null || (record?.index === end.index + 1 && record.previous === end.hash);
  const header = record?.event.kind === 'segment' ? record.event : null;
  const known = end ?? header;
  if (record === null || !isNext || known === null || (end !== null && header !== null))
    throw brokenChain(end === null ? (record?.index ?? 1) : end.index + 1);
  if (!hasValidSignature(record, known)) throw brokenChain(record.index);
  const { index, hash, event } = record;
  return {
    chain: known.chain,
    key: known.key,
    signEvery: known.signEvery,
    segment,
    records: (end?.records ?? 0) + 1,
    sizeBytes: (end?.sizeBytes ?? 0) + line.length + 1,
    index,
    hash,
    unsigned: event.kind === 'head' ? 0 : (end?.unsigned ?? 0) + 1,
    retention: event.kind === 'retention' ? event : (end?.retention ?? null),
  };
}

async function readEnd(
  folder: string,
  segment: number,
  verified: VerifiedPrefix,
): Promise<{ end: ChainEnd | null; tail: Uint8Array }> {
  const found = await readSegment(folder, segment);
  if (found === null) throw brokenChain(1);
  let end = verified.endIn(segment, found.bytes);
  for (const line of found.lines.slice(end?.records ?? 0)) end = extended(end, line, segment);
  if (!looksUnfinished(found.tail)) throw brokenChain((end?.index ?? 0) + 1);
  if (end !== null) verified.remember(end, found.bytes);
  return { end, tail: found.tail };
}
