// What the processes of the app and of a study keep when they confine themselves.

import { mkdir } from 'node:fs/promises';
import { dataFolders } from '../base/data-root.ts';
import { confine, expectConfined } from '../confinement/confine.ts';
import type { OtherWay } from '../confinement/own-listener.ts';
import { readThroughDoor } from '../confinement/through-door.ts';
import { hospitalPlaces } from '../host/hospital-places.ts';
import type { Confinement } from '../protocol/contracts/app-records.ts';
import type { HospitalJob } from '../protocol/study/hospital-job.ts';

/** A utility process can ask Chromium's network service to connect for it; main makes that a dead end. */
const throughElectron: OtherWay = async (url, signal) => {
  if (process.versions['electron'] === undefined) return;
  await (await import('electron')).net.fetch(url, { signal });
};

/** The system's folder for temporary files is everybody's. */
async function keepTemporaryFilesIn(folder: string): Promise<void> {
  await mkdir(folder, { recursive: true, mode: 0o700 }).catch(() => {});
  process.env['TMPDIR'] = folder;
}

export async function confineEnclave(dataRoot: string): Promise<Confinement> {
  await keepTemporaryFilesIn(dataFolders(dataRoot).downloads);
  const found = await confine({ own: [dataRoot] }, throughElectron);
  const door = process.env['CLOISTER_FILE_DOOR'];
  if (door !== undefined && found.areFilesClosed) await readThroughDoor(door);
  return found;
}

/** @throws Failure not-confined. */
export async function confineHospital(job: HospitalJob): Promise<void> {
  await keepTemporaryFilesIn(job.folder);
  await mkdir(job.storeRoot, { recursive: true, mode: 0o700 }).catch(() => {});
  expectConfined(await confine(hospitalPlaces(job), throughElectron));
}
