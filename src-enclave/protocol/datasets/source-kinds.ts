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

export const sourceKindNames: Readonly<Record<'en' | 'de', Readonly<Record<SourceKind, string>>>> =
  wordsOf('sourceKinds');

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

export const encodingNames: Readonly<Record<Encoding, string>> = {
  'utf-8': 'UTF-8',
  'utf-8-bom': 'UTF-8 with byte order mark',
  'utf-16le': 'UTF-16 (little endian)',
  'utf-16be': 'UTF-16 (big endian)',
  'windows-1252': 'Windows-1252',
  'latin-1': 'Latin-1',
  'iso-8859-15': 'Latin-9 (ISO 8859-15)',
  macintosh: 'Mac Roman',
  ibm850: 'DOS (code page 850)',
  ibm437: 'DOS (code page 437)',
  'windows-1250': 'Windows-1250 (Central Europe)',
  'windows-1251': 'Windows-1251 (Cyrillic)',
  'windows-1253': 'Windows-1253 (Greek)',
  'windows-1254': 'Windows-1254 (Turkish)',
  gb18030: 'GB18030 (Chinese)',
  big5: 'Big5 (Chinese, traditional)',
  'shift-jis': 'Shift JIS (Japanese)',
  'euc-kr': 'EUC-KR (Korean)',
};

const inGerman: Readonly<Partial<Record<Encoding, string>>> = {
  'utf-8-bom': 'UTF-8 mit Byte-Reihenfolge-Marke',
  ibm850: 'DOS (Codepage 850)',
  ibm437: 'DOS (Codepage 437)',
  'windows-1250': 'Windows-1250 (Mitteleuropa)',
  'windows-1251': 'Windows-1251 (Kyrillisch)',
  'windows-1253': 'Windows-1253 (Griechisch)',
  'windows-1254': 'Windows-1254 (Türkisch)',
  gb18030: 'GB18030 (Chinesisch)',
  big5: 'Big5 (Chinesisch, traditionell)',
  'shift-jis': 'Shift JIS (Japanisch)',
  'euc-kr': 'EUC-KR (Koreanisch)',
};

/** To choose from, in the language of the window. */
export const encodingOptions = (language: 'en' | 'de'): readonly { readonly id: Encoding; readonly label: string }[] =>
  encodings.map((id) => ({ id, label: (language === 'de' ? inGerman[id] : undefined) ?? encodingNames[id] }));
