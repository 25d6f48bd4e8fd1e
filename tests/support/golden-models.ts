// The golden checkpoints and their inputs, for the model and PEFT suites.

import type { ModelConfig } from '../../src-enclave/ml/model/config.ts';
import { ModelDefinition } from '../../src-enclave/ml/model/model-definition.ts';
import { supportedModelTypes } from '../../src-enclave/ml/model/parse-config.ts';
import { openCheckpoint, type Checkpoint } from '../../src-enclave/ml/model/checkpoint.ts';
import type { Executor, Program, RunOutputs } from '../../src-enclave/ml/engine/executor.ts';
import { OnnxExecutor } from '../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import { TfjsExecutor } from '../../src-enclave/ml/engine/tfjs/tfjs-executor.ts';
import { ReferenceExecutor } from '../../src-enclave/ml/engine/reference/reference-executor.ts';
import { weightSource } from '../../src-enclave/ml/model/weights/weight-source.ts';
import {
  floatTensor,
  readSafetensorsFile,
  type SafetensorsFile,
} from '../../src-enclave/ml/model/weights/safetensors-file.ts';
import { integerTensor } from './integer-tensor.ts';
import { goldenJson, goldenNames, goldenPath } from './golden.ts';

export const builtFamilies = supportedModelTypes;

export const executorKinds = ['onnx', 'tfjs', 'reference'] as const;
export type ExecutorKind = (typeof executorKinds)[number];

function newExecutor(kind: ExecutorKind, checkpoint: Checkpoint): Executor {
  const source = weightSource(checkpoint.weights);
  switch (kind) {
    case 'onnx':
      return new OnnxExecutor(source, { threads: 1 });
    case 'tfjs':
      return new TfjsExecutor(source, { threads: 1 });
    case 'reference':
      return new ReferenceExecutor(source);
  }
}

/** What was given back last, of each kind: its thread took longer to start than most tests last. */
const resting = new Map<ExecutorKind, { readonly checkpoint: Checkpoint; readonly executor: Executor }>();

/** `dispose` gives it back, for the next test on the same checkpoint. */
export function makeExecutor(kind: ExecutorKind, checkpoint: Checkpoint): Executor {
  const last = resting.get(kind);
  resting.delete(kind);
  const isFitting = last?.checkpoint === checkpoint;
  if (!isFitting) void last?.executor.dispose();
  const executor = isFitting ? last.executor : newExecutor(kind, checkpoint);
  let isLent = true;
  return {
    name: executor.name,
    compile: async (program) => await executor.compile(program),
    dispose: async () => {
      if (!isLent) return;
      isLent = false;
      const other = resting.get(kind);
      resting.set(kind, { checkpoint, executor });
      await other?.executor.dispose();
    },
  };
}

export type Field = Readonly<Record<string, unknown>>;

export function isRecord(value: unknown): value is Field {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function record(value: unknown): Field {
  if (!isRecord(value)) throw new TypeError('expected an object');
  return value;
}

export function numberOf(value: unknown): number {
  if (typeof value !== 'number') throw new TypeError('expected a number');
  return value;
}

/** Golden model folders, with the family each belongs to. */
export function goldenModels(): readonly { readonly name: string; readonly modelType: string }[] {
  return goldenNames('models').map((name) => ({
    name,
    modelType: String(record(goldenJson('models', name, 'config.json'))['model_type']),
  }));
}

const opened = new Map<string, Checkpoint>();

/** The same one each time; it stays open for the tests that follow. */
export function openGolden(name: string): Checkpoint {
  const checkpoint = opened.get(name) ?? { ...openCheckpoint(goldenPath('models', name)), close: () => undefined };
  opened.set(name, checkpoint);
  return checkpoint;
}

/** Inputs of a model; the sharded one uses those of the model it was cut from. */
export function goldenIo(name: string): SafetensorsFile {
  const own = goldenNames('models', name).includes('io.safetensors');
  return readSafetensorsFile(goldenPath('models', own ? name : name.replace(/_sharded$/, ''), 'io.safetensors'));
}

export type Texts = {
  readonly batch: number;
  readonly tokens: number;
  readonly ids: Int32Array;
  readonly mask: Int32Array;
  readonly typeIds: Int32Array;
};

/** Token ids and masks from io.safetensors; `side` '' or `left_`. */
export function goldenTexts(io: SafetensorsFile, side: '' | 'left_' = ''): Texts {
  const ids = integerTensor(io, `${side}input_ids`);
  const [batch = 0, tokens = 0] = ids.shape;
  const typeIds = io.tensors.has('token_type_ids')
    ? integerTensor(io, 'token_type_ids').values
    : new Int32Array(batch * tokens);
  return { batch, tokens, ids: ids.values, mask: integerTensor(io, `${side}attention_mask`).values, typeIds };
}

export function defaultPositions(texts: Pick<Texts, 'batch' | 'tokens'>, virtualTokens = 0): Int32Array {
  return Int32Array.from({ length: texts.batch * texts.tokens }, (_, i) => virtualTokens + (i % texts.tokens));
}

export async function runOnce(
  executor: Executor,
  program: Program,
  inputs: Readonly<Record<string, Float32Array | Int32Array>>,
  parameters: Float32Array = new Float32Array(program.layout.length),
): Promise<RunOutputs> {
  const compiled = await executor.compile(program);
  try {
    const result = await compiled.run({
      inputs: new Map(Object.entries(inputs)),
      parameters,
      dropout: { seed: 0, step: 0 },
    });
    return { outputs: result.outputs, gradients: result.gradients.slice() };
  } finally {
    await compiled.dispose();
  }
}

/** Largest difference over the rows whose mask is 1 (all rows without a mask). */
export function largestDifference(actual: Float32Array | undefined, expected: Float32Array, mask?: Int32Array): number {
  if (actual?.length !== expected.length) throw new RangeError(`${actual?.length} values, expected ${expected.length}`);
  const width = mask ? expected.length / mask.length : expected.length;
  let largest = 0;
  for (const [index, value] of expected.entries()) {
    if (mask && mask[Math.floor(index / width)] !== 1) continue;
    const difference = Math.abs((actual[index] ?? Number.NaN) - value);
    if (!(difference <= largest)) largest = difference;
  }
  return largest;
}

export function labelledRows(labels: Int32Array, texts: Texts, shift: 0 | 1): { rows: Int32Array; labels: Int32Array } {
  const rows: number[] = [];
  const kept: number[] = [];
  for (const [index, label] of labels.entries()) {
    if (label === -100 || (index % texts.tokens) - shift < 0) continue;
    rows.push(index - shift);
    kept.push(label);
  }
  return { rows: Int32Array.from(rows), labels: Int32Array.from(kept) };
}

export function meanWeights(count: number): Float32Array {
  return new Float32Array(count).fill(1 / count);
}

export function floats(file: SafetensorsFile, name: string): Float32Array {
  return floatTensor(file, name).values;
}

/** The base model as a language model: an adapter that adds nothing. */
export function bareLanguageModel(config: ModelConfig): ModelDefinition {
  const patterns = { rankPattern: {}, alphaPattern: {}, layersToTransform: null };
  const nothing = {
    kind: 'lora',
    rank: 1,
    alpha: 0,
    dropout: 0,
    isRankStabilized: false,
    targets: 'all-linear',
  } as const;
  return new ModelDefinition(config, { ...nothing, ...patterns }, { kind: 'languageModel' });
}
