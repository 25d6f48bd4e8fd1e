// A step that computes its forward pass again gives the same numbers as one that keeps it.

import { expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import type { Program } from '../../../src-enclave/ml/engine/executor.ts';
import { activationBytes, checkpointedGradients } from '../../../src-enclave/ml/tensor/checkpoints.ts';
import { batchInputs, labelledCount } from '../../../src-enclave/ml/training/batching/collate.ts';
import { largestDifference, makeExecutor, openGolden, runOnce } from '../../support/golden-models.ts';
import { languageModel, lora, meanHead, someParameters, tinySession, tinyTexts } from '../training/tiny-models.ts';

it.each([
  { model: 'bert', head: meanHead(), adapter: lora },
  { model: 'llama_tied', head: languageModel, adapter: { ...lora, dropout: 0.25 } },
  { model: 'llama_tied', head: languageModel, adapter: { kind: 'prefix', virtualTokens: 3, projectionSize: null } },
] as const)('of $model with $adapter.kind', async ({ model, head, adapter }) => {
  const { definition } = tinySession(model, head, adapter, { modelDropout: 0.1 });
  const texts = tinyTexts(head, 6);
  const shape = { batchSize: 8, virtualTokens: definition.virtualTokens, padTokenId: 0, head };
  const { bucket, inputs } = batchInputs(texts, shape, labelledCount(texts, head));
  const whole = definition.program(bucket, 'train');
  const loss = expectDefined(whole.outputs.get('loss'), 'loss');
  const parameters = whole.layout.entries.map((entry) => whole.graph.parameter(entry.name, entry.shape));
  const { graph, outputs } = checkpointedGradients(whole.graph, [loss], loss, parameters);
  const lean: Program = {
    ...whole,
    graph,
    outputs: new Map([['loss', expectDefined(outputs[0], 'loss')]]),
    gradients: outputs.slice(1),
  };
  expect(graph.nodes.filter(({ operation }) => operation.kind === 'after').length).toBeGreaterThan(1);
  expect(activationBytes(whole.graph, loss, parameters)).toBeGreaterThan(1000);

  const checkpoint = openGolden(model);
  for (const kind of ['onnx', 'reference'] as const) {
    const executor = makeExecutor(kind, checkpoint);
    const [expected, actual] = await Promise.all(
      [whole, lean].map(
        async (program) => await runOnce(executor, program, Object.fromEntries(inputs), someParameters(definition)),
      ),
    );
    if (!expected) throw new Error('no result');
    expect(expected.gradients.some((value) => Math.abs(value) > 1e-3)).toBe(true);
    expect(largestDifference(actual?.gradients, expected.gradients)).toBeLessThan(1e-6);
    await executor.dispose();
  }
  checkpoint.close();
});
