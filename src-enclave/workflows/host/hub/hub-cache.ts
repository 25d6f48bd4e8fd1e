// Finds models that other programs have downloaded to the huggingface_hub cache (see its guide "Understand caching"), without ever writing
// to it. In the cache, refs/REVISION names a commit and snapshots/COMMIT holds its files.

import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { weightFilesAmong } from '../../../common/base/weight-files.ts';
import { PUBLIC_HUB } from './mirror.ts';

type Environment = Readonly<Record<string, string | undefined>>;

type CachedModel = { readonly path: string; readonly commit: string };

/** Parses a boolean variable as huggingface_hub does (constants.py, ENV_VARS_TRUE_VALUES). */
const isOn = (value: string | undefined): boolean => /^(1|on|yes|true)$/i.test(value ?? '');

/** Returns true if the environment forbids requests to a hub. */
export function isHubOffline(environment: Environment): boolean {
  return isOn(environment['HF_HUB_OFFLINE']) || isOn(environment['TRANSFORMERS_OFFLINE']);
}

/**
 * Returns how long a hub may send nothing: one minute, or up to an hour if huggingface_hub's timeout variables say so. A mirror may need to
 * fetch the model first.
 */
export function hubSilenceMs(environment: Environment): number {
  const asked = ['HF_HUB_DOWNLOAD_TIMEOUT', 'HF_HUB_ETAG_TIMEOUT'].map((name) => Number(environment[name]) || 0);
  return 1000 * Math.min(3600, Math.max(60, ...asked));
}

function cacheFolder(environment: Environment): string {
  const chosen = environment['HF_HUB_CACHE'] || environment['HUGGINGFACE_HUB_CACHE'];
  if (chosen) return chosen;
  const general = environment['XDG_CACHE_HOME'] || join(homedir(), '.cache');
  return join(environment['HF_HOME'] || join(general, 'huggingface'), 'hub');
}

/** Returns the cached model's folder or .gguf file, or null unless the cache has the complete model. */
export async function cachedModel(
  environment: Environment,
  { repo, revision, file }: { readonly repo: string; readonly revision: string; readonly file: string | null },
): Promise<CachedModel | null> {
  const folder = join(cacheFolder(environment), `models--${repo.replace('/', '--')}`);
  const named = await readFile(join(folder, 'refs', ...revision.split('/')), 'utf8').catch(() => revision);
  const commit = named.trim();
  if (!/^[0-9a-f]{40}$/.test(commit)) return null;
  const snapshot = join(folder, 'snapshots', commit);
  const has = (name: string): boolean => existsSync(join(snapshot, name));
  if (file !== null) return has(file) ? { path: join(snapshot, file), commit } : null;
  const hasTokenizer = has('tokenizer.json') || has('vocab.txt') || (has('vocab.json') && has('merges.txt'));
  const isWhole = has('config.json') && hasTokenizer && (await hasWeights(snapshot));
  return isWhole ? { path: snapshot, commit } : null;
}

export type ModelAtHub = {
  /** The hub's address for the manifest, such as `https://huggingface.co`. */
  readonly hub: string;
  readonly repo: string;
  readonly revision: string;
  readonly file: string | null;
};

/**
 * Returns the path and origin of a cached model, or null if it has to be downloaded.
 * @throws Failure hub-offline if offline mode is set and the cache does not have the complete model.
 */
export async function withoutDownload(environment: Environment, id: ModelAtHub) {
  const isOffline = isHubOffline(environment);
  // The cache does not record which hub a model came from, so it is used for a mirror only in offline mode.
  const cached = isOffline || id.hub === PUBLIC_HUB ? await cachedModel(environment, id) : null;
  if (cached !== null)
    return { path: cached.path, origin: { hub: id.hub, repo: id.repo, revision: cached.commit } } as const;
  if (!isOffline) return null;
  throw failureFor('hub-offline', 'hubOfflineSet', { repo: id.repo });
}

const indexSchema = z.object({ weight_map: z.record(z.string(), z.string()) });

async function hasWeights(snapshot: string): Promise<boolean> {
  const names = weightFilesAmong((name) => existsSync(join(snapshot, name)));
  if (names === undefined) return false;
  if (existsSync(join(snapshot, names.whole))) return true;
  const text = await readFile(join(snapshot, names.index), 'utf8').catch(() => null);
  if (text === null) return false;
  try {
    const files = new Set(Object.values(indexSchema.parse(JSON.parse(text)).weight_map));
    return files.size > 0 && [...files].every((name) => existsSync(join(snapshot, name)));
  } catch {
    return false;
  }
}
