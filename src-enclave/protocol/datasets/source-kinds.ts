// What a hospital's data can come in: kinds of files and folders, and the encodings of text. Platforms, programs and decades had
// their own; only the first four encodings say so in the file.

import { wordsOf } from '../words/sentence.ts';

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
] as const;
export type SourceKind = (typeof sourceKinds)[number];

/** In the place of a sheet's name: all sheets of a workbook that have the same columns, one after the other. A sheet that is called so is meant first. */
export const allSheets = 'all';

/** What happens with rows of a sheet that a filter or a person hid. */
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
/** Windows-1252 is Latin-1 with letters where Latin-1 has control characters. */
export type Encoding = (typeof encodings)[number];

const namesIn = wordsOf('encodings');
export const encodingNames: Readonly<Record<Encoding, string>> = namesIn.en;

/** To choose from, in the language of the window. */
export const encodingOptions = (language: 'en' | 'de'): readonly { readonly id: Encoding; readonly label: string }[] =>
  encodings.map((id) => ({ id, label: namesIn[language][id] }));
