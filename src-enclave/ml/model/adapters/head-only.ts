// PEFT has no adapter type for a head alone. Such a head is therefore saved with a placeholder: a LoRA of rank 1 on one linear layer, whose
// values are all zero. It changes no output and depends only on the base model, so it reveals nothing about the training data.

import { expectDefined } from '../../../common/base/expect.ts';
import type { NamedTensors } from '../../../common/base/named-tensors.ts';
import type { ModelDefinition } from '../model-definition.ts';
import { loraNames, type LoraConfig } from './lora.ts';

export function placeholderLora(definition: ModelDefinition): { adapter: LoraConfig; tensors: NamedTensors } {
  const { path, inputSize, outputSize } = expectDefined(definition.linears[0], 'linear layer');
  const module = definition.moduleName(path);
  const { a, b } = loraNames(module);
  return {
    adapter: {
      kind: 'lora',
      rank: 1,
      alpha: 1,
      dropout: 0,
      isRankStabilized: false,
      targets: [module],
      rankPattern: {},
      alphaPattern: {},
      layersToTransform: null,
    },
    tensors: new Map([
      [a, { shape: [1, inputSize], values: new Float32Array(inputSize) }],
      [b, { shape: [outputSize, 1], values: new Float32Array(outputSize) }],
    ]),
  };
}

/**
 * Returns the tensors of a file without the placeholder, or null if the file has no placeholder. An untrained LoRA is not mistaken for
 * one, because its matrices A are random.
 */
export function withoutPlaceholder(tensors: NamedTensors): NamedTensors | null {
  const lora = new Map([...tensors].filter(([name]) => /\.lora_[AB]\.weight$/.test(name)));
  const isPlaceholder = lora.size === 2 && [...lora.values()].every(({ values }) => values.every((one) => one === 0));
  return isPlaceholder ? new Map([...tensors].filter(([name]) => !lora.has(name))) : null;
}
