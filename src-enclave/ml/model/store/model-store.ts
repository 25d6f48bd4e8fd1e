// Stores the models that the user has added, each in its own folder under a root, with the original files and a manifest. A model is fully
// validated before it is copied, and is added atomically. Model names are restricted so that they cannot escape the root.

import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, extname, join, resolve } from 'node:path';

import { productVersion } from '../../../common/base/assets.ts';
import { syncFolder } from '../../../common/base/atomic-file.ts';
import { expectRoom, freeDiskBytes, type FreeBytes } from '../../../common/base/disk-space.ts';
import { asFailure, throwIfCancelled, type Failure } from '../../../common/base/failure.ts';
import { isPoolingFile } from '../../../common/base/pooling-files.ts';
import { rename } from '../../../common/base/rename.ts';
import { weightFileNames } from '../../../common/base/weight-files.ts';
import { failureFor, failureMessage } from '../../../common/i18n/failure-messages.ts';
import { distilledModelIn, openCheckpoint, type Checkpoint } from '../checkpoint.ts';
import { VOCABULARY_FILES } from '../tokenizer/vocabulary-files.ts';
import { expectFiniteWeights } from '../weights/expect-numbers.ts';
import { areOnDiskOf, copyFiles, moveBack, moveFiles, sizesOf, type SourceFile } from './copy-files.ts';
import {
  MANIFEST,
  manifestSchema,
  MODEL_NAME,
  parseManifest,
  type ModelOrigin,
  type StoredModel,
} from './model-manifest.ts';

/** The files that are imported from a model folder in addition to the weights, licence and pooling files. All others are ignored. */
const COMPANIONS: ReadonlySet<string> = new Set([
  'config.json',
  'tokenizer.json',
  'tokenizer_config.json',
  'chat_template.jinja',
  ...VOCABULARY_FILES,
  ...weightFileNames.map(({ index }) => index),
  'README.md',
]);
export const LICENCE = /^LICEN[CS]E([._-][A-Za-z0-9._-]{0,40})?$/i;

type ModelStoreOptions = {
  readonly embedded?: Readonly<Record<string, string>>;
  readonly freeBytes?: FreeBytes;
};

export type AddProgress = {
  /** The `checking` phase validates the headers, the tokenizer and the weights. Its bytes are not counted. */
  readonly phase: 'checking' | 'copying';
  readonly doneBytes: number;
  readonly totalBytes: number;
};

export type AddModelOptions = {
  readonly name?: string;
  /** The name to use, after sanitising, if `name` is not given. If neither is given, the model is named after its folder or file. */
  readonly suggestedName?: string;
  /** An ISO timestamp for the manifest. */
  readonly addedAt: string;
  readonly origin?: ModelOrigin;
  /** If true, files that are on the store's disk are moved instead of copied. The caller must remove whatever is left of the source. */
  readonly move?: boolean;
  /** Called for every megabyte. Throttle it if that is too often. */
  readonly onProgress?: (progress: AddProgress) => void;
  readonly signal?: AbortSignal;
};

export interface ModelStore {
  /**
   * Fully validates a model folder or .gguf file and copies it into the store. If it is cancelled or fails, it leaves nothing behind and
   * the source is unchanged.
   * @throws Failure model-missing, model-corrupt, model-unsupported, tokenizer-invalid, model-exists, option-invalid, disk-full,
   * no-permission, cancelled.
   */
  add(path: string, options: AddModelOptions): Promise<StoredModel>;
  /**
   * Returns the name that `add` would give the model, so that it can be checked before a long download.
   * @throws Failure model-exists, option-invalid.
   */
  freeName(name: string | undefined, suggestedName: string): string;
  /** Returns the added models, sorted by name. Folders without a readable manifest are skipped. */
  list(): Promise<readonly StoredModel[]>;
  /** @throws Failure model-missing. */
  info(name: string): Promise<StoredModel>;
  /** @throws Failure model-missing. */
  remove(name: string): Promise<void>;
  /**
   * Returns the path to open for a model. The argument is tried, in this order, as a built-in name, an added name, a path to a folder or
   * .gguf file, and the hub ID of an added model.
   * @throws Failure model-missing, with a list of the available names.
   */
  resolve(nameOrPath: string): Promise<string>;
}

