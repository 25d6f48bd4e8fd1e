// A matrix that is read in pieces gives the values and results of the whole matrix.

import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { cpuExecutor } from '../../../src-enclave/ml/engine/processor-executor.ts';
import { relativeDistance } from '../../../src-enclave/ml/engine/relative-distance.ts';
import { openCheckpoint, withInt4Weights, withInt8Weights } from '../../../src-enclave/ml/model/checkpoint.ts';
import { ModelDefinition } from '../../../src-enclave/ml/model/model-definition.ts';
import { openGguf, weightFormatOf } from '../../../src-enclave/ml/model/weights/gguf.ts';
import { readInPieces } from '../../../src-enclave/ml/model/weights/row-ranges.ts';
import { openSafetensors } from '../../../src-enclave/ml/model/weights/safetensors.ts';
import { weightSource } from '../../../src-enclave/ml/model/weights/weight-source.ts';
import type { WeightStore } from '../../../src-enclave/ml/model/weights/weight-store.ts';
import { ModelSession } from '../../../src-enclave/ml/training/model-session.ts';
import { openGolden } from '../../support/golden-models.ts';
import { languageModel, lora, someParameters, tinyTexts } from '../training/tiny-models.ts';

const fixture = (...parts: readonly string[]): string => join(import.meta.dirname, '../../fixtures/golden', ...parts);

const stores: Readonly<Record<string, () => WeightStore>> = {
  safetensors: () => openGolden('llama_gqa_untied').weights,
  'transposed safetensors': () => openGolden('gpt2').weights,
  int8: () => withInt8Weights(openGolden('llama_gqa_untied')).weights,
  int4: () => withInt4Weights(openGolden('llama_gqa_untied')).weights,
  GGUF: () => openCheckpoint(fixture('gguf', 'llama_gqa_untied.gguf')).weights,
  'pytorch_model.bin': () => openSafetensors(fixture('torch', 'bert.bin')),
  'strided pytorch_model.bin': () => openSafetensors(fixture('torch', 'zip.bin')),
};

it.each(Object.entries(stores))('reads rows of %s', (_, open) => {
  const store = open();
  const matrices = [...store.tensors.values()].filter(({ shape }) => shape.length === 2);
  expect(matrices.length).toBeGreaterThan(0);
  for (const {
    name,
    shape: [rows = 0, columns = 0],
  } of matrices) {
    const whole = store.read(name);
    expect(store.read(name, false, { from: 1, to: rows }), name).toEqual(whole.subarray(columns));
    expect(Float32Array.from([...readInPieces(store, name, 100)].flatMap((piece) => [...piece])), name).toEqual(whole);
  }
});

it('reads rows of every GGUF type', () => {
  const file = openGguf(fixture('gguf', 'types.gguf'));
  onTestFinished(() => file.close());
  const readable = [...file.tensors.values()].filter(
    ({ type, shape }) => weightFormatOf(type.name) && shape.length === 2,
  );
  expect(readable.length).toBeGreaterThan(4);
  for (const {
    name,
    shape: [, columns = 0],
  } of readable)
    expect(file.read(name, false, { from: 1, to: 2 }), name).toEqual(file.read(name).subarray(columns, 2 * columns));
});

describe.each([
  ['float32', 1e-5],
  ['int16', 2e-3],
  ['int8', 2e-2],
] as const)('in %s', (arithmetic, tolerance) => {
  it.each(['llama_tied', 'llama_gqa_untied'])(
    '%s trains and generates without reading a large matrix whole',
    async (model) => {
      const { config, weights } = openGolden(model);
      const definition = new ModelDefinition(config, lora, languageModel);
      const limit = config.vocabSize * config.hiddenSize - 1;
      const limited: WeightStore = {
        ...weights,
        read: (...asked) => {
          const values = weights.read(...asked);
          expect(values.length).toBeLessThanOrEqual(limit);
          return values;
        },
      };
      const results: Float32Array[][] = [];
      for (const source of [weightSource(weights), weightSource(limited, limit)]) {
        const executor = cpuExecutor(arithmetic, source, { threads: 1 });
        onTestFinished(async () => await executor.dispose());
        const [session, parameters] = [new ModelSession(definition, executor), someParameters(definition)];
        const { loss, gradients } = await session.step(tinyTexts(languageModel, 4), 4, 1, parameters, {
          seed: 0,
          step: 0,
        });
        const texts = session.generator.open([[0, 63, 64, config.vocabSize - 1]], parameters, { maxNewTokens: 1 });
        results.push([Float32Array.of(loss), gradients.slice(), await texts.read(null)]);
      }
      const [whole = [], inPieces = []] = results;
      for (const [at, wanted] of whole.entries())
        expect(relativeDistance(inPieces[at] ?? new Float32Array(), wanted)).toBeLessThan(tolerance);
    },
  );
});
