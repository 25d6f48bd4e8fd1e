// Models that other programs have downloaded: the cache of huggingface_hub (its guide "Understand caching"). refs/REVISION names a
// commit; snapshots/COMMIT has the files under their names. Read, never written to.

import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';

import { Failure } from '../../base/failure.ts';
import { weightFilesAmong } from '../../base/weight-files.ts';
import { PUBLIC_HUB } from './mirror.ts';

type Environment = Readonly<Record<string, string | undefined>>;

type CachedModel = { readonly path: string; readonly commit: string };

/** As huggingface_hub reads a switch (constants.py, ENV_VARS_TRUE_VALUES). */
const isOn = (value: string | undefined): boolean => /^(1|on|yes|true)$/i.test(value ?? '');

/** Nothing may be asked of a hub. */
export function isHubOffline(environment: Environment): boolean {
  return isOn(environment['HF_HUB_OFFLINE']) || isOn(environment['TRANSFORMERS_OFFLINE']);
}

/** How long a hub may send nothing, where its own variables allow more than a minute: a mirror may fetch a model first. */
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

/** The folder, or the .gguf file in it, of a model that the cache has whole; null where it has not. */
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
  /** Address of the hub, for the manifest: `https://huggingface.co`. */
  readonly hub: string;
  readonly repo: string;
  readonly revision: string;
  readonly file: string | null;
};

/**
 * The model where it need not be downloaded, with where it came from; null where it must.
 * @throws Failure hub-offline where nothing may be asked of a hub and the cache has not all of it.
 */
export async function withoutDownload(environment: Environment, id: ModelAtHub) {
  const isOffline = isHubOffline(environment);
  // The cache does not tell hubs apart.
  const cached = isOffline || id.hub === PUBLIC_HUB ? await cachedModel(environment, id) : null;
  if (cached !== null)
    return { path: cached.path, origin: { hub: id.hub, repo: id.repo, revision: cached.commit } } as const;
  if (!isOffline) return null;
  throw new Failure(
    'hub-offline',
    `HF_HUB_OFFLINE is set, and this computer's hub cache does not have ${id.repo} whole. Unset it to download the model.`,
  );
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
