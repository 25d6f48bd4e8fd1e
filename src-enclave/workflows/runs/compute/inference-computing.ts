// Chooses the engine and arithmetic for `evaluate` and `predict`. The test of int8 (model-computing.ts) sees only the base model, but a
// trained head can amplify its rounding error (docs/decisions/0026-reading-uses-the-arithmetic-of-the-run.md).

import type { Computing } from '../../../ml/engine/choose-engine.ts';
import { adapterFolder } from '../../../ml/model/adapters/adapter-folder.ts';
import type { Checkpoint } from '../../../ml/model/checkpoint.ts';
import type { EvaluateOptions } from '../../../common/options/run-options.ts';
import { readRunPlan } from '../folder/run-folder.ts';
import { folderAround } from '../provenance/read-lineage.ts';
import { computingFor } from './model-computing.ts';

/** A study's result and a copied adapter have no plan beside them. */
async function isOfInt8Run(adapter: string): Promise<boolean> {
  const plan = await readRunPlan(folderAround(adapterFolder(adapter))).catch(() => null);
  return plan?.arithmetic === 'int8';
}

/**
 * Works like `computingFor`, except that `auto` selects int8 for an adapter only if its run was trained and tested in int8.
 * @throws Failure engine-failed, option-invalid.
 */
export async function inferenceComputing(
  checkpoint: Checkpoint,
  choice: Pick<EvaluateOptions, 'adapter' | 'storeRoot' | 'engine' | 'arithmetic' | 'threads'>,
): Promise<Computing> {
  const mayUseInt8 = choice.adapter === null || (await isOfInt8Run(choice.adapter));
  return await computingFor(checkpoint, choice, mayUseInt8 ? undefined : ['int16']);
}
