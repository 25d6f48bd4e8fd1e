// Trained rows of the base model: the laws that any selection keeps.

import { describe, expect, it, onTestFinished } from 'vitest';
import { expectDefined } from '../../../../src-enclave/common/base/expect.ts';
import { joinParameters, splitParameters } from '../../../../src-enclave/ml/engine/parameter-layout.ts';
import { ReferenceExecutor } from '../../../../src-enclave/ml/engine/reference/reference-executor.ts';
import { loadAdapter, saveAdapter } from '../../../../src-enclave/ml/model/adapters/adapter-files.ts';
import { selectSparseRows, sparseName } from '../../../../src-enclave/ml/model/adapters/sparse.ts';
import { isEncoder } from '../../../../src-enclave/ml/model/config.ts';
import { ModelDefinition } from '../../../../src-enclave/ml/model/model-definition.ts';
import { weightSource } from '../../../../src-enclave/ml/model/weights/weight-source.ts';
import { batchInputs } from '../../../../src-enclave/ml/training/batching/collate.ts';
import { largestDifference, openGolden } from '../../../support/golden-models.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { lora, meanHead, someParameters, tinyTexts } from '../../training/tiny-models.ts';

const heads = { encoder: meanHead(), decoder: { ...meanHead(), pooling: 'last', module: 'score' } } as const;
const dropout = { seed: 0, step: 0 };

function opened(model: string, ranking: 'separate' | 'joint' = 'separate') {
  const checkpoint = openGolden(model);
  onTestFinished(() => checkpoint.close());
  const { config, weights } = checkpoint;
  const plain = new ModelDefinition(
    isEncoder(config) ? { ...config, hiddenDropout: 0 } : config,
    lora,
    isEncoder(config) ? heads.encoder : heads.decoder,
  );
  const { headDim } = plain.keyValue;
  const rows = selectSparseRows({ ratio: 0.5, ranking }, plain.linears, headDim, (name) => weights.read(name));
  const definition = new ModelDefinition(plain.config, lora, plain.head, rows);
  const texts = tinyTexts(definition.head, 3);
  const { inputs, bucket } = batchInputs(
    texts,
    { batchSize: 4, virtualTokens: 0, padTokenId: 0, head: definition.head },
    3,
  );
  return { checkpoint, plain, definition, rows, inputs, bucket, headDim };
}

describe.each(['bert', 'llama_gqa_untied'])('%s', (model) => {
  it('gives the same results with changed rows as a base model that has those weights', async () => {
    const { checkpoint, plain, definition, rows, inputs, bucket } = opened(model);
    const parameters = someParameters(definition);
    const named = splitParameters(definition.layout, parameters);
    const source = weightSource(checkpoint.weights);
    const changed = {
      region: () => null,
      int8Rows: () => null,
      read: (name: string): Float32Array => {
        const path = name.replace(/\.weight$/, '');
        const values = source.read(name).slice();
        const delta = named.get(sparseName(definition.moduleName(path)));
        for (const [index, row] of (rows.get(path) ?? []).entries()) {
          const { shape, values: change } = expectDefined(delta, path);
          const width = expectDefined(shape[1], 'width');
          for (let i = 0; i < width; i++)
            values[row * width + i] = (values[row * width + i] ?? 0) + (change[index * width + i] ?? 0);
        }
        return values;
      },
    };
    const own = new Float32Array(plain.layout.length);
    joinParameters(plain.layout, named, own);
    const run = async (executor: ReferenceExecutor, of: ModelDefinition, flat: Float32Array) => {
      const { outputs } = await (
        await executor.compile(of.program(bucket, 'evaluate'))
      ).run({ inputs, parameters: flat, dropout });
      return expectDefined(outputs.get('logits'), 'logits');
    };
    const actual = await run(new ReferenceExecutor(source), definition, parameters);
    expect(largestDifference(actual, await run(new ReferenceExecutor(changed), plain, own))).toBeLessThan(1e-5);
    expect(largestDifference(actual, await run(new ReferenceExecutor(source), plain, own))).toBeGreaterThan(1e-3);
  });

  it('is saved beside the adapter and read back', async () => {
    const { definition } = opened(model);
    const parameters = splitParameters(definition.layout, someParameters(definition));
    const folder = temporaryFolder();
    const labels = ['a', 'b', 'c'];
    const pooling = definition.head.kind === 'classification' ? definition.head.pooling : null;
    const facts = { schema: 1, task: 'classification', adapter: 'lora', maxTokens: 8, baseModelSha256: '' } as const;
    const sidecar = { ...facts, pooling, labels };
    await saveAdapter(folder, { definition, parameters, prefixTable: null, baseModel: model, sidecar });
    const loaded = loadAdapter(folder, definition.config);
    expect(loaded.definition.sparseRows).toEqual(definition.sparseRows);
    for (const [name, tensor] of parameters) expect(loaded.parameters.get(name), name).toEqual(tensor);
  });
});

it('takes a key-value head together with its queries when they are ranked jointly', () => {
  const { rows, headDim } = opened('llama_gqa_untied', 'joint');
  const headsOf = (name: string) => [
    ...new Set((rows.get(`model.layers.0.self_attn.${name}`) ?? []).map((row) => Math.floor(row / headDim))),
  ];
  const [keyValue = -1, ...others] = headsOf('k_proj');
  expect(others).toEqual([]);
  expect(headsOf('v_proj')).toEqual([keyValue]);
  expect(headsOf('q_proj')).toEqual([0, 1, 2].map((query) => 3 * keyValue + query));
});
