// A hospital's own keys for one study, and the encryption with which hospitals pass their secret to each other. The keys are derived from
// the device key, which the hospital made and which never leaves its folder, so they survive a restart and the study office cannot know them.

import { createPublicKey, type KeyObject } from 'node:crypto';
import { sha256Hex } from '../../common/base/digest.ts';
import { devicePublicBytes, ed25519PrivateKey } from '../channel/device-evidence.ts';
import { isSignedByMember, signAsMember } from '../channel/membership.ts';
import type { MemberKey, SecretBox } from '../../common/wire/key-messages.ts';
import type { Membership } from '../../common/wire/masked-steps.ts';
import { derive, openBox, pairSeed, privateKeyOf, publicKeyOf, sealBox } from './sum-keys.ts';

/** `issued` holds the credentials from the hospital's invitation. */
type Owner = { readonly hospital: string; readonly termsHash: string; readonly issued: Membership };

const base64 = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64');

export class OwnKeys {
  readonly #owner: Owner;
  readonly #signingSeed: Uint8Array;
  readonly #sealKey: KeyObject;
  readonly key: MemberKey;

  constructor(owner: Owner, device: KeyObject) {
    const root = device.export({ format: 'der', type: 'pkcs8' });
    const sealSeed = derive(root, `member seal ${owner.termsHash}`);
    this.#owner = owner;
    this.#signingSeed = derive(root, `member signer ${owner.termsHash}`);
    this.#sealKey = privateKeyOf(sealSeed);
    const signer = base64(devicePublicBytes(createPublicKey(ed25519PrivateKey(this.#signingSeed))));
    const keys = { signer, seal: publicKeyOf(sealSeed) };
    this.key = { hospital: owner.hospital, ...keys, proof: signAsMember(owner.issued, this.#statement(keys)) };
  }

  /** True if the key is usable and was sent by a holder of its hospital's invitation. That may be the study office. */
  isInvited(key: MemberKey): boolean {
    try {
      pairSeed(this.#sealKey, key.seal, 'check');
    } catch {
      // X25519 rejects a key of small order.
      return false;
    }
    return isSignedByMember(this.#owner.issued, key.hospital, this.#statement(key), key.proof);
  }

  seal(secret: Uint8Array, to: string): SecretBox {
    const route = { secretId: sha256Hex(secret), from: this.key.seal, to };
    return { ...route, box: sealBox(this.#sealKey, to, { ...route, context: route.secretId }, secret) };
  }

  /** Returns the secret, or null unless the owner of the key `from` encrypted it for this hospital. */
  open({ secretId, from, box }: SecretBox): Uint8Array | null {
    const secret = openBox(this.#sealKey, from, { from, to: this.key.seal, context: secretId }, box);
    return secret !== null && sha256Hex(secret) === secretId ? secret : null;
  }

  /** Returns the credentials for secure sums. Only the keys in `signers` are accepted from other hospitals. */
  credentials(secret: Uint8Array, signers: NonNullable<Membership['signers']>) {
    const { issued } = this.#owner;
    // The invitation's secret is mixed in, so that an operator who breaks X25519 in the future still lacks the result.
    const both = Buffer.concat([secret, Buffer.from(issued.shared, 'base64')]);
    const own = { shared: base64(derive(both, 'members')), own: base64(this.#signingSeed), certificate: '' };
    return { membership: { ...issued, ...own, signers }, peersSecret: base64(derive(both, 'peers')) };
  }

  #statement({ signer, seal }: Pick<MemberKey, 'signer' | 'seal'>): string {
    return JSON.stringify(['own keys', this.#owner.termsHash, signer, seal]);
  }
}
