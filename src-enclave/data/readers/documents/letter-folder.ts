// Reads a folder of clinical documents: plain text, HTML, HL7 CDA, Word, OpenDocument, RTF or PDF. Each becomes a record with `file` (its
// relative path), `folder` if there are subfolders, `text`, any columns from a metadata table in the folder, and `spans` if there are BRAT
// annotations.

import { basename, extname, join } from 'node:path';

import type { Failure } from '../../../common/base/failure.ts';
import { sentence } from '../../../common/i18n/message.ts';
import { noteOf } from '../../../common/i18n/note-messages.ts';
import { spansOfStandoff, standoffOf } from '../annotations/brat.ts';
import { DocumentReader, documentKind, maximumDocumentBytes } from './document-reader.ts';
import { isCda } from './cda-text.ts';
import { textOfDocument } from './document-text.ts';
import type { ExtractedText } from './page.ts';
import { maxStampCharacters } from './pdf-scans.ts';
import type { FileTable } from './file-table.ts';
import type { ReadContext, Records } from '../read-context.ts';
import { formatBytes, formatCount, invalid } from '../source-failure.ts';
import { checkUnchanged, openSourceFile, readRange, type SourceFile } from '../source-file.ts';
import type { ReadOptions, SourceNote } from '../source-types.ts';
import { damagedDocument } from '../xml.ts';

const letterNames = /\.(?:txt|text|x?html?|xml|docx|odt|rtf|pdf)$/i;
export const isLetter = (path: string): boolean => letterNames.test(path);

/** Removes the XML files that are not HL7 CDA documents, such as a program's settings. */
export async function withoutOtherXml(root: string, files: readonly string[]): Promise<readonly string[]> {
  const kept: string[] = [];
  for (const path of files) {
    if (/\.xml$/i.test(path)) {
      const file = await openSourceFile(join(root, path));
      const head = await readRange(file, 0, Math.min(file.sizeBytes, 20_000));
      // Removing NUL bytes makes this test work for UTF-16 too.
      if (!isCda(head.toString('latin1').replaceAll('\0', ''))) continue;
    }
    kept.push(path);
  }
  return kept;
}

export const onlyOtherXml = (folder: string, count: number): Failure =>
  invalid('otherXml', { name: folder, files: sentence('failures.xmlFiles', { count }) });

/**
 * Returns a note on the files that are not supported documents. Only well-known extensions are named, because the text after a dot could be
 * a patient's name.
 */
export function otherFilesNote(files: readonly string[], withoutXml: readonly string[]): readonly SourceNote[] {
  const letters = new Set(withoutXml.filter(isLetter));
  const others = files.filter((path) => !letters.has(path));
  if (others.length === 0) return [];
  const usual = /\.(?:do[ct]m?|dotx|xml|wp[ds]|pages|eml|msg|hl7|dcm|jpe?g|png|tiff?|gif|bmp|zip|gz|md|mht|xls|pptx?)$/;
  const endings = new Set(others.map((path) => usual.exec(path.toLowerCase())?.[0] ?? '…'));
  return [noteOf('other-files', { count: others.length, endings: [...endings].sort().join(', ') })];
}

type LetterFolder = {
  /** The folder's real path. */
  readonly root: string;
  readonly letters: readonly string[];
  readonly table: FileTable | null;
  readonly standoffs: ReadonlySet<string>;
};

/**
 * Yields a record for each document. A text file's encoding is guessed unless one is given. Documents without text are counted and skipped.
 */
