// Recognises and reads the formats that have one annotated document per file: WebAnno TSV, UIMA XMI and i2b2 XML. A source is one such file
// or a folder of them. Each row has `file`, `text`, `spans`, and the columns of document-layers.ts.

import { basename, dirname, join } from 'node:path';

import { quantity } from '../../../common/i18n/failure-messages.ts';
import { sha256Hex } from '../../../common/base/digest.ts';
import { maximumDocumentBytes } from '../documents/document-reader.ts';
import { guessEncoding } from '../guess-encoding.ts';
import { quietly, readText, type ReadContext, type Records } from '../read-context.ts';
import { ReadProgress } from '../read-progress.ts';
import { formatBytes, formatCount, invalid } from '../source-failure.ts';
import { openSourceFile, readBytes, readRange, type SourceFile } from '../source-file.ts';
import type { FolderListing } from '../source-folder.ts';
import type { AnnotatedDocument } from './annotated-document.ts';
import { noteAnnotations } from './annotation-notes.ts';
import { oneRowPerText, type Copies } from './annotators.ts';
import { DocumentLayers, layerFields } from './document-layers.ts';
import { parseI2b2 } from './i2b2-xml.ts';
import { parseXmi } from './uima-xmi.ts';
import { parseWebAnnoTsv } from './webanno-tsv.ts';

const parsers = { 'webanno-tsv': parseWebAnnoTsv, 'uima-xmi': parseXmi, 'i2b2-xml': parseI2b2 };
type AnnotatedKind = keyof typeof parsers;
type NamedFile = SourceFile & { readonly relative: string };

const headBytes = 4096;

export const isAnnotatedKind = (kind: string | null): kind is AnnotatedKind => kind !== null && kind in parsers;

/** Returns the format of a file from its first bytes, or null if it is none of these. `path` must be a real path. */
export async function annotatedKindOf(path: string): Promise<AnnotatedKind | null> {
  const file = await openSourceFile(path);
  const pieces = file.isGzip ? [] : [await readRange(file, 0, headBytes)];
  if (file.isGzip)
    for await (const piece of readBytes(file, new ReadProgress({}, () => 0), headBytes)) pieces.push(piece);
  // Removing NUL bytes and the byte order mark makes these tests work for UTF-16 too.
  const head = Buffer.concat(pieces)
    .toString('latin1', 0, headBytes)
    .replaceAll('\0', '')
    .replace(/^(?:\xEF\xBB\xBF|\xFF\xFE|\xFE\xFF)?\s*/, '');
  if (head.startsWith('#FORMAT=WebAnno TSV 3')) return 'webanno-tsv';
  if (!head.startsWith('<')) return null;
  const root = head.replaceAll(/<\?.*?\?>|<!--.*?-->/gs, '');
  if (/^\s*<xmi:XMI\s/.test(root)) return 'uima-xmi';
  return /^\s*<[\w.-]+(?:\s[^<>]*)?>\s*(?:<META[\s/>].*?)?<TEXT>/s.test(root) ? 'i2b2-xml' : null;
}

/**
 * Returns a folder's annotated files by format, the most frequent format first.
 * @param withoutXml The folder's files without the XML files that are not CDA documents.
 */
export async function annotatedFilesIn(
  { root, files }: FolderListing,
  withoutXml: readonly string[],
): Promise<ReadonlyMap<AnnotatedKind, readonly string[]>> {
  const others = new Set(withoutXml);
  const found: { kind: AnnotatedKind; path: string }[] = [];
  const unknown: string[] = [];
  for (const path of files) {
    if (others.has(path) && !/\.(?:xmi|tsv)(?:\.gz)?$/i.test(path)) continue;
    const kind = await annotatedKindOf(join(root, path));
    if (kind !== null) found.push({ kind, path });
    else if (!/typesystem[^/]*$/i.test(path)) unknown.push(path);
  }
  const groups = [...Map.groupBy(found, ({ kind }) => kind)].toSorted((a, b) => b[1].length - a[1].length);
  // A file whose beginning is damaged would be lost silently, so it joins the files with its extension and is refused by their parser.
  const ending = (path: string): string => path.slice(path.lastIndexOf('.')).toLowerCase();
  return new Map(
    groups.map(([kind, group]) => {
      const paths = group.map(({ path }) => path);
      const endings = new Set(paths.map(ending));
      const alike = unknown.filter((path) => endings.has(ending(path)));
      return [kind, alike.length <= paths.length ? [...paths, ...alike].toSorted() : paths];
    }),
  );
}

