// A hospital's side of adding up counts, over one connection: SecAgg+ as for the adapters of a round (secagg/sum-hospital.ts). What it
// must remember is on disk before an answer leaves, so that no two sums are opened that differ by this or another hospital.

import { randomBytes } from 'node:crypto';
import { sha256Hex } from '../../base/digest.ts';
import { Failure } from '../../base/failure.ts';
import type { Journal } from '../../base/journal.ts';
import { parseJsonBytes } from '../../base/json.ts';
import type { NamedTensors } from '../../base/named-tensors.ts';
import { termsHash } from '../../channel/invitation.ts';
import type { Transport } from '../../channel/transport.ts';
import { countsAlone, fewestFor, type CountTopic } from '../../protocol/study/count-terms.ts';
import type { CountView } from '../../protocol/study/counts.ts';
import type { HospitalEvent } from '../../protocol/study/hospital-events.ts';
import type { InvitationBody } from '../../protocol/study/study.ts';
import { decodeCountFrame, encodeCountFrame, type CountMessage } from '../../protocol/wire/count-messages.ts';
import { hide } from '../../secagg/masks.ts';
import { respond, sumMemorySchema, UnsafeQuestion } from '../../secagg/sum-hospital.ts';
import type { ParticipantEvent } from '../participant.ts';
import { sumTensor, tensorOf } from '../sum-tensor.ts';

export type CountEvent = Extract<HospitalEvent, { kind: 'count' | 'counts-sent' }>;
type Told = ParticipantEvent<CountEvent>;

export type CountPart = {
  readonly invitation: Pick<InvitationBody, 'terms' | 'hospital' | 'peersSecret'>;
  readonly topic: CountTopic;
  /** Null: this hospital adds nothing, and hears what came of it. */
  readonly counts: Uint32Array | null;
  /** Hash of the model that was tested, which all must have in common. */
  readonly model: string;
  readonly allowsOwn: boolean;
  /** Of this topic. */
  readonly journal: Pick<Journal, 'read' | 'write'>;
  /** Asked before counts are offered, and again before they leave: why they may not; null where they may. */
  readonly objection: (isNamed: boolean) => Promise<string | null>;
};

const tell = (event: CountEvent): Told => ({ kind: 'training', round: 1, event });
const withheld = (why: string): Told => ({
  kind: 'warning',
  code: 'counts-withheld',
  message: `This hospital adds no counts. ${why}`,
});
const tensorsOf = (words: Uint32Array): NamedTensors => new Map([[sumTensor, tensorOf(words)]]);

/** Frames of the training may still be on their way. */
async function nextOf(
  transport: Transport,
  signal: AbortSignal,
): Promise<NonNullable<ReturnType<typeof decodeCountFrame>>> {
  for (;;) {
    const frame = decodeCountFrame(await transport.receive(signal));
    if (frame !== null) return frame;
  }
}

/** @throws UnsafeQuestion. */
async function answerTo(
  { attempt, question }: Extract<CountMessage, { kind: 'question' }>,
  counts: Uint32Array,
  { invitation: { terms, hospital, peersSecret }, topic, model, journal }: CountPart,
): Promise<Uint8Array> {
  if (peersSecret === undefined) throw new UnsafeQuestion('asks for counts, and the invitation has no secret for them');
  const summing = {
    id: hospital,
    study: `${termsHash(terms)} ${topic}`,
    peersSecret: Buffer.from(peersSecret, 'base64'),
    fewest: fewestFor(terms, topic),
    summand: () => counts,
    start: model,
    digest: sha256Hex(counts.join(' ')),
  };
  const entry = await journal.read();
  const known = entry && sumMemorySchema.parse(parseJsonBytes(entry.bytes));
  const { memory, answer, part } = respond(summing, { round: 1, attempt, question }, known, randomBytes);
  await journal.write([Buffer.from(JSON.stringify(memory))]);
  return encodeCountFrame({ kind: 'answer', topic, attempt, answer }, part && tensorsOf(await hide(part)));
}

/** Until the server has nothing more to say of this topic. @throws Failure transport-closed; the signal's reason. */
export async function* takeCountPart(
  part: CountPart,
  transport: Transport,
  signal: AbortSignal,
): AsyncGenerator<Told, CountView, void> {
  const { topic, invitation, allowsOwn } = part;
  const { terms, hospital } = invitation;
  const givesOwn = countsAlone(terms, topic, hospital) || (allowsOwn && terms.counts?.results === 'by-hospital');
  const isNamed = givesOwn && topic !== 'feasibility';
  let { counts } = part;
  const offer = async (): Promise<void> => {
    const gives = counts === null ? 'none' : isNamed ? 'own' : 'masked';
    await transport.send(encodeCountFrame({ kind: 'offer', topic, gives }));
  };
  async function* withhold(why: string | null): AsyncGenerator<Told, void, void> {
    if (why === null) return;
    counts = null;
    yield withheld(why);
  }
  if (counts !== null) yield* withhold(await part.objection(countsAlone(terms, topic, hospital)));
  await offer();
  for (;;) {
    const { message } = await nextOf(transport, signal);
    if (message.kind === 'state' && message.next !== 'own') {
      yield tell({ kind: 'count', count: message.view });
      if (message.next === 'over') return message.view;
      continue;
    }
    if (message.kind !== 'state' && message.kind !== 'question') continue;
    const isMasked = message.kind === 'question';
    const doesLeave = !isMasked || message.question.kind === 'masked';
    if (!isMasked && !isNamed) yield* withhold('The server asked for its own figures, which it has not allowed.');
    if (counts !== null && doesLeave) yield* withhold(await part.objection(!isMasked));
    try {
      const frame =
        counts &&
        (isMasked
          ? await answerTo(message, counts, part)
          : encodeCountFrame({ kind: 'own', topic }, tensorsOf(counts)));
      if (frame !== null && doesLeave) yield tell({ kind: 'counts-sent', topic, isMasked });
      if (frame !== null) await transport.send(frame, 'counts');
    } catch (error) {
      if (!(error instanceof UnsafeQuestion)) throw error;
      yield* withhold(`The server ${error.message}, which could show what one hospital sent.`);
    }
    if (counts === null) await offer();
  }
}

/** Of a validator: the result of the study, once there is one. @throws Failure study-too-small where the office has called it off. */
export async function* modelToValidate(
  transport: Transport,
  signal: AbortSignal,
): AsyncGenerator<Told, { readonly round: number; readonly tensors: NamedTensors }, void> {
  await transport.send(encodeCountFrame({ kind: 'model-wanted' }));
  for (;;) {
    const { message, tensors } = await nextOf(transport, signal);
    if (message.kind === 'model' && tensors !== null) return { round: message.round, tensors };
    if (message.kind !== 'state') continue;
    yield tell({ kind: 'count', count: message.view });
    expectNotCalledOff(message.view);
  }
}

export function expectNotCalledOff({ training }: CountView): void {
  if (training === 'called-off')
    throw new Failure('study-too-small', 'The study office has called the study off. Nothing was trained.');
}

/** Ends once the server has it on disk. */
export async function* leaveValidation(
  transport: Transport,
  signal: AbortSignal,
): AsyncGenerator<ParticipantEvent<never>, void, void> {
  await transport.send(encodeCountFrame({ kind: 'leave' }));
  yield { kind: 'waiting', message: 'Waiting for the server to take this hospital out.' };
  while ((await nextOf(transport, signal)).message.kind !== 'leave');
}
