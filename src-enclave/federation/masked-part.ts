// A hospital's part in steps whose server learns sums only, for one connection. It trusts nothing that the server tells: its weight and
// its noise follow from the terms and from what other hospitals sealed, and all the rest is bound into its masks. Two sums that differ by a
// hospital are over different rows of everybody, so that their difference is nobody's part.

import { createHmac } from 'node:crypto';
import { z } from 'zod';
import { sumOf } from '../base/sums.ts';
import { sha256Hex, sha256OfJson } from '../base/digest.ts';
import { expectDefined } from '../base/expect.ts';
import { Failure } from '../base/failure.ts';
import type { Journal } from '../base/journal.ts';
import { parseJsonBytes } from '../base/json.ts';
import type { NamedTensors } from '../base/named-tensors.ts';
import { createRandom } from '../base/random.ts';
import { flatParameters, layOutParameters, type ParameterLayout } from '../engine/parameter-layout.ts';
import { bytesOf } from '../model/weights/float-buffer.ts';
import { secretDraws } from '../privacy/noise.ts';
import { allowsMembers, noiseShare, sumRule, type SumRule, type SumTerms } from '../protocol/study/contributors.ts';
import { mostHeadRows } from '../protocol/study/study.ts';
import { fewestInSum, isSecure } from '../protocol/wire/aggregation-rule.ts';
import { encodeFrame, type Sender } from '../protocol/wire/federation-messages.ts';
import { fewestRowsInSum, type Member, type Membership, type StepSum } from '../protocol/wire/masked-steps.ts';
import { StepMasks } from '../secagg/step-masks.ts';
import { noisyWords, wordsOfMean } from '../secagg/step-words.ts';
import type { Draw, Sampling } from '../training/federated/step-gradients.ts';
import { adapterHash } from './adapter-hash.ts';
import type { MessageOf } from './common-coordinator.ts';
import { sumTensor, tensorOf } from './sum-tensor.ts';
import type { ExpectedShapes } from './tensor-checks.ts';

type Question = MessageOf<'step'> & { readonly sum: StepSum };

/** DP-SGD as the terms have it. */
export type SharedNoise = Sampling & {
  /** Of the sum. */
  readonly noiseMultiplier: number;
  /** No more are answered, whatever is asked again. */
  readonly steps: number;
  /** Has the last step that was answered. Null where a hospital ends with its server. */
  readonly journal: Pick<Journal, 'read' | 'write'> | null;
};

/** What must be in a dataset's account before step number `part` is answered: it is charged ahead, a tenth at a time. */
export function stepsCharged({ steps }: Pick<SharedNoise, 'steps'>, part: number): number {
  const tenth = Math.ceil(steps / 10);
  return Math.min(steps, tenth * Math.ceil((part + 1) / tenth));
}

export type MaskingOptions = SumRule & {
  readonly membership: Membership;
  /** As the terms name them. */
  readonly hospitals: readonly string[];
  /** Each hospital counts for at most so many rows. */
  readonly mostRows: number | undefined;
  readonly noise: SharedNoise | null;
};

/** Undefined where the server sees each gradient. */
export function maskingOf(
  terms: SumTerms,
  { membership, noise }: { readonly membership?: Membership | undefined; readonly noise: SharedNoise | null },
): MaskingOptions | undefined {
  const { aggregation, hospitals } = terms;
  if (!isSecure(aggregation)) return undefined;
  return {
    ...sumRule(terms, 'training'),
    membership: expectDefined(membership, 'membership'),
    hospitals,
    mostRows: aggregation.mostRows,
    noise,
  };
}

type Own = {
  readonly rows: number;
  readonly labels?: readonly number[] | undefined;
  readonly hasLinearStage?: boolean;
};
type Computed = { readonly gradient: NamedTensors; readonly loss: number };

/** What is left to do for a question: `frameOf` takes what was computed of `draw`, and nothing where that is null. */
type Task = { readonly draw: Draw | null; readonly frameOf: (computed: Computed | null) => Promise<Uint8Array> };

const answeredSchema = z.strictObject({ part: z.int(), digest: z.string() });

/** By which the server knows what an answer is to. */
export const sumId = ({ part, sum }: Pick<Question, 'part' | 'sum'>): string =>
  sha256OfJson([part, sum.isCount ?? false, sum.members.map(({ id, key }) => [id, key])]);

/** Tensors are added up in the order of their names. */
export const layoutOfSum = (shapes: ExpectedShapes): ParameterLayout =>
  layOutParameters([...shapes].toSorted(([left], [right]) => (left < right ? -1 : 1)));

export const unsafe = (what: string): Failure =>
  new Failure(
    'contribution-refused',
    `The server ${what}: it could find out what this hospital sent. Nothing more was sent. Tell the study office.`,
  );

