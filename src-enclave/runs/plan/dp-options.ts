// The recipe under noise, for `train`, `simulate` and `study` alike: what is trained, for how long and at which rate. It reads the
// model and no data. Noise falls on every trained value, so few values tolerate it best: an encoder gets a new head and nothing else.

import { createExecutor, resolveComputing } from '../../engine/choose-engine.ts';
import type { Checkpoint } from '../../model/checkpoint.ts';
import { isEncoder } from '../../model/config.ts';
import { publishedClassifier } from '../../model/heads/published-classifier.ts';
import { weightSource } from '../../model/weights/weight-source.ts';
import type { SimulateOptions, TrainOptions } from '../../protocol/options/run-options.ts';
import { supports } from '../../protocol/tasks/index.ts';
import { dpPasses, dpRecipe } from '../../training/dp/dp-recipe.ts';
import { planHeadSteps } from '../../training/head-first/head-plan.ts';
import { ModelSession } from '../../training/model-session.ts';
import { defineModel, initialParameters, openNamedModel } from '../run-model.ts';

type Options = SimulateOptions | TrainOptions;

/** Whoever gives one of them has chosen an adapter, or the rate of one. */
const ofAdapters: ReadonlySet<string> = new Set(
  'adapter rank alpha dropout targets rslora dora biases spf learningRate'.split(' '),
);

/** Of the rate that fits a head without noise: it has few steps, and clipping shortens them. */
const headRateFactor = 2;

/** It goes with the length of the model's vectors. */
async function headRate(checkpoint: Checkpoint, options: Options): Promise<number> {
  const definition = defineModel(checkpoint, { ...options, adapter: 'head' }, { task: options.task, classes: 2 });
  const engine = options.engine === 'gpu' ? 'auto' : options.engine;
  const computing = await resolveComputing({ storeRoot: options.storeRoot, engine, arithmetic: 'float32' });
  const executor = createExecutor(computing, weightSource(checkpoint.weights), 1);
  try {
    const initial = initialParameters(definition, options.seed, checkpoint);
    return headRateFactor * (await planHeadSteps(new ModelSession(definition, executor), initial)).rate;
  } finally {
    await executor.dispose();
  }
}

type Training = {
  readonly rounds: number;
  /** A cut then says where the server begins, not which layers have an adapter. */
  readonly isSplit: boolean;
};

/**
 * What a person chose stays; so does all of a run without noise, or of one that goes on.
 * @throws Failure model-missing, model-corrupt, model-unsupported.
 */
export async function withDpRecipe<Chosen extends Options>(
  options: Chosen,
  { rounds, isSplit }: Training = { rounds: 1, isSplit: false },
): Promise<Chosen> {
  const { epsilon, resume, task, given, open, cut } = options;
  if (epsilon === null || resume.kind !== 'no') return options;
  const checkpoint = await openNamedModel(options.storeRoot, options.model);
  try {
    const goesOnFromOwn = 'newHead' in options && !options.newHead && publishedClassifier(checkpoint) !== null;
    const hasNewHead = supports(task, 'head-first') && isEncoder(checkpoint.config) && !goesOnFromOwn;
    const isOpen =
      options.adapter === 'lora' && !given.some((name) => ofAdapters.has(name)) && (isSplit || (cut ?? 0) === 0);
    const isHeadOnly = hasNewHead && (isOpen || options.adapter === 'head');
    const isRateOpen = isHeadOnly && open.includes('headLearningRate');
    const rate = isRateOpen ? await headRate(checkpoint, options) : options.headLearningRate;
    const epochs = open.includes('epochs') ? Math.ceil(dpPasses(isHeadOnly) / rounds) : options.epochs;
    return {
      ...options,
      ...(isHeadOnly && { adapter: 'head', learningRate: rate, headLearningRate: rate }),
      epochs,
      ...(open.includes('batch') && { dpSgd: dpRecipe({ isHeadOnly, passes: rounds * epochs, rounds }) }),
      // Looking whether it learns, and keeping the best state, would tell of people without noise.
      restarts: null,
    };
  } finally {
    checkpoint.close();
  }
}
