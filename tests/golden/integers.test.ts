// A training step in integers beside the same in float32, which the other golden tests hold to transformers and PEFT.

import { expect, it, onTestFinished } from 'vitest';
import { cpuExecutor } from '../../src-enclave/ml/engine/processor-executor.ts';
import { relativeDistance } from '../../src-enclave/ml/engine/relative-distance.ts';
import { isEncoder } from '../../src-enclave/ml/model/config.ts';
import { ModelDefinition, type AdapterConfig } from '../../src-enclave/ml/model/model-definition.ts';
import { weightSource } from '../../src-enclave/ml/model/weights/weight-source.ts';
import type { Arithmetic } from '../../src-enclave/common/schemas/results/run-plan.ts';
import { ModelSession } from '../../src-enclave/ml/training/model-session.ts';
import { greedy } from '../../src-enclave/ml/training/generation/sampling.ts';
import { goldenModels, openGolden } from '../support/golden-models.ts';
import { languageModel, lora, meanHead, someParameters, tinyTexts } from '../ml/training/tiny-models.ts';

/** Of gradients, as a share of their length. Rounding moves a product by 10⁻⁴ in 16 bits and by 1 to 2 % in 7; a step has some thirty. */
const tolerances = [
  ['int16', 0.003],
  ['int8', 0.3],
] as const;

const adapters: readonly AdapterConfig[] = [
  { ...lora, dropout: 0.1 },
  { kind: 'prefix', virtualTokens: 3, projectionSize: 8 },
];
const rarerAdapters: readonly AdapterConfig[] = [
  { ...lora, usesDora: true, trainsBiases: true },
  { kind: 'prompt', virtualTokens: 3 },
];
const families = new Map(goldenModels().map(({ modelType, name }) => [modelType, name]));

it.each([...families])('%s has the gradients of float32, with each adapter', async (family, name) => {
  const checkpoint = openGolden(name);
  const head = isEncoder(checkpoint.config) ? meanHead(0.1) : languageModel;
  const texts = tinyTexts(head, 4).map((text) => ({
    ...text,
    ids: Array.from(text.ids, (id) => id % checkpoint.config.vocabSize),
  }));
  const stepsIn = async (arithmetic: Arithmetic): Promise<readonly Float32Array[]> => {
    const executor = cpuExecutor(arithmetic, weightSource(checkpoint.weights), { threads: 1 });
    onTestFinished(async () => await executor.dispose());
    const steps: Float32Array[] = [];
    for (const adapter of [...adapters, ...(['bert', 'llama'].includes(family) ? rarerAdapters : [])]) {
      const definition = new ModelDefinition(checkpoint.config, adapter, head);
      const session = new ModelSession(definition, executor);
      const given = [someParameters(definition), { seed: 1, step: 2 }] as const;
      steps.push((await session.step(texts, 4, 4, ...given)).gradients.slice());
      if (adapter !== adapters[0] || !['bert', 'llama'].includes(family)) continue;
      const bounded = await session.stepByPerson(texts, [0, 0, 1, 2], { batchSize: 4, clipNorm: 0.1 }, given[0]);
      steps.push(bounded.gradients.slice());
    }
    return steps;
  };
  const plain = await stepsIn('float32');
  for (const [integers, tolerance] of tolerances)
    for (const [index, found] of (await stepsIn(integers)).entries())
      expect(relativeDistance(found, plain[index] ?? new Float32Array()), `${integers} ${index}`).toBeLessThan(
        tolerance,
      );
});

it.each(['llama_tied', 'gpt2'])('%s generates the same tokens in 16 bits as in float32', async (name) => {
  const { config, weights } = openGolden(name);
  const definition = new ModelDefinition(config, lora, languageModel);
  const writtenIn = async (arithmetic: Arithmetic): Promise<readonly (number | null)[]> => {
    const executor = cpuExecutor(arithmetic, weightSource(weights), { threads: 2 });
    onTestFinished(async () => await executor.dispose());
    const { generator } = new ModelSession(definition, executor);
    const prompts = tinyTexts(languageModel, 3).map(({ ids }) => Array.from(ids));
    const options = { maxNewTokens: 10, stopIds: new Set<number>(), sampling: greedy, seed: 1 };
    const tokens: (number | null)[] = [];
    for await (const next of generator.generate(prompts, someParameters(definition), options)) tokens.push(...next);
    return tokens;
  };
  const wanted = await writtenIn('float32');
  expect(wanted).toHaveLength(30);
  expect(await writtenIn('int16')).toEqual(wanted);
});