/** Returns the rows of each member. @throws Failure contribution-refused unless they are enough different hospitals of this study. */
export function checkedRows(masks: StepMasks, members: StepSum['members'], rule: SumRule): readonly number[] {
  const ids = members.map(({ id }) => id);
  if (members.some(({ id }, place) => place > 0 && id <= (members[place - 1]?.id ?? '')))
    throw unsafe('named hospitals twice or out of order');
  if (members.length < rule.fewest) throw unsafe('asked for a sum of fewer hospitals than the terms say');
  if (!allowsMembers(rule, ids)) throw unsafe('named a hospital that the terms do not name');
  const rows = masks.rowsOf(members);
  if (rows === null) throw unsafe('named a key that is not its hospital’s');
  return rows;
}

export class MaskedPart {
  readonly #options: MaskingOptions;
  readonly #sender: Sender;
  readonly #own: Own;
  readonly #layout: ParameterLayout;
  readonly #masks: StepMasks;
  /** By context, the hash of what its masks have covered. */
  readonly #covered = new Map<string, string>();
  #answered: z.infer<typeof answeredSchema> | null = null;

  constructor(options: MaskingOptions, sender: Sender, own: Own, shapes: ExpectedShapes) {
    this.#options = options;
    this.#sender = sender;
    this.#own = own;
    this.#layout = layoutOfSum(shapes);
    const owner = { id: sender.participant, termsHash: sender.planHash, membership: options.membership };
    // Under noise every person weighs alike, and nobody is told how many there are.
    this.#masks = new StepMasks(owner, options.noise === null ? Math.min(own.rows, options.mostRows ?? own.rows) : 0);
  }

  get member(): Member {
    return this.#masks.member;
  }

