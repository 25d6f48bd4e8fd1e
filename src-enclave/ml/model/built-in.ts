// Locates the built-in models, and reads a distillation: the LoRA that turns the general encoder into a distilled one.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { assetPath } from '../../common/base/assets.ts';
import { orFail } from '../../common/base/failure.ts';
import { failureMessage } from '../../common/i18n/failure-messages.ts';
import { clinicalModel, generalModel, notesModel, type DistilledModel } from '../../common/options/built-in-models.ts';
import type { LowRankUpdate } from './weights/merged-store.ts';
import { floatTensor, readSafetensorsFile } from './weights/safetensors-file.ts';

/** Returns the folders of the built-in models, by name. */
export function embeddedModels(): Readonly<Record<typeof generalModel | DistilledModel, string>> {
  return {
    [generalModel]: assetPath('models', generalModel),
    [clinicalModel]: assetPath('models', clinicalModel),
    [notesModel]: assetPath('models', notesModel),
  };
}

export type Distillation = {
  readonly file: string;
  readonly rank: number;
  readonly alpha: number;
  /** The update of each linear layer, by its module path without `bert.`. */
  readonly updates: ReadonlyMap<string, LowRankUpdate>;
};

const configSchema = z.object({ r: z.int().positive(), lora_alpha: z.number() });

/** @throws Failure model-corrupt, model-missing. */
export function readDistillation(model: DistilledModel = clinicalModel): Distillation {
  const folder = assetPath('models', model);
  const { r: rank, lora_alpha: alpha } = orFail('model-corrupt', failureMessage('builtInDamaged', { model }), () =>
    configSchema.parse(JSON.parse(readFileSync(join(folder, 'adapter_config.json'), 'utf8'))),
  );
  const file = join(folder, 'adapter_model.safetensors');
  const stored = readSafetensorsFile(file);
  const updates = new Map<string, LowRankUpdate>();
  for (const name of stored.tensors.keys()) {
    const module = /^base_model\.model\.(.+)\.lora_A\.weight$/.exec(name)?.[1];
    if (module === undefined) continue;
    const [a, b] = [floatTensor(stored, name), floatTensor(stored, name.replace('lora_A', 'lora_B'))];
    updates.set(module, { a, b, scale: alpha / rank });
  }
  return { file, rank, alpha, updates };
}
