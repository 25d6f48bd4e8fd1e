// Presents the built-in and the added models as one catalogue, which the CLI and the app list and modify.

import { stat } from 'node:fs/promises';

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { openCheckpoint } from '../checkpoint.ts';
import type { ModelOrigin, StoredModel } from './model-manifest.ts';
import { createModelStore, type AddModelOptions } from './model-store.ts';

export type ModelSummary = {
  readonly name: string;
  readonly modelType: string;
  readonly parameters: number;
  /** Null if the model's manifest does not state it. */
  readonly layers: number | null;
  /** The storage format of the weights, e.g. `fp32`, `int8 rows` or `Q4_1`. */
  readonly weights: string;
  readonly sizeBytes: number;
  readonly sha256: string;
  readonly isEmbedded: boolean;
  /** The hub ID, or the base name of the file or folder, that the model came from. Null for a built-in model. */
  readonly origin: string | null;
  readonly hub: ModelOrigin | null;
  readonly path: string;
};

export type CatalogueAddOptions = Omit<AddModelOptions, 'addedAt'>;

/** The catalogue's operations. Each throws a Failure for problems that the user can fix. */
export type ModelCommands = {
  /** Validates a model folder or GGUF file and copies or moves it into the store. @throws The failures of `ModelStore.add`. */
  add(path: string, options?: CatalogueAddOptions): Promise<ModelSummary>;
  /** Returns the name that `add` would give the model. @throws Failure model-exists, option-invalid. */
  freeName(name: string | undefined, suggestedName: string): string;
  list(): Promise<readonly ModelSummary[]>;
  info(name: string): Promise<ModelSummary>;
  remove(name: string): Promise<void>;
};

type CatalogueOptions = {
  readonly root: string;
  /** The folder of each built-in model, by name. */
  readonly embedded: Readonly<Record<string, string>>;
  /** The clock for the timestamp in an added model's manifest. */
  readonly now: () => Date;
};

export function openModelCatalogue({ root, embedded, now }: CatalogueOptions): ModelCommands {
  const store = createModelStore(root, { embedded });
  const summarise = async (model: StoredModel): Promise<ModelSummary> => ({
    name: model.name,
    modelType: model.modelType,
    parameters: model.parameters,
    layers: model.layers,
    weights: model.weightFormat,
    sizeBytes: model.files.reduce((sum, file) => sum + file.bytes, 0),
    sha256: model.files.find(({ name }) => /\.(gguf|safetensors|bin)$/.test(name))?.sha256 ?? '–',
    isEmbedded: false,
    origin: model.origin?.repo ?? model.source,
    hub: model.origin ?? null,
    path: await store.resolve(model.name),
  });
  return {
    add: async (path, options = {}) => summarise(await store.add(path, { ...options, addedAt: now().toISOString() })),
    freeName: (name, suggestedName) => store.freeName(name, suggestedName),
    list: async () => [
      ...(await Promise.all(Object.entries(embedded).map(([name, path]) => summariseEmbedded(name, path)))),
      ...(await Promise.all((await store.list()).map(summarise))),
    ],
    info: async (name) => {
      const path = Object.hasOwn(embedded, name) ? embedded[name] : undefined;
      return path === undefined ? summarise(await store.info(name)) : summariseEmbedded(name, path);
    },
    remove: async (name) => {
      if (Object.hasOwn(embedded, name)) throw failureFor('option-invalid', 'builtInNotRemovable', { name });
      await store.remove(name);
    },
  };
}

async function summariseEmbedded(name: string, path: string): Promise<ModelSummary> {
  const checkpoint = openCheckpoint(path);
  try {
    const files = await Promise.all(checkpoint.weightFiles.map((file) => stat(file)));
    return {
      name,
      modelType: checkpoint.config.modelType,
      parameters: checkpoint.parameters,
      layers: checkpoint.config.layers,
      weights: checkpoint.weightFormat,
      sizeBytes: files.reduce((sum, { size }) => sum + size, 0),
      sha256: checkpoint.sha256(),
      isEmbedded: true,
      origin: null,
      hub: null,
      path,
    };
  } finally {
    checkpoint.close();
  }
}
