// Parses the certificate table that the host of an SEV-SNP guest supplies with a report (GHCB specification 2.03, section 4.1.8.1). It has
// entries of GUID, offset and length, ending with an all-zero entry, followed by the certificates. The host is untrusted, so this code only
// checks bounds and identifies entries; each hospital verifies the certificates against AMD's pinned keys.

import { readSnpReport } from '../../../security/attestation/amd-snp/report.ts';

const entryBytes = 24;
const guidBytes = 16;

type Name = 'ark' | 'ask' | 'vcek' | 'vlek' | 'crl';

const names: ReadonlyMap<string, Name> = new Map([
  ['c0b406a4a803495297433fb6014cd0ae', 'ark'],
  ['4ab7b379bbac4fe4a02f05aef327c782', 'ask'],
  ['63da758de6644564adc5f4b93be8accd', 'vcek'],
  ['a8074bc2a25a483eaae639c045a0b8a1', 'vlek'],
  ['92f81bc358114d3d97ffd19f88dc67ea', 'crl'],
]);

/** Swaps the byte order of a GUID's first three fields. Hosts use both orders, and no known GUID becomes another one when swapped. */
function swapFields(guid: string): string {
  const swap = (text: string): string => (text.match(/../g) ?? []).reverse().join('');
  return swap(guid.slice(0, 8)) + swap(guid.slice(8, 12)) + swap(guid.slice(12, 16)) + guid.slice(16);
}

/** Returns the kind of leaf certificate (VCEK or VLEK) that did not sign this report, or null if the bytes are not a report. */
function otherLeaf(report: Uint8Array): Name | null {
  try {
    return readSnpReport(report).signingKey === 'vcek' ? 'vlek' : 'vcek';
  } catch {
    return null;
  }
}

/**
 * Returns the certificates and revocation lists as DER, or an empty list if the host supplies none. Entries with unknown GUIDs are omitted.
 * If `report` is given, the leaf that did not sign it is omitted too, because a host may have both and the verifier expects one.
 * @throws RangeError if an entry lies outside the table, or if two entries have the same name.
 */
export function readCertificateTable(table: Uint8Array, report?: Uint8Array): readonly Uint8Array[] {
  const bytes = Buffer.from(table);
  const found = new Map<Name, Uint8Array>();
  for (let at = 0; at + entryBytes <= bytes.length; at += entryBytes) {
    const guid = bytes.subarray(at, at + guidBytes).toString('hex');
    if (/^0+$/.test(guid)) break;
    const [offset, length] = [bytes.readUInt32LE(at + guidBytes), bytes.readUInt32LE(at + guidBytes + 4)];
    if (offset + length > bytes.length) throw new RangeError('an entry extends past the end of the certificate table');
    const name = names.get(guid) ?? names.get(swapFields(guid));
    if (name === undefined || length === 0) continue;
    if (found.has(name)) throw new RangeError('the certificate table has a duplicate entry');
    found.set(name, new Uint8Array(bytes.subarray(offset, offset + length)));
  }
  const unwanted = report === undefined ? null : otherLeaf(report);
  if (unwanted !== null) found.delete(unwanted);
  return [...found.values()];
}
