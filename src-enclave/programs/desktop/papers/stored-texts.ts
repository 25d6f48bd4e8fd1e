// Stores the authors' texts in the folder of their run or study, so that they are deleted with it. They are encrypted whenever the vault is
// open. A computer without a vault can still write a report, and its texts are then stored as plain JSON.

import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import {
  decodePaperTexts,
  encodePaperTexts,
  paperTextsFile,
  readPaperTexts,
  writePaperTexts,
} from '../../../workflows/host/paper-texts.ts';
import type { PaperTexts } from '../../../common/schemas/results/paper.ts';
import { hasCode } from '../../../common/base/failure.ts';
import { subkeyOf } from '../../../security/storage/data-keys.ts';
import { readSealedFile, writeSealedFile } from '../../../security/storage/sealed-file.ts';
import type { DataVault } from '../data/data-vault.ts';

const sealedFile = (folder: string): string => join(folder, 'report-texts.sealed');
const purpose = 'report-texts';
const keyOf = (vault: DataVault): Uint8Array => vault.expectOpen().vault.subkey(purpose);

/** Texts that were saved before the stored data's key was replaced still have a former key. */
async function readWithAnyKey(path: string, vault: DataVault): Promise<Buffer | null> {
  for (const former of vault.expectOpen().vault.keys.slice(1))
    try {
      return await readSealedFile(path, subkeyOf(former, purpose));
    } catch (error) {
      if (!hasCode(error, 'dataset-damaged')) throw error;
    }
  return await readSealedFile(path, keyOf(vault));
}

/** @throws Failure vault-locked if the texts are encrypted; dataset-damaged, run-invalid. */
export async function readTexts(folder: string, vault: DataVault): Promise<PaperTexts> {
  const sealed = existsSync(sealedFile(folder)) ? await readWithAnyKey(sealedFile(folder), vault) : null;
  return sealed === null ? await readPaperTexts(folder) : decodePaperTexts(sealed.toString('utf8'));
}

/** @throws Failure disk-full, no-permission. */
export async function writeTexts(folder: string, vault: DataVault, texts: PaperTexts): Promise<void> {
  if (vault.data === null && !existsSync(sealedFile(folder))) return await writePaperTexts(folder, texts);
  await writeSealedFile(sealedFile(folder), keyOf(vault), Buffer.from(encodePaperTexts(texts)));
  await rm(join(folder, paperTextsFile), { force: true });
}
