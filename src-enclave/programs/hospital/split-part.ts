// Runs a hospital's part in a split study over one connection. It computes any hidden states that it is missing, sends those that the
// server lacks, and receives the adapters that the server trains on them.
// This is step 2 of 4 of the paper's method 2 (docs/architecture.md#the-paper). Next, federation/server/server-layers.ts collects the
// states.

import { setTimeout as pause } from 'node:timers/promises';
import { sumOf } from '../../common/base/sums.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import type { Transport } from '../../security/channel/transport.ts';
import { adapterHash } from '../../federation/shared/adapter-hash.ts';
import type { ParticipantEvent } from '../../federation/participants/participant.ts';
import { invalid } from '../../federation/participants/participant-notices.ts';
import { hasOnlyFiniteValues, hasShapes, type ExpectedShapes } from '../../federation/shared/tensor-checks.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import {
  noStatesKey,
  decodeSplitMessage,
  encodeSplitMessage,
  type SplitMessage,
} from '../../common/wire/split-messages.ts';
import { FrameError } from '../../common/wire/tensor-frame.ts';
import type { CutFolder } from './cut-folder.ts';
import { adapterIn } from '../../ml/training/linear/published-model.ts';
import { splitRestartWarning } from '../../ml/training/collapse-detection.ts';
import { countFrameBody } from '../../common/wire/count-messages.ts';
import { referencesIn, type DeltaFiles } from '../../federation/shared/sparse-deltas.ts';

export type SplitEvent = Extract<HospitalEvent, { kind: 'status' | 'states' | 'server-step' | 'evaluation' }>;

type SplitPartOptions = {
  readonly hospital: string;
  readonly transport: Transport;
  readonly termsHash: string;
  readonly expectedShapes: ExpectedShapes;
  readonly deltas: DeltaFiles;
  readonly rounds: number;
  /** True if the server keeps the model and sends no adapter. */
  readonly keepsModel: boolean;
  readonly examples: number;
  readonly key: Uint8Array;
  readonly prepare: () => AsyncGenerator<SplitEvent, Pick<CutFolder, 'parts' | 'sizes' | 'read' | 'forget'>, void>;
  /** Called repeatedly while the server may have the hidden states. If it throws, they are taken back. */
  readonly expectUsable: () => Promise<void>;
};

/** The interval of `expectUsable`, which is that at which the parent process watches a dataset. */
const watchMs = 1000;

const tell = (event: SplitEvent): ParticipantEvent<SplitEvent> => ({ kind: 'training', round: 1, event });

/**
 * Returns the final adapter, or null if the server keeps it.
 * @throws Failure message-invalid, adapter-mismatch, transport-closed, not-permitted; the signal's reason if it is aborted.
 */
export async function* takeSplitPart(
  options: SplitPartOptions,
  signal?: AbortSignal,
): AsyncGenerator<ParticipantEvent<SplitEvent>, NamedTensors | null, void> {
  const { hospital, transport, termsHash, rounds, examples, prepare } = options;
  // The transport passes the hospitals' secret on to a late hospital only while it is receiving (key-exchange.ts), and computing hidden
  // states may take hours. A failure is thrown afterwards, so that a lost connection does not interrupt the computation.
  const first = transport.receive(signal);
  first.catch(() => {});
  const preparing = prepare();
  let prepared = await preparing.next();
  for (; prepared.done !== true; prepared = await preparing.next()) yield tell(prepared.value);
  const folder = prepared.value;
  yield* takeBackUnlessUsable(options, first, signal);
  const parts = await folder.parts();
  const key = Buffer.from(options.key).toString('base64');
  await transport.send(encodeSplitMessage({ kind: 'offer', planHash: termsHash, key, parts: [...parts] }));
  let begun = 0;
  // The server sends nothing while it waits for other hospitals or fits the linear stage, so the checks do not wait for its messages.
  const checkIsDue = async (): Promise<null> => await pause(watchMs, null, { ref: false });
  let [next, due] = [first, checkIsDue()];
  for (;;) {
    const frame = await Promise.race([due, next]);
    if (frame === null) {
      yield* takeBackUnlessUsable(options, next, signal);
      due = checkIsDue();
      continue;
    }
    const { message, tensors } = readSplitMessage(frame);
    switch (message.kind) {
      case 'want': {
        const sizes = await folder.sizes();
        const totalBytes = sumOf(sizes);
        let done = parts.length - message.parts.length;
        let doneBytes = totalBytes - sumOf(message.parts.map((index) => sizes[index] ?? 0));
        const sending = (): ParticipantEvent<SplitEvent> =>
          tell({ kind: 'states', doing: 'send', done, parts: parts.length, doneBytes, totalBytes });
        yield sending();
        for (const index of message.parts) {
          await transport.send(await folder.read(index), 'activations');
          done++;
          doneBytes += sizes[index] ?? 0;
          yield sending();
        }
        break;
      }
      case 'step': {
        const { kind: _, isRestart, ...numbers } = message;
        if (message.round > begun) yield { kind: 'announced', round: message.round, rounds, quorum: 1, deadline: null };
        begun = message.round;
        if (isRestart) yield splitRestartWarning;
        yield { kind: 'training', round: message.round, event: { kind: 'server-step', ...numbers } };
        break;
      }
      case 'result': {
        const adapter = options.keepsModel ? null : checked(message, tensors, options);
        const { round, loss, hospitals, evaluation } = message;
        if (hospitals.includes(hospital)) yield { kind: 'contributed', round, examples, loss };
        const counted = hospitals.length;
        yield { kind: 'round-completed', round, hospitals: counted, loss, adapter, adapterHash: message.adapterHash };
        if (evaluation !== null) {
          const measured = { kind: 'evaluation', round, isShared: true, split: 'validation', ...evaluation } as const;
          yield { kind: 'training', round, event: measured };
        }
        if (round === message.rounds) {
          // The hidden states are kept until the download ends, or an interruption would have them computed again.
          const whole = adapter && (yield* withDeltas(adapter, options.deltas, transport, signal));
          await folder.forget();
          return whole;
        }
        break;
      }
      case 'failed':
        throw failureFor('server-failed', 'serverFailed', { reason: message.reason });
      default:
        throw invalid(`unexpected message type ${message.kind}`);
    }
    next = transport.receive(signal);
  }
}

