// How a window head is stored, and how training starts with one.

import { expect, it, onTestFinished } from 'vitest';
import { flatParameters } from '../../../../src-enclave/ml/engine/parameter-layout.ts';
import { ModelDefinition } from '../../../../src-enclave/ml/model/model-definition.ts';
import { spans } from '../../../../src-enclave/ml/tasks/spans/index.ts';
import { ModelSession } from '../../../../src-enclave/ml/training/model-session.ts';
import { beginFrom } from '../../../../src-enclave/workflows/runs/plan/earlier-adapter.ts';
import { initialParameters, startPrefix } from '../../../../src-enclave/workflows/runs/run-model.ts';
import { makeExecutor } from '../../../support/golden-models.ts';
import { opened, trainedModel } from '../../../workflows/export/trained-models.ts';

async function entityModel(family: string, tagger?: 'window') {
  const adapter = await trainedModel(family, { pooling: 'tokens', sidecar: { tagger } });
  const model = await opened({ adapter });
  const executor = makeExecutor('onnx', model.checkpoint);
  onTestFinished(async () => {
    await executor.dispose();
    model.checkpoint.close();
  });
  return { ...model, adapter, executor };
}

it('has a schema that release 0.4.0 refuses', async () => {
  const { sidecar, parameters } = await entityModel('bert', 'window');
  expect(sidecar?.schema).toBe(4);
  const outputs = ['weight', 'window.weight'].map(
    (name) => parameters.get(`base_model.model.classifier.${name}`)?.shape[0],
  );
  expect(outputs).toEqual([5, 15]);
});

it('starts with the same predictions as an earlier adapter without a window head', async () => {
  const { adapter, checkpoint, executor, definition: earlier, parameters } = await entityModel('bert');
  const head = spans.head(checkpoint, 2, { pooling: null, readsMean: false, tagger: 'window' });
  const definition = new ModelDefinition(checkpoint.config, earlier.adapterConfig, head);
  const initial = initialParameters(definition, 1, checkpoint);
  beginFrom(adapter, checkpoint, { definition, labels: ['no', 'yes'] }, initial);
  const text = {
    ids: [2, 7, 9, 3],
    typeIds: [0, 0, 0, 0],
    target: { kind: 'tokens', tags: Int16Array.of(-1, 0, 1, -1) },
  } as const;
  const before = await new ModelSession(earlier, executor).predict(
    [text],
    1,
    flatParameters(earlier.layout, parameters),
  );
  const after = await new ModelSession(definition, executor).predict([text], 1, initial);
  expect([...after.logits]).toEqual([...before.logits].map((logit) => expect.closeTo(logit, 5)));
});

it.each(['bert', 'roberta', 'distilbert', 'modernbert', 'mpnet'])(
  'gets a prefix from text instead of random values in %s',
  async (family) => {
    const {
      checkpoint,
      executor,
      definition: { head },
    } = await entityModel(family, 'window');
    const definition = new ModelDefinition(
      checkpoint.config,
      { kind: 'prefix', virtualTokens: 4, projectionSize: null },
      head,
    );
    const prefixOf = async (seed: number) => {
      const initial = initialParameters(definition, seed, checkpoint);
      await startPrefix(new ModelSession(definition, executor), checkpoint.tokenizer(), initial);
      return initial.slice(0, definition.layout.entries[1]?.offset);
    };
    expect(await prefixOf(1)).toEqual(await prefixOf(2));
  },
);
