// The consistency check of secure aggregation (Bonawitz et al. 2017, section 6.2). A sum is unmasked only if all its hospitals were sent
// the same view, and more than half of all hospitals have agreed on its members. Hospitals confirm this with a MAC under a secret that the
// server does not have. The server forwards the XOR of the MACs, which stays 32 bytes long (aggregate MACs: Katz and Lindell 2008).

import { createHmac, timingSafeEqual } from 'node:crypto';
import { canonicalJson, sha256Hex } from '../../common/base/digest.ts';

/** Returns a hospital's MAC on a statement. @param statement A digest from `statementOf`. */
export const statementMac = (peersSecret: Uint8Array, id: string, statement: string): string =>
  createHmac('sha256', peersSecret).update(`${statement} ${id}`).digest('base64');

export const statementOf = (...parts: readonly unknown[]): string => sha256Hex(canonicalJson(parts));

export function aggregate(proofs: readonly string[]): string {
  const all = Buffer.alloc(32);
  for (const proof of proofs)
    for (const [index, byte] of Buffer.from(proof, 'base64').entries()) all[index] = (all[index] ?? 0) ^ byte;
  return all.toString('base64');
}

/** Verifies an aggregate MAC. @param ids They must be distinct, because the MAC of an id that occurs twice cancels out. */
export function verifyAggregateMac(
  peersSecret: Uint8Array,
  ids: readonly string[],
  statement: string,
  proof: string,
): boolean {
  const expected = aggregate(ids.map((id) => statementMac(peersSecret, id, statement)));
  return timingSafeEqual(Buffer.from(expected, 'base64'), Buffer.from(proof, 'base64'));
}
