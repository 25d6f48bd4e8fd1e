// Connects the safeguards of `cloister train` (ml/training/safeguards.ts) to the run's journal and events.

import type { RunEvent } from '../../common/schemas/results/run-events.ts';
import { unreportedValidation } from '../../federation/local/local-only.ts';
import { countLabels } from '../../ml/training/collapse-detection.ts';
import type { TuningInputs } from '../../ml/training/head-first/head-first.ts';
import type { SafeguardedTraining, SafeguardState } from '../../ml/training/safeguards.ts';
import type { RunContext } from './run-context.ts';

/** Returns the name under which the current attempt of a training is journalled. */
export const attemptName = (name: string, { watch: { restarts } }: SafeguardState): string =>
  restarts === 0 ? name : `${name} ${restarts}`;

/** @param hasSeveralEpochs True if steps follow the first epoch, so that a warning about its score can still save time. */
function reportedValidation(context: RunContext, hasSeveralEpochs: boolean): SafeguardedTraining<RunEvent>['validate'] {
  return async (parameters, epoch) => {
    const evaluation = await context.evaluate(parameters, 'validation');
    async function* report(): AsyncGenerator<RunEvent, void, void> {
      const place = { setting: 'train', hospital: null, round: null, split: 'validation' } as const;
      yield* context.emit({ kind: 'evaluation', ...place, ...evaluation });
      if (epoch === 1 && hasSeveralEpochs) yield* context.evaluateEarly(evaluation.metrics, parameters);
    }
    return { metrics: evaluation.metrics, events: report() };
  };
}

export function watchTraining(
  context: RunContext,
  inputs: TuningInputs,
  { patience, hasSeveralEpochs }: { readonly patience: number; readonly hasSeveralEpochs: boolean },
): Omit<SafeguardedTraining<RunEvent>, 'options' | 'attempt'> {
  const { state, signal, onHeartbeat } = context;
  const { texts, labels, session, evaluator } = context.prepared;
  return {
    plan: inputs.plan,
    state,
    labelCounts: countLabels(inputs.train, labels.length),
    validate:
      texts.validation.length > 0
        ? reportedValidation(context, hasSeveralEpochs)
        : unreportedValidation(inputs, { session, evaluator, signal, onHeartbeat }),
    earlyStopping: { patience, onStop: (message) => context.emit({ kind: 'status', message }) },
    onRestart: async function* (message) {
      yield* context.emit({ kind: 'warning', code: 'begun-again', message });
      await context.journal();
    },
  };
}
