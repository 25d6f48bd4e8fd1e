// The folder in which a hospital keeps the hidden states of a split study. It is also the record of what the server may have: it is
// removed, or marked as served, only when the server has said that it has nothing.

import { existsSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../base/atomic-file.ts';
import { orAtDoor } from '../confinement/through-door.ts';

export const hiddenStatesFolder = 'hidden-states';

export const statesFiles = {
  /** What decides the states. */
  madeFor: 'made-for',
  partSuffix: '.part',
  /** In the place of the parts once the study is over: their names, one a line. */
  served: 'served',
  /** Rows behind the states were withdrawn. */
  voided: 'voided',
} as const;

/** @param states The folder of the states. */
export const maybeAtServer = (states: string): boolean =>
  existsSync(states) && !existsSync(join(states, statesFiles.served));

export const areVoided = (states: string): boolean =>
  maybeAtServer(states) && existsSync(join(states, statesFiles.voided));

export async function removeOfStates(path: string): Promise<void> {
  await rm(path, { recursive: true, force: true }).catch((error: unknown) => orAtDoor(error, 'remove', path));
}

export async function markVoided(states: string): Promise<void> {
  const path = join(states, statesFiles.voided);
  await writeFileAtomically(path, '', 0o600).catch((error: unknown) => orAtDoor(error, 'mark', path));
}

/** Leaves what says that the server may have them. */
export async function removeParts(states: string): Promise<void> {
  for (const name of existsSync(states) ? await readdir(states) : [])
    if (name.includes(statesFiles.partSuffix)) await removeOfStates(join(states, name));
}
