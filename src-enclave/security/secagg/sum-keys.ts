// Derives a hospital's keys and seeds for one secure sum. They all follow from its root seed, its input and the sum's context. The same sum
// therefore gives identical messages after a restart, and a different sum never reuses a mask.

import {
  createCipheriv,
  createDecipheriv,
  createHmac,
  createPrivateKey,
  createPublicKey,
  diffieHellman,
  hkdfSync,
  timingSafeEqual,
  type KeyObject,
} from 'node:crypto';
import { sha256Hex } from '../../common/base/digest.ts';
import type { PublicKeys } from '../../common/wire/secure-sum.ts';

/** The DER prefixes of X25519 keys (RFC 8410). */
const privatePrefix = Buffer.from('302e020100300506032b656e04220420', 'hex');
const publicPrefix = Buffer.from('302a300506032b656e032100', 'hex');
const tagBytes = 16;

const empty = new Uint8Array();

export function derive(secret: Uint8Array, purpose: string, bytes = 32): Uint8Array {
  return new Uint8Array(hkdfSync('sha256', secret, empty, sha256Hex(purpose), bytes));
}

export const privateKeyOf = (seed: Uint8Array): KeyObject =>
  createPrivateKey({ key: Buffer.concat([privatePrefix, seed]), format: 'der', type: 'pkcs8' });

export function publicKeyOf(seed: Uint8Array): string {
  const spki = createPublicKey(privateKeyOf(seed)).export({ format: 'der', type: 'spki' });
  return spki.subarray(publicPrefix.length).toString('base64');
}

/** Returns the X25519 shared secret. @throws Error if the public key is invalid or has small order. */
function sharedSecret(privateKey: KeyObject, publicKey: string): Uint8Array {
  const key = Buffer.concat([publicPrefix, Buffer.from(publicKey, 'base64')]);
  return diffieHellman({
    privateKey,
    publicKey: createPublicKey({ key, format: 'der', type: 'spki' }),
  });
}

/** Derives the seed of two hospitals' pairwise mask from the private key of one and the public key of the other. */
export function pairSeed(privateKey: KeyObject, publicKey: string, context: string): Uint8Array {
  return derive(sharedSecret(privateKey, publicKey), `mask of two ${context}`);
}

export type SumSecrets = {
  /** The seeds of the two key pairs: `seal` for encrypting shares, and `mask` for pairwise masks. */
  readonly seal: Uint8Array;
  readonly mask: Uint8Array;
  /** The seed of the hospital's self-mask. */
  readonly own: Uint8Array;
  readonly draws: Uint8Array;
};

/** @param context Identifies the sum by study, round and attempt. */
export function secretsOf(root: Uint8Array, context: string): SumSecrets {
  return {
    seal: derive(root, `seal ${context}`),
    mask: derive(root, `mask ${context}`),
    own: derive(root, `own ${context}`),
    draws: derive(root, `draws ${context}`),
  };
}

/** Identifies the hospital and the sum that keys belong to. All hospitals share `peersSecret`, and the server does not have it. */
type Owner = { readonly id: string; readonly context: string; readonly peersSecret: Uint8Array };

export function publicKeysOf({ seal, mask, own }: SumSecrets, owner: Owner): PublicKeys {
  const keys = { seal: publicKeyOf(seal), mask: publicKeyOf(mask), own: publicKeyOf(own) };
  return { ...keys, proof: proofOf(keys, owner) };
}

function proofOf({ seal, mask, own }: Omit<PublicKeys, 'proof'>, { id, context, peersSecret }: Owner): string {
  return createHmac('sha256', peersSecret)
    .update(JSON.stringify([context, id, seal, mask, own]))
    .digest('base64');
}

/** Returns true if the keys were authenticated by a holder of `peersSecret`. */
export const areGenuine = (keys: PublicKeys, owner: Owner): boolean =>
  timingSafeEqual(Buffer.from(keys.proof, 'base64'), Buffer.from(proofOf(keys, owner), 'base64'));

type BoxRoute = { readonly from: string; readonly to: string; readonly context: string };

/** Derives the key for one sender, recipient and sum. Each key encrypts only one message. */
const boxKey = (privateKey: KeyObject, publicKey: string, { from, to, context }: BoxRoute): Uint8Array =>
  derive(sharedSecret(privateKey, publicKey), `shares ${JSON.stringify([from, to])} ${context}`);

export function sealBox(privateKey: KeyObject, publicKey: string, way: BoxRoute, plain: Uint8Array): string {
  const cipher = createCipheriv('aes-256-gcm', boxKey(privateKey, publicKey, way), new Uint8Array(12));
  return Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]).toString('base64');
}

/** Decrypts a box. Returns null if authentication fails. */
export function openBox(privateKey: KeyObject, publicKey: string, way: BoxRoute, box: string): Uint8Array | null {
  const bytes = Buffer.from(box, 'base64');
  const decipher = createDecipheriv('aes-256-gcm', boxKey(privateKey, publicKey, way), new Uint8Array(12));
  decipher.setAuthTag(bytes.subarray(-tagBytes));
  try {
    return new Uint8Array(Buffer.concat([decipher.update(bytes.subarray(0, -tagBytes)), decipher.final()]));
  } catch {
    return null;
  }
}
