// A hospital's side of synchronous training with secure aggregation, for one connection. It does not trust the server: its weight and its
// DP-SGD noise follow from the terms and from values that the other hospitals authenticated, and its masks depend on the rest of each
// request. If two sums differ by a hospital, every hospital samples different rows for them, so their difference does not isolate any
// contribution.

import { createHmac } from 'node:crypto';
import { z } from 'zod';
import { sha256Hex, sha256OfJson } from '../../common/base/digest.ts';
import { expectDefined } from '../../common/base/expect.ts';
import type { Failure } from '../../common/base/failure.ts';
import type { Journal } from '../../common/base/journal.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { createRandom } from '../../common/base/random.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { flatParameters } from '../../ml/engine/parameter-layout.ts';
import { bytesOf } from '../../ml/model/weights/float-buffer.ts';
import { secretDraws } from '../../security/privacy/noise.ts';
import {
  allowsMembers,
  noiseShare,
  sumRule,
  type SumRule,
  type SumTerms,
} from '../../common/schemas/study/contributors.ts';
import { drawsFromAll } from '../../common/schemas/study/unattested.ts';
import { minHospitalsInSum, isSecure } from '../../common/wire/aggregation-rule.ts';
import { encodeFrame, type Sender } from '../../common/wire/federation-messages.ts';
import { minRowsInSum, type Member, type Membership, type StepSum } from '../../common/wire/masked-steps.ts';
import { StepMasks } from '../../security/secagg/step-masks.ts';
import { noisyFixedPoint } from '../../security/secagg/step-fixed-point.ts';
import type { Draw, Sampling } from '../../ml/training/federated/step-gradients.ts';
import { adapterHash } from '../shared/adapter-hash.ts';
import type { MessageOf } from '../coordinators/common-coordinator.ts';
import { takenRows } from '../shared/step-rows.ts';
import { packSum, sumTensor, tensorOf } from '../shared/sum-tensor.ts';
import type { ExpectedShapes } from '../shared/tensor-checks.ts';
import { StepSumFormat } from '../shared/step-sum.ts';
import type { TrainingSum } from '../../common/schemas/study/exact-sums.ts';

type Question = MessageOf<'step'> & { readonly sum: StepSum };

/** The DP-SGD settings from the terms. */
export type DistributedDpSgd = Sampling & {
  /** The noise multiplier of the sum over all hospitals, not of one hospital's share. */
  readonly noiseMultiplier: number;
  /** The planned number of steps. The hospital responds to no more than this, however often the server repeats a request. */
  readonly steps: number;
  /** Stores the last step that was answered, so that the record survives a restart. If null, nothing is stored. */
  readonly journal: Pick<Journal, 'read' | 'write'> | null;
};

/**
 * Returns the number of steps that must be charged to the dataset's privacy account before step `part` is answered. Steps are charged in
 * advance, a tenth of the plan at a time.
 */
export function stepsCharged({ steps }: Pick<DistributedDpSgd, 'steps'>, part: number): number {
  const tenth = Math.ceil(steps / 10);
  return Math.min(steps, tenth * Math.ceil((part + 1) / tenth));
}

export type MaskingOptions = SumRule & {
  readonly membership: Membership;
  /** The hospitals that the terms name. */
  readonly hospitals: readonly string[];
  /** The maximum number of rows that one hospital is weighted by. Undefined means no limit. */
  readonly mostRows: number | undefined;
  readonly noise: DistributedDpSgd | null;
  /** True if the server is not attested. Every hospital then contributes rows to every step. */
  readonly isUnattested?: boolean;
  /** This comes from the terms. A server that could ask for both formats would learn the values that one of them clamps. */
  readonly isCompressed?: boolean | undefined;
  /** Called for each request with the row counts that its members have authenticated. */
  readonly onMemberRows?: ((rows: ReadonlyMap<string, number>) => void) | undefined;
};

