// A model cut between two layers computes what the whole one does: the front's hidden rows go into the back's program.

import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { openCheckpoint } from '../../../src-enclave/ml/model/checkpoint.ts';
import {
  ModelDefinition,
  type AdapterConfig,
  type HeadConfig,
} from '../../../src-enclave/ml/model/model-definition.ts';
import { batchInputs } from '../../../src-enclave/ml/training/batching/collate.ts';
import { goldenPath } from '../../support/golden.ts';
import { largestDifference, makeExecutor } from '../../support/golden-models.ts';
import { languageModel, lora, meanHead, someParameters, tinyTexts } from '../training/tiny-models.ts';

const lastHead: HeadConfig = { kind: 'classification', pooling: 'last', classes: 3, module: 'score', dropout: 0 };
const prefix: AdapterConfig = { kind: 'prefix', virtualTokens: 3, projectionSize: null };

const models = [
  { family: 'bert', folder: join(import.meta.dirname, '../../../assets/models/minilm-med'), cuts: [1, 3, 5] },
  { family: 'llama', folder: goldenPath('models', 'llama_gqa_untied'), cuts: [1, 2, 3] },
] as const;
const cases = models.flatMap(({ cuts, ...model }) => cuts.map((cut) => ({ ...model, cut })));

/** Runs the whole model and the two halves on the same texts. */
async function both(folder: string, cut: number, adapter: AdapterConfig, head: HeadConfig) {
  const checkpoint = openCheckpoint(folder);
  const executor = makeExecutor('onnx', checkpoint);
  onTestFinished(async () => {
    await executor.dispose();
    checkpoint.close();
  });
  const { config } = checkpoint;
  const definition = new ModelDefinition(
    config.modelType === 'bert' ? { ...config, hiddenDropout: 0 } : config,
    adapter,
    head,
  );
  const parameters = someParameters(definition);
  const { virtualTokens } = definition;
  const batch = batchInputs(tinyTexts(head, 4), { batchSize: 4, virtualTokens, padTokenId: 0, head }, 4);
  const dropout = { seed: 0, step: 0 };

  const whole = await executor.compile(definition.program(batch.bucket, 'train'));
  const expected = await whole.run({ inputs: batch.inputs, parameters, dropout });
  const gradients = expected.gradients.slice();

  const front = await executor.compile(definition.front(batch.bucket, cut));
  const { outputs } = await front.run({ inputs: batch.inputs, parameters, dropout });
  const inputs = new Map<string, Float32Array | Int32Array>(batch.inputs);
  inputs.delete('ids');
  inputs.delete('typeIds');
  inputs.set('hidden', expectDefined(outputs.get('hidden'), 'hidden'));
  const back = await executor.compile(definition.program(batch.bucket, 'train', cut));
  const actual = await back.run({ inputs, parameters, dropout });
  const loss = (run: typeof actual): number => expectDefined(run.outputs.get('loss')?.[0], 'loss');
  return { definition, losses: [loss(actual), loss(expected)] as const, actual: actual.gradients, gradients };
}

const largest = (values: Float32Array): number => largestDifference(values, new Float32Array(values.length));

describe.each(cases)('$family cut after layer $cut', ({ family, folder, cut }) => {
  const layers = family === 'bert' ? 6 : 3;
  const behind = Array.from({ length: layers - cut }, (_, index) => cut + index);
  const adapter: AdapterConfig = behind.length > 0 ? { ...lora, layersToTransform: behind } : { kind: 'head' };
  const classification = family === 'bert' ? meanHead() : lastHead;
  // The built-in encoder has no words to predict with.
  const heads = family === 'llama' && behind.length > 0 ? [classification, languageModel] : [classification];

  it.each(heads)('gives the loss and all gradients of the whole model ($kind)', async (head) => {
    const { losses, actual, gradients } = await both(folder, cut, adapter, head);
    expect(Math.abs(losses[0] - losses[1]) / losses[1]).toBeLessThan(1e-5);
    expect(largest(gradients)).toBeGreaterThan(1e-4);
    expect(largestDifference(actual, gradients) / largest(gradients)).toBeLessThan(1e-5);
  });

  it.runIf(behind.length > 0)('trains only the prefixes of the layers after the cut', async () => {
    const { definition, actual, gradients } = await both(folder, cut, prefix, classification);
    const { shape, offset, length } = expectDefined(definition.layout.entries[0], 'prefix');
    const width = expectDefined(shape[1], 'width');
    const expected = gradients.map((value, index) => {
      const column = (index - offset) % width;
      return index < offset + length && column < (width / layers) * cut ? 0 : value;
    });
    expect(largestDifference(actual, expected) / largest(gradients)).toBeLessThan(1e-5);
  });
});

it('refuses a cut that the model does not have', () => {
  const { config } = openCheckpoint(goldenPath('models', 'llama_gqa_untied'));
  const definition = new ModelDefinition(config, { kind: 'head' }, lastHead);
  for (const cut of [-1, 1.5, 4])
    expect(() => definition.front({ batch: 1, tokens: 4 }, cut)).toThrow(/3 layers cannot be cut/);
});
