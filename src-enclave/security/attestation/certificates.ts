// The parts of X.509 (RFC 5280) that attestation needs. It verifies chains up to a pinned root (signatures, names and CA flags), validity
// at a given time, and revocation. A root is identified by its public key, never by its name.

import type { KeyObject } from 'node:crypto';
import { toHex } from './bytes.ts';
import { bitsOf, derChildren, derTag, expectTag, integerOf, oidOf, readDer, timeOf, type Der } from './der.ts';
import { parsing, verify, VerificationError } from './errors.ts';
import { isSignedBy, publicKeyOf, signatureAlgorithmOf, type SignatureAlgorithm } from './signatures.ts';

export type Certificate = {
  readonly tbs: Uint8Array;
  readonly serial: string;
  /** The issuer and subject names are kept as DER and compared byte by byte. */
  readonly issuer: Uint8Array;
  readonly subject: Uint8Array;
  readonly notBeforeMs: number;
  readonly notAfterMs: number;
  /** SubjectPublicKeyInfo as DER. */
  readonly spki: Uint8Array;
  readonly key: KeyObject;
  readonly algorithm: SignatureAlgorithm;
  readonly signature: Uint8Array;
  /** The value of each extension, by object identifier. */
  readonly extensions: ReadonlyMap<string, Uint8Array>;
  readonly isCa: boolean;
  /** The maximum number of CA certificates below this one. Null if there is no limit. */
  readonly pathLength: number | null;
};

type RevocationList = {
  readonly tbs: Uint8Array;
  readonly issuer: Uint8Array;
  readonly thisUpdateMs: number;
  readonly nextUpdateMs: number;
  readonly algorithm: SignatureAlgorithm;
  readonly signature: Uint8Array;
  readonly serials: ReadonlySet<string>;
};

const maxCertificateBytes = 16_384;
const maxCrlBytes = 4_000_000;
const maxChainLength = 8;
const basicConstraints = '2.5.29.19';
const keyUsage = '2.5.29.15';

export function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, index) => byte === b[index]);
}

/** Parses a DER certificate. Throws an ordinary error if it is malformed; callers choose the error code. */
export function readCertificate(der: Uint8Array): Certificate {
  if (der.length > maxCertificateBytes) throw new TypeError('the certificate is too large');
  const [tbs, algorithm, signature] = derChildren(readDer(der, derTag.sequence));
  const fields = derChildren(expectTag(tbs, derTag.sequence));
  // Skip the optional version field (tag [0]). Every certificate with extensions is version 3.
  const rest = fields[0]?.tag === 0xa0 ? fields.slice(1) : fields;
  const [serial, innerAlgorithm, issuer, validity, subject, spki, ...optional] = rest;
  const [notBefore, notAfter] = derChildren(expectTag(validity, derTag.sequence));
  if (!sameBytes(expectTag(algorithm, derTag.sequence).bytes, expectTag(innerAlgorithm, derTag.sequence).bytes))
    throw new TypeError('the certificate names two different signature algorithms');
  const extensions = extensionsOf(optional.find(({ tag }) => tag === 0xa3));
  const constraints = extensions.get(basicConstraints);
  const [isCa, pathLength] = constraints === undefined ? [] : derChildren(readDer(constraints, derTag.sequence));
  const usage = extensions.get(keyUsage);
  // keyCertSign is bit 5 of the key usage.
  const maySign = usage === undefined || ((readDer(usage, derTag.bitString).value[1] ?? 0) & 0x04) !== 0;
  const spkiBytes = expectTag(spki, derTag.sequence).bytes;
  return {
    tbs: expectTag(tbs, derTag.sequence).bytes,
    serial: toHex(expectTag(serial, derTag.integer).value),
    issuer: expectTag(issuer, derTag.sequence).bytes,
    subject: expectTag(subject, derTag.sequence).bytes,
    notBeforeMs: timeOf(notBefore),
    notAfterMs: timeOf(notAfter),
    spki: spkiBytes,
    key: publicKeyOf(spkiBytes),
    algorithm: signatureAlgorithmOf(algorithm),
    signature: bitsOf(signature),
    extensions,
    isCa: isCa?.tag === derTag.boolean && isCa.value[0] === 0xff && maySign,
    pathLength: pathLength === undefined ? null : integerOf(pathLength),
  };
}

function extensionsOf(field: Der | undefined): ReadonlyMap<string, Uint8Array> {
  const extensions = new Map<string, Uint8Array>();
  if (field === undefined) return extensions;
  for (const extension of derChildren(readDer(field.value, derTag.sequence))) {
    const parts = derChildren(expectTag(extension, derTag.sequence));
    const id = oidOf(parts[0]);
    if (extensions.has(id)) throw new TypeError('the certificate has a duplicate extension');
    extensions.set(id, expectTag(parts.at(-1), derTag.octetString).value);
  }
  return extensions;
}

/** Returns every PEM block with the given label as DER, or an empty list if there is none. Throws if a block is not strict base64. */
export function pemBlocks(text: string, label = 'CERTIFICATE'): readonly Uint8Array[] {
  const pattern = new RegExp(`-----BEGIN ${label}-----([^-]+)-----END ${label}-----`, 'g');
  return [...text.matchAll(pattern)].map(([, body = '']) => {
    const encoded = body.replaceAll(/[ \t\r\n]/g, '');
    const der = Buffer.from(encoded, 'base64');
    // Accept only the canonical encoding, because Node's decoder silently skips invalid characters.
    if (der.toString('base64') !== encoded) throw new TypeError('a PEM block is not valid base64');
    return new Uint8Array(der);
  });
}

