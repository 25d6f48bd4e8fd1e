// Offers the token classification models and entity recognition adapters on this computer as second detectors for the identifier check.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { createModelStore } from '../../ml/model/store/model-store.ts';
import { openCheckpoint } from '../../ml/model/checkpoint.ts';
import { resolveEngine } from '../../ml/engine/choose-engine.ts';
import type { SecondDetector } from '../../data/identifiers/second-detector.ts';
import { TokenLabeller, tokenLabels } from '../../ml/training/token-labels.ts';
import { openPlainEngine } from './compute/run-engine.ts';
import { adapterFolder } from '../../ml/model/adapters/adapter-folder.ts';
import { listSpanDetectors, openSpanDetector } from './span-detectors.ts';
import { openNamedModel } from './run-model.ts';
import { embeddedModels } from '../../ml/model/built-in.ts';

export type Detectors = {
  readonly list: () => Promise<readonly string[]>;
  /** Opens a detector by a name from `list` or by a path. @throws Failure model-missing; model-unsupported if it does not label words. */
  readonly open: (model: string) => Promise<SecondDetector>;
};

type Computer = { readonly cores: number; readonly storeRoot: string; readonly dataRoot: string };

export function wordDetectors({ cores, storeRoot, dataRoot }: Computer): Detectors {
  return {
    list: async () => {
      const store = createModelStore(storeRoot, { embedded: embeddedModels() });
      const names: string[] = [];
      for (const { name } of await store.list()) if (await labelsWords(storeRoot, name)) names.push(name);
      return [...names, ...(await listSpanDetectors(dataRoot))];
    },
    open: async (model) => {
      const adapter = [join(dataRoot, model), model].find((path) =>
        existsSync(join(adapterFolder(path), 'adapter_model.safetensors')),
      );
      if (adapter !== undefined) return await openSpanDetector(adapter, storeRoot, cores);
      const checkpoint = await openNamedModel(storeRoot, model);
      try {
        tokenLabels(checkpoint);
        const computing = { engine: await resolveEngine('auto', storeRoot), arithmetic: 'float32' } as const;
        const choice = { threads: cores, shielding: null, accelerator: [], computing };
        const engine = await openPlainEngine(checkpoint, choice);
        const labeller = new TokenLabeller(checkpoint, engine.executor);
        return {
          label: async (text, signal) => await labeller.label(text, signal),
          close: async () => {
            await labeller.dispose();
            await engine.dispose();
            checkpoint.close();
          },
        };
      } catch (error) {
        checkpoint.close();
        throw error;
      }
    },
  };
}

async function labelsWords(storeRoot: string, name: string): Promise<boolean> {
  const store = createModelStore(storeRoot, { embedded: embeddedModels() });
  try {
    const checkpoint = openCheckpoint(await store.resolve(name));
    try {
      return tokenLabels(checkpoint).length > 1;
    } finally {
      checkpoint.close();
    }
  } catch {
    return false;
  }
}
