// Opens a model on disk, which is either a folder (config.json, safetensors, tokenizer.json) or one GGUF file. Opening reads only headers,
// and checks that every tensor of the family exists with the configured shape. Weights and the tokenizer are read on demand.

import { createHash } from 'node:crypto';
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, extname, join, resolve } from 'node:path';

import { expectDefined } from '../../common/base/expect.ts';
import { Failure, orFail } from '../../common/base/failure.ts';
import { elementCount } from '../../common/base/named-tensors.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import { isEncoder, type ModelConfig } from './config.ts';
import { adaptableLinears } from './families/architectures.ts';
import { expectedTensors } from './family-tensors.ts';
import { parseModelConfig } from './parse-config.ts';
import { loadFolderTokenizer, loadGgufTokenizer } from './tokenizer/load.ts';
import type { TextTokenizer } from './tokenizer/text-tokenizer.ts';
import { openByteSource } from './weights/byte-source.ts';
import { openGgufModel } from './weights/gguf-model.ts';
import { openGguf, type GgufFile } from './weights/gguf.ts';
import { withInt4Groups } from './weights/int4-store.ts';
import { withInt8Rows } from './weights/int8-store.ts';
import { withCanonicalNames, type CanonicalStore } from './weights/renamed-store.ts';
import { openSafetensors, weightFilesOf } from './weights/safetensors.ts';
import type { WeightFormat, WeightStore } from './weights/weight-store.ts';
import { withMergedLora } from './weights/merged-store.ts';
import { embeddedModels, readDistillation } from './built-in.ts';
import { distilledModelOf, generalModel, type DistilledModel } from '../../common/options/built-in-models.ts';

const MAX_CONFIG_BYTES = 16_000_000;

export type Checkpoint = {
  /** The GGUF file, or the folder with config.json and the tokenizer. The clinical encoder shares the general encoder's folder. */
  readonly path: string;
  /** The base name of the folder, or of the file without `.gguf`. */
  readonly name: string;
  readonly kind: 'folder' | 'gguf';
  readonly config: ModelConfig;
  /** The weights under their canonical names (see weights/renamed-store.ts). */
  readonly weights: WeightStore;
  /** The prefix that the file's tensor names lack compared with the canonical ones: `bert.`, `model.` or ''. */
  readonly prefix: string;
  /** The display name of the format in which most weights are stored, e.g. `int8 rows`, `Q4_1` or `fp32`. */
  readonly weightFormat: string;
  readonly parameters: number;
  readonly weightFiles: readonly string[];
  /** Returns the SHA-256 of the concatenated weight files. The first call reads them in full. */
  sha256(): string;
  /** @throws Failure tokenizer-invalid if the tokenizer is missing, is damaged or belongs to another model. */
  tokenizer(): TextTokenizer;
  close(): void;
};

/**
 * Opens a model folder or a .gguf file.
 * @throws Failure model-missing, model-corrupt, model-unsupported.
 */
export function openCheckpoint(path: string): Checkpoint {
  if (!existsSync(path)) throw failureFor('model-missing', 'noModelAtPath', { path });
  const absolute = resolve(path);
  const distilled = distilledModelIn(absolute);
  if (distilled) return openDistilled(distilled);
  if (statSync(absolute).isDirectory()) return openFolder(absolute);
  if (extname(absolute).toLowerCase() === '.gguf') return openGgufCheckpoint(absolute);
  throw failureFor('model-missing', 'notAModel', { name: basename(path) });
}

/** Returns the model with every matrix as int8 rows. Matrices that are not already stored that way are quantised when read. */
export function withInt8Weights(checkpoint: Checkpoint): Checkpoint {
  return { ...checkpoint, weights: withInt8Rows(checkpoint.weights), weightFormat: formatLabel('INT8_ROWS') };
}

/** Returns the model with its linear layers in 4-bit groups and all other matrices as int8 rows, quantising where necessary. */
export function withInt4Weights(checkpoint: Checkpoint): Checkpoint {
  const linears = adaptableLinears(checkpoint.config, 'languageModel').map(({ path }) => `${path}.weight`);
  const weights = withInt4Groups(checkpoint.weights, new Set(linears));
  return { ...checkpoint, weights, weightFormat: formatLabel('INT4_GROUPS') };
}

function openFolder(path: string): Checkpoint {
  const config = readConfig(path);
  const store = openSafetensors(path);
  return checked(store, () => {
    const loadTokenizer = (): TextTokenizer =>
      expectSpecialTokens(loadFolderTokenizer(path, config.vocabSize), config, basename(path));
    return makeCheckpoint({
      path,
      kind: 'folder',
      config,
      store,
      weightFiles: weightFilesOf(path),
      loadTokenizer,
    });
  });
}

/** Returns the name of the built-in distilled encoder whose folder this is. Such a folder holds only a LoRA. */
export function distilledModelIn(path: string): DistilledModel | undefined {
  const name = distilledModelOf(path);
  return name && existsSync(path) && realpathSync(path) === realpathSync(embeddedModels()[name]) ? name : undefined;
}

function openDistilled(name: DistilledModel): Checkpoint {
  const { file, updates } = readDistillation(name);
  const base = openFolder(embeddedModels()[generalModel]);
  const byMatrix = new Map([...updates].map(([module, update]) => [`${base.prefix}${module}.weight`, update]));
  const weights = withMergedLora(base.weights, byMatrix);
  const weightFiles = [...base.weightFiles, file];
  let digest: string | null = null;
  const sha256 = (): string => (digest ??= digestOf(weightFiles));
  return { ...base, name, weights, weightFormat: mostUsedFormat(weights), weightFiles, sha256 };
}

