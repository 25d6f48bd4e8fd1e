// Manages the folder in which a hospital keeps the hidden states of a split study. The folder also records that the server may
// hold copies, so it is removed, or given the `served` file, only once the server has confirmed that it holds none.

import { existsSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { orAtDoor } from '../confinement/brokered-reads.ts';

export const hiddenStatesFolder = 'hidden-states';

export const statesFiles = {
  /** The file that records the inputs that determine the hidden states. */
  madeFor: 'made-for',
  partSuffix: '.part',
  /** The file that replaces the `.part` files of hidden states once the study is over. It lists their names, one per line. */
  served: 'served',
  /** The marker file showing that rows behind the hidden states were withdrawn. */
  voided: 'voided',
} as const;

/**
 * Returns true if the server may still hold these hidden states.
 * @param states The folder of the hidden states.
 */
export const maybeAtServer = (states: string): boolean =>
  existsSync(states) && !existsSync(join(states, statesFiles.served));

export const areVoided = (states: string): boolean =>
  maybeAtServer(states) && existsSync(join(states, statesFiles.voided));

export async function removeRunFile(path: string): Promise<void> {
  await rm(path, { recursive: true, force: true }).catch((error: unknown) => orAtDoor(error, 'remove', path));
}

export async function markVoided(states: string): Promise<void> {
  const path = join(states, statesFiles.voided);
  await writeFileAtomically(path, '', 0o600).catch((error: unknown) => orAtDoor(error, 'mark', path));
}

/** Deletes the local hidden states, but keeps the files that record that the server may hold them. */
export async function removeParts(states: string): Promise<void> {
  for (const name of existsSync(states) ? await readdir(states) : [])
    if (name.includes(statesFiles.partSuffix)) await removeRunFile(join(states, name));
}
