// Chooses the arithmetic of a split study's server, which always computes on the CPU.

import type { Arithmetics } from '../../../ml/engine/processor-executor.ts';
import type { Checkpoint } from '../../../ml/model/checkpoint.ts';
import { chooseArithmetic, withInferenceArithmetic } from './model-computing.ts';

/** Smaller models take float32. The server stores no arithmetic, so a lower limit would change the results of interrupted studies. */
const minIntegerParameters = 1e8;

export async function serverArithmetics(checkpoint: Checkpoint, storeRoot: string): Promise<Arithmetics> {
  if (checkpoint.parameters < minIntegerParameters) return { arithmetic: 'float32' };
  const choice = { storeRoot, engine: 'auto' } as const;
  return await withInferenceArithmetic(checkpoint, choice, { arithmetic: await chooseArithmetic(checkpoint, choice) });
}
