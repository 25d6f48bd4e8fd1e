// `cloister train`: one hospital trains an adapter on its own data.

import { join } from 'node:path';
import { Failure } from '../base/failure.ts';
import { forgetNoiseKey, noiseKeyIn } from '../privacy/noise-key.ts';
import type { RunEvent } from '../protocol/run-events.ts';
import type { TrainOptions } from '../protocol/run-options.ts';
import type { OpenDatasets } from '../registry/dataset-access.ts';
import { HiddenStates } from '../server/hidden-states.ts';
import { cutLimits } from '../training/cut-parts.ts';
import type { EncodedText } from '../training/encode.ts';
import { ModelSession } from '../training/model-session.ts';
import { linearSchedule } from '../training/schedule.ts';
import { Diverged, Trainer } from '../training/trainer.ts';
import { gentlerRate } from '../training/watch.ts';
import { computeStates, statesFolder } from './compute-states.ts';
import { centralTrainer } from './trainer-options.ts';
import { withRecipe } from './fitting-batch.ts';
import { hiding, learningUpTo, whose, withPersonalPrivacy } from './personal-privacy.ts';
import { prepareRun } from './prepare-run.ts';
import type { DataControls } from './run-data.ts';
import type { OpenEngine } from './run-engine.ts';
import { chosenOptions, RunContext, type RunHandles } from './run-context.ts';
import { beginAgain, watchTraining } from './watch-training.ts';

const name = 'train';

/** The training rows as the layers in front, which stay as they are, leave them. */
async function* behindCut(
  context: RunContext,
  cache: HiddenStates,
  cut: number,
  batch: number,
): AsyncGenerator<RunEvent, { readonly texts: readonly EncodedText[]; readonly session: ModelSession }, void> {
  const { definition, executor, texts } = context.prepared;
  const split = { cut, format: 'fp32', noise: 0 } as const;
  const computed = yield* computeStates(context, cache, split, batch, new Map([[name, texts.train]]));
  return { texts: computed.texts, session: new ModelSession(definition, executor, computed.states) };
}

/** The whole training; from its beginning, more gently, as often as it learns nothing and may begin again. */
async function* trainToEnd(
  context: RunContext,
  options: TrainOptions,
  behind: { readonly texts: readonly EncodedText[]; readonly session: ModelSession } | null,
): AsyncGenerator<RunEvent, Trainer, void> {
  const { state, prepared } = context;
  const { plan, texts, initial } = prepared;
  const { warmupFraction, restarts: mostRestarts = 0 } = plan.training;
  const steps = options.epochs * Trainer.stepsPerEpoch(texts.train.length, options.batch);
  const { privacy } = plan;
  const noisy = privacy?.parties[name];
  const hidden = noisy && hiding(noisy, await noiseKeyIn(context.folder.path));
  const asked = {
    ...centralTrainer(plan, options.epochs, linearSchedule(hidden?.privacy.steps ?? steps, warmupFraction)),
    ...hidden,
  };
  for (;;) {
    const { restarts } = state.watch;
    const gentler = {
      ...asked,
      learningRate: gentlerRate(asked.learningRate, restarts),
      headLearningRate: gentlerRate(asked.headLearningRate, restarts),
    };
    try {
      const trainer = yield* context.train(
        {
          name: restarts === 0 ? name : `${name} ${restarts}`,
          isRound: false,
          learningOf: noisy && ((taken) => learningUpTo(noisy, whose(plan, name), taken)),
          ...(behind && { session: behind.session }),
        },
        behind?.texts ?? texts.train,
        gentler,
        { initial },
        (step, seconds) => ({ kind: 'step', setting: 'train', hospital: null, round: null, ...step, seconds }),
        watchTraining(context, options),
      );
      if (state.watch.restarts === restarts) return trainer;
    } catch (error) {
      if (!(error instanceof Diverged) || error.step === 1 || restarts >= mostRestarts) throw error;
      yield* beginAgain(context, `The loss was no longer a number at step ${error.step}.`);
      await context.journal();
    }
  }
}

/** Trains, evaluates on validation after each epoch and on test at the end, and leaves a run folder. */
export async function* train(
  given: TrainOptions,
  signal: AbortSignal,
  datasets: OpenDatasets | null = null,
  openEngine?: OpenEngine,
  onReading?: DataControls['onReading'],
  { pausePoint = async () => undefined, onSign }: Partial<Omit<RunHandles, 'signal'>> = {},
): AsyncGenerator<RunEvent, void, void> {
  const { options: asked, resumed } = await chosenOptions(given);
  const ready = await prepareRun(asked, datasets, openEngine, { signal, onReading });
  const { prepared, options } =
    asked.epsilon === null ? withRecipe(ready, asked) : await withPersonalPrivacy(ready, asked);
  if (options.patience > 0 && prepared.texts.validation.length === 0) {
    await prepared.dispose();
    throw new Failure(
      'option-invalid',
      '--patience needs validation rows to watch. Give a split that has some, for example --split 80/10/10.',
    );
  }
  const context = await RunContext.open(prepared, options, resumed, { signal, pausePoint, onSign });
  try {
    yield* context.start();
    const finished = await context.finishedResult();
    if (finished) return yield finished;
    const { definition } = prepared;
    const cache = new HiddenStates(join(context.folder.path, statesFolder), cutLimits(definition, prepared.plan.data));
    let trainer: Trainer;
    try {
      const behind = options.cut === null ? null : yield* behindCut(context, cache, options.cut, options.batch);
      trainer = yield* trainToEnd(context, options, behind);
    } finally {
      await cache.remove(name);
    }
    const parameters = context.state.best ?? trainer.parameters;
    const { evaluation } = await context.test(parameters);
    yield* context.emit({
      kind: 'evaluation',
      setting: 'train',
      hospital: null,
      round: null,
      split: 'test',
      ...evaluation,
    });
    await forgetNoiseKey(context.folder.path);
    yield* context.finish(parameters, { test: evaluation.metrics });
  } finally {
    await context.close();
  }
}
