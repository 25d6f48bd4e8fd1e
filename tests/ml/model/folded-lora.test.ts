import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { withEarlierFlags } from '../../../src-enclave/programs/cli/train/from-adapter-flags.ts';
import { parseTrainOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { splitParameters } from '../../../src-enclave/ml/engine/parameter-layout.ts';
import { mergedWeights } from '../../../src-enclave/workflows/export/merged-weights.ts';
import { adapterHash } from '../../../src-enclave/federation/shared/adapter-hash.ts';
import { readSidecar, saveAdapter } from '../../../src-enclave/ml/model/adapters/adapter-files.ts';
import { embeddedModels } from '../../../src-enclave/ml/model/built-in.ts';
import { openCheckpoint } from '../../../src-enclave/ml/model/checkpoint.ts';
import {
  floatTensors,
  readSafetensorsFile,
  writeSafetensorsFile,
} from '../../../src-enclave/ml/model/weights/safetensors-file.ts';
import { openAdapter } from '../../../src-enclave/workflows/runs/open-adapter.ts';
import { storedAdapterHash } from '../../../src-enclave/workflows/runs/provenance/read-lineage.ts';
import { modelCard, withPeftFiles } from '../../../src-enclave/workflows/runs/release/model-card.ts';
import { defineModel } from '../../../src-enclave/workflows/runs/run-model.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const clinical = openCheckpoint(embeddedModels()['minilm-clinical']);
const notes = openCheckpoint(embeddedModels()['minilm-notes']);
afterAll(() => {
  clinical.close();
  notes.close();
});

async function saved(
  flags: Record<string, string | boolean> = {},
  task: 'classification' | 'spans' = 'classification',
  encoder = clinical,
) {
  const options = parseTrainOptions(flags, { cores: 1, storeRoot: '' });
  const definition = defineModel(encoder, options, { task, classes: 2, frozenLayers: options.frozenLayers ?? 0 });
  const flat = Float32Array.from({ length: definition.layout.length }, (_, at) => Math.sin(at) / 10);
  const [folder, parameters] = [temporaryFolder(), splitParameters(definition.layout, flat)];
  await saveAdapter(folder, {
    definition,
    parameters,
    prefixTable: null,
    baseModel: encoder.name,
    sidecar: {
      schema: 1,
      task,
      adapter: options.adapter,
      pooling: task === 'spans' ? 'tokens' : 'mean',
      labels: ['a', 'b'],
      maxTokens: 64,
      baseModelSha256: encoder.sha256(),
    },
  });
  return { folder, parameters, kind: options.adapter };
}

async function opened(adapter: string, model: string | null = null) {
  const loaded = await openAdapter({ adapter, model, weights: 'stored', storeRoot: temporaryFolder() });
  onTestFinished(() => loaded.checkpoint.close());
  return loaded;
}

function changeSidecar(folder: string, changes: object): void {
  const file = join(folder, 'cloister.json');
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), ...changes }));
}

it.each([
  [{ adapter: 'head' }, 'classification'],
  [{ rank: '3', alpha: '7', rslora: true, biases: true, frozenLayers: '4' }, 'classification'],
  [{ rank: '1', targets: 'q,embeddings' }, 'spans'],
] as const)('saves %j for minilm-med and recovers the trained tensors', async (flags, task) => {
  const { folder, parameters, kind } = await saved(flags, task);
  const own = await opened(folder);
  expect([own.checkpoint.name, own.sidecar?.adapter]).toEqual(['minilm-clinical', kind]);
  expect(adapterHash(own.parameters)).toBe(adapterHash(parameters));
  expect(storedAdapterHash(folder)).toBe(adapterHash(parameters));

  changeSidecar(folder, { folded: undefined });
  const plain = await opened(folder);
  expect([plain.checkpoint.name, plain.sidecar?.adapter]).toEqual(['minilm-med', 'lora']);
  const [expected = [], found = []] = [own, plain].map((model) =>
    mergedWeights(model)
      .filter(({ name }) => /\.[05]\.attention\.self\.(query|key)/.test(name))
      .flatMap(({ read }) => Array.from(read())),
  );
  expect(found).toHaveLength(4 * 384 * 385);
  expect(found.reduce((max, value, at) => Math.max(max, Math.abs(value - (expected[at] ?? 0))), 0)).toBeLessThan(1e-6);
});

it('accepts minilm-med, by name or path, as the base model of a folded adapter', async () => {
  const { folder } = await saved();
  expect((await opened(folder, embeddedModels()['minilm-med'])).checkpoint.name).toBe('minilm-clinical');
  expect(await withEarlierFlags({ from: folder, model: 'minilm-med' }, temporaryFolder())).toMatchObject({
    model: 'minilm-clinical',
    rank: '8',
    alpha: '16',
  });
});

it('loads a folded adapter on its own encoder, whichever built-in one a script names', async () => {
  const { folder, parameters } = await saved({}, 'classification', notes);
  for (const model of [null, 'minilm-med', 'minilm-clinical']) {
    const own = await opened(folder, model);
    expect([own.checkpoint.name, adapterHash(own.parameters)]).toEqual(['minilm-notes', adapterHash(parameters)]);
  }
});

it('keeps the changes that another program made to the distillation', async () => {
  const { folder } = await saved();
  const file = join(folder, 'adapter_model.safetensors');
  const [tensors, name] = [
    floatTensors(readSafetensorsFile(file)),
    'base_model.model.encoder.layer.0.output.dense.lora_B.weight',
  ];
  tensors.get(name)?.values.fill(7);
  await writeSafetensorsFile(file, tensors);
  const { checkpoint, parameters } = await opened(folder);
  expect([checkpoint.name, parameters.get(name)?.values[0]]).toEqual(['minilm-med', 7]);
  rmSync(join(folder, 'adapter_config.json'));
  await expect(opened(folder)).rejects.toMatchObject({ code: 'adapter-invalid' });
});

it('names minilm-clinical as the base model of DoRA', async () => {
  const { folder } = await saved({ dora: true });
  expect((await opened(folder)).fields['base_model_name_or_path']).toBe('minilm-clinical');
  await expect(opened(folder, 'minilm-med')).rejects.toMatchObject({ code: 'adapter-mismatch' });
});

it('reads schema 2 and asks for a newer Cloister for schema 4', async () => {
  const { folder } = await saved();
  changeSidecar(folder, { schema: 2 });
  expect(readSidecar(folder)?.schema).toBe(2);
  changeSidecar(folder, { schema: 5, labels: undefined });
  expect(() => readSidecar(folder)).toThrow(/needs a newer version of Cloister/);
});

it.each([
  ['lora', 'minilm-med'],
  ['prompt', 'minilm-clinical'],
])('gives the card of a %s adapter the base model %s', async (adapter, base) => {
  const sidecar = readSidecar((await saved({ adapter })).folder);
  const content = { title: 'Adapter', baseModel: clinical.name, tags: [], introduction: [], sections: [] };
  const card = modelCard(withPeftFiles(content, { sidecar, filesWithoutNoise: [] }), { adapter: null });
  expect(card).toContain(`base_model: "${base}"`);
});
