import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { ReferenceExecutor } from '../../../src-enclave/ml/engine/reference/reference-executor.ts';
import { downloadModel } from '../../../src-enclave/workflows/host/hub/download-model.ts';
import { openCheckpoint } from '../../../src-enclave/ml/model/checkpoint.ts';
import { declaredPooling } from '../../../src-enclave/ml/model/heads/declared-pooling.ts';
import { ModelDefinition } from '../../../src-enclave/ml/model/model-definition.ts';
import { classTarget } from '../../../src-enclave/ml/model/objectives/objective.ts';
import { createModelStore } from '../../../src-enclave/ml/model/store/model-store.ts';
import { weightSource } from '../../../src-enclave/ml/model/weights/weight-source.ts';
import { poolingNote } from '../../../src-enclave/workflows/runs/choose-pooling.ts';
import { initialParameters } from '../../../src-enclave/workflows/runs/run-model.ts';
import { ModelSession } from '../../../src-enclave/ml/training/model-session.ts';
import { startTestHub } from '../../support/hub-server.ts';
import { firstTokenFiles, poolingFiles, writeFiles } from '../../support/pooling-files.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

const addedAt = '2026-01-02T03:04:05.000Z';

async function modelWith(files: Readonly<Record<string, string>>): Promise<string> {
  const folder = await writeTinyModel(join(temporaryFolder(), 'tiny'));
  writeFiles(folder, files);
  return folder;
}

function open(path: string) {
  const checkpoint = openCheckpoint(path);
  onTestFinished(() => checkpoint.close());
  return checkpoint;
}

const outside = JSON.stringify([{ type: 'sentence_transformers.models.Pooling', path: '../tiny/1_Pooling' }]);

it.each([
  ['no declaration', {}, null, []],
  ['the first token', firstTokenFiles, 'first', []],
  ['the mean', poolingFiles({ pooling_mode_mean_tokens: true }), 'mean', []],
  ['no switch at all', poolingFiles({}), 'mean', []],
  ['the newer key', poolingFiles({ pooling_mode: 'cls', pooling_mode_mean_tokens: true }), 'first', []],
  ['the maximum', poolingFiles({ pooling_mode_max_tokens: true }), null, ['Pooling: max']],
  ['two modes', poolingFiles({ pooling_mode: ['cls', 'mean'] }), null, ['Pooling: cls + mean']],
  ['a dense layer', poolingFiles({ pooling_mode: 'cls' }, 'Dense'), 'first', ['Dense']],
  ['a damaged list of modules', { 'modules.json': '[' }, null, ['modules.json']],
  ['a damaged configuration', { ...firstTokenFiles, '1_Pooling/config.json': '' }, null, ['Pooling/config.json']],
  ['a path that leaves the folder', { ...firstTokenFiles, 'modules.json': outside }, null, ['Pooling/config.json']],
])('reads a folder with %s', async (_, files, pooling, ignored) => {
  const checkpoint = open(await modelWith(files));
  expect(declaredPooling(checkpoint)).toEqual({ pooling, ignored });
  expect(poolingNote(checkpoint)?.args['parts']).toBe(ignored[0]);
});

it('keeps the pooling of a model that is added from a folder', async () => {
  const store = createModelStore(temporaryFolder());
  await store.add(await modelWith(firstTokenFiles), { addedAt });
  expect(declaredPooling(open(await store.resolve('tiny'))).pooling).toBe('first');
});

it('keeps the pooling of a model that is added from a hub', async () => {
  const folder = await modelWith({});
  const names = ['config.json', 'tokenizer.json', 'model.safetensors'];
  const own = Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name))]));
  const hub = await startTestHub({ ...own, ...firstTokenFiles });
  const { path } = await downloadModel({ model: 'org/name', mirror: hub.url }, { folder: temporaryFolder(), fetch });
  const store = createModelStore(temporaryFolder());
  await store.add(path, { addedAt, name: 'tiny', move: true });
  expect(declaredPooling(open(await store.resolve('tiny'))).pooling).toBe('first');
});

it('gives first-token pooling the logits that a token classifier has for the first token', async () => {
  const checkpoint = open(await modelWith({}));
  const executor = new ReferenceExecutor(weightSource(checkpoint.weights));
  const texts = [
    [2, 7, 8, 9, 3],
    [2, 11, 3],
  ].map((ids) => ({ ids, typeIds: ids.map(() => 0), target: classTarget(0) }));
  const logitsOf = async (pooling: 'first' | 'tokens', some: typeof texts): Promise<number[]> => {
    const head = { kind: 'classification', pooling, classes: 3, module: 'classifier', dropout: 0 } as const;
    const definition = new ModelDefinition(checkpoint.config, { kind: 'head' }, head);
    const parameters = initialParameters(definition, 1, checkpoint);
    const tagged = some.map((text) => ({
      ...text,
      target: { kind: 'tokens', tags: new Int16Array(text.ids.length) } as const,
    }));
    const session = new ModelSession(definition, executor);
    return [...(await session.predict(pooling === 'tokens' ? tagged : some, some.length, parameters)).logits];
  };
  const expected = await Promise.all(texts.map(async (text) => (await logitsOf('tokens', [text])).slice(0, 3)));
  expect(await logitsOf('first', texts)).toEqual(expected.flat().map((logit) => expect.closeTo(logit, 5)));
});
