// Supplies what the audit log of earlier releases lacks. Its entries are hashed and signed, so they are never rewritten.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { jsonOrNull } from '../common/base/json.ts';
import { readTextIfThere } from '../common/base/read-if-exists.ts';
import { parentHashOf } from '../common/schemas/results/provenance.ts';
import { DatasetRegistry } from '../data/registry/datasets.ts';
import type { Vault } from '../security/storage/vault.ts';

/** `contents` holds the content hashes that the log's entries name. */
type LogSummary = { readonly contents: ReadonlySet<string | undefined>; readonly isPruned: boolean };

/**
 * Stored data of an earlier release has no bookmark, so its own log is recognised by the hashes of its datasets. Returns null beside that
 * log, and otherwise the time of its newest dataset or run.
 */
export function lastKnownMs(vault: Vault, { contents, isPruned }: LogSummary): number | null {
  const datasets = new DatasetRegistry(vault);
  const cards = datasets.names().flatMap((name) => datasets.versionsOf(name).map(({ card }) => card));
  if (cards.length === 0 || isPruned || cards.some(({ contentSha256 }) => contents.has(contentSha256))) return null;
  const starts = datasets.names().flatMap((name) => datasets.usesOf(name).map(({ startedAtMs }) => startedAtMs));
  return Math.floor(Math.max(...cards.map(({ createdAtMs }) => createdAtMs), ...starts));
}

/** Earlier releases did not log whether a model listed words, so its folder is consulted. If that is gone, it may have. */
export function mayHaveWordFile(folder: string | null): boolean {
  const adapters = folder === null ? [] : ['adapter', 'SIMULATED-adapter'].map((name) => join(folder, name));
  return adapters.every((path) => !existsSync(path) || existsSync(join(path, 'word_head.safetensors')));
}

const plannedParentSchema = z.object({ adapter: z.object({ from: z.string() }) });

/**
 * Returns the hash prefix of the adapter that a run started from, as given in its plan.json, or null. Earlier releases did not write this
 * to the audit log, so it is the only link for their runs.
 */
export async function plannedParentHash(folder: string | null): Promise<string | null> {
  // The app's confined process cannot read the folder of a run that the command line made elsewhere.
  const plan = folder === null ? null : await readTextIfThere(join(folder, 'plan.json')).catch(() => null);
  return parentHashOf(plannedParentSchema.safeParse(jsonOrNull(plan ?? '')).data?.adapter.from);
}

/** Release 0.1.0 stored a budget below the log's resolution as 0. It is read as the strictest budget that can be stored. */
export const budgetCount = z
  .int()
  .nonnegative()
  .transform((count) => Math.max(count, 1));
