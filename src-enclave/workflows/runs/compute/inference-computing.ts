// Chooses the engine and arithmetic for `evaluate` and `predict`. The test of int8 (model-computing.ts) sees only the base model, but a
// trained head can amplify its rounding error (docs/design.md#arithmetic).

import { resolveComputing, type Computing } from '../../../ml/engine/choose-engine.ts';
import { adapterFolder } from '../../../ml/model/adapters/adapter-folder.ts';
import type { Checkpoint } from '../../../ml/model/checkpoint.ts';
import type { EvaluateOptions } from '../../../common/options/run-options.ts';
import { readRunPlan } from '../folder/read-plan.ts';
import { folderAround } from '../folder/folder-around.ts';
import { computingFor } from './model-computing.ts';
import { isEncoder } from '../../../ml/model/config.ts';

/** A study's result and a copied adapter have no plan beside them. */
async function wasTestedInInt8(adapter: string): Promise<boolean> {
  const plan = await readRunPlan(folderAround(adapterFolder(adapter))).catch(() => null);
  return plan?.arithmetic === 'int8' && plan.inferenceArithmetic === undefined;
}

/**
 * Works like `computingFor`, except that `auto` selects int8 only for an encoder whose run calibrated and tested it in int8.
 * @throws Failure engine-failed, option-invalid.
 */
export async function inferenceComputing(
  checkpoint: Checkpoint,
  choice: Pick<EvaluateOptions, 'adapter' | 'storeRoot' | 'engine' | 'arithmetic'>,
): Promise<Computing> {
  if (choice.adapter !== null && isEncoder(checkpoint.config) && (await wasTestedInInt8(choice.adapter)))
    return await resolveComputing(choice, async () => 'int8');
  return await computingFor(checkpoint, choice, ['int16']);
}
