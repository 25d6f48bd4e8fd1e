// Fine-tunes a hospital's local-only model, and journals every step so that a stopped comparison resumes with a bit-identical result.

import type { Journal } from '../../common/base/journal.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import { localSafeguards, type LocalRecipe } from '../../federation/local/local-only.ts';
import { adapterHash } from '../../federation/shared/adapter-hash.ts';
import { splitParameters } from '../../ml/engine/parameter-layout.ts';
import type { Tune } from '../../ml/training/head-first/head-first.ts';
import { trainResumably, type TimedStep } from '../../ml/training/resumable-training.ts';
import { initialSafeguards, trainWithSafeguards } from '../../ml/training/safeguards.ts';
import { Trainer, type TrainerSnapshot } from '../../ml/training/trainer.ts';
import { readTrainingPosition, writeTrainingPosition } from '../../ml/training/training-position.ts';
import type { HospitalModel } from './hospital-model.ts';

export function journalledTuning(
  recipe: LocalRecipe,
  model: Pick<HospitalModel, 'session' | 'evaluator' | 'inputsSha256'>,
  journal: Pick<Journal, 'read' | 'write'>,
  signal: AbortSignal,
): Tune<HospitalEvent> {
  return async function* (inputs) {
    const session = model.session();
    const base = adapterHash(splitParameters(session.definition.layout, inputs.start));
    const position = { round: 1, base, inputs: model.inputsSha256 };
    const entry = await journal.read();
    const found = entry && readTrainingPosition(entry.bytes);
    const saved = found?.base === base && found.inputs === position.inputs ? found : null;
    const state = { ...(saved?.safeguards ?? initialSafeguards()) };
    const write = (snapshot: TrainerSnapshot) => journal.write(writeTrainingPosition(position, snapshot, state));
    const { parameters } = yield* trainWithSafeguards<HospitalEvent>({
      ...localSafeguards(recipe, inputs, { session, evaluator: model.evaluator, signal }),
      state,
      attempt: async function* (options, afterStep) {
        const isResumed = saved?.safeguards.watch.restarts === state.watch.restarts;
        const trainer = new Trainer(session, inputs.train, options, isResumed ? saved : { initial: inputs.start });
        const tell = async function* (step: TimedStep) {
          yield { kind: 'alone-step', step: step.step, steps: step.steps } as const;
          return yield* afterStep(trainer, step);
        };
        yield* trainResumably(trainer, { isDue: () => true, write }, tell, signal);
        return trainer;
      },
      onRestart: (message) => [
        { kind: 'warning', code: 'local-only-restarted', message: `Local-only model: ${message}` },
      ],
    });
    return parameters;
  };
}
