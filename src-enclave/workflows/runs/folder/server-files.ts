// Reads and deletes what a simulation's server keeps in the run's folder. The run's journal refers to SPF's deltas there, because a copy
// in each of its entries would take gigabytes.

import { join } from 'node:path';
import { DeltaFiles } from '../../../federation/shared/sparse-deltas.ts';
import { removeCheckpoint } from '../split/server-checkpoint.ts';

export const serverStateIn = (runFolder: string): string => join(runFolder, 'federation', 'server');

export const deltasOfRun = (runFolder: string): DeltaFiles => new DeltaFiles(serverStateIn(runFolder));

/** Call it once the run has finished. Its adapter then has the deltas, and nothing reads the checkpoint any more. */
export async function removeServerWeights(runFolder: string): Promise<void> {
  await deltasOfRun(runFolder).remove();
  await removeCheckpoint(serverStateIn(runFolder));
}
