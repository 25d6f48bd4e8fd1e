// Chooses the arithmetic of a split study's server, which always computes on the CPU.

import type { Arithmetics } from '../../../ml/engine/processor-executor.ts';
import type { Checkpoint } from '../../../ml/model/checkpoint.ts';
import { chooseArithmetic, chooseInferenceArithmetic } from './model-computing.ts';

/** Smaller models take float32. The server stores no arithmetic, so a lower limit would change the results of interrupted studies. */
const minIntegerParameters = 1e8;

export async function fastServerEngine(checkpoint: Checkpoint, storeRoot: string): Promise<Arithmetics> {
  const isLarge = checkpoint.parameters >= minIntegerParameters;
  const arithmetic = isLarge ? await chooseArithmetic(checkpoint, { storeRoot }) : 'float32';
  if (arithmetic !== 'int8') return { arithmetic };
  return {
    arithmetic,
    inferenceArithmetic: await chooseInferenceArithmetic(checkpoint, { storeRoot, engine: 'auto' }),
  };
}
