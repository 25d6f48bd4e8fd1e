// Lists and resets the hospitals' enrolments ("places") in a study while its server is stopped. An enrolment is reset, or freed, if a
// hospital has a new computer, if an invitation went astray, or if a hospital that left wants to return.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Failure } from '../../common/base/failure.ts';
import { withFolderLock } from '../../common/base/folder-lock.ts';
import { StudyDatabase, studyDatabaseFile } from './study-database.ts';

export type Place = {
  readonly hospital: string;
  /** True if a device is enrolled for this hospital. */
  readonly isTaken: boolean;
  readonly hasLeft: boolean;
  /** When the hospital's enrolment was last reset, in ISO 8601 UTC. Null if it never was. */
  readonly freedAt: string | null;
};

async function withDatabase<T>(stateFolder: string, work: (database: StudyDatabase) => T): Promise<T> {
  const file = join(stateFolder, studyDatabaseFile);
  if (!existsSync(file))
    throw new Failure(
      'run-missing',
      `No server has run in ${stateFolder} yet. Use the same state folder as for cloister serve.`,
    );
  const inUse =
    'The study’s server is running. Stop it first; hospitals will reconnect automatically when it restarts.';
  return await withFolderLock(stateFolder, inUse, () => {
    const database = StudyDatabase.open(file);
    try {
      return work(database);
    } finally {
      database.close();
    }
  });
}

function placesIn(database: StudyDatabase): readonly Place[] {
  const left = database.load()?.state.left ?? [];
  const [devices, freed] = [database.devices(), database.closedPlaces()];
  return database.hospitals().map(({ hospital, hasWithdrawn }) => ({
    hospital,
    isTaken: devices.has(hospital),
    hasLeft: hasWithdrawn || left.includes(hospital),
    freedAt: freed.get(hospital) ?? null,
  }));
}

/** @throws Failure run-missing, data-folder-in-use while the server runs, state-newer, run-invalid. */
export async function listPlaces(stateFolder: string): Promise<readonly Place[]> {
  return await withDatabase(stateFolder, placesIn);
}

/** @throws Failure option-invalid if the hospital is not part of the study, and as `listPlaces` does. */
export async function freePlace(stateFolder: string, hospital: string, now: Date): Promise<readonly Place[]> {
  return await withDatabase(stateFolder, (database) => {
    const saved = database.load();
    const known = database.hospitals().map((place) => place.hospital);
    if (saved === null || !known.includes(hospital))
      throw new Failure('option-invalid', `--hospital must be one of the study’s hospitals: ${known.join(', ')}.`);
    const left = saved.state.left.filter((name) => name !== hospital);
    database.freePlace(hospital, now);
    database.save({ ...saved, state: { ...saved.state, left } });
    return placesIn(database);
  });
}
