// Puts the models in use into a backup, and back into the data folder. Each file is encrypted as it lies on the disk, so a model that is
// sealed for the study office is still sealed after a restore. Only listed files are copied: a second copy of a study's keys, journals or
// pads would let a hospital respond twice to one request, and noise keys and hidden states must not outlive a withdrawal.

import { randomBytes } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join, resolve, win32 } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { rename } from '../../common/base/rename.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { BackupContents } from '../../common/schemas/datasets/backup-contents.ts';
import { tableModelSchema } from '../../common/schemas/datasets/dataset-table.ts';
import { hasContent } from './backup-checks.ts';
import { filesIn, incompleteBackup, piecesOf, writeDurably, type Manifest } from './backup-files.ts';
import { createSealed, readSealed } from './sealed-stream.ts';
import type { VaultDatabase } from './vault-database.ts';

/** This file marks a study's folder that a backup has restored. The hospital cannot train from such a folder. */
export const modelOnlyFile = 'model-only';

const adapterFolders = ['adapter', 'SIMULATED-adapter'];

/** The files beside the adapter that are needed to list a model, show its results and trace a withdrawal to it. */
const records = {
  run: [
    'app-run.json',
    'options.json',
    'plan.json',
    'languages.json',
    'metrics.jsonl',
    'state.0',
    'state.1',
    'report.html',
    'report-texts.sealed',
  ],
  study: [
    'invitation.cloister-study',
    'study.json',
    'agreement.json',
    'approved-software.json',
    'left.json',
    'languages.json',
    'events.jsonl',
    'run-name',
    'server-evidence/accepted.json',
    'report-texts.sealed',
    'hidden-states/served',
    'hidden-states/voided',
  ],
};

type Places = { readonly dataRoot: string; readonly backup: string; readonly key: Uint8Array };

function modelsInUse(database: VaultDatabase) {
  const row = z.object({ dataset: z.string(), body: z.string() });
  return database.all('select dataset, body from table_model order by dataset', [], row).map(({ dataset, body }) => {
    const { id, from } = z.object({ model: tableModelSchema }).parse(JSON.parse(body)).model;
    return { dataset, id, from, place: `${from === 'run' ? 'runs' : 'studies'}/${id}` };
  });
}

const adapterIn = (folder: string): string | undefined =>
  adapterFolders.find((name) => existsSync(join(folder, name, 'adapter_model.safetensors')));

/** Sorts the datasets that have a model in use by whether that model is in the data folder. */
export function modelsPresent(
  database: VaultDatabase,
  dataRoot: string,
): Pick<BackupContents, 'models' | 'missingModels'> {
  const models: string[] = [];
  const missingModels: string[] = [];
  for (const { dataset, place } of modelsInUse(database))
    (adapterIn(join(dataRoot, place)) === undefined ? missingModels : models).push(dataset);
  return { models, missingModels };
}

/** Encrypts a file into the backup, reads it back, and returns its path there. */
async function packFile(path: string, { backup, key }: Places): Promise<string> {
  const name = `models/${randomBytes(12).toString('hex')}`;
  await mkdir(join(backup, 'models'), { recursive: true, mode: 0o700 });
  const writer = await createSealed(join(backup, name), key);
  try {
    for await (const piece of piecesOf(path)) await writer.write(piece);
    const { sha256 } = await writer.finish();
    if (!(await hasContent(readSealed(join(backup, name), key), sha256))) throw incompleteBackup(name);
    return name;
  } catch (error) {
    await writer.discard();
    throw error;
  }
}

/** @throws Failure run-busy if a study replaces its model in the meantime. */
export async function packModels(database: VaultDatabase, places: Places): Promise<Manifest['models']> {
  const models: Manifest['models'] = {};
  for (const { dataset, from, place } of modelsInUse(database)) {
    const folder = join(places.dataRoot, place);
    const adapter = adapterIn(folder);
    if (adapter === undefined || place in models) continue;
    const ofAdapter = (await filesIn(join(folder, adapter))).map((file) => `${adapter}/${file}`);
    const writeTimes = (): string => ofAdapter.map((file) => statSync(join(folder, file)).mtimeMs).join();
    const before = writeTimes();
    const packed: Record<string, string> = {};
    for (const file of [...ofAdapter, ...records[from].filter((one) => existsSync(join(folder, one)))])
      packed[file] = await packFile(join(folder, file), places);
    if (writeTimes() !== before) throw failureFor('run-busy', 'backupModelChanged', { dataset });
    models[place] = packed;
  }
  return models;
}

/** Restores the folders of the models in use. An existing folder is left as it is, because it may be newer than the backup. */
export async function unpackModels(
  database: VaultDatabase,
  models: Manifest['models'],
  { dataRoot, backup, key }: Places,
): Promise<void> {
  for (const { id, from, place } of modelsInUse(database)) {
    const files = models[place];
    if (files === undefined) continue;
    const folder = resolve(dataRoot, place);
    if (!existsSync(folder)) {
      const staged = `${folder}.restoring`;
      await rm(staged, { recursive: true, force: true });
      try {
        for (const [file, name] of Object.entries(files))
          await writeDurably(join(staged, file), readSealed(join(backup, name), key));
        if (from === 'study') await writeFileAtomically(join(staged, modelOnlyFile), '');
        await rename(staged, folder);
      } finally {
        await rm(staged, { recursive: true, force: true });
      }
    }
    relocateUses(database, id, folder);
  }
}

/** Replaces the old computer's path of a run's folder. `win32` reads the paths of every platform. */
function relocateUses(database: VaultDatabase, id: string, folder: string): void {
  const sql = 'select distinct folder as former from dataset_use where folder is not null';
  for (const { former } of database.all(sql, [], z.object({ former: z.string() })))
    if (win32.basename(former) === id && !existsSync(former))
      database.run('update dataset_use set folder = ? where folder = ?', [folder, former]);
}