export async function* readLetterFolder(
  { root, letters, table, standoffs }: LetterFolder,
  context: ReadContext,
): Records {
  const { isSafeToQuote } = await import('../safe-to-quote.ts');
  const hasFolders = letters.some((path) => path.includes('/'));
  const reader = new DocumentReader(context.options.readerVersion);
  const withoutLetter = new Map(table?.byFile);
  // Without the cells of its row, a document would have no patient, so no refusal could reach it.
  const hiddenFiles = (context.options.readerVersion ?? Infinity) >= 4 ? table?.hiddenFiles : undefined;
  let sampled = 0;
  try {
    for (const [index, path] of letters.entries()) {
      if (sampled > context.sampleBytes) return;
      context.progress.check();
      const file = await openSourceFile(join(root, path));
      if (hiddenFiles?.has(path)) {
        context.log.skipRow();
        context.progress.advance(file.sizeBytes);
        continue;
      }
      // Files are often named after the patient, so messages use a number if the name is not safe to show.
      const name = isSafeToQuote(basename(path))
        ? basename(path)
        : `document number ${formatCount(index + 1)} in the folder`;
      const letter = await readLetter({ ...file, name }, context.options, reader);
      const spans = standoffs.has(standoffOf(path))
        ? await readSpans(join(root, standoffOf(path)), context, reader)
        : '';
      context.progress.advance(file.sizeBytes);
      context.progress.sample(file.sizeBytes);
      sampled += file.sizeBytes;
      if ('remarks' in letter) noteRemarks(context, path, letter);
      if ('wrong' in letter) context.log.reject(name, 1, letter.kind, letter.wrong, letter.sentence);
      else if (typeof spans === 'number')
        context.log.reject(
          standoffOf(name),
          spans,
          'annotation',
          'the line is not a BRAT annotation such as "T1 Disease 12 18 asthma".',
        );
      else if (letter.text.trim() === '') noteEmpty(context, file);
      else {
        withoutLetter.delete(path);
        yield {
          file: name,
          line: 1,
          fields: new Map([
            ['file', path],
            ...(hasFolders ? [['folder', path.slice(0, Math.max(0, path.lastIndexOf('/')))] as const] : []),
            ['text', letter.text],
            ...(standoffs.size > 0 ? [['spans', spans] as const] : []),
            ...(table?.byFile.get(path) ?? []),
          ]),
        };
      }
    }
    // A refusal counts even if its own letter is missing, empty or a scan.
    for (const fields of [...withoutLetter.values(), ...(table?.others ?? [])])
      context.consent?.addWithoutLetter?.(fields);
    for (const fields of table?.hiddenRows ?? []) context.consent?.addHidden?.({ file: '', line: 0, fields });
    for (const found of table?.otherSheets ?? []) context.consent?.addOtherSheet?.(found);
    context.consent?.addUnreadableRows?.(table?.unreadableRows ?? 0);
  } finally {
    await reader.close();
  }
}

async function readSpans(
  path: string,
  { options, log }: ReadContext,
  reader: DocumentReader,
): Promise<string | number> {
  const standoff = await readLetter(await openSourceFile(path), { ...options, isVerbatim: true }, reader);
  return 'wrong' in standoff ? 1 : spansOfStandoff(standoff.text, log);
}

async function readLetter(
  file: SourceFile,
  { encoding, isVerbatim }: ReadOptions,
  reader: DocumentReader,
): ReturnType<typeof textOfDocument> {
  const { name, path, sizeBytes } = file;
  if (sizeBytes > maximumDocumentBytes)
    return {
      kind: 'too-long',
      wrong: `the document is too large (${formatBytes(sizeBytes)}; the limit is ${formatBytes(maximumDocumentBytes)}). Shorten or split it.`,
    };
  const bytes = await readRange(file, 0, sizeBytes);
  await checkUnchanged(file);
  if (/\.(?:docx|odt|rtf|pdf)$/i.test(path) && documentKind(bytes) === null)
    return { kind: 'letter', wrong: damagedDocument(name).message };
  return await textOfDocument({ name, bytes, type: extname(path).toLowerCase(), encoding, isVerbatim }, (request) =>
    reader.read(request),
  );
}

/** Only a PDF's pictures are measured, so any other document with a picture and a line of text may be a stamped scan. */
const mayBeScan = (path: string, { text, remarks }: ExtractedText): boolean =>
  !/\.pdf$/i.test(path) && remarks.has('pictures') && text !== '' && text.length <= maxStampCharacters;

function noteRemarks({ log }: ReadContext, path: string, letter: ExtractedText): void {
  // A scanned PDF is left out with a note of its own.
  const isScan = /\.pdf$/i.test(path) && letter.text.trim() === '';
  for (const remark of letter.remarks) if (!isScan || remark !== 'pictures') log.note(remark);
  if (mayBeScan(path, letter)) log.note('scanned-pages');
}

function noteEmpty({ log }: ReadContext, { path }: SourceFile): void {
  if (/\.pdf$/i.test(path)) log.note('scans');
  else log.note('without-text');
}