/** Returns the options for secure aggregation, or undefined if the study does not use it. */
export function maskingOf(
  terms: SumTerms,
  {
    membership,
    ...own
  }: Pick<MaskingOptions, 'noise' | 'isCompressed' | 'onMemberRows'> & {
    readonly membership?: Membership | undefined;
  },
): MaskingOptions | undefined {
  const [{ hospitals }, { aggregation }] = [terms, terms.recipe.federation];
  if (!isSecure(aggregation)) return undefined;
  return {
    ...sumRule(terms, 'training'),
    membership: expectDefined(membership, 'membership'),
    hospitals,
    mostRows: aggregation.mostRows,
    ...own,
    isUnattested: drawsFromAll(terms),
  };
}

type Own = {
  readonly rows: number;
  readonly labels?: readonly number[] | undefined;
  readonly hasLinearStage?: boolean;
};
type Computed = { readonly gradient: NamedTensors; readonly loss: number };

/**
 * The work for one request. `draw` selects the rows to compute a gradient on, and `frameOf` encodes the result. If `draw` is null, pass
 * null to `frameOf`.
 */
type Task = { readonly draw: Draw | null; readonly frameOf: (computed: Computed | null) => Promise<Uint8Array> };

const answeredSchema = z.strictObject({ part: z.int(), digest: z.string() });

/** Returns the id by which the server matches a response to its request. */
export const sumId = ({ part, sum }: Pick<Question, 'part' | 'sum'>): string =>
  sha256OfJson([part, sum.isCount ?? false, sum.members.map(({ id, key }) => [id, key])]);

export const unsafeRequest = (what: string): Failure =>
  failureFor('contribution-refused', 'requestRevealing', { what });

/**
 * Returns the row count of each member.
 * @throws Failure contribution-refused unless the members are distinct, authentic hospitals of this study, and numerous enough.
 */
export function checkedRows(masks: StepMasks, members: StepSum['members'], rule: SumRule): readonly number[] {
  const ids = members.map(({ id }) => id);
  if (members.some(({ id }, place) => place > 0 && id <= (members[place - 1]?.id ?? '')))
    throw unsafeRequest('listed hospitals twice or out of order');
  if (members.length < rule.fewest) throw unsafeRequest('asked for a sum over fewer hospitals than the terms require');
  if (!allowsMembers(rule, ids)) throw unsafeRequest('listed a hospital that is not in the terms');
  const rows = masks.rowsOf(members);
  if (rows === null) throw unsafeRequest('listed a hospital with a key that does not belong to that hospital');
  return rows;
}

/**
 * Key passages change the gradient of long texts only. A request for them gets its own masks and rows, because the difference of two sums
 * over the same rows would reveal those texts.
 */
const passagesIn = ({ readsKeyPassages }: Question): readonly string[] => (readsKeyPassages ? ['key passages'] : []);

/**
 * A hospital that has lost its folder returns with a new key and a new sampling secret. The others must then draw new rows too, or the
 * difference of two sums for one request would be that hospital's alone.
 */
const replacedKeysIn = ({ signers }: Membership): string =>
  [...(signers?.values() ?? [])].flatMap((keys) => keys.slice(1)).join();

export class SecureFedSgdParticipant {
  readonly #options: MaskingOptions;
  readonly #sender: Sender;
  readonly #own: Own;
  readonly #format: StepSumFormat;
  readonly #masks: StepMasks;
  /**
   * For each context that masks were derived from, the hash of the integers that they masked. It detects the reuse of masks on other
   * values.
   */
  readonly #maskedDigests = new Map<string, string>();
  #answered: z.infer<typeof answeredSchema> | null = null;

  constructor(options: MaskingOptions, sender: Sender, own: Own, shapes: ExpectedShapes) {
    this.#options = options;
    this.#sender = sender;
    this.#own = own;
    this.#format = new StepSumFormat(shapes, options.isCompressed === true && options.noise === null);
    const owner = { id: sender.participant, termsHash: sender.planHash, membership: options.membership };
    // Under differential privacy every person has the same weight, and the row count is not disclosed.
    this.#masks = new StepMasks(owner, options.noise === null ? Math.min(own.rows, options.mostRows ?? own.rows) : 0);
  }

  get member(): Member {
    return this.#masks.member;
  }

