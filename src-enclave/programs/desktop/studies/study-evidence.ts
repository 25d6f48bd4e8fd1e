// Saves the attestation evidence of a study's server, so that it can be verified again offline.

import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { extname, join } from 'node:path';
import { z } from 'zod';
import { orFail } from '../../../common/base/failure.ts';
import { failureFor, failureMessage } from '../../../common/i18n/failure-messages.ts';
import { decodeEvidence } from '../../../security/channel/evidence-message.ts';
import { savingFailure, underFreeName } from '../../../workflows/host/save-place.ts';
import type { Saved } from '../../../common/ipc/app-records.ts';
import { evidenceFolder } from '../../hospital/hospital-folder.ts';
import { studyFolder } from '../../../workflows/runs/study-folder.ts';

/** @throws Failure run-nothing-to-export, study-invalid. */
export async function saveEvidence(dataRoot: string, id: string, target: string): Promise<Saved> {
  const source = join(studyFolder(dataRoot, id), evidenceFolder);
  const names = await readdir(source).catch(() => []);
  if (names.length === 0) throw failureFor('run-nothing-to-export', 'noEvidence');
  return await inNewFolder(target, `server-evidence-${id}`, async (path) => {
    for (const name of names) await saveEvidenceFiles(await readFile(join(source, name)), join(path, name));
  });
}

async function inNewFolder(target: string, name: string, fill: (path: string) => Promise<void>): Promise<Saved> {
  return await underFreeName(target, [name, ''], async (path) => {
    await mkdir(path, { mode: 0o700 });
    try {
      await fill(path);
    } catch (error) {
      await rm(path, { recursive: true, force: true });
      throw savingFailure(error);
    }
  });
}

/** Saves the stored evidence record, and next to it the separate files that `cloister verify` takes. */
async function saveEvidenceFiles(record: Buffer, path: string): Promise<void> {
  await writeFile(path, record, { flag: 'wx' });
  const { evidence, collateral, policy } = evidenceOfRecord(record);
  const stem = path.slice(0, -extname(path).length);
  await writeFile(`${stem}-evidence.bin`, evidence, { flag: 'wx' });
  await writeFile(`${stem}-policy.json`, policy, { flag: 'wx' });
  for (const [index, file] of collateral.entries())
    await writeFile(`${stem}-collateral-${index + 1}`, file, { flag: 'wx' });
}

const recordSchema = z.looseObject({ message: z.string(), policy: z.string() });

function evidenceOfRecord(record: Buffer) {
  return orFail('study-invalid', failureMessage('evidenceCopyDamaged'), () => {
    const { message, policy } = recordSchema.parse(JSON.parse(record.toString('utf8')));
    return { ...decodeEvidence(Buffer.from(message, 'base64')), policy };
  });
}
