// Determines what kind of source a chosen file or folder is, and which of its files will be read.

import { stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';

import { assetPath } from '../../common/base/assets.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import type { FileJoin } from '../../common/schemas/datasets/file-join.ts';
import { expectMayReadRows } from '../../security/confinement/row-guard.ts';
import { annotatedFilesIn, annotatedKindOf, isAnnotatedKind, openAnnotated } from './annotations/annotated-files.ts';
import { annotatorFolders } from './annotations/annotators.ts';
import { isStandoff } from './annotations/brat.ts';
import { withOffsetUnit } from './annotations/source-offsets.ts';
import { withTokenLists } from './annotations/token-lists.ts';
import { readFhir, isFhirFile } from './clinical/fhir.ts';
import type { FhirSource } from './clinical/fhir.ts';
import { isOmopExport, openOmopFiles, tableOfPart } from './clinical/omop-files.ts';
import { readOmop } from './clinical/omop.ts';
import { probeFile } from './probe-file.ts';
import type { ProbedFile } from './probe-file.ts';
import type { ReadContext, Records } from './read-context.ts';
import { readProbed } from './read-probed.ts';
import { shownRecords } from './shown-text.ts';
import { asSourceFailure, EmptySource, invalid } from './source-failure.ts';
import { openSourceFile, realPathOf } from './source-file.ts';
import type { SourceFile } from './source-file.ts';
import { listFolder } from './source-folder.ts';
import type { FolderListing } from './source-folder.ts';
import type { ReadOptions, SourceKind, SourceNote } from './source-types.ts';
import { exportedRecords } from './tables/table-exports.ts';
import { isTable, openParts, readParts } from './tables/table-folder.ts';
import { unreadFilesNote } from './tables/table-parts.ts';
import { describeFolder } from './foreign-formats.ts';
import {
  isLetter,
  onlyOtherXml,
  otherFilesNote,
  readLetterFolder,
  withoutOtherXml,
} from './documents/letter-folder.ts';
import { findFileTable } from './documents/file-table.ts';
import { noteOf } from '../../common/i18n/note-messages.ts';

export type IdentifiedSource = {
  readonly kind: SourceKind;
  readonly name: string;
  /** The file that determines the encoding and delimiter; for OMOP, the note table. Null for folders of documents or FHIR files. */
  readonly leading: ProbedFile | null;
  /** The total size of the files that the records come from. */
  readonly recordBytes: number;
  /** The total number of bytes that will be read, counting a file twice if it is read twice. */
  readonly totalBytes: number;
  readonly confidence: 'high' | 'medium' | 'low';
  readonly notes: readonly SourceNote[];
  /** Present for a folder of documents. */
  readonly join?: FileJoin;
  readonly read: (context: ReadContext) => Records;
};

const sizeOf = (files: readonly SourceFile[]): number => files.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);

/** @throws Failure data-missing, no-permission, data-empty, data-invalid. */
export async function identifySource(path: string, options: ReadOptions): Promise<IdentifiedSource> {
  if (path === '' || path.includes('\0')) throw failureFor('data-missing', 'nothingChosen');
  // The bundled samples are synthetic, so even an unconfined process may read them.
  if (dirname(path) !== assetPath('samples')) expectMayReadRows();
  const real = await realPathOf(path);
  const found = await stat(real).catch((error: unknown) => {
    throw asSourceFailure(error, basename(path));
  });
  const source = await (found.isDirectory() ? identifyFolder(real, options) : identifyFile(real, options));
  if (options.fileTable !== undefined && source.join === undefined)
    throw failureFor('option-invalid', 'joinNeedsFolder');
  const isOfDocuments = source.leading === null || source.kind === 'fhir-ndjson';
  const read = (context: ReadContext): Records =>
    isOfDocuments ? source.read(context) : exportedRecords(source.read, context);
  return {
    ...source,
    read: (context) => shownRecords((given) => withOffsetUnit(read, given), context, isOfDocuments ? 'text' : null),
  };
}

