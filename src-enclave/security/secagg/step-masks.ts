// Pairwise masks for synchronous training, with one message per step (Bonawitz et al., arXiv 1611.04482, without dropout recovery). Each
// mask is a PRF of the server's request, so the sum is random if hospitals were sent different requests (Pasquini, Francati and Ateniese,
// arXiv 2111.07380). By default a key lasts for one connection, so it is never stored and no mask from an earlier process is reused.

import { createCipheriv, createDecipheriv, createHmac, randomBytes } from 'node:crypto';
import { expectDefined } from '../../common/base/expect.ts';
import { isSignedByMember, signAsMember } from '../channel/membership.ts';
import type { Member, Members, Membership } from '../../common/wire/masked-steps.ts';
import { applyMask } from './masks.ts';
import { derive, pairSeed, privateKeyOf, publicKeyOf } from './sum-keys.ts';

/**
 * Hospitals form a ring in name order, and each shares masks with this many neighbours on either side. One on each side already hides
 * everything but the total from the server alone; more tolerate more colluding hospitals.
 */
const neighboursPerSide = 4;
/** A fixed nonce is safe, because each key encrypts only one message. */
const nonce = new Uint8Array(12);
const rowsBytes = 4;

type Owner = {
  readonly id: string;
  readonly termsHash: string;
  readonly membership: Membership;
};

type Peer = { readonly member: Member; readonly rows: number; pairKey?: Uint8Array };

export class StepMasks {
  readonly #owner: Owner;
  readonly #shared: Uint8Array;
  readonly #privateKey;
  /** The verified peers by name, each with its most recent key. */
  readonly #peers = new Map<string, Peer>();
  readonly member: Member;

  constructor(owner: Owner, rows: number, seed: Uint8Array = randomBytes(32)) {
    const key = publicKeyOf(seed);
    this.#owner = owner;
    this.#shared = Buffer.from(owner.membership.shared, 'base64');
    this.#privateKey = privateKeyOf(seed);
    const plain = Buffer.alloc(rowsBytes);
    plain.writeUInt32LE(rows);
    const cipher = createCipheriv('aes-256-gcm', this.#boxKey(owner.id, key), nonce);
    const box = Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]).toString('base64');
    this.member = { key, box, proof: signAsMember(owner.membership, this.#statement(key, box)) };
  }

  /** Returns the row count of each member, or null if any member cannot be authenticated as a hospital of the study. */
  rowsOf(members: Members): number[] | null {
    const rows = members.flatMap((member) => this.#peer(member)?.rows ?? []);
    return rows.length === members.length ? rows : null;
  }

  /**
   * Masks the 32-bit integers in place. @param members Authenticated members, including this hospital. @param context Determines the masks,
   * so it must never be reused with different values.
   */
  hide(words: Uint32Array, members: Members, context: string): void {
    const { id, termsHash } = this.#owner;
    const own = members.findIndex((member) => member.id === id);
    for (const [place, member] of members.entries()) {
      const distance = Math.abs(place - own);
      if (distance === 0 || Math.min(distance, members.length - distance) > neighboursPerSide) continue;
      const peer = expectDefined(this.#peer(member), 'peer');
      // Mixing in the hospitals' shared secret means that breaking X25519 in the future is not enough to recover a mask.
      peer.pairKey ??= hmac(this.#shared, pairSeed(this.#privateKey, member.key, `steps ${termsHash}`));
      applyMask(words, { seed: hmac(peer.pairKey, context), sign: own < place ? 1 : -1 });
    }
  }

  #peer({ id, key, box, proof }: Members[number]): Peer | undefined {
    const known = this.#peers.get(id);
    if (known?.member.key === key && known.member.box === box) return known;
    if (!isSignedByMember(this.#owner.membership, id, this.#statement(key, box), proof)) return undefined;
    const bytes = Buffer.from(box, 'base64');
    const decipher = createDecipheriv('aes-256-gcm', this.#boxKey(id, key), nonce);
    decipher.setAuthTag(bytes.subarray(rowsBytes));
    const plain = decipher.update(bytes.subarray(0, rowsBytes));
    try {
      decipher.final();
    } catch {
      return undefined;
    }
    const peer = { member: { key, box, proof }, rows: plain.readUInt32LE() };
    this.#peers.set(id, peer);
    return peer;
  }

  #statement(key: string, box: string): string {
    return JSON.stringify(['masks', this.#owner.termsHash, key, box]);
  }

  #boxKey(id: string, key: string): Uint8Array {
    return derive(this.#shared, JSON.stringify(['member', this.#owner.termsHash, id, key]));
  }
}

const hmac = (key: Uint8Array, data: Uint8Array | string): Uint8Array =>
  createHmac('sha256', key).update(data).digest();
