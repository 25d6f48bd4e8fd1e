import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { NamedTensors } from '../../../../src-enclave/common/base/named-tensors.ts';
import { createRandom } from '../../../../src-enclave/common/base/random.ts';
import { initialValues } from '../../../../src-enclave/ml/model/adapters/adapter.ts';
import {
  loadAdapter,
  readSidecar,
  saveAdapter,
  type AdapterSidecar,
} from '../../../../src-enclave/ml/model/adapters/adapter-files.ts';
import type { LoraConfig } from '../../../../src-enclave/ml/model/adapters/lora.ts';
import {
  ModelDefinition,
  type AdapterConfig,
  type HeadConfig,
} from '../../../../src-enclave/ml/model/model-definition.ts';
import { parseModelConfig } from '../../../../src-enclave/ml/model/parse-config.ts';
import {
  floatTensors,
  readSafetensorsFile,
  writeSafetensorsFile,
} from '../../../../src-enclave/ml/model/weights/safetensors-file.ts';
import { goldenJson, goldenPath } from '../../../support/golden.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const configOf = (model: string) => parseModelConfig(goldenJson('models', model, 'config.json'), 'config.json');
const bert = configOf('bert');
const llama = configOf('llama_tied');

const lora: LoraConfig = {
  kind: 'lora',
  rank: 2,
  alpha: 6,
  dropout: 0.1,
  isRankStabilized: true,
  targets: ['query', 'value'],
  rankPattern: { query: 3 },
  alphaPattern: { value: 5 },
  layersToTransform: [1],
};
const prefix: AdapterConfig = { kind: 'prefix', virtualTokens: 4, projectionSize: null };
const mean: HeadConfig = { kind: 'classification', pooling: 'mean', classes: 2, module: 'classifier', dropout: 0 };
const sidecar: AdapterSidecar = {
  schema: 1,
  task: 'pair',
  adapter: 'lora',
  pooling: 'mean',
  labels: ['no', 'yes'],
  maxTokens: 64,
  baseModelSha256: 'ab'.repeat(32),
};

function drawn(definition: ModelDefinition): NamedTensors {
  return new Map(
    definition.parameters.map((parameter) => [
      parameter.name,
      {
        shape: parameter.shape,
        values: initialValues(
          { ...parameter, init: { kind: 'normal', deviation: 1 } },
          createRandom(1, parameter.name),
        ),
      },
    ]),
  );
}

async function saved(adapter: AdapterConfig, head: HeadConfig, card: AdapterSidecar | null, config = bert) {
  const folder = temporaryFolder();
  const definition = new ModelDefinition(config, adapter, head);
  const parameters = drawn(definition);
  const prefixTable = parameters.get('prompt_encoder.embedding.weight')?.values ?? null;
  await saveAdapter(folder, { definition, parameters, prefixTable, baseModel: 'tiny', sidecar: card });
  return { folder, definition, parameters };
}

