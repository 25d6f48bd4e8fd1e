// Reads the pooling that a sentence-transformers folder declares. The format is that of sentence-transformers 6.3
// (sentence_transformer/modules/pooling.py). An unsupported pooling is reported instead of refused, because the encoder can still be
// fine-tuned with the default pooling.

import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { jsonOrNull } from '../../../common/base/json.ts';
import { modulesFile, poolingFolder } from '../../../common/base/pooling-files.ts';
import type { SentencePooling } from '../../../common/options/pooling.ts';
import type { Checkpoint } from '../checkpoint.ts';
import { isEncoder } from '../config.ts';
import { defaultPooling } from './published-classifier.ts';

type DeclaredPooling = {
  /** Null if the model declares no pooling or an unsupported one. */
  readonly pooling: SentencePooling | null;
  /** The unsupported pooling modes and modules, and the files that could not be read. */
  readonly ignored: readonly string[];
};

const maxFileBytes = 1_000_000;
const identifier = z.string().regex(/^[\w.]{1,200}$/);
const modulesSchema = z.array(z.object({ type: identifier, path: z.string() })).max(100);
const configSchema = z.looseObject({ pooling_mode: z.union([identifier, z.array(identifier).max(10)]).optional() });

/** Older releases of the library write one switch for each mode instead of `pooling_mode`. */
const legacySwitches = {
  pooling_mode_cls_token: 'cls',
  pooling_mode_max_tokens: 'max',
  pooling_mode_mean_tokens: 'mean',
  pooling_mode_mean_sqrt_len_tokens: 'mean_sqrt_len_tokens',
  pooling_mode_weightedmean_tokens: 'weightedmean',
  pooling_mode_lasttoken: 'lasttoken',
};

/** Normalize is left out without a warning: it matters for cosine similarity, and a trained head learns its own scale. */
const expectedModules: ReadonlySet<string> = new Set(['Transformer', 'Pooling', 'Normalize']);

const sizeOf = (path: string): number | null => {
  const found = statSync(path, { throwIfNoEntry: false });
  return found?.isFile() ? found.size : null;
};

function readJson(path: string): unknown {
  return (sizeOf(path) ?? Infinity) > maxFileBytes ? null : jsonOrNull(readFileSync(path, 'utf8'));
}

/** Returns the modes whose vectors the library concatenates, or null if the configuration cannot be read. */
function modesIn(folder: string, modulePath: string): readonly string[] | null {
  if (!poolingFolder.test(modulePath)) return null;
  const config = configSchema.safeParse(readJson(join(folder, modulePath, 'config.json'))).data;
  if (config === undefined) return null;
  if (config.pooling_mode !== undefined) return [config.pooling_mode].flat();
  const modes = Object.entries(legacySwitches).flatMap(([key, mode]) => (config[key] === true ? [mode] : []));
  return modes.length === 0 ? ['mean'] : modes;
}

export function declaredPooling({ path, kind, config }: Pick<Checkpoint, 'path' | 'kind' | 'config'>): DeclaredPooling {
  const fallBack = (...ignored: readonly string[]): DeclaredPooling => ({ pooling: null, ignored });
  if (kind !== 'folder' || !isEncoder(config) || sizeOf(join(path, modulesFile)) === null) return fallBack();
  const modules = modulesSchema.safeParse(readJson(join(path, modulesFile))).data;
  if (modules === undefined) return fallBack(modulesFile);
  const classes = modules.map(({ type }) => type.split('.').at(-1) ?? type);
  const ignored = [...new Set(classes.filter((name) => !expectedModules.has(name)))];
  const module = modules[classes.indexOf('Pooling')];
  if (module === undefined) return fallBack(...ignored);
  const modes = modesIn(path, module.path)?.join(' + ');
  if (modes === 'cls' || modes === 'mean') return { pooling: modes === 'cls' ? 'first' : 'mean', ignored };
  return fallBack(modes === undefined ? 'Pooling/config.json' : `Pooling: ${modes}`, ...ignored);
}

/** Returns the pooling to record for a new head, which is the declared one unless another is given. Null stands for the default pooling. */
export const choosePooling = (
  checkpoint: Checkpoint,
  pooling = declaredPooling(checkpoint).pooling,
): SentencePooling | null => (pooling === defaultPooling(checkpoint, true) ? null : pooling);
