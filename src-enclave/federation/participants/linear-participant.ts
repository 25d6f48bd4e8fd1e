// A hospital's side of fitting linear models across hospitals (the linear stage), for one connection. Its responses always use secure
// aggregation, even if the study's gradients do not. The hospital verifies the server's list of participants instead of trusting it.

import { createHmac } from 'node:crypto';
import { sha256Hex, sha256OfJson } from '../../common/base/digest.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { Journal } from '../../common/base/journal.ts';
import type { NamedTensor, NamedTensors } from '../../common/base/named-tensors.ts';
import { createRandom } from '../../common/base/random.ts';
import { bytesOf } from '../../ml/model/weights/float-buffer.ts';
import type { SumRule } from '../../common/schemas/study/contributors.ts';
import { encodeFrame, type Sender } from '../../common/wire/federation-messages.ts';
import { isAboutWords, type LinearQuery, type LinearTerms } from '../../common/wire/linear-sums.ts';
import type { Member, Membership } from '../../common/wire/masked-steps.ts';
import { StepMasks } from '../../security/secagg/step-masks.ts';
import type { Question } from '../../ml/training/linear/sums.ts';
import type { MessageOf } from '../coordinators/common-coordinator.ts';
import { checkedRows, unsafeRequest } from './secure-fedsgd-participant.ts';
import { packSum, sumTensor, tensorOf } from '../shared/sum-tensor.ts';
import { hasOnlyFiniteValues } from '../shared/tensor-checks.ts';
import { openLastingKey, type KeyJournal, type LastingKey } from './lasting-key.ts';
import type { MayBeExact } from '../../common/schemas/study/exact-sums.ts';

export type LinearOptions<Event> = {
  /** Undefined without a linear stage. The hospital then answers only the query `validation`. */
  readonly terms: LinearTerms | undefined;
  readonly membership: Membership;
  readonly rule: SumRule;
  readonly validationRows: number;
  /** Returns a fingerprint of the rows that the contributions are computed from. */
  readonly rowsSha256: () => Promise<string>;
  /** Stores the one combination of participants and local rows for which this hospital contributes exact values, unless it is null. */
  readonly journal: Pick<Journal, 'read' | 'write'> | null;
  /** Stores a key that outlasts the connection. It is given for training in rounds. */
  readonly keyJournal?: KeyJournal | undefined;
  readonly mayBeExact?: MayBeExact | undefined;
  /** Checks permission and computes the contribution. `takes` selects the validation rows that count; by default all do. */
  readonly contribute: (
    question: Question,
    takes: readonly boolean[] | undefined,
    signal?: AbortSignal,
  ) => AsyncGenerator<Event, Uint32Array, void>;
};

export const isOfValidation = (query: LinearQuery): boolean =>
  query.kind === 'validation' || ('scoredBy' in query && query.scoredBy === null);

export class LinearParticipant<Event> {
  readonly #options: LinearOptions<Event>;
  readonly #sender: Sender;
  readonly #masks: StepMasks;
  readonly #key: LastingKey | undefined;
  /** The tensors of the last request. The server omits from the next request any that have not changed. */
  #tensors: NamedTensors = new Map();
  readonly #digests = new WeakMap<NamedTensor, string>();
  #exactSum: string | null = null;

  constructor(options: LinearOptions<Event>, sender: Sender, key?: LastingKey) {
    this.#key = key;
    this.#options = options;
    this.#sender = sender;
    const owner = { id: sender.participant, termsHash: sender.planHash, membership: options.membership };
    this.#masks = new StepMasks(owner, 0, key?.seed);
  }

  static async open<Event>(options: LinearOptions<Event>, sender: Sender): Promise<LinearParticipant<Event>> {
    return new LinearParticipant(options, sender, options.keyJournal && (await openLastingKey(options.keyJournal)));
  }

  get member(): Member {
    return this.#masks.member;
  }

  /**
   * Returns the frame that responds to the request, or null if the request was meant for an earlier connection.
   * @throws Failure contribution-refused for a request that could reveal this hospital's contribution; message-invalid.
   */
  async *answer(
    { sum, members, query, repeated, narrowing }: MessageOf<'linear-question'>,
    sent: NamedTensors | null,
    signal?: AbortSignal,
  ): AsyncGenerator<Event, Uint8Array | null, void> {
    const { terms, membership, rule, validationRows, rowsSha256, contribute, mayBeExact } = this.#options;
    if (!members.some(({ id, key }) => id === this.#sender.participant && key === this.member.key)) return null;
    checkedRows(this.#masks, members, rule);
    if ((query.kind === 'validation') !== (terms === undefined))
      throw unsafeRequest('asked for a sum that the terms do not include');
    if (!terms?.words && isAboutWords(query))
      throw unsafeRequest('asked for word counts, which the terms do not allow');
    const tensors = this.#complete(sent ?? new Map(), repeated);
    const answer = { kind: 'linear-answer', ...this.#sender, sum } as const;

    // Two exact sums that differ by one hospital, or by the rows of a person who withdrew, would reveal the difference. So only the first
    // combination of hospitals and rows is answered exactly. For any other, the hospital declines sums over training rows, and uses a
    // secret random half of its validation rows. It does the same if another study's sum could be subtracted.
    const ids = members.map(({ id }) => id);
    const set = sha256OfJson([ids, await rowsSha256()]);
    const isExact =
      (await this.#isExact(set)) && (await mayBeExact?.(isOfValidation(query) ? 'selection' : 'linear', ids)) !== false;
    if (!isExact && !isOfValidation(query)) return encodeFrame(answer, null);
    const random = createRandom(0, createHmac('sha256', membership.own).update(set).digest('hex'));
    const takes = isExact ? undefined : Array.from({ length: validationRows }, () => random.integer(2) === 0);

    const words = yield* contribute({ query, tensors }, takes, signal);
    if (terms && words.byteLength > terms.maxBytes)
      throw unsafeRequest('asked for more data in one sum than the terms allow');
    // The masks depend on the whole request, so the sum is random if the server sent different requests to different hospitals.
    const digests = [...tensors].map(([name, tensor]) => `${name} ${this.#digestOf(tensor)}`).toSorted();
    const request = `linear ${sha256OfJson([sum, query, digests, members])}`;
    await this.#key?.record(request, words);
    this.#masks.hide(words, members, request);
    return encodeFrame(answer, new Map([[sumTensor, tensorOf(packSum(words, narrowing))]]));
  }

  #complete(sent: NamedTensors, repeated: readonly string[]): NamedTensors {
    if (!hasOnlyFiniteValues(sent)) throw failureFor('message-invalid', 'serverSentNotFinite');
    const earlier = repeated.map((name) => {
      const tensor = this.#tensors.get(name);
      if (tensor === undefined) throw failureFor('transport-closed', 'serverMessageLost');
      return [name, tensor] as const;
    });
    return (this.#tensors = new Map([...earlier, ...sent]));
  }

  async #isExact(set: string): Promise<boolean> {
    const { journal } = this.#options;
    const entry = this.#exactSum === null ? await journal?.read() : null;
    if (entry) this.#exactSum = Buffer.from(entry.bytes).toString();
    if (this.#exactSum === null) await journal?.write([Buffer.from(set)]);
    return (this.#exactSum ??= set) === set;
  }

  #digestOf(tensor: NamedTensor): string {
    const digest = this.#digests.get(tensor) ?? `${tensor.shape.join()} ${sha256Hex(bytesOf(tensor.values))}`;
    this.#digests.set(tensor, digest);
    return digest;
  }
}
