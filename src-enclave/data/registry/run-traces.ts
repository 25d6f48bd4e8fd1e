// Inspects the folder of a run, or of a hospital's part in a study: whether a process is using it, which rounds it took part in, and
// whether hidden states of its rows still exist. Withdrawal certificates rely on these observations, not on what a run was told to do.

import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { hasCode } from '../../common/base/failure.ts';
import { isFolderTaken } from '../../common/base/folder-lock.ts';
import { modelOnlyFile } from '../../security/storage/backup-models.ts';
import {
  areVoided,
  hiddenStatesFolder,
  markVoided,
  maybeAtServer,
  removeRunFile,
  removeParts,
} from '../../security/storage/sent-states.ts';
import { eventsOfFolder } from '../../security/storage/study-events.ts';
import type { DatasetRegistry, UsePlace } from './datasets.ts';

/**
 * Returns true if a process is still executing this run. If the run's folder is unknown, it counts as active until its end has been
 * recorded.
 */
export async function isRunActive({ folder, hasEnded }: UsePlace): Promise<boolean> {
  if (hasEnded || folder === null) return !hasEnded;
  return await isFolderTaken(folder).catch((error: unknown) => !hasCode(error, 'ENOENT', 'ENOTDIR'));
}

const statesOf = ({ kind, folder }: UsePlace): string | null =>
  kind === 'join' && folder !== null ? join(folder, hiddenStatesFolder) : null;

export function hasStatesAtServer(use: UsePlace): boolean {
  const states = statesOf(use);
  return states !== null && maybeAtServer(states);
}

/**
 * Returns true if, after `voidStates`, the server has confirmed that the hidden states are deleted. A moved or deleted folder is no
 * confirmation, and neither is one that a backup has restored.
 */
export function areStatesDeleted(use: UsePlace): boolean {
  const states = statesOf(use);
  const folder = use.folder ?? '';
  return states !== null && existsSync(folder) && !existsSync(join(folder, modelOnlyFile)) && !areVoided(states);
}

/**
 * Invalidates a run's hidden states after their rows were withdrawn. Local copies are deleted here, unless a running process
 * will delete them itself.
 */
export async function voidStates(use: UsePlace): Promise<void> {
  const states = statesOf(use);
  if (states !== null && maybeAtServer(states)) await markVoided(states);
  if (await isRunActive(use)) return;
  await (states === null ? removeStates(use) : removeParts(states));
}

/** Deletes the hidden states of a local run, including those of its virtual hospitals and their server. */
export async function removeStates({ folder }: UsePlace): Promise<void> {
  if (folder === null || !existsSync(folder)) return;
  for (const holder of await foldersOfParties(folder)) await removeRunFile(join(holder, hiddenStatesFolder));
}

/** Returns the folder of a run, and those of its virtual hospitals and their server. */
export async function foldersOfParties(folder: string): Promise<readonly string[]> {
  const federation = join(folder, 'federation');
  const parties = existsSync(federation) ? await readdir(federation, { withFileTypes: true }) : [];
  return [folder, ...parties.filter((one) => one.isDirectory()).map(({ name }) => join(federation, name))];
}

/** Returns true if this hospital's folder shows that it connected to an unattested server. */
export async function hasUnattestedServer({ kind, folder }: UsePlace): Promise<boolean> {
  if (kind !== 'join' || folder === null) return false;
  // A Flower server is never verified, so it leaves no event. The node's key is created on the first connection.
  if (existsSync(join(folder, 'flower-node-key.pem'))) return true;
  return (await eventsOfFolder(folder)).some(
    ({ event }) => event.kind === 'verified' && event.proof.class === 'unattested',
  );
}

/**
 * Copies the rounds of a federated study from this hospital's event log into the registry. Returns true if the log does not show the study
 * as finished, and false for a local run.
 */
export async function catchUp({ run, kind, folder }: UsePlace, datasets: DatasetRegistry): Promise<boolean> {
  if (kind !== 'join' || folder === null) return false;
  const events = (await eventsOfFolder(folder)).map(({ event }) => event);
  const known = datasets.modelsOf(run);
  const begun = events.flatMap((event) => (event.kind === 'announced' ? [event.round] : []));
  for (const round of new Set([...begun.slice(0, 1), ...begun.slice(-1)])) datasets.recordRoundBegun(run, round);
  for (const event of events)
    if (event.kind === 'published' && !known.some(({ round }) => round === event.round))
      datasets.recordRound(run, event.round, event.adapterHash);
  return events.every((event) => event.kind !== 'finished');
}

/** Returns the folders that a withdrawal may have to read and clear. A confined command that can withdraw rows needs access to them. */
export function runFolders(datasets: DatasetRegistry): readonly string[] {
  const places = datasets.names().flatMap((name) => datasets.placesOf(name));
  return [...new Set(places.flatMap(({ folder }) => folder ?? []))].filter((folder) => existsSync(folder));
}
