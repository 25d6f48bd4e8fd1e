// Reads and writes the texts that the authors typed into a report for a journal, as one file that is replaced atomically.

import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { whileDoing } from '../../common/base/failure.ts';
import { jsonOrNull } from '../../common/base/json.ts';
import { readTextIfThere } from '../../common/base/read-if-exists.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { PaperEdit, PaperTexts } from '../../common/schemas/results/paper.ts';

/** Any field name is accepted, so that the fields of a later release survive an edit in this one. */
const fileSchema = z.object({ schema: z.literal(1), texts: z.record(z.string(), z.string()) });

export const paperTextsFile = 'report-texts.json';

/** Returns the folder in a study office's folder that holds the sources of its report. */
export const officePaperFolder = (studyFolder: string): string => join(studyFolder, 'report');

export const encodePaperTexts = (texts: PaperTexts): string => `${JSON.stringify({ schema: 1, texts }, null, 2)}\n`;

/** @throws Failure run-invalid, so that a damaged file is never replaced by an empty one. */
export function decodePaperTexts(json: string): PaperTexts {
  const parsed = fileSchema.safeParse(jsonOrNull(json));
  if (parsed.success) return parsed.data.texts;
  throw failureFor('run-invalid', 'reportTextsDamaged', { file: paperTextsFile });
}

export function withEdit(texts: PaperTexts, { field, text }: PaperEdit): PaperTexts {
  const { [field]: _before, ...others } = texts;
  return text === null ? others : { ...others, [field]: text };
}

/** Returns no texts if none have been saved. @throws Failure run-invalid. */
export async function readPaperTexts(folder: string): Promise<PaperTexts> {
  const json = await readTextIfThere(join(folder, paperTextsFile));
  return json === null ? {} : decodePaperTexts(json);
}

/** @throws Failure disk-full, no-permission. */
export async function writePaperTexts(folder: string, texts: PaperTexts): Promise<void> {
  await whileDoing('saving the report’s texts', mkdir(folder, { recursive: true, mode: 0o700 }), 'try again');
  await writeFileAtomically(join(folder, paperTextsFile), encodePaperTexts(texts), 0o600);
}