async function* takeBackUnlessUsable(
  { expectUsable, transport, termsHash }: SplitPartOptions,
  pending: Promise<Uint8Array>,
  signal?: AbortSignal,
): AsyncGenerator<ParticipantEvent<never>, void, void> {
  try {
    await expectUsable();
  } catch (error) {
    yield* takeBack(transport, termsHash, signal, pending);
    throw error;
  }
}

/** Downloads any SPF deltas that the final adapter refers to. @throws Failure message-invalid, transport-closed, disk-full. */
export async function* withDeltas(
  adapter: NamedTensors,
  files: DeltaFiles,
  transport: Transport,
  signal?: AbortSignal,
): AsyncGenerator<ParticipantEvent<never>, NamedTensors, void> {
  if (referencesIn(adapter).size > 0)
    yield { kind: 'notice', message: 'Downloading the weights that SPF has trained.' };
  return await files.download(adapter, async (index) => {
    await transport.send(encodeSplitMessage({ kind: 'want-delta', index }));
    for (;;) {
      // The server may meanwhile repeat the result, or report on the study's counts.
      const frame = await transport.receive(signal);
      const received = countFrameBody(frame) === null ? readSplitMessage(frame) : null;
      if (received?.message.kind === 'delta') return received.tensors;
    }
  });
}

/**
 * Makes the server stop training on this hospital's hidden states and delete them, while the hospital stays enrolled. Hidden states are
 * uploaded in parts, and this replaces the list of parts with a single one that does not exist; the server requests that part once it has
 * deleted the others. Servers of every release behave this way, and then wait as if the hospital had not sent anything yet. Yields the last
 * round that learned from the states.
 * @param pending The next frame, if the caller has already asked for it.
 * @throws Failure transport-closed, message-invalid.
 */
export async function* takeBack(
  transport: Transport,
  termsHash: string,
  signal?: AbortSignal,
  pending?: Promise<Uint8Array>,
): AsyncGenerator<ParticipantEvent<never>, void, void> {
  const nothing = encodeSplitMessage({ kind: 'offer', planHash: termsHash, key: noStatesKey, parts: ['0'.repeat(64)] });
  // The offer is sent twice to detect the end of the server's messages. The last round's result, if there is one, arrives between the
  // server's two replies.
  await transport.send(nothing);
  await transport.send(nothing);
  let last: Extract<SplitMessage, { kind: 'result' }> | null = null;
  for (let answers = 0, next = pending; answers < 2; next = undefined) {
    const { message } = readSplitMessage(await (next ?? transport.receive(signal)));
    if (message.kind === 'want') answers++;
    if (message.kind === 'result') last = message;
  }
  if (last !== null) {
    const { round, hospitals, loss, adapterHash: hash } = last;
    yield { kind: 'round-completed', round, hospitals: hospitals.length, loss, adapter: null, adapterHash: hash };
  }
  yield { kind: 'notice', message: 'The server has deleted this hospital’s hidden states.' };
}

/**
 * Leaves a split study, and waits until the server has permanently deleted this hospital's hidden states.
 * @throws Failure transport-closed, message-invalid.
 */
export async function* leaveSplit(
  transport: Transport,
  signal?: AbortSignal,
): AsyncGenerator<ParticipantEvent<never>, void, void> {
  await transport.send(encodeSplitMessage({ kind: 'withdraw' }));
  yield { kind: 'waiting', message: 'Waiting for the server to delete this hospital’s hidden states.' };
  // Skip the step and result messages that are still in flight.
  while (readSplitMessage(await transport.receive(signal)).message.kind !== 'withdrawn');
}

/** @throws Failure message-invalid. */
export function readSplitMessage(bytes: Uint8Array): ReturnType<typeof decodeSplitMessage> {
  try {
    return decodeSplitMessage(bytes);
  } catch (error) {
    if (error instanceof FrameError) throw invalid(error.message, { cause: error });
    throw error;
  }
}

function checked(
  message: Extract<SplitMessage, { kind: 'result' }>,
  tensors: NamedTensors | null,
  { expectedShapes, deltas }: SplitPartOptions,
): NamedTensors {
  if (
    tensors === null ||
    !hasShapes(deltas.attach(adapterIn(tensors)), expectedShapes) ||
    !hasOnlyFiniteValues(tensors)
  )
    throw failureFor('adapter-mismatch', 'sentTensorsDiffer');
  if (adapterHash(tensors) !== message.adapterHash) throw invalid('the adapter does not match its hash');
  return tensors;
}
