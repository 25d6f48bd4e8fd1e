// Trains one round at a hospital, writing a checkpoint to the journal after every optimiser step. After a crash, training resumes from the
// last checkpoint and gives a bit-identical result. A round that is already complete has no steps left, so its result is simply sent again.

import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { Journal } from '../../common/base/journal.ts';
import { flatParameters, type ParameterLayout } from '../../ml/engine/parameter-layout.ts';
import { adapterHash } from '../../federation/shared/adapter-hash.ts';
import type { EncodedText } from '../../ml/training/batching/encode.ts';
import type { ModelSession } from '../../ml/training/model-session.ts';
import { readTrainingPosition, writeTrainingPosition } from '../../ml/training/training-position.ts';
import { Trainer, type TrainerSnapshot } from '../../ml/training/trainer.ts';
import { trainResumably, type Next, type TimedStep } from '../../ml/training/resumable-training.ts';
import type { RunRound } from '../../federation/local/trainer.ts';
import { createRandom } from '../../common/base/random.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { sha256Hex } from '../../common/base/digest.ts';

/** With `isResampled`, a round draws its rows with replacement. Otherwise the secret only determines their order. */
export type RoundDraw = { readonly secret: string; readonly isResampled: boolean };

type RoundTrainingOptions = {
  readonly layout: ParameterLayout;
  readonly texts: readonly EncodedText[];
  /** The SHA-256 hash of the texts in their order. A checkpoint made with other texts is not resumed. */
  readonly inputsSha256: string;
  readonly journal: Journal;
  /** Called for each round without differential privacy. If there is no draw, the order of the rows follows from the seed alone. */
  readonly drawOfRound?: () => Promise<RoundDraw | null>;
  /** Runs one piece of work with a model session. If hospitals take turns, it first waits for this hospital's turn. */
  readonly withSession: <T>(
    work: (session: ModelSession) => AsyncGenerator<T, Trainer, void>,
  ) => AsyncGenerator<T, Trainer, void>;
};

/**
 * Enforces that each round is answered only once, as the privacy accounting assumes. Returns true if the round was already completed on
 * other rows, for example before a withdrawal, and must not be trained again.
 * @throws Failure not-permitted if the server asks for the round again from a different adapter, or after a later round.
 */
function wasAnswered(
  found: ReturnType<typeof readTrainingPosition> | null,
  { round, base, steps }: { readonly round: number; readonly base: string; readonly steps: number },
): boolean {
  if (found === null || found.round < round || (found.round === round && found.snapshot.step < steps)) return false;
  if (found.round === round && found.base === base) return true;
  throw failureFor('not-permitted', 'roundRequestedTwice', { round: String(round), latest: String(found.round) });
}

/** Returns as many rows as there are texts, so that the round's steps and weight stay the same. */
function drawRows(texts: readonly EncodedText[], { secret, isResampled }: RoundDraw, round: number) {
  const random = createRandom(0, secret, round);
  if (!isResampled) return random.shuffle([...texts]);
  return texts.map(() => expectDefined(texts[random.integer(texts.length)], 'text'));
}

export function journalledRound<Event>(
  options: RoundTrainingOptions,
  events: {
    readonly step: (round: number, step: TimedStep) => Event;
    readonly after?: (
      round: number,
      session: ModelSession,
      parameters: Float32Array,
    ) => AsyncGenerator<Event, void, void>;
  },
): RunRound<Event> {
  const { layout, journal, withSession, drawOfRound } = options;
  return async function* ({ round, adapter, options: chosen }, signal) {
    const draw = chosen.privacy ? null : await drawOfRound?.();
    const texts = draw ? drawRows(options.texts, draw, round) : options.texts;
    const inputsSha256 = draw?.isResampled ? sha256Hex(`resampled ${options.inputsSha256}`) : options.inputsSha256;
    const base = adapterHash(adapter);
    const entry = await journal.read();
    const found = entry === null ? null : readTrainingPosition(entry.bytes);
    const isSame = found?.round === round && found.base === base && found.inputs === inputsSha256;
    const initial = flatParameters(layout, adapter);
    if (chosen.privacy && !isSame && wasAnswered(found, { round, base, steps: chosen.privacy.steps })) return null;
    return yield* withSession(async function* (session) {
      const trainer = new Trainer(session, texts, chosen, isSame ? { snapshot: found.snapshot } : { initial });
      const write = (snapshot: TrainerSnapshot) =>
        journal.write(writeTrainingPosition({ round, base, inputs: inputsSha256 }, snapshot));
      const tell = function* (step: TimedStep): Generator<Event, Next, void> {
        yield events.step(round, step);
        return 'continue';
      };
      yield* trainResumably(trainer, { isDue: () => true, write }, tell, signal);
      if (events.after) yield* events.after(round, session, trainer.parameters);
      return trainer;
    });
  };
}