describe('saveAdapter and loadAdapter', () => {
  it.each<[string, AdapterConfig, HeadConfig, AdapterSidecar | null, typeof bert]>([
    ['LoRA over the mean', lora, mean, sidecar, bert],
    ['a prefix over the mean', prefix, mean, { ...sidecar, adapter: 'prefix' }, bert],
    ['a head alone', { kind: 'head' }, mean, { ...sidecar, adapter: 'head' }, bert],
    ['LoRA with a pooler, as PEFT has it', lora, { ...mean, pooling: 'pooler' }, null, bert],
    [
      'LoRA of a decoder’s last token',
      { ...lora, targets: 'all-linear', rankPattern: {} },
      { ...mean, pooling: 'last', module: 'score' },
      { ...sidecar, pooling: 'last' },
      llama,
    ],
    [
      'a prefix for generation',
      prefix,
      { kind: 'languageModel' },
      { ...sidecar, task: 'generation', adapter: 'prefix', pooling: null, labels: [] },
      llama,
    ],
  ])('round-trip %s unchanged', async (_, adapter, head, card, config) => {
    const { folder, definition, parameters } = await saved(adapter, head, card, config);
    const loaded = loadAdapter(folder, config);
    expect(loaded.definition.adapterConfig).toEqual(adapter);
    expect(loaded.definition.head).toEqual(head);
    expect(loaded.definition.layout.entries.toSorted((a, b) => (a.name < b.name ? -1 : 1))).toEqual(
      definition.layout.entries.toSorted((a, b) => (a.name < b.name ? -1 : 1)),
    );
    expect(loaded.parameters).toEqual(parameters);
    expect(loaded.sidecar).toEqual(adapter.kind === 'head' ? { ...card, baseModel: 'tiny' } : card);
    expect(readdirSync(folder).toSorted()).toEqual(
      ['adapter_config.json', 'adapter_model.safetensors', ...(card ? ['cloister.json'] : [])].toSorted(),
    );
  });

  it('store exactly the keys that the format names', async () => {
    const keys = async (adapter: AdapterConfig): Promise<string[]> => {
      const { folder } = await saved(adapter, mean, sidecar);
      return [...readSafetensorsFile(join(folder, 'adapter_model.safetensors')).tensors.keys()].toSorted();
    };
    const self = 'base_model.model.encoder.layer.1.attention.self';
    const head = ['base_model.model.classifier.bias', 'base_model.model.classifier.weight'];
    expect(await keys(lora)).toEqual([
      ...head,
      `${self}.query.lora_A.weight`,
      `${self}.query.lora_B.weight`,
      `${self}.value.lora_A.weight`,
      `${self}.value.lora_B.weight`,
    ]);
    expect(await keys(prefix)).toEqual([
      'base_model.classifier.bias',
      'base_model.classifier.weight',
      'prompt_embeddings',
    ]);
    const placeholder = 'base_model.model.encoder.layer.0.attention.self.query';
    expect(await keys({ kind: 'head' })).toEqual([
      ...head,
      `${placeholder}.lora_A.weight`,
      `${placeholder}.lora_B.weight`,
    ]);
  });

  it('read a head as LoRA if another program has trained its placeholder', async () => {
    const { folder } = await saved({ kind: 'head' }, mean, { ...sidecar, adapter: 'head' });
    const file = join(folder, 'adapter_model.safetensors');
    const tensors = floatTensors(readSafetensorsFile(file));
    for (const { values } of tensors.values()) values.fill(0.5);
    await writeSafetensorsFile(file, tensors, { format: 'pt' });
    expect(loadAdapter(folder, bert).definition.adapterConfig).toMatchObject({ kind: 'lora', rank: 1 });
  });
});