  /**
   * Returns the sum that a request would get exact values for, or null if its rows are sampled or have noise in any case. A step takes at
   * most half of the rows, but the steps of a shuffled epoch add up to all of them.
   */
  exactSumIn({ sum }: Pick<MessageOf<'step'>, 'sum'>): { sum: TrainingSum; members: readonly string[] } | null {
    const { noise, hospitals } = this.#options;
    if (sum === undefined || noise !== null) return null;
    // Steps move through shuffled epochs only if the sum includes all hospitals of the study. For any other set, rows are sampled again
    // for each request, so that subtracting two sums isolates no hospital. The hospital's secret enters both (step-gradients.ts).
    const isOfAll = sum.members.length === hospitals.length && sum.members.every(({ id }) => hospitals.includes(id));
    // Row counts are randomised if the study has a linear stage, because that stage may already have revealed the exact total of a
    // different set of hospitals.
    if (!isOfAll || (sum.isCount && this.#own.hasLinearStage)) return null;
    return { sum: sum.isCount ? 'labels' : 'training', members: hospitals };
  }

  /**
   * Checks a request and returns the work for it, or null if it was meant for an earlier connection.
   * @param isSubtractable True if another study's sum could be subtracted from an exact one, so that the rows must be sampled.
   * @throws Failure contribution-refused for a request that could reveal this hospital's contribution.
   */
  taskOf({ sum, ...step }: MessageOf<'step'>, values: NamedTensors, isSubtractable = false): Task | null {
    if (sum === undefined) throw unsafeRequest('asked for a gradient without secure aggregation');
    if (step.labelOffsets && (step.labelWeights || !this.#own.hasLinearStage))
      throw unsafeRequest('sent label offsets that this study does not use');
    if (step.readsKeyPassages && !step.labelOffsets)
      throw unsafeRequest('asked for key passages without a linear stage');
    const question = { ...step, sum };
    const { part, batch, labelWeights = null, labelOffsets, isHeadOnly = false } = question;
    const { members, isCount = false } = sum;
    const place = members.findIndex(({ id, key }) => id === this.#sender.participant && key === this.member.key);
    if (place < 0) return null;
    // Cap the row counts, because a hospital that claims more rows than the terms allow would shrink the others' share of each batch.
    const { mostRows = Infinity } = this.#options;
    const rows = checkedRows(this.#masks, members, this.#options).map((claimed) => Math.min(claimed, mostRows));
    const ids = members.map(({ id }) => id);
    this.#options.onMemberRows?.(new Map(ids.map((id, at) => [id, rows[at] ?? 0])));
    // `name` hashes everything that the response depends on. It excludes the keys, so it is the same after a restart.
    const name = sha256OfJson([
      part,
      batch,
      labelOffsets ?? labelWeights,
      isHeadOnly,
      isCount,
      ids,
      rows,
      adapterHash(values),
      ...passagesIn(question),
    ]);
    const context = `${name} ${sumId(question)}`;
    const { draw, wordsOf } = this.#work(question, { name, place, rows, isSubtractable });
    const frameOf: Task['frameOf'] = async (computed) => {
      const gradient = computed
        ? flatParameters(this.#format.layout, computed.gradient)
        : new Float32Array(this.#format.layout.length);
      const words = await wordsOf(gradient, computed?.loss ?? 0);
      if (words !== null) this.#applyMasks(words, members, context);
      const answer = { kind: 'masked-gradient', ...this.#sender, sum: sumId(question) } as const;
      const narrowing = isCount ? undefined : this.#format.narrowing(members.length);
      return encodeFrame(answer, words && new Map([[sumTensor, tensorOf(packSum(words, narrowing))]]));
    };
    return { draw, frameOf };
  }

  /**
   * Masks the integers in place. Reusing masks on different values would reveal their difference, so in that case it throws
   * `transport-closed`, and the values are sent after reconnecting with new keys.
   */
  #applyMasks(words: Uint32Array, members: StepSum['members'], context: string): void {
    const digest = sha256Hex(new Uint8Array(words.buffer));
    if ((this.#maskedDigests.get(context) ?? digest) !== digest) throw failureFor('transport-closed', 'stepRepeated');
    this.#maskedDigests.set(context, digest);
    this.#masks.hide(words, members, context);
  }

  #work(question: Question, { name, place, rows, isSubtractable }: Asked): Work {
    const { noise, membership, isUnattested } = this.#options;
    const { batch, labelWeights, labelOffsets, isHeadOnly, sum } = question;
    if (noise !== null) return this.#dpSgdWork(question, name, noise);
    const isExactInStudy = this.exactSumIn(question) !== null;
    const secret =
      isExactInStudy && !isSubtractable ? null : createHmac('sha256', membership.own).update(name).digest('hex');
    if (sum.isCount) return { draw: null, wordsOf: () => this.#counts(rows[place] ?? 0, secret, isExactInStudy) };
    if (batch < minRowsInSum) throw unsafeRequest(`asked for a sum over fewer than ${minRowsInSum} rows`);
    const order =
      secret ??
      sha256OfJson([
        batch,
        labelOffsets ?? labelWeights ?? null,
        rows,
        isHeadOnly ? name : null,
        ...passagesIn(question),
      ]);
    const always = isUnattested ? rows.length : minHospitalsInSum;
    const { weight, ...taken } = takenRows(question, { place, rows, own: this.#own.rows }, always);
    return {
      draw: taken.count === 0 ? null : { kind: 'rows', order: order + replacedKeysIn(membership), ...taken },
      wordsOf: (gradient, loss) => this.#format.encode(gradient, loss, weight, rows.length),
    };
  }

  /**
   * Returns the row counts, in total and by label. With a secret, each is randomised: it is twice the count in a random half of the rows.
   * @param hasExactTotal True if the study reports the number of rows as exact, which it then has to be.
   */
  #counts(rows: number, secret: string | null, hasExactTotal: boolean): Uint32Array {
    const counts = Uint32Array.from([rows, ...(this.#own.labels ?? [])]);
    if (secret === null) return counts;
    const random = createRandom(0, secret);
    const sampled = counts.map(
      (count) => Array.from({ length: count }).filter(() => random.integer(2) === 0).length * 2,
    );
    return hasExactTotal ? sampled.with(0, rows) : sampled;
  }

  #dpSgdWork({ part, isHeadOnly, sum }: Question, name: string, noise: DistributedDpSgd): Work {
    if (sum.isCount || isHeadOnly) throw unsafeRequest('asked for data that differential privacy does not cover');
    if (part >= noise.steps) throw unsafeRequest('asked for more training steps than the privacy budget covers');
    const own = `${this.#sender.participant} ${name}`;
    const ids = sum.members.map(({ id }) => id);
    const share = noiseShare(this.#options, this.#sender.participant, ids);
    return {
      draw: { kind: 'people', name: own, sampling: noise },
      wordsOf: async (gradient) => {
        const digest = sha256Hex(`${own} ${sha256Hex(bytesOf(gradient))}`);
        if (!(await this.#spend({ part, digest }, noise))) return null;
        // The seed includes this hospital's share of the noise variance, unless that is the usual share. Reusing
        // the same random draws at two scales would let the server subtract the noise.
        const scale = share === 1 / (ids.length - 1) ? '' : ` ${share}`;
        const { normal } = secretDraws(await noise.key(), `share ${digest}${scale}`);
        return noisyFixedPoint(gradient, { ...noise, share }, normal);
      },
    };
  }

  /**
   * Records that a step is being answered. Returns false for any step up to the last one recorded, unless it repeats that response exactly.
   * Each step number thus releases at most one noisy result, and a retry with other inputs uses up a planned step.
   */
  async #spend(next: z.infer<typeof answeredSchema>, { journal }: DistributedDpSgd): Promise<boolean> {
    const entry = this.#answered === null ? await journal?.read() : null;
    const last = entry ? answeredSchema.parse(parseJsonBytes(entry.bytes)) : this.#answered;
    if (last !== null && next.part <= last.part) return next.digest === last.digest;
    await journal?.write([Buffer.from(JSON.stringify(next))]);
    this.#answered = next;
    return true;
  }
}

/** `rows` holds the row count of each member, and `place` is this hospital's index among them. */
type Asked = {
  readonly name: string;
  readonly place: number;
  readonly rows: readonly number[];
  readonly isSubtractable: boolean;
};

type Work = {
  readonly draw: Draw | null;
  /** Returns the integers to mask, or null if this DP-SGD step was already used for a different request. */
  readonly wordsOf: (gradient: Float32Array, loss: number) => Uint32Array | Promise<Uint32Array | null>;
};