/** @param root The folder for added models. It is created when the first model is added. */
export function createModelStore(
  root: string,
  { embedded = {}, freeBytes = freeDiskBytes }: ModelStoreOptions = {},
): ModelStore {
  const readManifest = async (name: string): Promise<StoredModel | null> => {
    if (!MODEL_NAME.test(name)) return null;
    const text = await readFile(join(root, name, MANIFEST), 'utf8').catch(() => null);
    const manifest = text === null ? null : parseManifest(text);
    return manifest?.name === name ? manifest : null;
  };
  const list = async (): Promise<readonly StoredModel[]> => {
    const names = existsSync(root) ? await readdir(root) : [];
    const manifests = await Promise.all(names.sort().map((name) => readManifest(name)));
    return manifests.filter((manifest) => manifest !== null);
  };
  const missing = async (name: string): Promise<Failure> => {
    const names = [...Object.keys(embedded), ...(await list()).map((model) => model.name)];
    const known = names.length === 0 ? failureMessage('noModelsAdded') : failureMessage('modelsAvailable', { names });
    const isHubName = /^[\w.-]+\/[\w.-]+$/.test(name);
    const advice = isHubName ? failureMessage('addFromHub', { name }) : failureMessage('chooseAvailableModel');
    return failureFor('model-missing', 'modelUnknown', {
      name: JSON.stringify(name),
      known: known.sentence,
      advice: advice.sentence,
    });
  };
  const info = async (name: string): Promise<StoredModel> => {
    const manifest = await readManifest(name);
    if (manifest === null) throw await missing(name);
    return manifest;
  };
  return {
    list,
    info,
    freeName: (name, suggestedName) => freeName(root, embedded, name ?? sanitiseName(suggestedName)),
    async add(path, options) {
      try {
        throwIfCancelled(options.signal);
        const checked = await checkModel(path, options);
        const name = freeName(root, embedded, options.name ?? sanitiseName(options.suggestedName ?? checked.title));
        return await importModel(root, name, checked, options, freeBytes);
      } catch (error) {
        throw asFailure(error, `adding the model ${basename(path)}`, 'add it again');
      }
    },
    async remove(name) {
      await info(name);
      await rm(join(root, name), { recursive: true });
    },
    async resolve(nameOrPath) {
      const embeddedPath = Object.hasOwn(embedded, nameOrPath) ? embedded[nameOrPath] : undefined;
      if (embeddedPath !== undefined) return embeddedPath;
      const manifest = await readManifest(nameOrPath);
      if (manifest !== null) return modelPath(root, manifest);
      if (existsSync(nameOrPath)) return nameOrPath;
      const ofHub = (await list()).find(({ origin }) => origin?.repo.toLowerCase() === nameOrPath.toLowerCase());
      if (ofHub !== undefined) return modelPath(root, ofHub);
      throw await missing(nameOrPath);
    },
  };
}

function modelPath(root: string, manifest: StoredModel): string {
  const file = manifest.kind === 'gguf' ? manifest.files.find(({ name }) => name.endsWith('.gguf')) : undefined;
  return file === undefined ? join(root, manifest.name) : join(root, manifest.name, file.name);
}

function sanitiseName(text: string): string {
  const cleaned = text.replaceAll(/[^A-Za-z0-9._-]+/g, '-').replace(/^[^A-Za-z0-9]+/, '');
  return cleaned.slice(0, 100) || 'model';
}

function freeName(root: string, embedded: Readonly<Record<string, string>>, name: string): string {
  if (!MODEL_NAME.test(name)) throw failureFor('option-invalid', 'modelNameInvalid', { name: JSON.stringify(name) });
  if (Object.hasOwn(embedded, name) || existsSync(join(root, name)))
    throw failureFor('model-exists', 'modelNameTaken', { name });
  return name;
}

