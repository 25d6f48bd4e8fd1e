// The consistency check of secure aggregation (Bonawitz et al. 2017, section 6.2): masks come off only when every hospital of a
// sum was told the same, and more than half of all have agreed on who is in it. Hospitals vouch with a MAC under the secret that
// their server has not; the server passes on the XOR of many (aggregate MACs: Katz and Lindell 2008), which stays 32 bytes.

import { createHmac, timingSafeEqual } from 'node:crypto';
import { canonicalJson, sha256Hex } from '../base/digest.ts';

/** @param statement A digest of what is vouched for, from `statementOf`. */
export const vouch = (peersSecret: Uint8Array, id: string, statement: string): string =>
  createHmac('sha256', peersSecret).update(`${statement} ${id}`).digest('base64');

export const statementOf = (...parts: readonly unknown[]): string => sha256Hex(canonicalJson(parts));

export function aggregate(proofs: readonly string[]): string {
  const all = Buffer.alloc(32);
  for (const proof of proofs)
    for (const [index, byte] of Buffer.from(proof, 'base64').entries()) all[index] = (all[index] ?? 0) ^ byte;
  return all.toString('base64');
}

/** @param ids Distinct: the proof of one that stands twice cancels. */
export function haveVouched(
  peersSecret: Uint8Array,
  ids: readonly string[],
  statement: string,
  proof: string,
): boolean {
  const expected = aggregate(ids.map((id) => vouch(peersSecret, id, statement)));
  return timingSafeEqual(Buffer.from(expected, 'base64'), Buffer.from(proof, 'base64'));
}
