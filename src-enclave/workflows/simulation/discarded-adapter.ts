// Finds the adapter that a simulation fine-tuned and then discarded for its linear stage. A server publishes only the model that it keeps,
// so the adapter is read from the simulated server's folder.

import { join } from 'node:path';
import { averagePrefix } from '../../federation/coordinators/fedavg-base.ts';
import { StepOptimiser } from '../../federation/coordinators/step-optimiser.ts';
import { StudyDatabase, studyDatabaseFile } from '../../federation/server/study-database.ts';
import { flatParameters } from '../../ml/engine/parameter-layout.ts';
import { adapterIn } from '../../ml/training/linear/published-model.ts';
import { underPrefix } from '../../ml/training/linear/sums.ts';
import type { RunContext } from '../runs/run-context.ts';
import { ServerCheckpoint } from '../runs/split/server-checkpoint.ts';
import { serverStateIn } from '../runs/folder/server-files.ts';

function savedByServer(folder: string): ReturnType<StudyDatabase['load']> {
  const database = StudyDatabase.open(join(folder, studyDatabaseFile));
  try {
    return database.load();
  } finally {
    database.close();
  }
}

async function parametersOfSplitServer(folder: string): Promise<Float32Array | undefined> {
  return (await (await ServerCheckpoint.open(folder)).read())?.snapshot.parameters;
}

/** Returns the parameters after the last step. Call it after the last round, once the server has stopped. */
export async function discardedAdapter({ prepared, folder }: RunContext): Promise<Float32Array | undefined> {
  const server = serverStateIn(folder.path);
  if (prepared.recipe.split !== undefined) return await parametersOfSplitServer(server);
  const saved = savedByServer(server);
  if (saved?.memory === undefined) return undefined;
  const { layout } = prepared.definition;
  if (saved.state.stepping === undefined) return flatParameters(layout, underPrefix(averagePrefix, saved.memory));
  const optimiser = new StepOptimiser(adapterIn(saved.adapter), () => 0);
  optimiser.remember(saved.memory, 0);
  return flatParameters(layout, optimiser.values);
}