describe('loadAdapter', () => {
  const write = (folder: string, file: string, value: unknown): void =>
    writeFileSync(join(folder, file), typeof value === 'string' ? value : JSON.stringify(value));
  const refusal = (code: string) => expect.objectContaining({ name: 'Failure', code });

  it('refuses the adapter of another base model', async () => {
    const { folder } = await saved(lora, mean, sidecar);
    expect(() => loadAdapter(folder, llama)).toThrow(refusal('adapter-mismatch'));
    expect(() => loadAdapter(folder, { ...bert, hiddenSize: 96 })).toThrow(refusal('adapter-mismatch'));
    expect(() => loadAdapter(folder, { ...bert, layers: 1 })).toThrow(refusal('adapter-mismatch'));
    const prefixed = await saved(prefix, mean, { ...sidecar, adapter: 'prefix' });
    expect(() => loadAdapter(prefixed.folder, { ...bert, layers: 3 })).toThrow(refusal('adapter-mismatch'));
    expect(() => loadAdapter(goldenPath('peft', 'llama_tied', 'lora_qv'), configOf('llama_gqa_untied'))).toThrow(
      refusal('adapter-mismatch'),
    );
  });

  it('requires exactly the tensors of the configuration', async () => {
    const { folder, parameters } = await saved(lora, mean, sidecar);
    const file = join(folder, 'adapter_model.safetensors');
    const [first, ...rest] = [...parameters];
    if (!first) throw new TypeError('no tensors');
    await writeSafetensorsFile(file, new Map(rest));
    expect(() => loadAdapter(folder, bert)).toThrow(/1 tensors are missing, 0 are unknown/);
    await writeSafetensorsFile(file, new Map([...parameters, ['base_model.model.more', first[1]]]));
    expect(() => loadAdapter(folder, bert)).toThrow(/0 tensors are missing, 1 are unknown/);
    await writeSafetensorsFile(
      file,
      new Map([...rest, [first[0], { ...first[1], shape: first[1].shape.toReversed() }]]),
    );
    expect(() => loadAdapter(folder, bert)).toThrow(/1 have a different shape/);
  });

  it('refuses a classifier that is missing or does not match its labels', async () => {
    const { folder, parameters, definition } = await saved(lora, mean, sidecar);
    write(folder, 'cloister.json', { ...sidecar, labels: ['a', 'b', 'c'] });
    expect(() => loadAdapter(folder, bert)).toThrow(refusal('adapter-invalid'));
    write(folder, 'cloister.json', sidecar);
    const file = join(folder, 'adapter_model.safetensors');
    await writeSafetensorsFile(
      file,
      new Map([...parameters].filter(([name]) => !definition.headParameterNames.has(name))),
    );
    expect(() => loadAdapter(folder, bert)).toThrow(refusal('adapter-invalid'));
  });

  it('refuses a pooling that the base model does not have', async () => {
    const { folder } = await saved(lora, mean, sidecar);
    write(folder, 'cloister.json', { ...sidecar, pooling: 'last' });
    expect(() => loadAdapter(folder, bert)).toThrow(refusal('adapter-mismatch'));
    const decoder = await saved(
      { kind: 'head' },
      { ...mean, pooling: 'last', module: 'score' },
      { ...sidecar, adapter: 'head', pooling: 'pooler' },
      llama,
    );
    expect(() => loadAdapter(decoder.folder, llama)).toThrow(refusal('adapter-mismatch'));
  });

  it.each(['adapter_config.json', 'cloister.json'])('refuses a damaged or oversized %s', async (file) => {
    const { folder } = await saved(lora, mean, sidecar);
    for (const content of ['', '{', '[]', 'null x', '{"schema": 2}', `"${'x'.repeat(17_000_000)}"`]) {
      write(folder, file, content);
      expect(() => loadAdapter(folder, bert)).toThrow(refusal('adapter-invalid'));
    }
  });

  it('refuses a rank that does not match the tensors, and an absurdly large one', async () => {
    const { folder } = await saved(lora, mean, sidecar);
    const config = JSON.parse(JSON.stringify(loadAdapter(folder, bert).fields));
    write(folder, 'adapter_config.json', { ...config, r: 4096, rank_pattern: {} });
    expect(() => loadAdapter(folder, bert)).toThrow(refusal('adapter-mismatch'));
    write(folder, 'adapter_config.json', { ...config, r: 1e9 });
    expect(() => loadAdapter(folder, bert)).toThrow(refusal('adapter-invalid'));
  });

  it('says which file is missing', async () => {
    const { folder } = await saved(lora, mean, sidecar);
    rmSync(join(folder, 'adapter_config.json'));
    expect(() => loadAdapter(folder, bert)).toThrow(/no adapter_config\.json/);
    rmSync(join(folder, 'adapter_model.safetensors'));
    expect(() => loadAdapter(folder, bert)).toThrow(/no adapter_model\.safetensors/);
    expect(() => loadAdapter(join(folder, 'nowhere'), bert)).toThrow(refusal('adapter-invalid'));
  });
});

describe('the schema of cloister.json', () => {
  it.each<[Partial<AdapterSidecar>, number]>([
    [{ whole: true }, 1],
    [{ truncation: 'middle' }, 3],
    [{ patientLevel: true }, 3],
    [{ statements: 'separate', window: 32 }, 3],
    [{ question: 'Did the patient fall?', window: 32 }, 3],
  ])('with %j is %i', async (settings, schema) => {
    const { folder } = await saved(lora, mean, { ...sidecar, ...settings });
    expect(readSidecar(folder)).toEqual({ ...sidecar, ...settings, schema });
  });

  function readWith(settings: object) {
    const folder = temporaryFolder();
    writeFileSync(join(folder, 'cloister.json'), JSON.stringify({ ...sidecar, ...settings }));
    return readSidecar(folder);
  }

  it('is accepted when it is too low for a setting, as release 0.4.0 wrote it', () => {
    expect(readWith({ truncation: 'middle' })).toMatchObject({ schema: 1, truncation: 'middle' });
  });

  it('admits no unknown setting or value', () => {
    expect(() => readWith({ beams: 4 })).toThrow(/unknown setting “beams”.*Update Cloister/);
    for (const value of [{ truncation: 'start' }, { decoding: 'viterbi' }])
      expect(() => readWith(value)).toThrow('does not have the expected fields');
  });
});