async function identifyFile(path: string, options: ReadOptions): Promise<IdentifiedSource> {
  const annotated = options.kind ?? (await annotatedKindOf(path));
  if (isAnnotatedKind(annotated)) {
    const opened = await openAnnotated(annotated, dirname(path), [basename(path)]);
    return { ...opened, name: basename(path), confidence: 'high', notes: [] };
  }
  const probed = await probeFile(path, options);
  const { file, form } = probed;
  return {
    kind: form.kind,
    name: file.name,
    leading: probed,
    recordBytes: file.sizeBytes,
    totalBytes: form.kind === 'fhir-ndjson' ? file.sizeBytes * 2 : file.sizeBytes,
    confidence: probed.confidence,
    notes: probed.notes,
    read: (context) => withTokenLists(readProbed(probed, context), probed, context),
  };
}

async function identifyFolder(root: string, options: ReadOptions): Promise<IdentifiedSource> {
  const listed = await listFolder(root);
  const listing = { ...listed, files: await withoutOtherXml(root, listed.files) };
  const annotated = await annotatedFilesIn(listed, listing.files);
  const kinds = kindsOf(listing, annotated, await isOmopExport(listing, options));
  const kind = options.kind ?? kinds[0];
  const notes: SourceNote[] = [];
  if (kinds.length > 1 && options.kind === undefined)
    notes.push(noteOf('several-kinds', { kinds: kinds.slice(1).join(', ') }));
  if (listing.linksLeftOut > 0) notes.push(noteOf('links-left-out', { count: listing.linksLeftOut }));
  const name = basename(root);
  const common = { name, notes, confidence: notes.length === 0 ? ('high' as const) : ('medium' as const) };
  switch (kind) {
    case 'omop':
      return { ...common, ...(await openOmop(listed, options, notes)) };
    case 'fhir-ndjson':
      return { ...common, ...(await openFhir(listing, options, notes)) };
    case 'text-folder':
      notes.push(
        ...otherFilesNote(
          listed.files.filter((path) => !isTable(path) && !isStandoff(path) && !path.endsWith('.conf')),
          listing.files,
        ),
      );
      return { ...common, ...(await openLetters(listing, options, notes)) };
    case 'table-folder':
      return { ...common, ...(await openTables(listing, options, notes)) };
    case 'webanno-tsv':
    case 'uima-xmi':
    case 'i2b2-xml':
      return { ...common, ...(await openAnnotated(kind, root, annotated.get(kind) ?? [])) };
    case undefined: {
      const problem = await describeFolder(listing);
      if (problem !== null) throw invalid('aboutFolder', { name, problem });
      if (listed.files.length > listing.files.length)
        throw onlyOtherXml(name, listed.files.length - listing.files.length);
      throw listing.files.length === 0
        ? new EmptySource(name, failureMessage('folderEmpty', { name }))
        : invalid('folderUnknown', { name });
    }
    default:
      throw invalid('fileNeeded', { name });
  }
}

function kindsOf(
  listing: FolderListing,
  annotated: ReadonlyMap<SourceKind, readonly string[]>,
  isOmop: boolean,
): SourceKind[] {
  const taken = new Set([...annotated.values()].flat());
  const files = listing.files.filter((path) => !taken.has(path));
  const isFhir = files.some(isFhirFile);
  const letters = files.filter((path) => isLetter(path) && !(isOmop && tableOfPart(path) !== null)).length;
  const tables = isOmop || isFhir ? 0 : files.filter(isTable).length;
  // The majority decides: a document among tables is a description of them, and a table among documents is their metadata.
  const kinds: [SourceKind, boolean][] = [
    ['omop', isOmop],
    ['fhir-ndjson', isFhir],
    ['table-folder', tables > 0 && tables >= letters],
    ['text-folder', letters > tables],
  ];
  const others = kinds.flatMap(([kind, isThere]) => (isThere ? [kind] : []));
  // Annotation exports often include the source document of each annotated file, so they need no majority.
  const isAnnotated = !isOmop && 2 * taken.size >= Math.max(letters, tables);
  return isAnnotated ? [...annotated.keys(), ...others] : [...others, ...annotated.keys()];
}

