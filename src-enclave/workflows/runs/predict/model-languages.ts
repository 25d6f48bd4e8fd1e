// Records the languages of a model's training texts, and recognises new texts in another language. The list comes from the rows without
// differential privacy, so a hospital never sends it, and a DP-SGD run keeps it outside the adapter's folder.

import { existsSync } from 'node:fs';
import { copyFile, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../../../common/base/atomic-file.ts';
import { orFail } from '../../../common/base/failure.ts';
import { readStored } from '../../../common/base/read-if-exists.ts';
import { failureMessage } from '../../../common/i18n/failure-messages.ts';
import { adapterFolder } from '../../../ml/model/adapters/adapter-folder.ts';
import { folderAround } from '../folder/folder-around.ts';

export const languagesFileName = 'languages.json';

const storedSchema = z.object({ languages: z.array(z.string().regex(/^[a-z]{2,3}$/)).max(100) });

/**
 * Replaces the list of the adapter in a run's or study's folder. An empty list leaves no file.
 * @throws Failure disk-full, no-permission.
 */
export async function writeLanguages(adapter: string, languages: readonly string[], isPrivate: boolean): Promise<void> {
  const [inside, beside] = [join(adapter, languagesFileName), join(dirname(adapter), languagesFileName)];
  const [path, other] = isPrivate ? [beside, inside] : [inside, beside];
  await rm(other, { force: true });
  await (languages.length === 0
    ? rm(path, { force: true })
    : writeFileAtomically(path, `${JSON.stringify({ languages })}\n`));
}

/** Gives a new copy of an adapter the list that lies inside the original's folder, if there is one. */
export async function copyLanguages(from: string, to: string): Promise<void> {
  const path = join(from, languagesFileName);
  if (existsSync(path)) await copyFile(path, join(to, languagesFileName));
}

/**
 * Returns an empty list if the languages are unknown.
 * @param model The folder of an adapter, a run or a study. Null stands for a published model.
 * @throws Failure adapter-invalid.
 */
export async function readLanguages(model: string | null): Promise<readonly string[]> {
  if (model === null) return [];
  const adapter = adapterFolder(model);
  const folder = [adapter, folderAround(adapter)].find((one) => existsSync(join(one, languagesFileName)));
  if (folder === undefined) return [];
  const json = await readStored(join(folder, languagesFileName));
  const damaged = failureMessage('profileDamaged', { file: languagesFileName, folder: basename(folder) });
  return orFail('adapter-invalid', damaged, () => storedSchema.parse(JSON.parse(json.toString('utf8'))).languages);
}

/** Common English words that the other languages of hospitals' texts lack. A quotation in English has too few of them. */
const englishWords =
  /\b(?:the|and|with|without|there|this|that|which|were|have|from|she|his|than|has|been|not|after)\b/gi;
const minEnglishShare = 0.1;

function isPlainlyEnglish(text: string): boolean {
  const start = text.slice(0, 1000);
  // Each word of another script, or character of a script without spaces, counts against English.
  const words = start.match(/\p{Script=Latin}+|\p{L}/gu)?.length ?? 0;
  return (start.match(englishWords)?.length ?? 0) >= minEnglishShare * words;
}

/**
 * Returns a test for texts that are clearly in none of a model's languages. No text passes it if those are unknown.
 * @param texts All texts that will be tested, if they are known. The detector is slow to load, and plain English does not need it.
 */
export async function otherLanguageTest(
  languages: readonly string[],
  texts?: readonly string[],
): Promise<(text: string) => boolean> {
  const isExpected = (text: string): boolean => languages.includes('en') && isPlainlyEnglish(text);
  if (languages.length === 0 || texts?.every(isExpected)) return () => false;
  const { otherLanguageOf } = await import('../../../data/identifiers/language-detector.ts');
  return (text) => !isExpected(text) && otherLanguageOf(text, languages) !== null;
}