/**
 * Parses a file that holds either a sequence of PEM certificates or a single DER certificate.
 * @throws VerificationError certificate-chain-invalid if the input is malformed or too large.
 */
export function readCertificates(input: Uint8Array): readonly Certificate[] {
  return parsing(() => {
    if (input.length > maxCertificateBytes * maxChainLength) throw new TypeError('the certificate chain is too large');
    const blocks = input[0] === derTag.sequence ? [input] : pemBlocks(Buffer.from(input).toString('latin1'));
    if (blocks.length > maxChainLength) throw new TypeError('the chain has too many certificates');
    return blocks.map(readCertificate);
  }, 'certificate-chain-invalid');
}

/**
 * Verifies a chain, leaf first, and returns it up to and including the pinned root. The input may include the root or omit it.
 * @param roots The pinned roots, which are matched by public key.
 * @throws VerificationError certificate-missing, certificate-chain-invalid, root-not-pinned, certificate-not-yet-valid,
 * certificate-expired.
 */
export function verifyChain(
  certificates: readonly Certificate[],
  roots: readonly Certificate[],
  atMs: number,
): readonly Certificate[] {
  const top = certificates.at(-1);
  verify(top !== undefined, 'certificate-missing');
  const pinned = roots.find(({ spki }) => sameBytes(spki, top.spki));
  // Only the key of a supplied root has been checked, so the pinned copy replaces it.
  const given = pinned === undefined ? certificates : [...certificates.slice(0, -1), pinned];
  for (const [index, child] of given.slice(0, -1).entries()) {
    const parent = given[index + 1];
    // `index` is the number of CA certificates between the parent and the leaf.
    verify(parent !== undefined && isIssuedBy(child, parent, index), 'certificate-chain-invalid');
  }
  const above = pinned === undefined ? roots.find((root) => isIssuedBy(top, root, given.length - 1)) : undefined;
  verify(pinned !== undefined || above !== undefined, 'root-not-pinned');
  const chain = above === undefined ? given : [...given, above];
  for (const { notBeforeMs } of chain) verify(atMs >= notBeforeMs, 'certificate-not-yet-valid');
  for (const { notAfterMs } of chain) verify(atMs <= notAfterMs, 'certificate-expired');
  return chain;
}

function isIssuedBy(child: Certificate, parent: Certificate, casBelow: number): boolean {
  return (
    parent.isCa &&
    (parent.pathLength === null || parent.pathLength >= casBelow) &&
    sameBytes(child.issuer, parent.subject) &&
    isSignedBy(parent.key, child.algorithm, child.tbs, child.signature)
  );
}

/** Parses a revocation list in DER or PEM. Throws an ordinary error if it is malformed. */
function readRevocationList(bytes: Uint8Array): RevocationList {
  if (bytes.length > maxCrlBytes) throw new TypeError('the revocation list is too large');
  const der = bytes[0] === derTag.sequence ? bytes : pemBlocks(Buffer.from(bytes).toString('latin1'), 'X509 CRL')[0];
  const [tbs, algorithm, signature] = derChildren(readDer(der ?? new Uint8Array(), derTag.sequence));
  const fields = derChildren(expectTag(tbs, derTag.sequence));
  const [innerAlgorithm, issuer, thisUpdate, nextUpdate, revoked] =
    fields[0]?.tag === derTag.integer ? fields.slice(1) : fields;
  if (!sameBytes(expectTag(algorithm, derTag.sequence).bytes, expectTag(innerAlgorithm, derTag.sequence).bytes))
    throw new TypeError('the revocation list names two different signature algorithms');
  const entries = revoked?.tag === derTag.sequence ? derChildren(revoked) : [];
  return {
    tbs: expectTag(tbs, derTag.sequence).bytes,
    issuer: expectTag(issuer, derTag.sequence).bytes,
    thisUpdateMs: timeOf(thisUpdate),
    nextUpdateMs: timeOf(nextUpdate),
    algorithm: signatureAlgorithmOf(algorithm),
    signature: bitsOf(signature),
    serials: new Set(entries.map((entry) => toHex(expectTag(derChildren(entry)[0], derTag.integer).value))),
  };
}

/**
 * Verifies the issuer's revocation list at `atMs` and checks that none of `issued` is on it. Returns the time at which the list expires, in
 * milliseconds since 1970.
 * @param bytes The revocation list; null or empty if there is none.
 * @throws VerificationError crl-missing, crl-issuer-mismatch, crl-invalid, crl-not-yet-valid, crl-expired, certificate-revoked.
 */
export function verifyRevocation(
  bytes: Uint8Array | null,
  issuer: Certificate,
  issued: readonly Certificate[],
  atMs: number,
): number {
  if (bytes === null || bytes.length === 0) throw new VerificationError('crl-missing');
  const list = parsing(() => readRevocationList(bytes), 'crl-invalid');
  verify(sameBytes(list.issuer, issuer.subject), 'crl-issuer-mismatch');
  verify(isSignedBy(issuer.key, list.algorithm, list.tbs, list.signature), 'crl-invalid');
  verify(atMs >= list.thisUpdateMs, 'crl-not-yet-valid');
  verify(atMs <= list.nextUpdateMs, 'crl-expired');
  verify(!issued.some(({ serial }) => list.serials.has(serial)), 'certificate-revoked');
  return list.nextUpdateMs;
}
