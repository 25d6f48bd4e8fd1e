// The file formats, folder layouts and text encodings that hospital data can be imported from. Only the first four encodings can be
// recognised reliably from the file; the rest are legacy encodings of various platforms and programs.

import { messagesOf } from '../../i18n/sentence.ts';
import type { FileJoin } from './file-join.ts';

export const sourceKinds = [
  'csv',
  'json-lines',
  'parquet',
  'workbook',
  'fhir-ndjson',
  'omop',
  'text-folder',
  'table-folder',
  'conll',
  'webanno-tsv',
  'uima-xmi',
  'i2b2-xml',
] as const;
export type SourceKind = (typeof sourceKinds)[number];

/** True if a source's first row has all its columns. A workbook may have further sheets, and a folder's table may lack the first document. */
export const hasFixedColumns = ({
  kind,
  join,
}: {
  readonly kind: string;
  readonly join?: FileJoin | undefined;
}): boolean => ['csv', 'parquet'].includes(kind) || (kind === 'text-folder' && !join?.chosen);

/**
 * A special sheet name that reads all of a workbook's sheets with the same columns, in order. A real sheet of this name takes precedence.
 */
export const allSheets = 'all';

/** The ways to treat sheet rows that a filter or a user has hidden. */
export const hiddenRowsChoices = ['leave-out', 'read'] as const;
export type HiddenRows = (typeof hiddenRowsChoices)[number];

export const encodings = [
  'utf-8',
  'utf-8-bom',
  'utf-16le',
  'utf-16be',
  'windows-1252',
  'latin-1',
  'iso-8859-15',
  'macintosh',
  'ibm850',
  'ibm437',
  'windows-1250',
  'windows-1251',
  'windows-1253',
  'windows-1254',
  'gb18030',
  'big5',
  'shift-jis',
  'euc-kr',
] as const;
/** A supported text encoding. Windows-1252 is Latin-1 with printable characters in place of some control characters. */
export type Encoding = (typeof encodings)[number];

const namesIn = messagesOf('encodings');
export const encodingNames: Readonly<Record<Encoding, string>> = namesIn.en;

/** Returns the encodings with their display names in the given language, for a selection list. */
export const encodingOptions = (language: 'en' | 'de'): readonly { readonly id: Encoding; readonly label: string }[] =>
  encodings.map((id) => ({ id, label: namesIn[language][id] }));