/** The facts about a validated model. It has been closed again, because Windows cannot move open files. */
type CheckedModel = {
  readonly described: Pick<StoredModel, 'kind' | 'modelType' | 'parameters' | 'layers' | 'weightFormat' | 'source'>;
  readonly title: string;
  readonly sources: readonly SourceFile[];
};

async function checkModel(
  path: string,
  { onProgress, signal }: Pick<AddModelOptions, 'onProgress' | 'signal'>,
): Promise<CheckedModel> {
  if (distilledModelIn(resolve(path))) throw failureFor('model-exists', 'modelIsBuiltIn');
  onProgress?.({ phase: 'checking', doneBytes: 0, totalBytes: 0 });
  const checkpoint = openCheckpoint(path);
  try {
    // Load the tokenizer too, since a model without a working one is unusable.
    checkpoint.tokenizer();
    await expectFiniteWeights(checkpoint, signal);
    return {
      described: {
        kind: checkpoint.kind,
        modelType: checkpoint.config.modelType,
        parameters: checkpoint.parameters,
        layers: checkpoint.config.layers,
        weightFormat: checkpoint.weightFormat,
        source: basename(checkpoint.path),
      },
      title: checkpoint.name,
      sources: sourceFiles(checkpoint),
    };
  } finally {
    checkpoint.close();
  }
}

async function importModel(
  root: string,
  name: string,
  { sources, described }: CheckedModel,
  { addedAt, origin, move = false, onProgress, signal }: AddModelOptions,
  freeBytes: FreeBytes,
): Promise<StoredModel> {
  const totalBytes = await sizesOf(sources);
  const onBytes = (doneBytes: number): void => onProgress?.({ phase: 'copying', doneBytes, totalBytes });
  await mkdir(root, { recursive: true });
  const mayMove = move && (await areOnDiskOf(root, sources));
  if (!mayMove) await expectRoom(root, totalBytes, `The model ${name}`, freeBytes);
  // The leading dot keeps partly copied models out of the list.
  const temporary = join(root, `.${name}.${randomBytes(6).toString('hex')}`);
  let hasMoved = false;
  try {
    await mkdir(temporary);
    for (const source of sources) await mkdir(dirname(join(temporary, source.name)), { recursive: true });
    onBytes(0);
    const moved = mayMove ? await moveFiles(sources, temporary, { onBytes, signal }) : null;
    hasMoved = moved !== null;
    const files = moved ?? (await copyFiles(sources, temporary, { onBytes, signal }));
    throwIfCancelled(signal);
    const manifest = manifestSchema.parse({
      ...described,
      name,
      ...(origin === undefined ? {} : { origin }),
      addedAt,
      release: productVersion(),
      files,
    });
    await writeFile(join(temporary, MANIFEST), `${JSON.stringify(manifest, null, 2)}\n`, { flush: true });
    await rename(temporary, join(root, name));
    await syncFolder(root);
    return manifest;
  } catch (error) {
    if (hasMoved) await moveBack(sources, temporary);
    await rm(temporary, { recursive: true, force: true });
    throw error;
  }
}

function sourceFiles(checkpoint: Checkpoint): readonly SourceFile[] {
  if (checkpoint.kind === 'gguf') {
    // Use a fixed name, because the original may contain characters that the manifest does not allow.
    const [path = checkpoint.path] = checkpoint.weightFiles;
    return [{ path, name: `model${extname(path).toLowerCase()}` }];
  }
  const companions = readdirSync(checkpoint.path, { withFileTypes: true })
    .filter((entry) => !entry.isDirectory() && (COMPANIONS.has(entry.name) || LICENCE.test(entry.name)))
    .map(({ name }) => join(checkpoint.path, name))
    .sort();
  const pooling = readdirSync(checkpoint.path)
    .flatMap((name) => [name, `${name}/config.json`])
    .filter(isPoolingFile)
    .map((name) => ({ path: join(checkpoint.path, name), name }))
    .filter(({ path }) => existsSync(path));
  return [...pooling, ...[...companions, ...checkpoint.weightFiles].map((path) => ({ path, name: basename(path) }))];
}
