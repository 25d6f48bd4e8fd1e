import { expect, it } from 'vitest';
import { emitOnnx } from '../../../src-enclave/ml/engine/onnx/emit.ts';
import { writeOnnxModel } from '../../../src-enclave/ml/engine/onnx/model-writer.ts';
import { isEncoder } from '../../../src-enclave/ml/model/config.ts';
import { ModelDefinition, type Bucket } from '../../../src-enclave/ml/model/model-definition.ts';
import { openGolden } from '../../support/golden-models.ts';

const lora = {
  kind: 'lora',
  rank: 2,
  alpha: 4,
  dropout: 0.1,
  isRankStabilized: false,
  targets: 'all-linear',
  rankPattern: {},
  alphaPattern: {},
  layersToTransform: null,
} as const;

const buckets: readonly Bucket[] = [
  { batch: 5, tokens: 37, labelled: 5, packed: 101 },
  { batch: 7, tokens: 41, labelled: 7, packed: 131 },
];

it.each(['bert', 'llama_gqa_untied'])('a step of %s is one model for batches of all sizes', (name) => {
  const { config } = openGolden(name);
  const definition = new ModelDefinition(
    config,
    lora,
    isEncoder(config)
      ? { kind: 'classification', pooling: 'mean', classes: 3, module: 'classifier', dropout: 0.1 }
      : { kind: 'languageModel' },
  );
  const [first, second] = buckets.map((bucket) =>
    writeOnnxModel(
      emitOnnx(definition.program(bucket, 'train'), () => null, { hasFixedSizes: false, largestStep: null }).model,
    ),
  );
  expect(first).toEqual(second);
  expect(first?.length).toBeGreaterThan(1000);
});

it.each([
  ['cuda', true],
  ['dml', false],
  ['dml:1', false],
] as const)('keeps layer normalisation as one operator for %s: %s', (provider, isKept) => {
  const head = { kind: 'classification', pooling: 'mean', classes: 3, module: 'classifier', dropout: 0 } as const;
  const program = new ModelDefinition(openGolden('bert').config, lora, head).program(
    { batch: 2, tokens: 8, labelled: 2 },
    'train',
  );
  const { model } = emitOnnx(program, () => null, { hasFixedSizes: true, largestStep: null, provider });
  expect(Buffer.from(writeOnnxModel(model)).includes('LayerNormalization')).toBe(isKept);
});
