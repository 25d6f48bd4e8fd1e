// A batch computes the tokens with which its texts begin, such as a system prompt, only once, and gets the same results.

import { describe, expect, it, onTestFinished } from 'vitest';
import type { Arithmetic } from '../../../src-enclave/common/schemas/results/run-plan.ts';
import { cpuExecutor } from '../../../src-enclave/ml/engine/processor-executor.ts';
import {
  ModelDefinition,
  type AdapterConfig,
  type HeadConfig,
} from '../../../src-enclave/ml/model/model-definition.ts';
import { weightSource } from '../../../src-enclave/ml/model/weights/weight-source.ts';
import { ModelSession } from '../../../src-enclave/ml/training/model-session.ts';
import { batchInputs, labelledCount } from '../../../src-enclave/ml/training/batching/collate.ts';
import type { EncodedText } from '../../../src-enclave/ml/training/batching/encode.ts';
import { largestDifference, openGolden } from '../../support/golden-models.ts';
import { languageModel, lora, someParameters, tinySession, tinyTexts } from './tiny-models.ts';

const sharing: HeadConfig = { kind: 'languageModel', sharesPrefix: true };
const system = Array.from({ length: 24 }, (_, position) => 7 + position);

const textOf = (ids: readonly number[], start: number): EncodedText => ({
  ids,
  typeIds: ids.map(() => 0),
  target: { kind: 'completion', start },
});
const prompted = tinyTexts(languageModel, 4).map(({ ids }) => textOf([...system, ...ids], system.length + 2));
const texts = [
  ...prompted,
  // These share a part of the prompt, all their tokens including labelled ones, and nothing.
  textOf([...system.slice(0, 9), 140, 141, 142], 10),
  textOf(system.slice(0, 15), 1),
  textOf([99, 98, 97, 96], 2),
];
const noDropout = { seed: 0, step: 0 };

describe('the inputs of a batch', () => {
  const shape = { batchSize: 8, virtualTokens: 0, padTokenId: 0, head: sharing, sharesPrefix: true };

  it('have one packed row for each token that is not shared', () => {
    const { bucket, inputs, tokens } = batchInputs(texts, shape, 1);
    const shared = 3 * system.length + 9 + 15;
    expect(bucket.sharesPrefix).toBe(true);
    expect(inputs.get('sharedPositions')?.filter((value) => value === 1)).toHaveLength(shared);
    expect(Math.max(...(inputs.get('gridRows') ?? []))).toBe(tokens - shared);
  });

  it('share nothing if that would save too little', () => {
    const long = [1, 2].map((id) => textOf([5, ...system.map(() => id)], 3));
    expect(batchInputs(long, shape, 1).bucket.sharesPrefix).toBeUndefined();
  });
});

const cases: readonly { name: string; adapter: AdapterConfig; arithmetic: Arithmetic; tolerance: number }[] = [
  { name: 'LoRA', adapter: lora, arithmetic: 'float32', tolerance: 1e-5 },
  { name: 'LoRA in int16', adapter: lora, arithmetic: 'int16', tolerance: 2e-3 },
  {
    name: 'P-tuning v2',
    adapter: { kind: 'prefix', virtualTokens: 3, projectionSize: null },
    arithmetic: 'float32',
    tolerance: 1e-5,
  },
  { name: 'prompt tuning', adapter: { kind: 'prompt', virtualTokens: 3 }, arithmetic: 'float32', tolerance: 1e-5 },
];

it.each(cases)(
  'gives the loss and the gradients of separate texts with $name',
  async ({ adapter, arithmetic, tolerance }) => {
    const { config, weights } = openGolden('llama_tied');
    const executor = cpuExecutor(arithmetic, weightSource(weights), { threads: 1 });
    onTestFinished(async () => await executor.dispose());
    const stepWith = async (head: HeadConfig) => {
      const definition = new ModelDefinition(config, adapter, head);
      const session = new ModelSession(definition, executor);
      const { loss, gradients } = await session.step(
        texts,
        8,
        labelledCount(texts, head),
        someParameters(definition),
        noDropout,
      );
      return { loss, gradients: gradients.slice() };
    };
    const [found, expected] = [await stepWith(sharing), await stepWith(languageModel)];
    const largest = Math.max(...expected.gradients.map(Math.abs));
    expect(largest).toBeGreaterThan(1e-3);
    expect(found.loss).toBe(expected.loss);
    expect(largestDifference(found.gradients, expected.gradients)).toBeLessThan(tolerance * largest);
  },
);

it('clips the gradient of each person as without sharing', async () => {
  const [shared, separate] = [tinySession('llama_tied', sharing), tinySession('llama_tied', languageModel)];
  const step = [prompted, [0, 1, 2, 2], { batchSize: 4, clipNorm: 0.01 }, someParameters(shared.definition)] as const;
  expect(await shared.stepByPerson(...step)).toEqual(await separate.stepByPerson(...step));
});

it('gives each text its own hidden states at a cut', async () => {
  const [shared, separate] = [tinySession('llama_tied', sharing), tinySession('llama_tied', languageModel)];
  const asked = [texts, 8, 1, someParameters(shared.definition)] as const;
  expect(await shared.hiddenStates(...asked)).toEqual(await separate.hiddenStates(...asked));
});
