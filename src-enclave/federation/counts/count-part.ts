// A hospital's side of adding up counts (row counts or test results) over one connection. It uses SecAgg+, as for the adapters of a round
// (secagg/sum-hospital.ts). The hospital writes its state to disk before it responds, so the server cannot unmask two sums that differ by a
// single hospital.

import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import type { Transport } from '../../security/channel/transport.ts';
import { countsAlone } from '../../common/schemas/study/count-terms.ts';
import type { CountView } from '../../common/schemas/study/counts.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import { decodeCountFrame, encodeCountFrame, type CountMessage } from '../../common/wire/count-messages.ts';
import { UnsafeQuestion } from '../../security/secagg/sum-hospital.ts';
import type { ParticipantEvent } from '../participants/participant.ts';
import { sumTensor, tensorOf } from '../shared/sum-tensor.ts';
import { answerSumQuestion, mayLeaveByName, type CountSummand } from './count-summand.ts';

export type CountEvent = Extract<HospitalEvent, { kind: 'count' | 'counts-sent' }>;
type CountPartEvent = ParticipantEvent<CountEvent>;

export type CountPart = CountSummand & {
  /** The counts to contribute. If null, the hospital contributes nothing but still receives the result. */
  readonly counts: Uint32Array | null;
  /**
   * Returns the reason why the counts must not be sent, or null if they may be. It is called before they are offered, and again before they
   * are sent.
   */
  readonly objection: () => Promise<string | null>;
};

const countEvent = (event: CountEvent): CountPartEvent => ({ kind: 'training', round: 1, event });
const withheld = (why: string): CountPartEvent => ({
  kind: 'warning',
  code: 'counts-withheld',
  message: `This hospital is not contributing to the study’s pooled counts. ${why}`,
});
export const notByName = (why: string): CountPartEvent => ({
  kind: 'warning',
  code: 'counts-withheld',
  message: `This hospital is not sending results under its own name. ${why}`,
});
const tensorsOf = (words: Uint32Array): NamedTensors => new Map([[sumTensor, tensorOf(words)]]);

/** Returns the next frame of the counts protocol, skipping any training frames that are still in transit. */
async function nextOf(
  transport: Transport,
  signal: AbortSignal,
): Promise<NonNullable<ReturnType<typeof decodeCountFrame>>> {
  for (;;) {
    const frame = decodeCountFrame(await transport.receive(signal));
    if (frame !== null) return frame;
  }
}

/** Returns the frame that responds to a secure aggregation request. @throws UnsafeQuestion. */
async function answerTo(
  question: Extract<CountMessage, { kind: 'question' }>,
  counts: Uint32Array,
  part: CountPart,
): Promise<Uint8Array> {
  const { answer, words } = await answerSumQuestion(question, counts, part);
  const { attempt } = question;
  return encodeCountFrame({ kind: 'answer', topic: part.topic, attempt, answer }, words && tensorsOf(words));
}

/**
 * Takes part in pooling one topic's counts until the server reports that it is over, and returns the final state.
 * @throws Failure transport-closed, or the signal's reason.
 */
export async function* takeCountPart(
  part: CountPart,
  transport: Transport,
  signal: AbortSignal,
): AsyncGenerator<CountPartEvent, CountView, void> {
  const { topic, invitation, allowsIndividualResults } = part;
  const { terms, hospital } = invitation;
  const givesOwn =
    countsAlone(terms, topic, hospital) || (allowsIndividualResults && terms.counts?.results === 'by-hospital');
  const isNamed = givesOwn && topic !== 'feasibility';
  let { counts } = part;
  const offer = async (): Promise<void> => {
    const gives = counts === null ? 'none' : isNamed ? 'own' : 'masked';
    await transport.send(encodeCountFrame({ kind: 'offer', topic, gives }));
  };
  async function* withhold(why: string | null): AsyncGenerator<CountPartEvent, void, void> {
    if (why === null) return;
    counts = null;
    yield withheld(why);
  }
  if (counts !== null) yield* withhold(await part.objection());
  await offer();
  for (;;) {
    const { message } = await nextOf(transport, signal);
    if (message.kind === 'state' && message.next !== 'own') {
      yield countEvent({ kind: 'count', count: message.view });
      if (message.next === 'over') return message.view;
      continue;
    }
    if (message.kind !== 'state' && message.kind !== 'question') continue;
    const isMasked = message.kind === 'question';
    const doesLeave = !isMasked || message.question.kind === 'masked';
    if (!isMasked && !isNamed)
      yield* withhold(
        'The server asked for this hospital’s individual results, which the hospital has not agreed to share.',
      );
    if (!isMasked && counts !== null && !(await mayLeaveByName(part))) {
      counts = null;
      yield notByName(
        'These results could be used to work out the results of hospitals that have not agreed to share theirs.',
      );
    }
    if (counts !== null && doesLeave) yield* withhold(await part.objection());
    // Counts that are also in a sum were checked with that sum.
    if (counts !== null && countsAlone(terms, topic, hospital) && (await part.mayBeExact?.([hospital])) === false)
      yield* withhold('They could be subtracted from those of another study.');
    try {
      const frame =
        counts &&
        (isMasked
          ? await answerTo(message, counts, part)
          : encodeCountFrame({ kind: 'own', topic }, tensorsOf(counts)));
      if (frame !== null && doesLeave) yield countEvent({ kind: 'counts-sent', topic, isMasked });
      if (frame !== null) await transport.send(frame, 'counts');
    } catch (error) {
      if (!(error instanceof UnsafeQuestion)) throw error;
      yield* withhold(`The server ${error.message}. Responding could reveal an individual hospital’s counts.`);
    }
    if (counts === null) await offer();
  }
}

/**
 * Requests the study's final model for a validating hospital, and waits until it is available.
 * @throws Failure study-too-small if the study office has called the study off.
 */
export async function* modelToValidate(
  transport: Transport,
  signal: AbortSignal,
): AsyncGenerator<CountPartEvent, { readonly round: number; readonly tensors: NamedTensors }, void> {
  await transport.send(encodeCountFrame({ kind: 'model-wanted' }));
  for (;;) {
    const { message, tensors } = await nextOf(transport, signal);
    if (message.kind === 'model' && tensors !== null) return { round: message.round, tensors };
    if (message.kind !== 'state') continue;
    yield countEvent({ kind: 'count', count: message.view });
    expectNotCalledOff(message.view);
  }
}

export function expectNotCalledOff({ training }: CountView): void {
  if (training === 'called-off') throw failureFor('study-too-small', 'studyCancelled');
}

/** Removes a validating hospital from the study. It returns once the server has recorded this on disk. */
export async function* leaveValidation(
  transport: Transport,
  signal: AbortSignal,
): AsyncGenerator<ParticipantEvent<never>, void, void> {
  await transport.send(encodeCountFrame({ kind: 'leave' }));
  yield { kind: 'waiting', message: 'Waiting for the server to remove this hospital from the study.' };
  while ((await nextOf(transport, signal)).message.kind !== 'leave');
}
