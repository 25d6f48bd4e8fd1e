// Pairwise masks for steps, one message each (Bonawitz et al., arXiv 1611.04482, without the recovery of masks). A pair's mask is a PRF of
// all that the server told, so hospitals that were told different things add up to noise (Pasquini, Francati and Ateniese, arXiv
// 2111.07380). Keys live as long as one connection: nothing secret is stored, and no mask of an earlier process is used again.

import { createCipheriv, createDecipheriv, createHmac, randomBytes } from 'node:crypto';
import { expectDefined } from '../base/expect.ts';
import { isProved, prove } from '../channel/membership.ts';
import type { Member, Members, Membership } from '../protocol/wire/masked-steps.ts';
import { applyMask } from './masks.ts';
import { derive, pairSeed, privateKeyOf, publicKeyOf } from './sum-keys.ts';

/** On either side, on the ring of names. Any ring hides every sum but that of all; more neighbours bear more who tell their masks. */
const reach = 4;
/** Each key seals one box. */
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
  /** By name, with the newest key. */
  readonly #peers = new Map<string, Peer>();
  readonly member: Member;

  constructor(owner: Owner, rows: number) {
    const seed = randomBytes(32);
    const key = publicKeyOf(seed);
    this.#owner = owner;
    this.#shared = Buffer.from(owner.membership.shared, 'base64');
    this.#privateKey = privateKeyOf(seed);
    const plain = Buffer.alloc(rowsBytes);
    plain.writeUInt32LE(rows);
    const cipher = createCipheriv('aes-256-gcm', this.#boxKey(owner.id, key), nonce);
    const box = Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]).toString('base64');
    this.member = { key, box, proof: prove(owner.membership, this.#statement(key, box)) };
  }

  /** Of each member; null where one is no hospital of the study. */
  rowsOf(members: Members): number[] | null {
    const rows = members.flatMap((member) => this.#peer(member)?.rows ?? []);
    return rows.length === members.length ? rows : null;
  }

  /** In place. @param members Genuine, this hospital among them. @param context Must never come again with other words. */
  hide(words: Uint32Array, members: Members, context: string): void {
    const { id, termsHash } = this.#owner;
    const own = members.findIndex((member) => member.id === id);
    for (const [place, member] of members.entries()) {
      const distance = Math.abs(place - own);
      if (distance === 0 || Math.min(distance, members.length - distance) > reach) continue;
      const peer = expectDefined(this.#peer(member), 'peer');
      // With the secret in it, who breaks X25519 one day has no mask yet.
      peer.pairKey ??= hmac(this.#shared, pairSeed(this.#privateKey, member.key, `steps ${termsHash}`));
      applyMask(words, { seed: hmac(peer.pairKey, context), sign: own < place ? 1 : -1 });
    }
  }

  #peer({ id, key, box, proof }: Members[number]): Peer | undefined {
    const known = this.#peers.get(id);
    if (known?.member.key === key && known.member.box === box) return known;
    if (!isProved(this.#owner.membership, id, this.#statement(key, box), proof)) return undefined;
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
