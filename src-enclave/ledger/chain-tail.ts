// Finds the end of a chain so that a writer can continue it. Only the newest segment's links and signatures are checked. Older segments are
// left to verify-chain.ts, so the cost of opening does not grow with the chain.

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

/** @throws Failure run-invalid, state-newer. File system errors are passed on unchanged. */
export async function findEnd(folder: string): Promise<FoundEnd> {
  const segments = await listSegments(folder);
  const newest = segments.at(-1);
  const firstSegment = segments[0] ?? 1;
  if (newest === undefined) return { end: null, tail: new Uint8Array(), firstSegment };
  const { end, tail } = await readEnd(folder, newest);
  if (end !== null) return { end, tail, firstSegment };
  // A crash occurred between creating a segment and writing its first record.
  if (newest === 1) return { end: null, tail, firstSegment };
  if (segments.at(-2) !== newest - 1) throw brokenChain(1);
  const before = await readEnd(folder, newest - 1);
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

async function readEnd(folder: string, segment: number): Promise<{ end: ChainEnd | null; tail: Uint8Array }> {
  const found = await readSegment(folder, segment);
  if (found === null) throw brokenChain(1);
  let start: AuditRecord | null = null;
  let last: AuditRecord | null = null;
  let unsigned = 0;
  let sizeBytes = 0;
  let retention: Retention | null = null;
  for (const line of found.lines) {
    const record = decodeLine(line);
    if (record === 'newer') throw newerChain();
    const isNext = last === null || (record?.index === last.index + 1 && record.previous === last.hash);
    if (record === null || !isNext || (last === null) !== (record.event.kind === 'segment'))
      throw brokenChain(last === null ? (record?.index ?? 1) : last.index + 1);
    start ??= record;
    last = record;
    if (start.event.kind === 'segment' && !hasValidSignature(record, start.event)) throw brokenChain(record.index);
    unsigned = record.event.kind === 'head' ? 0 : unsigned + 1;
    sizeBytes += line.length + 1;
    if (record.event.kind === 'retention') retention = record.event;
  }
  if (!looksUnfinished(found.tail)) throw brokenChain((last?.index ?? 0) + 1);
  if (start?.event.kind !== 'segment' || last === null) return { end: null, tail: found.tail };
  const { chain, key, signEvery } = start.event;
  const { index, hash } = last;
  const records = found.lines.length;
  return {
    end: { chain, key, segment, records, sizeBytes, index, hash, unsigned, signEvery, retention },
    tail: found.tail,
  };
}
