// A hospital's lasting identity, and the statements that it signs. Each kind of statement has its own label, so that a signature of one
// kind is never valid as another.

import { createPublicKey, sign, verify, type KeyObject } from 'node:crypto';
import type { Revocation } from '../../common/schemas/study/consortium.ts';
import { devicePublicBytes, ed25519PrivateKey, ed25519PublicKey } from '../channel/device-evidence.ts';
import { derive, privateKeyOf, publicKeyOf } from '../secagg/sum-keys.ts';

type Statement = readonly [label: 'study keys' | 'card' | 'revoked', ...content: unknown[]];

const bytesOf = (statement: Statement): Buffer => Buffer.from(JSON.stringify(['cloister/1 identity', ...statement]));

export class Identity {
  /** The public Ed25519 key, in base64, by which other hospitals know this one. */
  readonly key: string;
  readonly signer: KeyObject;
  /** The public X25519 key, in base64, to which offers are encrypted. */
  readonly seal: string;
  readonly opener: KeyObject;

  constructor(seed: Uint8Array) {
    const sealSeed = derive(seed, 'identity seal');
    this.signer = ed25519PrivateKey(derive(seed, 'identity signer'));
    this.key = Buffer.from(devicePublicBytes(createPublicKey(this.signer))).toString('base64');
    this.seal = publicKeyOf(sealSeed);
    this.opener = privateKeyOf(sealSeed);
  }

  sign(statement: Statement): string {
    return sign(null, bytesOf(statement), this.signer).toString('base64');
  }

  revoke(): Revocation {
    return { identity: this.key, signature: this.sign(['revoked']) };
  }
}

export function isSignedByIdentity(identity: string, statement: Statement, signature: string): boolean {
  const key = ed25519PublicKey(Buffer.from(identity, 'base64'));
  return verify(null, bytesOf(statement), key, Buffer.from(signature, 'base64'));
}

export const isGenuineRevocation = ({ identity, signature }: Revocation): boolean =>
  isSignedByIdentity(identity, ['revoked'], signature);
