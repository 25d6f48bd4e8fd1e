// Confines the client enclave and a hospital's study process, and defines which paths each of them can still access.

import { mkdir } from 'node:fs/promises';
import { dataFolders } from '../../common/base/data-root.ts';
import { confine, expectConfined } from '../../security/confinement/confine.ts';
import type { OtherWay } from '../../security/confinement/network-self-test.ts';
import { readThroughDoor } from '../../security/confinement/brokered-reads.ts';
import { hospitalPlaces } from '../../workflows/host/hospital-paths.ts';
import type { Confinement } from '../../common/ipc/app-records.ts';
import type { HospitalJob } from '../../common/schemas/study/hospital-job.ts';

/**
 * Tries to connect through Chromium's network service, which an Electron utility process can use in place of its own sockets. The main
 * process is meant to block this route.
 */
const throughElectron: OtherWay = async (url, signal) => {
  if (process.versions['electron'] === undefined) return;
  await (await import('electron')).net.fetch(url, { signal });
};

/** Redirects temporary files to a private folder, because the system's temporary folder is shared with other programs. */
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