  /** Null: it was meant for an earlier connection. @throws Failure contribution-refused for a question that could give its part away. */
  taskOf({ sum, ...step }: MessageOf<'step'>, values: NamedTensors): Task | null {
    if (sum === undefined) throw unsafe('asked for a gradient without masks');
    if (step.labelOffsets && (step.labelWeights || !this.#own.hasLinearStage))
      throw unsafe('sent label offsets that this study does not have');
    const question = { ...step, sum };
    const { part, batch, labelWeights = null, labelOffsets, isHeadOnly = false } = question;
    const { members, isCount = false } = sum;
    const place = members.findIndex(({ id, key }) => id === this.#sender.participant && key === this.member.key);
    if (place < 0) return null;
    // A member that claims more rows than the terms allow would push the others' rows out of the sum.
    const { mostRows = Infinity } = this.#options;
    const rows = checkedRows(this.#masks, members, this.#options).map((claimed) => Math.min(claimed, mostRows));
    // All that an answer depends on; it is the same after a restart, with other keys.
    const ids = members.map(({ id }) => id);
    const name = sha256OfJson([
      part,
      batch,
      labelOffsets ?? labelWeights,
      isHeadOnly,
      isCount,
      ids,
      rows,
      adapterHash(values),
    ]);
    const context = `${name} ${sumId(question)}`;
    const { draw, wordsOf } = this.#work(question, { name, place, rows });
    const frameOf: Task['frameOf'] = async (computed) => {
      const gradient = computed
        ? flatParameters(this.#layout, computed.gradient)
        : new Float32Array(this.#layout.length);
      const words = await wordsOf(gradient, computed?.loss ?? 0);
      if (words !== null) this.#hide(words, members, context);
      const answer = { kind: 'masked-gradient', ...this.#sender, sum: sumId(question) } as const;
      return encodeFrame(answer, words && new Map([[sumTensor, tensorOf(words)]]));
    };
    return { draw, frameOf };
  }

  /** The same masks on other words would show their difference: those wait for the keys of a new connection. */
  #hide(words: Uint32Array, members: StepSum['members'], context: string): void {
    const digest = sha256Hex(new Uint8Array(words.buffer));
    if ((this.#covered.get(context) ?? digest) !== digest)
      throw new Failure('transport-closed', 'A step that was asked again came out otherwise here, and was not sent.');
    this.#covered.set(context, digest);
    this.#masks.hide(words, members, context);
  }

  #work(question: Question, { name, place, rows }: Asked): Work {
    const { noise, hospitals, membership } = this.#options;
    const { part, batch, labelWeights, labelOffsets, isHeadOnly, sum } = question;
    if (noise !== null) return this.#underNoise(question, name, noise);
    // There is only one set of all. In any other, rows are drawn in secret, anew for each question.
    const isOfAll = sum.members.length === hospitals.length && sum.members.every(({ id }) => hospitals.includes(id));
    // The linear stage may have counted the rows of another set exactly.
    const isExact = isOfAll && !(sum.isCount && this.#own.hasLinearStage);
    const secret = isExact ? null : createHmac('sha256', membership.own).update(name).digest('hex');
    if (sum.isCount) return { draw: null, wordsOf: () => this.#counts(rows[place] ?? 0, secret) };
    if (batch < fewestRowsInSum) throw unsafe(`asked for a sum over fewer than ${fewestRowsInSum} rows`);
    const order = secret ?? sha256OfJson([batch, labelOffsets ?? labelWeights ?? null, rows, isHeadOnly ? name : null]);
    const { weight, ...taken } = takenRows({ part, batch, isHeadOnly }, { place, rows, own: this.#own.rows });
    return {
      draw: taken.count === 0 ? null : { kind: 'rows', order, ...taken },
      wordsOf: (gradient, loss) => wordsOfMean({ gradient, loss }, weight),
    };
  }

  /** In all and by label; with a secret, twice what a random half has. */
  #counts(rows: number, secret: string | null): Uint32Array {
    const counts = Uint32Array.from([rows, ...(this.#own.labels ?? [])]);
    if (secret === null) return counts;
    const random = createRandom(0, secret);
    return counts.map((count) => Array.from({ length: count }).filter(() => random.integer(2) === 0).length * 2);
  }

  #underNoise({ part, isHeadOnly, sum }: Question, name: string, noise: SharedNoise): Work {
    if (sum.isCount || isHeadOnly) throw unsafe('asked for something that differential privacy does not cover');
    if (part >= noise.steps) throw unsafe('asked for more steps than the noise was planned for');
    const own = `${this.#sender.participant} ${name}`;
    const ids = sum.members.map(({ id }) => id);
    const share = noiseShare(this.#options, this.#sender.participant, ids);
    return {
      draw: { kind: 'people', name: own, sampling: noise },
      wordsOf: async (gradient) => {
        const digest = sha256Hex(`${own} ${sha256Hex(bytesOf(gradient))}`);
        if (!(await this.#spend({ part, digest }, noise))) return null;
        // Earlier releases divided by all members. The same draws at two scales would let a server subtract the noise.
        const scale = share === 1 / (ids.length - 1) ? '' : ` ${share}`;
        const { normal } = secretDraws(await noise.key(), `share ${digest}${scale}`);
        return noisyWords(gradient, { ...noise, share }, normal);
      },
    };
  }

  /** Each number of a step is answered with one sum at most, so a step that is tried again counts as one of the plan. */
  async #spend(next: z.infer<typeof answeredSchema>, { journal }: SharedNoise): Promise<boolean> {
    const entry = this.#answered === null ? await journal?.read() : null;
    const last = entry ? answeredSchema.parse(parseJsonBytes(entry.bytes)) : this.#answered;
    if (last !== null && next.part <= last.part) return next.digest === last.digest;
    await journal?.write([Buffer.from(JSON.stringify(next))]);
    this.#answered = next;
    return true;
  }
}

/** `rows`: of each member. `place`: this hospital's among them. */
type Asked = { readonly name: string; readonly place: number; readonly rows: readonly number[] };

type Work = {
  readonly draw: Draw | null;
  /** Null: this step is spent on another question. */
  readonly wordsOf: (gradient: Float32Array, loss: number) => Uint32Array | Promise<Uint32Array | null>;
};

/**
 * Which of its rows a hospital takes, and what their mean weighs. All pass through theirs at one pace, so that a step is a batch of all
 * rows as if they lay in one place. Nobody takes more than half: what is the same in two sums would leave the rest bare in their difference.
 */
function takenRows(
  { part, batch, isHeadOnly }: Pick<Question, 'part' | 'batch' | 'isHeadOnly'>,
  { place, rows, own }: Omit<Asked, 'name'> & { readonly own: number },
): { readonly from: number; readonly count: number; readonly pace: number; readonly weight: number } {
  const shareOf = (some: readonly number[]): number => sumOf(some) / sumOf(rows);
  const share = shareOf(rows.slice(place, place + 1));
  const half = Math.ceil(own / 2);
  // However small they are beside one, three have rows in every step.
  const isLarge = rows.filter((count, at) => (count - (rows[place] ?? 0) || place - at) > 0).length < fewestInSum;
  const pace = Math.min(half, isHeadOnly ? mostHeadRows : Math.max(batch * share, isLarge ? 1 : 0));
  // Turns are spread, so that steps are alike.
  const ahead = batch * shareOf(rows.slice(0, place));
  const begun = isHeadOnly ? 0 : part * pace + (ahead % 1);
  const from = Math.floor(begun);
  const count = Math.floor(begun + pace) - from;
  return { from, count, pace, weight: (share * count) / pace };
}
