// Writes the report for a journal into a study office's results, with the texts that the authors have saved in the app.

import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { whileDoing } from '../../common/base/failure.ts';
import { readTextIfThere } from '../../common/base/read-if-exists.ts';
import { officePaperFolder, readPaperTexts } from '../../workflows/host/paper-texts.ts';
import { underFreeName } from '../../workflows/host/save-place.ts';
import { reportFiles } from '../../common/schemas/study/office.ts';
import { resultLanguages } from '../../common/i18n/result-numbers.ts';
import { factsOfOffice, officeSourceFile, type OfficeSource } from '../../reports/journal/facts-of-study.ts';
import { writeManuscript } from '../../reports/journal/manuscript.ts';
import { figureFiles, paperExtensions, renderHtml, renderPaper } from '../../reports/journal/paper-files.ts';
import { sha256Hex, sha256OfFile } from '../../common/base/digest.ts';

const makeFolder = async (path: string): Promise<unknown> =>
  await whileDoing(`creating ${path}`, mkdir(path, { recursive: true, mode: 0o700 }), 'run the same command again');

/**
 * Replaces the last Word file only if nobody has edited it. Otherwise the new one gets the next free name.
 * @param sources The folder that keeps the hash of the last file.
 */
async function saveWordFile(results: string, sources: string, name: string, word: string | Uint8Array): Promise<void> {
  const [path, hashFile] = [join(results, name + paperExtensions.word), join(sources, `${name}.sha256`)];
  // Windows locks a file that is open in Word, which then stays too.
  const earlier = await sha256OfFile(path).catch(() => null);
  if (earlier && earlier === (await readTextIfThere(hashFile))) await rm(path).catch(() => {});
  await underFreeName(results, [name, paperExtensions.word], (free) => writeFile(free, word, { flag: 'wx' }));
  await writeFileAtomically(hashFile, sha256Hex(word));
}

/**
 * Stores the report's source for the app's editor, and writes the report in each language in which it has changed.
 * @throws Failure disk-full, no-permission; run-invalid if the saved texts are damaged.
 */
export async function writeOfficeReport(studyFolder: string, results: string, source: OfficeSource): Promise<void> {
  const sources = officePaperFolder(studyFolder);
  await makeFolder(sources);
  await writeFileAtomically(join(sources, officeSourceFile), JSON.stringify(source));
  const [facts, texts] = [factsOfOffice(source), await readPaperTexts(sources)];
  for (const language of resultLanguages) {
    const manuscript = writeManuscript(facts, texts, language);
    const [path, page] = [join(results, reportFiles[language]), renderHtml(manuscript)];
    if ((await readTextIfThere(path)) === page) continue;
    const name = reportFiles[language].replace(paperExtensions.html, '');
    const [figures, word] = [join(results, `${name}-figures`), await renderPaper(manuscript, 'word')];
    await rm(figures, { recursive: true, force: true });
    await makeFolder(figures);
    for (const [file, svg] of figureFiles(manuscript)) await writeFileAtomically(join(figures, file), svg);
    await saveWordFile(results, sources, name, word);
    // The HTML file is written last, so that an interrupted export is repeated.
    await writeFileAtomically(path, page);
  }
}
