// The models of this computer that label words, as second detectors of the identifiers check.

import { createModelStore } from '../model/store/model-store.ts';
import { openCheckpoint } from '../model/checkpoint.ts';
import { resolveEngine } from '../engine/choose-engine.ts';
import type { SecondDetector } from '../data/identifiers/second-detector.ts';
import { TokenLabeller, tokenLabels } from '../training/token-labels.ts';
import { openPlainEngine } from './compute/run-engine.ts';
import { embeddedModels, openNamedModel } from './run-model.ts';

export type Detectors = {
  readonly list: () => Promise<readonly string[]>;
  /** @throws Failure model-missing, model-unsupported for a model that does not label words. */
  readonly open: (model: string) => Promise<SecondDetector>;
};

export function wordDetectors({ cores, storeRoot }: { readonly cores: number; readonly storeRoot: string }): Detectors {
  return {
    list: async () => {
      const store = createModelStore(storeRoot, { embedded: embeddedModels() });
      const names: string[] = [];
      for (const { name } of await store.list()) if (await labelsWords(storeRoot, name)) names.push(name);
      return names;
    },
    open: async (model) => {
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