/**
 * Opens the files of one format. An INCEpTION project has annotation/DOCUMENT/USER and curation/DOCUMENT/CURATION_USER, and the curated
 * file of a document replaces those of its annotators. INITIAL_CAS is the document before anybody annotated it.
 */
export async function openAnnotated(kind: AnnotatedKind, root: string, paths: readonly string[]) {
  const { isSafeToQuote } = await import('../safe-to-quote.ts');
  const isOf = (user: string, path: string): boolean => paths.length > 1 && basename(path).startsWith(`${user}.`);
  const documentOf = (path: string): string => basename(dirname(path));
  const curated = new Set(paths.filter((path) => isOf('CURATION_USER', path)).map(documentOf));
  const begun = paths.filter((path) => !isOf('INITIAL_CAS', path));
  const chosen = begun.filter((path) => isOf('CURATION_USER', path) || !curated.has(documentOf(path)));
  const known = new Set(begun.map(documentOf));
  const untouched = paths.filter((path) => isOf('INITIAL_CAS', path) && !known.has(documentOf(path))).length;
  const files: NamedFile[] = [];
  for (const [index, relative] of chosen.entries()) {
    const file = await openSourceFile(join(root, relative));
    // Files are often named after the patient, so messages use a number if the name is not safe to show.
    const isShown = paths.length === 1 || isSafeToQuote(file.name);
    files.push({
      ...file,
      relative,
      name: isShown ? file.name : `document number ${formatCount(index + 1)} in the folder`,
    });
  }
  const bytes = files.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  const read = (context: ReadContext): Records => {
    noteAnnotations(context.log, 'annotators-curated', begun.length - chosen.length);
    noteAnnotations(context.log, 'not-accepted', untouched);
    return readAnnotated(kind, files, context);
  };
  return { kind, leading: null, recordBytes: bytes, totalBytes: bytes, read };
}

async function* readAnnotated(kind: AnnotatedKind, files: readonly NamedFile[], context: ReadContext): Records {
  const layers = new DocumentLayers(kind !== 'i2b2-xml');
  const texts = new Set<string>();
  let count = 0;
  for await (const { document } of documentsOf(kind, files, quietly(context))) {
    layers.add(document);
    texts.add(textKey(document));
    count++;
  }
  const columns = layers.columns();
  async function* copies(given: ReadContext): ReturnType<Copies> {
    const { log } = given;
    const spansOf = layerFields(columns, given);
    for await (const { file, document } of documentsOf(kind, files, given)) {
      noteAnnotations(log, 'annotations-left-out', document.relations);
      noteAnnotations(log, 'other-layers', document.linguistic);
      noteAnnotations(log, 'spans-in-parts', document.discontinuous ?? 0);
      const key = textKey(document);
      let position = 0;
      for (const passage of document.passages) {
        const labels = [...(document.labels ?? [])];
        const own = [...spansOf(passage), ...labels];
        const fields = new Map([['file', file.relative], ['text', passage.text], ...own]);
        const answers = own.map(([name]) => name);
        yield { key: `${key} ${position}`, answers, record: { file: file.name, line: passage.line, fields } };
        position += passage.text.length + 1;
      }
    }
  }
  if (texts.size < count) yield* oneRowPerText(copies, context);
  else for await (const { record } of copies(context)) yield record;
}

const textKey = ({ passages }: AnnotatedDocument): string => sha256Hex(passages.map(({ text }) => text).join(' '));

/** Parses whole files until the sample is large enough. */
async function* documentsOf(kind: AnnotatedKind, files: readonly NamedFile[], context: ReadContext) {
  let sampled = 0;
  for (const file of files) {
    if (sampled > context.sampleBytes) return;
    sampled += file.sizeBytes;
    context.progress.sample(file.sizeBytes);
    const head = file.isGzip ? null : await readRange(file, 0, 1_000_000);
    const encoding = context.options.encoding ?? (head === null ? 'utf-8' : guessEncoding(head).encoding);
    let content = '';
    for await (const chunk of readText(file, encoding, { ...context, sampleBytes: Infinity }, undefined, false)) {
      content += chunk;
      if (content.length > maximumDocumentBytes)
        throw invalid('annotatedTooLarge', { name: file.name, limit: quantity(formatBytes(maximumDocumentBytes)) });
    }
    if (content.includes('\0')) throw invalid('nulBytes', { name: file.name });
    yield { file, document: parsers[kind](content, file.name) };
  }
}
