// Computing the prompts' shared prefix once gives the same bits as computing it for every prompt.

import { describe, expect, it, onTestFinished } from 'vitest';
import type { Executor } from '../../../src-enclave/ml/engine/executor.ts';
import { cpuExecutor } from '../../../src-enclave/ml/engine/processor-executor.ts';
import { ModelDefinition, type AdapterConfig } from '../../../src-enclave/ml/model/model-definition.ts';
import { weightSource } from '../../../src-enclave/ml/model/weights/weight-source.ts';
import { TextGenerator } from '../../../src-enclave/ml/training/generation/generation.ts';
import { openGolden } from '../../support/golden-models.ts';
import { languageModel, lora, someParameters } from './tiny-models.ts';

const tokens = (length: number, seed: number): number[] =>
  Array.from({ length }, (_, at) => 5 + ((seed * (at + 3)) % 97));

const cases: readonly (readonly [model: string, adapter: AdapterConfig, sharedTokens: number])[] = [
  ['llama_gqa_untied', lora, 21],
  ['gemma3', { kind: 'prefix', virtualTokens: 3, projectionSize: null }, 21],
  ['qwen3', { kind: 'prompt', virtualTokens: 3 }, 21],
  ['phi3', lora, 21],
  ['gpt2', lora, 21],
  // Without a shared prefix, prompts of this length are processed one at a time.
  ['llama_tied', lora, 533],
];

describe.each(['float32', 'int16', 'int8'] as const)('in %s', (arithmetic) => {
  it.each(cases)('%s computes a shared prefix once', async (model, adapter, sharedTokens) => {
    const { config, weights } = openGolden(model);
    const executor = cpuExecutor(arithmetic, weightSource(weights), {
      threads: 1,
      memory: sharedTokens > 512 ? 'low' : 'speed',
    });
    onTestFinished(async () => await executor.dispose());
    const rows: number[] = [];
    const counting: Executor = {
      name: executor.name,
      dispose: async () => await executor.dispose(),
      compile: async (program) => {
        rows.push(
          program.graph.nodes.find(({ operation }) => operation.kind === 'frozenLinear')?.inputs[0]?.shape[0] ?? 0,
        );
        return await executor.compile(program);
      },
    };
    const definition = new ModelDefinition(
      model === 'gpt2' ? config : { ...config, maxPositions: 1024 },
      adapter,
      languageModel,
    );
    const generator = new TextGenerator(definition, counting);
    const prompts = [7, 0, 3, 9].map((own) => [...tokens(sharedTokens, 1), ...tokens(own, own)]);
    const logitsAfter = async (last: readonly number[]): Promise<readonly Float32Array[]> => {
      const texts = generator.open([...prompts, last], someParameters(definition), { maxNewTokens: 2 });
      const all = [await texts.read(null), await texts.advance([9, 10, 11, 12, 13], null)];
      generator.close(texts);
      return all.map((logits) => logits.slice(0, prompts.length * config.vocabSize));
    };
    // A last prompt that begins differently leaves nothing to share.
    const separately = await logitsAfter([4]);
    expect(await logitsAfter(tokens(sharedTokens + 1, 1))).toEqual(separately);
    expect([rows[0], rows.at(-1)]).toEqual(
      sharedTokens > 512 ? [544, 576] : [5 * (adapter.kind === 'prompt' ? 35 : 32), 64],
    );
  });
});
