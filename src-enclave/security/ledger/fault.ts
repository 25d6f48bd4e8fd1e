// Diagnoses the first record that does not fit the chain, from the records around it. The fault itself is certain, but its reason is the
// simplest explanation. If two explanations fit, the one that trusts fewer records is chosen.

import type { AuditRecord } from './record.ts';

export type FaultReason =
  | 'changed'
  | 'missing'
  | 'reordered'
  | 'inserted'
  /** A signature is not by the device key, or a required head is missing. */
  | 'bad-signature'
  /**
   * The chain ends before the record named in a signed checkpoint that was deposited elsewhere, so it was truncated or replaced with an
   * older copy.
   */
  | 'older-than-deposited'
  /** The signed checkpoint that was deposited elsewhere belongs to another chain, so this one was started afresh. */
  | 'other-chain';

export type Fault = { readonly index: number; readonly reason: FaultReason };

type Misfit = {
  readonly before: AuditRecord | null;
  /** The index and previous hash that the record in this position should have. */
  readonly index: number;
  readonly previous: string;
  /** The record that was found instead. Null if the line is not a valid record. */
  readonly found: AuditRecord | null;
};

/** @param rest The remaining lines, to the end of the chain. */
export async function explainMisfit(
  { before, index, previous, found }: Misfit,
  rest: AsyncIterable<AuditRecord | null>,
): Promise<Fault> {
  const isWanted = (record: AuditRecord | null): boolean => record?.index === index && record.previous === previous;
  let next: AuditRecord | null | undefined;
  let isLater = false;
  let isFoundAgain = false;
  for await (const record of rest) {
    if (next === undefined) next = record;
    isLater ||= isWanted(record);
    isFoundAgain ||= record !== null && record.hash === found?.hash;
  }
  const isNextWanted = isWanted(next ?? null);
  const here = (reason: FaultReason): Fault => ({ index, reason });

  if (found === null) return here(isNextWanted ? 'inserted' : 'changed');
  if (found.index === index)
    // The record links to a different predecessor, so one of the two was rewritten and rehashed.
    return next === undefined || next === null || next.previous === found.hash
      ? { index: before?.index ?? index, reason: 'changed' }
      : here('changed');
  if (before !== null && found.index === before.index && found.hash !== before.hash)
    // Two different records have the same index.
    return next?.previous === before.hash ? here('inserted') : { index: before.index, reason: 'inserted' };
  if (isNextWanted) return here(found.index < index || isFoundAgain ? 'inserted' : 'reordered');
  if (isLater) return here('reordered');
  return here(found.index > index ? 'missing' : 'changed');
}