function openGgufCheckpoint(path: string): Checkpoint {
  const file = openGguf(path);
  return checked(file, () => {
    const { config, weights } = openGgufModel(file);
    const loadTokenizer = (): TextTokenizer => loadGgufTokenizer(file.metadata, file.name, config.vocabSize);
    return makeCheckpoint({ path, kind: 'gguf', config, store: weights, weightFiles: [path], loadTokenizer });
  });
}

/** Checks that an encoder's tokenizer adds special tokens such as [CLS] and [SEP]. One that does not belongs to another model. */
function expectSpecialTokens(tokenizer: TextTokenizer, config: ModelConfig, name: string): TextTokenizer {
  if (!isEncoder(config)) return tokenizer;
  if (tokenizer.encode('', { addSpecialTokens: true }).ids.length >= 2) return tokenizer;
  throw failureFor('tokenizer-invalid', 'tokenizerWithoutSpecials', { name, type: config.modelType });
}

function checked<T>(opened: WeightStore | GgufFile, make: () => T): T {
  try {
    return make();
  } catch (error) {
    opened.close();
    throw error;
  }
}

type Parts = Pick<Checkpoint, 'path' | 'kind' | 'config' | 'weightFiles'> & {
  readonly store: WeightStore;
  readonly loadTokenizer: () => TextTokenizer;
};

function makeCheckpoint({ path, kind, config, store, weightFiles, loadTokenizer }: Parts): Checkpoint {
  const name = kind === 'gguf' ? basename(path, extname(path)) : basename(path);
  const weights = withCanonicalNames(store, config, kind === 'folder');
  expectFamilyTensors(weights, config, name);
  let digest: string | null = null;
  let tokenizer: TextTokenizer | null = null;
  return {
    path,
    name,
    kind,
    config,
    weights,
    prefix: weights.prefix,
    weightFormat: mostUsedFormat(weights),
    parameters: [...weights.tensors.values()].reduce((sum, info) => sum + elementCount(info.shape), 0),
    weightFiles,
    sha256: () => (digest ??= digestOf(weightFiles)),
    tokenizer: () => (tokenizer ??= loadTokenizer()),
    close: () => weights.close(),
  };
}

function expectFamilyTensors(weights: CanonicalStore, config: ModelConfig, modelName: string): void {
  for (const { name, shape, isOptional } of expectedTensors(config)) {
    const found = weights.tensors.get(name);
    if (found === undefined) {
      if (isOptional) continue;
      // If the tensor exists in an unsupported block format, reading it makes the store report that.
      expectReadableOrMissing(weights, name, modelName);
    } else if (found.shape.length !== shape.length || found.shape.some((size, i) => size !== shape[i])) {
      throw failureFor('model-corrupt', 'modelInconsistent', {
        model: modelName,
        tensor: name,
        found: found.shape.join(', '),
        required: shape.join(', '),
      });
    }
  }
}

function expectReadableOrMissing(weights: CanonicalStore, name: string, modelName: string): never {
  try {
    weights.read(name);
  } catch (error) {
    if (error instanceof Failure && error.code === 'model-unsupported') throw error;
  }
  throw failureFor('model-corrupt', 'modelLacksTensor', { model: modelName, tensor: name });
}

function readConfig(folder: string): ModelConfig {
  const path = join(folder, 'config.json');
  const shownName = `${basename(folder)}/config.json`;
  if (!existsSync(path)) throw failureFor('model-missing', 'modelWithoutConfig', { folder: basename(folder) });
  if (statSync(path).size > MAX_CONFIG_BYTES) throw failureFor('model-corrupt', 'configTooLarge', { name: shownName });
  return parseModelConfig(parseJson(readFileSync(path, 'utf8'), shownName), shownName);
}

function parseJson(text: string, shownName: string): unknown {
  return orFail('model-corrupt', failureMessage('configNotJson', { name: shownName }), () => JSON.parse(text));
}

function mostUsedFormat(weights: WeightStore): string {
  const elements = new Map<WeightFormat, number>();
  for (const { format, shape } of weights.tensors.values())
    elements.set(format, (elements.get(format) ?? 0) + elementCount(shape));
  const [first] = [...elements].sort(([, left], [, right]) => right - left);
  return formatLabel(expectDefined(first, 'weight format')[0]);
}

const formatLabels: Readonly<Partial<Record<WeightFormat, string>>> = {
  F32: 'fp32',
  F16: 'fp16',
  BF16: 'bf16',
  F64: 'fp64',
  INT8_ROWS: 'int8 rows',
  INT4_GROUPS: 'int4 groups',
};
const formatLabel = (format: WeightFormat): string => formatLabels[format] ?? format;

function digestOf(paths: readonly string[]): string {
  const hash = createHash('sha256');
  const piece = new Uint8Array(1 << 20);
  for (const path of paths) {
    const source = openByteSource(path);
    try {
      for (let offset = 0; offset < source.sizeBytes; offset += piece.length) {
        const part = piece.subarray(0, Math.min(piece.length, source.sizeBytes - offset));
        source.readInto(part, offset);
        hash.update(part);
      }
    } finally {
      source.close();
    }
  }
  return hash.digest('hex');
}
