// The server's side of secure aggregation (SecAgg+). It takes the hospitals through the protocol's stages, forwards their encrypted shares,
// adds up their masked inputs, and unmasks the sum once enough have sent shares. A hospital that drops out is in the sum only if its masked
// input has already arrived. If too few hospitals remain, the server learns nothing.

import { z } from 'zod';
import { expectDefined } from '../../common/base/expect.ts';
import type { PublicKeys, SumAnswer, SumQuestion } from '../../common/wire/secure-sum.ts';
import { addTo, applyMask } from './masks.ts';
import { holdersOf, ringOf, thresholdOf } from './neighbours.ts';
import { derive, pairSeed, privateKeyOf, publicKeyOf } from './sum-keys.ts';
import { combineShares } from './shamir.ts';
import { signOf } from './sum-hospital.ts';
import { aggregate } from './sum-view.ts';

/** The state that is needed, together with the masked sum, to unmask it after a restart. */
export const closedSumSchema = z.object({
  context: z.string(),
  ring: z.array(z.string()),
  /** The hospitals that have distributed shares of their secrets. */
  joined: z.array(z.string()),
  counted: z.array(z.string()),
  /** The public keys of the hospitals in `joined`. */
  keys: z.record(z.string(), z.object({ mask: z.string(), own: z.string() })),
  /**
   * The aggregate MAC of all hospitals in `counted`. A sum that was saved by a release without the consistency check (sum-view.ts) lacks it
   * and starts again.
   */
  proof: z.string().optional(),
});
type ClosedSum = z.infer<typeof closedSumSchema>;

type SumOptions = {
  readonly context: string;
  readonly hospitals: readonly string[];
  /** The minimum number of hospitals in the sum. */
  readonly fewest: number;
  readonly length: number;
  readonly usual: number | null;
  readonly mostRows: number;
};

type Stage = SumQuestion['kind'];
const stages = ['keys', 'shares', 'masked', 'agree', 'open'] as const satisfies readonly Stage[];

export class SecureSum {
  readonly #options: Omit<SumOptions, 'hospitals'>;
  #stage: Stage = 'keys';
  #asked: readonly string[];
  readonly #answered = new Set<string>();
  /** The hospitals that have dropped out for good. */
  readonly #gone = new Set<string>();
  readonly #keys = new Map<string, Pick<PublicKeys, 'mask' | 'own'>>();
  /** The public keys exactly as received, to be forwarded to the neighbours. */
  readonly #given = new Map<string, PublicKeys>();
  /** The encrypted shares, by recipient. */
  readonly #boxes = new Map<string, { readonly from: string; readonly box: string }[]>();
  /** For each hospital, the hospitals that hold shares of its secrets, including itself. */
  #holders: ReadonlyMap<string, readonly string[]> = new Map();
  #joined: readonly string[] = [];
  readonly #sum: Uint32Array;
  /** The MACs received in the current stage. */
  #proofs: string[] = [];
  /** The aggregate MAC which proves that all counted hospitals have sent their inputs. */
  #sent = '';
  #agreed: readonly string[] = [];
  #agreement = '';
  /** The shares received for unmasking, by the hospital whose secret they belong to. */
  readonly #shares = new Map<string, Uint8Array[]>();

  constructor({ hospitals, ...options }: SumOptions, sum: Uint32Array = new Uint32Array(options.length)) {
    this.#options = options;
    this.#asked = hospitals;
    this.#sum = sum;
  }

  /** Resumes a sum whose masked inputs had all arrived. `sum` is later modified in place. */
  static restore(
    { context, ring, joined, counted, keys, proof = '' }: ClosedSum,
    sum: Uint32Array,
    fewest: number,
  ): SecureSum {
    const options = { context, hospitals: counted, fewest, length: sum.length, usual: null, mostRows: 1 };
    const restored = new SecureSum(options, sum);
    restored.#stage = 'agree';
    restored.#sent = proof;
    restored.#holders = holdersOn(ring);
    restored.#joined = joined;
    for (const [id, { mask, own }] of Object.entries(keys)) restored.#keys.set(id, { mask, own });
    return restored;
  }

  get stage(): Stage {
    return this.#stage;
  }

  /** True once the set of masked inputs is final. */
  get isClosed(): boolean {
    return this.#stage === 'agree' || this.#stage === 'open';
  }

  get hospitals(): readonly string[] {
    return this.#asked;
  }

