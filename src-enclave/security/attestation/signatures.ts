// Implements the signature algorithms of attestation evidence, using only primitives that both Node and Electron provide.

import { constants, createPublicKey, verify as verifySignature, type KeyObject } from 'node:crypto';
import { derChildren, derTag, expectTag, integerOf, oidOf, type Der } from './der.ts';

type Hash = 'sha256' | 'sha384' | 'sha512';

export type SignatureAlgorithm =
  /** `form` is the encoding of the signature's two numbers, r and s. */
  | { readonly kind: 'ecdsa'; readonly hash: Hash; readonly form: 'der' | 'ieee-p1363' }
  | { readonly kind: 'rsa'; readonly hash: Hash }
  | { readonly kind: 'rsa-pss'; readonly hash: Hash; readonly saltLength: number };

const hashes: Readonly<Record<string, Hash>> = {
  '2.16.840.1.101.3.4.2.1': 'sha256',
  '2.16.840.1.101.3.4.2.2': 'sha384',
  '2.16.840.1.101.3.4.2.3': 'sha512',
};

const plain: Readonly<Record<string, SignatureAlgorithm>> = {
  '1.2.840.10045.4.3.2': { kind: 'ecdsa', hash: 'sha256', form: 'der' },
  '1.2.840.10045.4.3.3': { kind: 'ecdsa', hash: 'sha384', form: 'der' },
  '1.2.840.10045.4.3.4': { kind: 'ecdsa', hash: 'sha512', form: 'der' },
  '1.2.840.113549.1.1.11': { kind: 'rsa', hash: 'sha256' },
  '1.2.840.113549.1.1.12': { kind: 'rsa', hash: 'sha384' },
  '1.2.840.113549.1.1.13': { kind: 'rsa', hash: 'sha512' },
};
const rsaPss = '1.2.840.113549.1.1.10';
const mgf1 = '1.2.840.113549.1.1.8';

/** Parses an AlgorithmIdentifier (RFC 5280, section 4.1.1.2). Throws if the algorithm is not supported. */
export function signatureAlgorithmOf(der: Der | undefined): SignatureAlgorithm {
  const [id, parameters] = derChildren(expectTag(der, derTag.sequence));
  const oid = oidOf(id);
  if (oid === rsaPss) return pssOf(parameters);
  const algorithm = plain[oid];
  if (algorithm === undefined) throw new TypeError('unsupported signature algorithm');
  return algorithm;
}

function hashOf(der: Der | undefined): Hash {
  // The parameters are ignored: both NULL and absent parameters occur in practice.
  const hash = hashes[oidOf(derChildren(expectTag(der, derTag.sequence))[0])];
  if (hash === undefined) throw new TypeError('unsupported hash algorithm');
  return hash;
}

/** Parses RSASSA-PSS-params (RFC 4055, section 3.1). The defaults are rejected because they imply SHA-1. */
function pssOf(parameters: Der | undefined): SignatureAlgorithm {
  const fields = new Map(derChildren(expectTag(parameters, derTag.sequence)).map((field) => [field.tag, field]));
  const inner = (tag: number): Der | undefined => {
    const field = fields.get(tag);
    return field === undefined ? undefined : derChildren(field)[0];
  };
  const hash = hashOf(inner(0xa0));
  const [generator, generatorHash] = derChildren(expectTag(inner(0xa1), derTag.sequence));
  if (oidOf(generator) !== mgf1 || hashOf(generatorHash) !== hash)
    throw new TypeError('unsupported RSA-PSS mask generation function');
  const trailer = inner(0xa3);
  if (trailer !== undefined && integerOf(trailer) !== 1) throw new TypeError('unsupported RSA-PSS trailer field');
  return { kind: 'rsa-pss', hash, saltLength: integerOf(inner(0xa2)) };
}

/** Imports a SubjectPublicKeyInfo in DER. Throws if it is not a valid key. */
export function publicKeyOf(spki: Uint8Array): KeyObject {
  return createPublicKey({ key: Buffer.from(spki), format: 'der', type: 'spki' });
}

/** Imports an uncompressed P-256 point (x ‖ y, 64 bytes). Throws if the point is not on the curve. */
export function p256KeyOf(point: Uint8Array): KeyObject {
  const coordinate = (start: number): string => Buffer.from(point.subarray(start, start + 32)).toString('base64url');
  return createPublicKey({ key: { kty: 'EC', crv: 'P-256', x: coordinate(0), y: coordinate(32) }, format: 'jwk' });
}

/** Verifies a signature. Returns false, rather than throwing, if it is wrong or malformed. */
export function isSignedBy(
  key: KeyObject,
  algorithm: SignatureAlgorithm,
  data: Uint8Array,
  signature: Uint8Array,
): boolean {
  try {
    switch (algorithm.kind) {
      case 'ecdsa':
        return (
          key.asymmetricKeyType === 'ec' &&
          verifySignature(algorithm.hash, data, { key, dsaEncoding: algorithm.form }, signature)
        );
      case 'rsa':
        return key.asymmetricKeyType === 'rsa' && verifySignature(algorithm.hash, data, key, signature);
      case 'rsa-pss':
        return (
          key.asymmetricKeyType === 'rsa' &&
          verifySignature(
            algorithm.hash,
            data,
            { key, padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: algorithm.saltLength },
            signature,
          )
        );
    }
  } catch {
    return false;
  }
}
