// Parses a model's config.json into our own configuration. This is the only list of the supported families;
// docs/developing.md#add-a-model-family explains how to add one.

import { z } from 'zod';

import type { ModelConfig } from './config.ts';
import { bert } from './families/bert.ts';
import { invalid, unsupported, type Family } from './families/config-fields.ts';
import { debertaV2 } from './families/deberta.ts';
import { distilbert } from './families/distilbert.ts';
import { gemma3, gemma3Text } from './families/gemma3.ts';
import { glm, glm4 } from './families/glm.ts';
import { gpt2 } from './families/gpt2.ts';
import { granite } from './families/granite.ts';
import { llama } from './families/llama.ts';
import { mistral } from './families/mistral.ts';
import { modernbert } from './families/modernbert.ts';
import { mpnet } from './families/mpnet.ts';
import { phi3 } from './families/phi3.ts';
import { qwen2 } from './families/qwen2.ts';
import { qwen3 } from './families/qwen3.ts';
import { camembert, roberta, xlmRoberta } from './families/roberta.ts';
import { smollm3 } from './families/smollm3.ts';

const encoders = [bert, camembert, debertaV2, distilbert, modernbert, mpnet, roberta, xlmRoberta];
const decoders = [gemma3, gemma3Text, glm, glm4, gpt2, granite, llama, mistral, phi3, qwen2, qwen3, smollm3];

const families: ReadonlyMap<string, Family> = new Map(
  [...encoders, ...decoders].map((family) => [family.modelType, family]),
);

export const isGenerativeType = (type: string): boolean => decoders.some(({ modelType }) => modelType === type);

export const supportedModelTypes: readonly string[] = [...families.keys()].toSorted();

/**
 * @param json The parsed contents of config.json.
 * @param fileName The name to use in error messages.
 * @throws Failure model-unsupported for an unsupported family, and the failures of `Family.readConfig`.
 */
export function parseModelConfig(json: unknown, fileName: string): ModelConfig {
  const type = z.object({ model_type: z.string() }).safeParse(json);
  if (!type.success) throw invalid(fileName, 'model_type is missing');
  const { model_type: modelType } = type.data;
  const family = families.get(modelType);
  if (family === undefined)
    throw unsupported(
      fileName,
      `has the unsupported type ${JSON.stringify(modelType.slice(0, 60))}. The supported types are: ${supportedModelTypes.join(', ')}`,
    );
  return family.readConfig(json, fileName);
}
