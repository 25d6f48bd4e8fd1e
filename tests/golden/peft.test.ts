// Every adapter case of the golden set against PEFT: logits, loss, all gradients, five AdamW steps, merged weights and
// the files themselves.

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import type { NamedTensor, NamedTensors } from '../../src-enclave/common/base/named-tensors.ts';
import { joinParameters, sharedFloats, splitParameters } from '../../src-enclave/ml/engine/parameter-layout.ts';
import { loadAdapter, saveAdapter } from '../../src-enclave/ml/model/adapters/adapter-files.ts';
import { mergedWeights } from '../../src-enclave/workflows/export/merged-weights.ts';
import { isEncoder } from '../../src-enclave/ml/model/config.ts';
import { ModelDefinition } from '../../src-enclave/ml/model/model-definition.ts';
import { floatTensor, readSafetensorsFile } from '../../src-enclave/ml/model/weights/safetensors-file.ts';
import { integerTensor } from '../support/integer-tensor.ts';
import { initAdamW, updateAdamW } from '../../src-enclave/ml/training/optimizer/adamw.ts';
import { goldenJson, goldenNames, goldenPath } from '../support/golden.ts';
import {
  builtFamilies,
  defaultPositions,
  executorKinds,
  floats,
  goldenIo,
  goldenModels,
  goldenTexts,
  labelledRows,
  largestDifference,
  makeExecutor,
  meanWeights,
  openGolden,
  record,
  runOnce,
} from '../support/golden-models.ts';

const caseSchema = z.object({
  kind: z.enum(['lm', 'seqcls']),
  loss: z.number(),
  losses: z.array(z.number()),
  loss_after_5: z.number(),
  optimizer: z.object({
    lr: z.number(),
    betas: z.tuple([z.number(), z.number()]),
    eps: z.number(),
    weight_decay: z.number(),
  }),
  trainable: z.record(z.string(), z.array(z.number())),
  adapter_keys: z.array(z.string()),
});

const builtKinds = new Set([
  'lora_qv',
  'lora_all',
  'rslora',
  'seqcls_lora',
  'seqcls_ia3',
  'prefix',
  'prefix_proj',
  'prefix_seqcls',
  'prefix_proj_seqcls',
  'lora_patterns',
  'lora_bias_only',
  'lora_embed',
  'dora',
  'prompt',
  'prompt_seqcls',
]);
const modelTypes = new Map(goldenModels().map(({ name, modelType }) => [name, modelType]));
const all = goldenNames('peft').flatMap((model) =>
  goldenNames('peft', model)
    // It has trained modules of the base: peft-modules.test.ts.
    .filter((name) => name !== 'seqcls_modules')
    .map((name) => ({ model, name })),
);
const isBuilt = ({ model, name }: { model: string; name: string }): boolean =>
  builtFamilies.includes(modelTypes.get(model) ?? '') && builtKinds.has(name);

describe.each(all.filter((item) => !isBuilt(item)))('$model/$name', ({ model, name }) => {
  const why = builtKinds.has(name) ? `family ${modelTypes.get(model)}` : `adapter kind ${name}`;
  it('is covered', () => expect.fail(`${why} is not built yet`));
});

it('there are golden adapters to check', () => {
  expect(all.filter(isBuilt).length).toBeGreaterThan(0);
});

const scratch = mkdtempSync(join(tmpdir(), 'cloister-peft-'));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

function lastRealRows(ids: Int32Array, batch: number, tokens: number, padTokenId: number): Int32Array {
  return Int32Array.from({ length: batch }, (_, row) => {
    let position = tokens - 1;
    while (position > 0 && ids[row * tokens + position] === padTokenId) position--;
    return row * tokens + position;
  });
}

