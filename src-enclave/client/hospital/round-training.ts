// A hospital's training of one round, journalled after every optimiser step: after a crash it goes on from the last one and
// ends with the same bits; a round that was trained already has no step left, and is sent again.

import { Failure } from '../../base/failure.ts';
import type { Journal } from '../../base/journal.ts';
import { flatParameters, type ParameterLayout } from '../../engine/parameter-layout.ts';
import { adapterHash } from '../../federation/adapter-hash.ts';
import type { EncodedText } from '../../training/batching/encode.ts';
import type { ModelSession } from '../../training/model-session.ts';
import { readTrainingPosition, writeTrainingPosition } from '../../training/training-position.ts';
import { Trainer, type TrainerSnapshot } from '../../training/trainer.ts';
import { trainResumably, type Next, type TimedStep } from '../../training/resumable-training.ts';
import type { RunRound } from '../../local/trainer.ts';

type RoundTrainingOptions = {
  readonly layout: ParameterLayout;
  readonly texts: readonly EncodedText[];
  /** SHA-256 of the texts and their order: progress on others does not count. */
  readonly inputsSha256: string;
  readonly journal: Journal;
  /** Opens the engine for one piece of work and closes it after. Waits for a turn where hospitals take turns. */
  readonly withSession: <T>(
    work: (session: ModelSession) => AsyncGenerator<T, Trainer, void>,
  ) => AsyncGenerator<T, Trainer, void>;
};

/**
 * ε counts one answer to each round. True where a round was answered on other rows, as before a withdrawal: it teaches nothing more.
 * @throws Failure not-permitted where it is asked from another adapter, or after a later one.
 */
function wasAnswered(
  found: ReturnType<typeof readTrainingPosition> | null,
  { round, base, steps }: { readonly round: number; readonly base: string; readonly steps: number },
): boolean {
  if (found === null || found.round < round || (found.round === round && found.snapshot.step < steps)) return false;
  if (found.round === round && found.base === base) return true;
  throw new Failure(
    'not-permitted',
    `The server asks for round ${round} a second time. Another answer would tell more of people than ε allows, so none was sent. Tell the study office, and join again when the study is past round ${found.round}.`,
  );
}

export function journalledRound<Event>(
  options: RoundTrainingOptions,
  events: {
    readonly step: (round: number, step: TimedStep) => Event;
    readonly after: (
      round: number,
      session: ModelSession,
      parameters: Float32Array,
    ) => AsyncGenerator<Event, void, void>;
  },
): RunRound<Event> {
  const { layout, texts, inputsSha256, journal, withSession } = options;
  return async function* ({ round, adapter, options: chosen }, signal) {
    const base = adapterHash(adapter);
    const entry = await journal.read();
    const found = entry === null ? null : readTrainingPosition(entry.bytes);
    const isSame = found?.round === round && found.base === base && found.inputs === inputsSha256;
    const initial = flatParameters(layout, adapter);
    if (chosen.privacy && !isSame && wasAnswered(found, { round, base, steps: chosen.privacy.steps })) return null;
    return yield* withSession(async function* (session) {
      const trainer = new Trainer(session, texts, chosen, isSame ? { snapshot: found.snapshot } : { initial });
      const write = (snapshot: TrainerSnapshot) =>
        journal.write([writeTrainingPosition({ round, base, inputs: inputsSha256 }, snapshot)]);
      const tell = function* (step: TimedStep): Generator<Event, Next, void> {
        yield events.step(round, step);
        return 'continue';
      };
      yield* trainResumably(trainer, { isDue: () => true, write }, tell, signal);
      yield* events.after(round, session, trainer.parameters);
      return trainer;
    });
  };
}
