// Stores the state of a partial download next to its .part files: the commit that was resolved at the start, and the entity tags of the
// parts. A state that is unreadable or belongs to another download is ignored.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';

import { writeFileAtomically } from '../../../common/base/atomic-file.ts';
import { jsonOrNull } from '../../../common/base/json.ts';

const FILE = 'download.json';

const stateSchema = z.object({
  version: z.literal(1),
  hub: z.string(),
  repo: z.string(),
  /** The revision as it was requested, such as `main`. */
  revision: z.string(),
  commit: z.string().regex(/^[0-9a-f]{40}$/),
  /** The entity tags, by file name. */
  tags: z.record(z.string(), z.string().max(500)),
});
export type DownloadState = Readonly<z.infer<typeof stateSchema>>;

type DownloadIdentity = Pick<DownloadState, 'hub' | 'repo' | 'revision'>;

export async function readState(folder: string, identity: DownloadIdentity): Promise<DownloadState | null> {
  const text = await readFile(join(folder, FILE), 'utf8').catch(() => null);
  const state = parseState(text);
  const isSame = state?.hub === identity.hub && state.repo === identity.repo && state.revision === identity.revision;
  return isSame ? state : null;
}

/** Returns null if the text is not a valid download state. */
export function parseState(text: string | null): DownloadState | null {
  return text === null || text.length > 1e6 ? null : (stateSchema.safeParse(jsonOrNull(text)).data ?? null);
}

/** @throws Failure disk-full, no-permission. */
export async function writeState(folder: string, state: DownloadState): Promise<void> {
  await writeFileAtomically(join(folder, FILE), `${JSON.stringify(state, null, 2)}\n`);
}
