// Selects the files of a repository that make up a model: either a folder with its weights or a single GGUF file. It rejects models that
// Cloister could not open before anything large is downloaded.

import { z } from 'zod';

import { describeBytes } from '../../../common/base/disk-space.ts';
import type { Failure } from '../../../common/base/failure.ts';
import { jsonOrNull } from '../../../common/base/json.ts';
import { isPoolingFile } from '../../../common/base/pooling-files.ts';
import { weightFileNames, weightFilesAmong } from '../../../common/base/weight-files.ts';
import { failureFor, quantity } from '../../../common/i18n/failure-messages.ts';
import { sentence } from '../../../common/i18n/message.ts';
import type { HubFile } from './hub-listing.ts';

export type ChosenFile = {
  readonly file: HubFile;
  readonly name: string;
};

type ChosenFiles = {
  readonly kind: 'folder' | 'gguf';
  /** The files that are downloaded before the weights: configuration, tokenizer and licence. */
  readonly small: readonly ChosenFile[];
  readonly weights: readonly ChosenFile[];
  /** The index of a sharded model's weight files, in which case `weights` is empty (see `shardFiles`). Null if the model is not sharded. */
  readonly index: ChosenFile | null;
};

const MAX_SHARD_COUNT = 4096;
const MAX_WEIGHT_FILE_BYTES = 2e12;
const SHARD = /^[A-Za-z0-9][A-Za-z0-9._-]{0,86}\.(safetensors|bin)$/;
const LICENCE = /^LICEN[CS]E[A-Za-z0-9._-]{0,40}$/i;
const PICKLED = /\.(bin|pt|pth|ckpt|pkl|pickle|joblib)$/i;
const GGUF_SHARD = /-\d{5}-of-\d{5}\.gguf$/i;

// The size limits for required files. A larger file cannot be what its name suggests.
const MAX_REQUIRED_BYTES: ReadonlyMap<string, number> = new Map([
  ['config.json', 16e6],
  ['tokenizer.json', 128e6],
  ['vocab.txt', 64e6],
  ['vocab.json', 64e6],
  ['merges.txt', 64e6],
  ['tokenizer_config.json', 16e6],
  ...weightFileNames.map(({ index }) => [index, 64e6] as const),
]);
const MAX_TEXT_BYTES = 4e6;
/** The alternative sets of tokenizer files. The first complete set is used. */
const TOKENIZER_FILES = [['tokenizer.json'], ['vocab.txt'], ['vocab.json', 'merges.txt']] as const;

const indexSchema = z.object({ weight_map: z.record(z.string(), z.string()) });

/**
 * @param wanted The path of a .gguf file in the repository, if the user named one.
 * @throws Failure hub-missing, option-invalid (several files to choose from), model-pickled, model-unsupported, hub-invalid.
 */
export function chooseFiles(files: readonly HubFile[], repo: string, wanted: string | null): ChosenFiles {
  const ggufs = files.filter(({ path }) => /\.gguf$/i.test(path));
  if (wanted !== null) return oneGguf(namedGguf(files, ggufs, repo, wanted));
  const byName = new Map(files.map((file) => [file.path, file]));
  const names = weightFilesAmong((name) => byName.has(name));
  const [single, index] = [byName.get(names?.whole ?? ''), byName.get(names?.index ?? '')];
  const [gguf, ...moreGgufs] = ggufs;
  if (names === undefined || (names.ending === '.bin' && gguf !== undefined)) {
    if (gguf === undefined) throw nothingToOpen(files, repo);
    if (moreGgufs.length > 0)
      throw failureFor('option-invalid', 'hubSeveralGgufs', { repo, files: ggufs.length, names: listed(ggufs) });
    return oneGguf(gguf);
  }
  const small: ChosenFile[] = [];
  const tokenizer = TOKENIZER_FILES.find((all) => all.every((name) => byName.has(name))) ?? ['tokenizer.json'];
  for (const name of ['config.json', ...tokenizer]) {
    const file = byName.get(name);
    if (file === undefined) throw failureFor('model-unsupported', 'hubFileNeeded', { repo, name });
    small.push(required(file));
  }
  for (const name of ['tokenizer_config.json', 'chat_template.jinja']) {
    const file = byName.get(name);
    if (file !== undefined) small.push(required(file));
  }
  small.push(...files.filter(({ path }) => isPoolingFile(path)).map((file) => required(file)));
  for (const file of files)
    if ((LICENCE.test(file.path) || file.path === 'README.md') && file.sizeBytes <= MAX_TEXT_BYTES)
      small.push({ file, name: file.path });
  if (single !== undefined) return { kind: 'folder', small, weights: [weight(single, single.path)], index: null };
  return { kind: 'folder', small, weights: [], index: index === undefined ? null : required(index) };
}

/**
 * Returns the weight files that an index lists.
 * @param text The content of the index.
 * @throws Failure model-corrupt.
 */
export function shardFiles(text: string, files: readonly HubFile[], repo: string): readonly ChosenFile[] {
  const index = indexSchema.safeParse(jsonOrNull(text));
  const names = index.success ? [...new Set(Object.values(index.data.weight_map))].sort() : [];
  if (names.length === 0 || names.length > MAX_SHARD_COUNT)
    throw failureFor('model-corrupt', 'hubIndexUnreadable', { repo });
  const byName = new Map(files.map((file) => [file.path, file]));
  return names.map((name) => {
    const file = SHARD.test(name) ? byName.get(name) : undefined;
    if (file === undefined) throw failureFor('model-corrupt', 'hubIndexIncomplete', { repo });
    return weight(file, name);
  });
}

function namedGguf(files: readonly HubFile[], ggufs: readonly HubFile[], repo: string, wanted: string): HubFile {
  const found = ggufs.find(({ path }) => path === wanted);
  if (found !== undefined) return found;
  if (files.some(({ path }) => path === wanted)) throw failureFor('option-invalid', 'hubOnlyGgufByName');
  const choice =
    ggufs.length === 0 ? sentence('failures.hubNoGgufs') : sentence('failures.hubGgufs', { names: listed(ggufs) });
  throw failureFor('hub-missing', 'hubNoSuchFile', { repo, choice });
}

function oneGguf(file: HubFile): ChosenFiles {
  if (GGUF_SHARD.test(file.path)) throw failureFor('model-unsupported', 'hubSplitGguf');
  return { kind: 'gguf', small: [], weights: [weight(file, 'model.gguf')], index: null };
}

function nothingToOpen(files: readonly HubFile[], repo: string): Failure {
  if (files.some(({ path }) => PICKLED.test(path))) return failureFor('model-pickled', 'hubPickled', { repo });
  return failureFor('model-unsupported', 'hubNoWeights', { repo });
}

function required(file: HubFile): ChosenFile {
  const largest = MAX_REQUIRED_BYTES.get(file.path) ?? MAX_TEXT_BYTES;
  if (file.sizeBytes > largest) throw tooLarge(file);
  return { file, name: file.path };
}

function weight(file: HubFile, name: string): ChosenFile {
  if (file.sizeBytes > MAX_WEIGHT_FILE_BYTES) throw tooLarge(file);
  return { file, name };
}

function tooLarge({ path, sizeBytes }: HubFile): Failure {
  const name = path.split('/').at(-1) ?? path;
  return failureFor('hub-invalid', 'hubFileTooLarge', { name, size: quantity(describeBytes(sizeBytes)) });
}

function listed(files: readonly HubFile[]): string {
  const shown = files.slice(0, 30).map(({ path }) => path);
  return `${shown.join(', ')}${files.length > shown.length ? ` and ${files.length - shown.length} more` : ''}`;
}