type Opened = Pick<IdentifiedSource, 'kind' | 'leading' | 'recordBytes' | 'totalBytes' | 'join' | 'read'>;

async function openOmop(listing: FolderListing, options: ReadOptions, notes: SourceNote[]): Promise<Opened> {
  const { note, tables, notes: found } = await openOmopFiles(listing, options);
  notes.push(...found);
  const filesOf = (probed: readonly ProbedFile[]): SourceFile[] => probed.map(({ file }) => file);
  return {
    kind: 'omop',
    leading: note[0] ?? null,
    recordBytes: sizeOf(filesOf(note)),
    totalBytes: sizeOf([note, ...tables.values()].flatMap(filesOf)),
    read: (context) => readOmop({ note, tables }, context),
  };
}

async function openFhir({ root, files }: FolderListing, options: ReadOptions, notes: SourceNote[]): Promise<Opened> {
  const opened: FhirSource['files'][number][] = [];
  let isOther = false;
  for (const path of files.filter(isFhirFile)) {
    const file = await openSourceFile(join(root, path));
    // Bulk exports contain empty files for resource types that have no resources.
    if (file.sizeBytes === 0) continue;
    const { form } = await probeFile(file.path, { encoding: options.encoding });
    if (form.kind === 'fhir-ndjson') opened.push({ file, form });
    else isOther = true;
    if (isOther && options.kind !== undefined) throw invalid('notFhir', { name: file.name });
  }
  if (opened.length === 0 && isOther) return await openTables({ root, files, linksLeftOut: 0 }, options, notes);
  if (opened.length === 0) throw failureFor('data-empty', 'fhirFolderEmpty', { name: basename(root) });
  // Documents and images are not listed, because they are read if a resource refers to them.
  const others = files.filter((path) => !isFhirFile(path) && (isTable(path) || /\.ndjson\b/i.test(path)));
  notes.push(...(await unreadFilesNote(others)));
  return ofFhir({ files: opened, root });
}

const ofFhir = (source: FhirSource): Opened => {
  const bytes = sizeOf(source.files.map(({ file }) => file));
  return {
    kind: 'fhir-ndjson',
    leading: null,
    recordBytes: bytes,
    totalBytes: bytes * 2,
    read: (context) => readFhir(source, context),
  };
};

async function openLetters({ root, files }: FolderListing, options: ReadOptions, notes: SourceNote[]): Promise<Opened> {
  const letters = files.filter(isLetter);
  let bytes = 0;
  for (const path of letters) bytes += (await stat(join(root, path)).catch(() => ({ size: 0 }))).size;
  const found = await findFileTable(root, files.filter(isTable), letters, options);
  notes.push(...found.notes);
  const folder = { root, letters, table: found.table, standoffs: new Set(files.filter(isStandoff)) };
  return {
    kind: 'text-folder',
    join: found.join,
    leading: null,
    recordBytes: bytes,
    totalBytes: bytes,
    read: (context) =>
      annotatorFolders((given) => readLetterFolder(folder, { ...given, options }), folder.standoffs, context),
  };
}

async function openTables(listing: FolderListing, options: ReadOptions, notes: SourceNote[]): Promise<Opened> {
  const { parts, notes: found } = await openParts(listing, options);
  notes.push(...found);
  // Some FHIR exports consist of one Bundle file for each patient.
  const fhir = parts.flatMap(({ file, form }) => (form.kind === 'fhir-ndjson' ? [{ file, form }] : []));
  if (fhir.length === parts.length) return ofFhir({ files: fhir, root: listing.root });
  const bytes = sizeOf(parts.map(({ file }) => file));
  return {
    kind: 'table-folder',
    leading: parts[0] ?? null,
    recordBytes: bytes,
    totalBytes: bytes,
    read: (context) => readParts(parts, context),
  };
}
