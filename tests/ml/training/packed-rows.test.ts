// Leaving padding out changes what is computed, not what comes out: loss, gradients and dropout are those of the whole grid.

import { describe, expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import type { AdapterConfig } from '../../../src-enclave/ml/model/model-definition.ts';
import { batchInputs, labelledCount } from '../../../src-enclave/ml/training/batching/collate.ts';
import { makeExecutor, largestDifference, openGolden, runOnce } from '../../support/golden-models.ts';
import { reachableNodes } from '../../../src-enclave/ml/tensor/graph.ts';
import {
  languageModel,
  lora,
  meanHead,
  someParameters,
  tinySession,
  tinyTexts,
  type TinyModel,
} from './tiny-models.ts';

const prefix: AdapterConfig = { kind: 'prefix', virtualTokens: 3, projectionSize: null };
const cases = [
  { name: 'bert with lora', model: 'bert', head: meanHead(0.2), adapter: { ...lora, dropout: 0.25 } },
  { name: 'bert with a prefix', model: 'bert', head: meanHead(), adapter: prefix },
  { name: 'llama with lora', model: 'llama_tied', head: languageModel, adapter: { ...lora, dropout: 0.25 } },
  { name: 'llama with a prefix', model: 'llama_tied', head: languageModel, adapter: prefix },
] as const satisfies readonly { readonly model: TinyModel; readonly [key: string]: unknown }[];

describe.each(cases)('a step of $name', ({ model, head, adapter }) => {
  it('gives the same results with packed rows as with padding', async () => {
    const { definition } = tinySession(model, head, adapter, { modelDropout: 0.1 });
    const texts = tinyTexts(head, 12);
    const shape = { batchSize: 12, virtualTokens: definition.virtualTokens, padTokenId: 0, head };
    const { bucket, inputs } = batchInputs(texts, shape, labelledCount(texts, head));
    const { packed, ...whole } = bucket;
    expect(expectDefined(packed, 'packed rows')).toBeLessThan(whole.batch * whole.tokens);

    const checkpoint = openGolden(model);
    const executor = makeExecutor('onnx', checkpoint);
    const parameters = someParameters(definition);
    const run = async (of: typeof bucket) =>
      await runOnce(executor, definition.program(of, 'train'), Object.fromEntries(inputs), parameters);
    const [short, long] = [await run(bucket), await run(whole)];
    expect(long.gradients.some((value) => Math.abs(value) > 1e-3)).toBe(true);
    expect(largestDifference(short.gradients, long.gradients)).toBeLessThan(1e-6);
    for (const [name, values] of long.outputs)
      expect(largestDifference(short.outputs.get(name), values)).toBeLessThan(1e-5);
    await executor.dispose();
    checkpoint.close();
  });

  it('runs no linear layer over the padded batch', () => {
    const { definition } = tinySession(model, head, adapter);
    const { graph, gradients } = definition.program({ batch: 12, tokens: 20, labelled: 12, packed: 64 }, 'train');
    const linears = reachableNodes(graph, gradients).filter(({ operation }) => operation.kind === 'frozenLinear');
    expect(linears.length).toBeGreaterThan(10);
    expect(linears.filter(({ inputs }) => inputs[0]?.shape[0] === 12 * 20)).toEqual([]);
  });
});
