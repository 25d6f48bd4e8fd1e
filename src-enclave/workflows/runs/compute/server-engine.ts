// Chooses the engine of a split study's server. The minimal server image does not import this module, so that its measured code stays small.

import { createExecutor } from '../../../ml/engine/choose-engine.ts';
import type { ChooseServerEngine } from '../split/server-layers-training.ts';
import { chooseArithmetic, chooseInferenceArithmetic } from './model-computing.ts';

/** Smaller models take float32, as they do in the minimal image. */
const minIntegerParameters = 1e8;

export const fastServerEngine: ChooseServerEngine = async (checkpoint, storeRoot) => {
  const isLarge = checkpoint.parameters >= minIntegerParameters;
  const arithmetic = isLarge ? await chooseArithmetic(checkpoint, { storeRoot }) : 'float32';
  const inferenceArithmetic =
    arithmetic === 'int8' ? await chooseInferenceArithmetic(checkpoint, { storeRoot, engine: 'auto' }) : undefined;
  return {
    arithmetic,
    open: (weights, threads) => createExecutor({ engine: 'onnx', arithmetic, inferenceArithmetic }, weights, threads),
  };
};