  /** The state to persist once the set of masked inputs is final, and null before that. The masked sum itself is `sum`. */
  get closed(): ClosedSum | null {
    if (!this.isClosed) return null;
    const keys = Object.fromEntries(
      this.#joined.map((id) => {
        const { mask, own } = expectDefined(this.#keys.get(id), id);
        return [id, { mask, own }];
      }),
    );
    const { context } = this.#options;
    return { context, ring: this.#ring, joined: [...this.#joined], counted: [...this.#asked], keys, proof: this.#sent };
  }

  get #ring(): string[] {
    return [...this.#holders.keys()];
  }

  get sum(): Uint32Array {
    return this.#sum;
  }

  has(id: string): boolean {
    return this.#asked.includes(id) && !this.#gone.has(id);
  }

  awaited(): readonly string[] {
    return this.#asked.filter((id) => !this.#answered.has(id) && !this.#gone.has(id));
  }

  /** Returns the current request for a hospital, or null if it has already responded or is not taking part. */
  questionFor(id: string): SumQuestion | null {
    if (!this.awaited().includes(id)) return null;
    switch (this.#stage) {
      case 'keys':
        return { kind: 'keys' };
      case 'shares': {
        const holders = this.#holdersOf(id);
        const neighbours = holders.map((holder) => ({
          id: holder,
          keys: expectDefined(this.#given.get(holder), holder),
        }));
        return { kind: 'shares', ring: this.#ring, neighbours };
      }
      case 'masked': {
        const boxes = (this.#boxes.get(id) ?? []).filter(({ from }) => this.#joined.includes(from));
        const { usual, mostRows } = this.#options;
        const joined = new Set(this.#joined);
        return { kind: 'masked', absent: this.#ring.filter((other) => !joined.has(other)), mostRows, boxes, usual };
      }
      case 'agree':
        return { kind: 'agree', counted: [...this.#asked], proof: this.#sent };
      case 'open':
        return { kind: 'open', counted: [...this.#asked], agreed: [...this.#agreed], proof: this.#agreement };
    }
  }

  /** Processes a response. Returns null if it was accepted, and otherwise the reason for refusing it. A duplicate has no effect. */
  take(id: string, answer: SumAnswer, words: Uint32Array | null): 'late' | 'malformed' | null {
    if (answer.kind === 'forgotten') {
      this.drop(id);
      return null;
    }
    // A majority had already agreed, so this late confirmation is not needed.
    if (answer.kind === 'agree' && this.#stage === 'open') return null;
    if (answer.kind !== this.#stage || !this.#asked.includes(id))
      return stages.indexOf(answer.kind) <= stages.indexOf(this.#stage) ? 'late' : 'malformed';
    if (this.#answered.has(id)) return null;
    switch (answer.kind) {
      case 'keys':
        this.#keys.set(id, answer.keys);
        this.#given.set(id, answer.keys);
        break;
      case 'shares':
        if (!this.#takeBoxes(id, answer.boxes)) return 'malformed';
        break;
      case 'masked':
        if (words?.length !== this.#options.length) return 'malformed';
        addTo(this.#sum, words);
        this.#proofs.push(answer.proof);
        break;
      case 'agree':
        this.#proofs.push(answer.proof);
        break;
      case 'open':
        for (const { of, share } of answer.shares) {
          const shares = this.#shares.get(of) ?? [];
          this.#shares.set(of, [...shares, new Uint8Array(Buffer.from(share, 'base64'))]);
        }
        break;
    }
    this.#answered.add(id);
    return null;
  }

  /** Records that a hospital has dropped out. An input that it has already added stays in the sum. */
  drop(id: string): void {
    this.#gone.add(id);
    const isInSum = this.isClosed || (this.#stage === 'masked' && this.#answered.has(id));
    if (!isInSum) this.#asked = this.#asked.filter((other) => other !== id);
  }

  /** Returns true if the responses so far are enough to move to the next stage, or to unmask the sum. */
  canProceed(): boolean {
    const hasAnswered = (holder: string): boolean => this.#answered.has(holder);
    if (this.#stage === 'open') return this.#secrets().every((id) => this.#hasShares(id, hasAnswered));
    if (this.#stage === 'agree') return this.#isMajority(this.#answered.size);
    if (this.#answered.size < this.#options.fewest) return false;
    if (this.#stage === 'keys') return true;
    if (!this.#isMajority(this.#answered.size)) return false;
    const members = this.#stage === 'shares' ? [...this.#answered] : this.#joined;
    return members.every((id) => this.#hasShares(id, hasAnswered));
  }

  /** Returns true if the protocol could continue once all hospitals that have not dropped out respond. */
  canStillComplete(): boolean {
    const canAnswer = (holder: string): boolean => this.#asked.includes(holder) && !this.#gone.has(holder);
    if (this.#stage === 'agree' && !this.#isMajority(this.#asked.filter(canAnswer).length)) return false;
    if (this.isClosed) return this.#secrets().every((id) => this.#hasShares(id, canAnswer));
    return this.#asked.length >= this.#options.fewest;
  }

  /** Moves to the next stage with the hospitals that responded in this one. */
  advance(): void {
    if (this.#stage === 'open' || !this.canProceed())
      throw new TypeError('secure aggregation is at its last stage, or too few hospitals have responded');
    const answered = this.#asked.filter((id) => this.#answered.has(id));
    if (this.#stage === 'agree') [this.#agreed, this.#agreement] = [answered, aggregate(this.#proofs)];
    else [this.#asked, this.#sent] = [answered, aggregate(this.#proofs)];
    this.#answered.clear();
    this.#proofs = [];
    if (this.#stage === 'keys') this.#holders = holdersOn(ringOf(this.#asked, this.#options.context));
    if (this.#stage === 'shares') this.#joined = this.#asked;
    this.#stage = expectDefined(stages[stages.indexOf(this.#stage) + 1], 'stage');
  }

  /** Unmasks the sum in place and returns it, or returns null if shares are missing or invalid. Do not call it again after it succeeds. */
  open(): Uint32Array | null {
    if (this.#stage !== 'open' || !this.canProceed()) return null;
    const secrets = new Map<string, Uint8Array>();
    const counted = new Set(this.#asked);
    for (const id of this.#secrets()) {
      const { own, mask } = expectDefined(this.#keys.get(id), id);
      const shares = this.#shares.get(id) ?? [];
      const secret = secretFrom(shares, thresholdOf(this.#holdersOf(id).length), counted.has(id) ? own : mask);
      if (secret === null) return null;
      secrets.set(id, secret);
    }
    const { context } = this.#options;
    for (const [id, secret] of secrets)
      if (counted.has(id)) applyMask(this.#sum, { seed: derive(secret, `mask of one ${context}`), sign: -1 });
      // This hospital dropped out, so the pairwise masks that its neighbours share with it did not cancel and must be removed.
      else {
        const maskKey = privateKeyOf(secret);
        for (const other of this.#holdersOf(id)) {
          if (!counted.has(other)) continue;
          const { mask } = expectDefined(this.#keys.get(other), other);
          applyMask(this.#sum, { seed: pairSeed(maskKey, mask, context), sign: signOf(id, other) });
        }
      }
    return this.#sum;
  }

  #takeBoxes(from: string, boxes: Extract<SumAnswer, { kind: 'shares' }>['boxes']): boolean {
    const expected = this.#holdersOf(from).filter((holder) => holder !== from);
    const given = new Set(boxes.map(({ to }) => to));
    if (given.size !== boxes.length || given.size !== expected.length || !expected.every((id) => given.has(id)))
      return false;
    for (const { to, box } of boxes) this.#boxes.set(to, [...(this.#boxes.get(to) ?? []), { from, box }]);
    return true;
  }

  #holdersOf(id: string): readonly string[] {
    return expectDefined(this.#holders.get(id), id);
  }

  #isMajority(hospitals: number): boolean {
    return hospitals >= thresholdOf(this.#holders.size);
  }

  #secrets(): readonly string[] {
    const isCounted = new Set(this.#asked);
    return this.#joined.filter(
      (id) => isCounted.has(id) || this.#holdersOf(id).some((holder) => isCounted.has(holder)),
    );
  }

  #hasShares(id: string, canGive: (holder: string) => boolean): boolean {
    const holders = this.#holdersOf(id);
    return holders.filter(canGive).length >= thresholdOf(holders.length);
  }
}

const holdersOn = (ring: readonly string[]): ReadonlyMap<string, readonly string[]> =>
  new Map(ring.map((id, index) => [id, holdersOf(ring, index)]));

/** Recovers the secret that matches this public key, or returns null. One forged share is tolerated if there is a spare share. */
function secretFrom(shares: readonly Uint8Array[], threshold: number, publicKey: string): Uint8Array | null {
  const spare = shares.length - threshold;
  for (let without = -1; without < (spare > 0 ? shares.length : 0); without++) {
    try {
      const secret = combineShares(shares.filter((_, index) => index !== without).slice(0, threshold));
      if (secret.length === 32 && publicKeyOf(secret) === publicKey) return secret;
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
    }
  }
  return null;
}