describe.each(all.filter(isBuilt))('$model/$name', ({ model, name }) => {
  const folder = goldenPath('peft', model, name);
  const golden = caseSchema.parse(goldenJson('peft', model, name, 'case.json'));
  const checkpoint = openGolden(model);
  const loaded = loadAdapter(folder, checkpoint.config);
  const isProjected = name.startsWith('prefix_proj');
  const trainable = goldenNames('peft', model, name).includes('trainable.safetensors')
    ? readSafetensorsFile(join(folder, 'trainable.safetensors'))
    : null;
  // Training goes on from what was trained, which for a projection is not what the adapter file holds.
  const definition = isProjected
    ? new ModelDefinition(
        checkpoint.config,
        {
          kind: 'prefix',
          virtualTokens: loaded.definition.virtualTokens,
          projectionSize: Number(loaded.fields['encoder_hidden_size']),
        },
        loaded.definition.head,
      )
    : loaded.definition;
  const parameters: NamedTensors = trainable
    ? new Map([...trainable.tensors.keys()].map((key) => [key, floatTensor(trainable, key)]))
    : loaded.parameters;
  const flat = sharedFloats(definition.layout.length);
  joinParameters(definition.layout, parameters, flat);

  const io = goldenIo(model);
  const texts = goldenTexts(io);
  const inputs = {
    ids: texts.ids,
    mask: texts.mask,
    typeIds: texts.typeIds,
    positions: defaultPositions(texts, definition.virtualTokens),
    lastRows: lastRealRows(texts.ids, texts.batch, texts.tokens, checkpoint.config.padTokenId ?? 0),
  };
  const isClassification = golden.kind === 'seqcls';
  const targets = isClassification
    ? { labels: integerTensor(io, 'class_labels').values }
    : labelledRows(integerTensor(io, 'labels').values, texts, isEncoder(checkpoint.config) ? 0 : 1);
  const trainInputs = { ...inputs, ...targets, rowWeights: meanWeights(targets.labels.length) };
  const bucket = { batch: texts.batch, tokens: texts.tokens, labelled: targets.labels.length };
  // The logits of prompt tuning have the virtual tokens among them.
  const inText = definition.adapterConfig.kind === 'prompt' ? definition.virtualTokens : 0;
  const width = texts.tokens + inText;
  const wholeMask = Int32Array.from({ length: texts.batch * width }, (_, i) =>
    i % width < inText ? 1 : (texts.mask[Math.floor(i / width) * texts.tokens + (i % width) - inText] ?? 0),
  );
  const rowMask = isClassification ? undefined : wholeMask;

  it('trains exactly the tensors PEFT trains', () => {
    expect(definition.parameters.map((parameter) => parameter.name).toSorted()).toEqual(
      Object.keys(golden.trainable).toSorted(),
    );
    for (const parameter of definition.parameters) expect(parameter.shape).toEqual(golden.trainable[parameter.name]);
  });

  it.each(executorKinds)('gives PEFT’s loss and gradients on %s', async (kind) => {
    const executor = makeExecutor(kind, checkpoint);
    const result = await runOnce(executor, definition.program(bucket, 'train'), trainInputs, flat);
    expect(Math.abs((result.outputs.get('loss')?.[0] ?? Number.NaN) - golden.loss)).toBeLessThan(1e-5);
    const gradients = readSafetensorsFile(join(folder, 'grads.safetensors'));
    const actual = splitParameters(definition.layout, result.gradients);
    const scale = Math.max(
      ...[...gradients.tensors.keys()].map((key) =>
        floats(gradients, key).reduce((m, x) => Math.max(m, Math.abs(x)), 0),
      ),
    );
    expect([...actual.keys()].toSorted()).toEqual([...gradients.tensors.keys()].toSorted());
    for (const [key, { values }] of actual)
      expect(largestDifference(values, floats(gradients, key)) / scale, key).toBeLessThan(1e-4);
    await executor.dispose();
  });

  it('gives PEFT’s logits from the saved file, and takes five AdamW steps as torch does', async () => {
    const executor = makeExecutor('onnx', checkpoint);
    const out = readSafetensorsFile(join(folder, 'out.safetensors'));
    const savedFlat = sharedFloats(loaded.definition.layout.length);
    joinParameters(loaded.definition.layout, loaded.parameters, savedFlat);
    const fromFile = await runOnce(executor, loaded.definition.inspection(bucket), inputs, savedFlat);
    expect(largestDifference(fromFile.outputs.get('logits'), floats(out, 'logits'), rowMask)).toBeLessThan(1e-4);

    const values = sharedFloats(flat.length);
    values.set(flat);
    const step = await executor.compile(definition.program(bucket, 'train'));
    const state = initAdamW(values.length);
    const { lr, betas, eps, weight_decay: weightDecay } = golden.optimizer;
    expect({ betas, eps }).toEqual({ betas: [0.9, 0.999], eps: 1e-8 });
    const losses: number[] = [];
    const runStep = async (): Promise<Float32Array> => {
      const { outputs, gradients } = await step.run({
        inputs: new Map(Object.entries(trainInputs)),
        parameters: values,
        dropout: { seed: 0, step: 0 },
      });
      losses.push(outputs.get('loss')?.[0] ?? Number.NaN);
      return gradients;
    };
    for (let i = 0; i < 5; i++) {
      updateAdamW(state, values, await runStep(), {
        segments: [{ start: 0, end: values.length, learningRate: lr }],
        weightDecay,
      });
    }
    await runStep();
    for (const [index, loss] of [...golden.losses, golden.loss_after_5].entries())
      expect(Math.abs((losses[index] ?? Number.NaN) - loss), `loss ${index}`).toBeLessThan(1e-4);

    const after = await runOnce(executor, definition.inspection(bucket), inputs, values);
    expect(largestDifference(after.outputs.get('logits'), floats(out, 'logits_after_5'), rowMask)).toBeLessThan(1e-3);
    const afterFile = readSafetensorsFile(
      join(folder, trainable ? 'trainable_after5.safetensors' : 'adapter_after5.safetensors'),
    );
    let differing = 0;
    for (const [key, tensor] of splitParameters(definition.layout, values)) {
      const expected = floats(afterFile, key);
      expect(largestDifference(tensor.values, expected), key).toBeLessThan(lr * 10);
      differing += expected.filter(
        (value, index) => Math.abs(value - (tensor.values[index] ?? Number.NaN)) > 1e-4,
      ).length;
    }
    expect(differing / values.length).toBeLessThan(0.005);
    await executor.dispose();
  });

  it.runIf(definition.adapterConfig.kind === 'lora')('merges as merge_and_unload does', () => {
    const tensors = mergedWeights({ definition, parameters, checkpoint });
    const merged = new Map(tensors.map((own) => [own.name, { shape: own.shape, values: own.read() }]));
    const expected = readSafetensorsFile(join(folder, 'merged.safetensors'));
    // A tied output is the table of embeddings.
    const tiedTo = (key: string): string =>
      key === 'lm_head.weight' && !checkpoint.weights.tensors.has(key) ? checkpoint.config.embeddingName : key;
    // GPT-2 stores [in, out] what is [out, in] here.
    const asStored = (tensor: NamedTensor | undefined): NamedTensor | undefined => {
      const [rows = 0, columns = 0] = tensor?.shape ?? [];
      if (checkpoint.config.architecture !== 'gpt2' || tensor?.shape.length !== 2) return tensor;
      const values = tensor.values.map((_, i) => tensor.values[(i % rows) * columns + Math.floor(i / rows)] ?? 0);
      return { shape: [columns, rows], values };
    };
    for (const [key, tensor] of expected.tensors) {
      const mine = parameters.get(`base_model.model.${key}`) ?? asStored(merged.get(tiedTo(key)));
      expect(tensor.shape, key).toEqual(mine?.shape);
      expect(largestDifference(mine?.values, floats(expected, key)), key).toBeLessThan(1e-6);
    }
  });

  it('saves what it loaded, tensor file byte for byte and every field of the configuration', async () => {
    const target = join(scratch, model, name);
    const table =
      loaded.definition.adapterConfig.kind === 'prefix'
        ? expectDefined(loaded.parameters.get('prompt_encoder.embedding.weight'), 'prefix').values
        : null;
    await saveAdapter(target, { ...loaded, prefixTable: table, baseModel: `models/${model}` });
    expect(
      readFileSync(join(target, 'adapter_model.safetensors')).equals(
        readFileSync(join(folder, 'adapter_model.safetensors')),
      ),
    ).toBe(true);
    const saved = record(JSON.parse(readFileSync(join(target, 'adapter_config.json'), 'utf8')));
    const theirs = record(goldenJson('peft', model, name, 'adapter_config.json'));
    // PEFT 0.18 knows fewer fields, and does not sort its targets.
    const isOld = String(theirs['peft_version']).startsWith('0.18');
    const known = Object.entries(saved).filter(([field, value]) => !isOld || field in theirs || value !== null);
    const sorted = isOld ? { target_modules: z.array(z.string()).parse(theirs['target_modules']).toSorted() } : {};
    expect(Object.fromEntries(known)).toEqual({ ...theirs, ...sorted });
  });

  it.runIf(isProjected)('stores the projection’s output as PEFT does', async () => {
    const executor = makeExecutor('onnx', checkpoint);
    const result = await runOnce(executor, expectDefined(definition.prefixProgram(), 'prefix'), {}, flat);
    const file = readSafetensorsFile(join(folder, 'adapter_model.safetensors'));
    expect(largestDifference(result.outputs.get('table'), floats(file, 'prompt_embeddings'))).toBeLessThan(1e-5);
    await executor.dispose();
  });
});
