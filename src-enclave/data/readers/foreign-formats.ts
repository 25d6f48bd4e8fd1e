// Recognises unsupported file formats by their first bytes, and tells the user what to do instead.

import { join } from 'node:path';

import type { Phrase, Wording } from '../../common/base/failure.ts';
import { sentence } from '../../common/i18n/message.ts';
import { invalid } from './source-failure.ts';
import { openSourceFile, readRange, type SourceFile } from './source-file.ts';
import type { FolderListing } from './source-folder.ts';
import { ZipPackage } from './zip-package.ts';

const packed = (kind: Wording): Phrase => sentence('failures.archive', { kind });

const oneLetter = sentence('failures.oneDocument');

const database = (kind: Phrase): Phrase => sentence('failures.database', { kind });
const statistics = (kind: string): Phrase => sentence('failures.statistics', { kind });
const [mails, hl7, dicom] = [sentence('failures.mails'), sentence('failures.hl7'), sentence('failures.dicom')];

const signatures: readonly (readonly [string, Phrase])[] = [
  ['%PDF-', oneLetter],
  ['{\\rtf', oneLetter],
  ['SQLite format 3\0', database(sentence('failures.sqlite'))],
  ['\0\x01\0\0Standard ACE DB', database(sentence('failures.access'))],
  ['\0\x01\0\0Standard Jet DB', database(sentence('failures.access'))],
  ['$FL2', statistics('SPSS')],
  ['$FL3', statistics('SPSS')],
  ['<stata_dta>', statistics('Stata')],
  // Stata files up to version 12 begin with a format version and the byte order.
  ...['q', 'r', 's'].flatMap((version): readonly (readonly [string, Phrase])[] =>
    ['\x01', '\x02'].map((order) => [`${version}${order}\x01\0`, statistics('Stata')]),
  ),
  ['HEADER RECORD*******LIB', statistics('SAS')],
  ['\0\0\0\0\0\0\0\0\0\0\0\0\xC2\xEA\x81\x60', statistics('SAS')],
  ['RDX2\n', statistics('R')],
  ['RDX3\n', statistics('R')],
  ['X\n\0\0\0', statistics('R')],
  ['!BDN', mails],
  ['BZh', packed('bzip2')],
  ['\xFD7zXZ\0', packed('xz')],
  ['\x28\xB5\x2F\xFD', packed('Zstandard')],
  ['7z\xBC\xAF\x27\x1C', packed('7-Zip')],
  ['Rar!\x1A', packed('RAR')],
  ['\x89PNG\r\n', sentence('failures.image')],
  ['\xFF\xD8\xFF', sentence('failures.image')],
  ['GIF8', sentence('failures.image')],
  ['II*\0', sentence('failures.image')],
  ['ARROW1\0\0', sentence('failures.feather')],
  ['Obj\x01', sentence('failures.avro')],
  ['\x89HDF', sentence('failures.hdf5')],
  ['\x7FELF', sentence('failures.program')],
  ['MZ\x90\0', sentence('failures.program')],
  ['{"cells"', sentence('failures.notebook')],
  ['\x1F\x8B', packed(sentence('failures.nestedGzip'))],
];

/** Formats that need a pattern rather than a fixed prefix. */
const patterns: readonly (readonly [RegExp, Phrase])[] = [
  [/^(?:\xEF\xBB\xBF)?#FORMAT=WebAnno TSV 3/, sentence('failures.webannoAmongTables')],
  [
    /^(?:\xEF\xBB\xBF)?\s*(?:#FORMAT=WebAnno|# ?(?:de\.tudarmstadt\.ukp|webanno\.custom)\.)/,
    sentence('failures.webannoVersion'),
  ],
  [/^\s*\{\s*"(?:%TYPES|%HEADER|%FEATURE_STRUCTURES|_context)"\s*:\s*[[{]/, sentence('failures.casJson')],
  [/^From \S+ [^\n]*\d{4}\r?\n[\w-]+:/, mails],
  [
    /^(?:(?:Return-Path|Received|Delivered-To|From|To|Subject|Date|MIME-Version|Message-ID|X-[\w-]+):.*\r?\n(?:[ \t].*\r?\n)*){3}/i,
    mails,
  ],
  [/^(?:\xEF\xBB\xBF)?[\v\s]*(?:(?:FHS|BHS)\|[^\r\n]*[\r\n]+)*MSH\|/, hl7],
  // A preamble of 128 bytes comes first (DICOM PS3.10, 7.1).
  [/^.{128}DICM/s, dicom],
  // The header has optional splash strings, and ends with a tag at byte 456, not counting line breaks (PSPP Developers Guide, "Portable
  // File Header").
  [/^.{0,200}(?:ASCII|EBCDIC) SPSS PORT FILE|^.{456,470}SPSSPORT/s, statistics('SPSS')],
  [
    /^\s*(?:(?:--\s+)?--.*dump|(?:CREATE|DROP) (?:TABLE|DATABASE)\b|INSERT INTO\b|PRAGMA foreign_keys)/i,
    sentence('failures.sql'),
  ],
];

const startBytes = 512;
const formatOf = (start: string): Phrase | undefined =>
  (signatures.find(([mark]) => start.startsWith(mark)) ?? patterns.find(([pattern]) => pattern.test(start)))?.[1];

/** Describes a folder of emails, HL7 messages or DICOM files, which often have no extension. Null if it is none of these. */
export async function describeFolder({ root, files }: FolderListing): Promise<Phrase | null> {
  if (files.some((path) => /\.(?:eml|emlx|mbox|msg|pst)$/i.test(path))) return mails;
  if (files.some((path) => /\.dcm$/i.test(path))) return dicom;
  for (const path of files.slice(0, 20)) {
    const file = await openSourceFile(join(root, path));
    const format = formatOf((await readRange(file, 0, Math.min(file.sizeBytes, startBytes))).toString('latin1'));
    if (format === mails || format === hl7 || format === dicom) return format;
  }
  return null;
}

/**
 * Rejects a file in an unsupported format. `head` is the start of the file after decompression.
 * @throws Failure data-invalid.
 */
export async function refuseForeign(file: SourceFile, head: Buffer): Promise<void> {
  const start = head.subarray(0, startBytes).toString('latin1');
  if (/^(?:~\$|\.~lock)/.test(file.name)) throw invalid('lockFile', { name: file.name });
  if (isZip(start)) throw invalid('aboutFile', { name: file.name, problem: await describeZip(file) });
  if (start.startsWith('\xD0\xCF\x11\xE0'))
    throw invalid('aboutFile', { name: file.name, problem: describeOld(file.name) });
  const known = formatOf(start) ?? (/\.dcm$/i.test(file.name) ? dicom : undefined);
  if (known !== undefined) throw invalid('aboutFile', { name: file.name, problem: known });
  if (isDbase(file.name, head))
    throw invalid('aboutFile', { name: file.name, problem: database(sentence('failures.dbase')) });
  const isMarkup = /^(?:\xEF\xBB\xBF)?\s*<(?:\?xml|!doctype|html|[A-Z][A-Za-z]+ xmlns|table)/i.test(start);
  if (isMarkup && /\.xls[xm]?$/i.test(file.name)) throw invalid('markupAsExcel', { name: file.name });
  if (isMarkup) throw invalid('markup', { name: file.name });
  if (isBinary(head)) throw invalid('binary', { name: file.name });
}

const isZip = (start: string): boolean => start.startsWith('PK\x03\x04') || start.startsWith('PK\x05\x06');

/** Describes a file in the Office format from before 2007, which later versions also use for password-protected files. */
function describeOld(name: string): Phrase {
  if (/\.doc$/i.test(name)) return sentence('failures.oldWord');
  if (/\.xls$/i.test(name)) return sentence('failures.oldExcel');
  if (/\.msg$/i.test(name)) return mails;
  return sentence('failures.oldOffice');
}

/**
 * True for an Excel or OpenDocument workbook.
 * @throws Failure data-invalid for a damaged archive.
 */
export async function isWorkbook(file: SourceFile, head: Buffer): Promise<boolean> {
  if (file.isGzip || !isZip(head.subarray(0, 4).toString('latin1'))) return false;
  const zip = await ZipPackage.open(file.name, file.bytes ?? file.path);
  try {
    return (
      zip.parts.some((part) => /^xl\/workbook\d*\.xml$/.test(part)) ||
      (await zip.smallText('mimetype')).includes('opendocument.spreadsheet')
    );
  } finally {
    zip.close();
  }
}

async function describeZip(file: SourceFile): Promise<Phrase> {
  if (file.isGzip) return packed('zip');
  const zip = await ZipPackage.open(file.name, file.bytes ?? file.path);
  const type = await zip.smallText('mimetype').finally(() => zip.close());
  if (type.includes('opendocument.base')) return database(sentence('failures.libreOfficeBase'));
  if (zip.parts.some((part) => part.startsWith('Index/'))) return sentence('failures.iwork');
  if (zip.parts.some((part) => part.startsWith('xl/'))) return sentence('failures.binaryWorkbook');
  if (zip.parts.some((part) => part.startsWith('word/') || part === 'content.xml')) return oneLetter;
  return packed('zip');
}

/** True for a .dbf file that begins with a dBase version byte and a date. */
const isDbase = (name: string, [version = 0, , month = 0, day = 0]: Buffer): boolean =>
  /\.dbf$/i.test(name) && (version < 0x20 || version > 0x7e) && month <= 12 && day <= 31;

// True if the file has many NUL bytes. UTF-16 text is exempt, and a stray NUL in a table only makes that row invalid.
function isBinary(head: Buffer): boolean {
  const sample = head.subarray(0, 65_536);
  if ((sample[0] === 0xff && sample[1] === 0xfe) || (sample[0] === 0xfe && sample[1] === 0xff)) return false;
  const zeros = [0, 0];
  for (const [index, byte] of sample.entries()) if (byte === 0) zeros[index % 2] = (zeros[index % 2] ?? 0) + 1;
  const [even = 0, odd = 0] = zeros;
  const isWide = Math.min(even, odd) === 0 && Math.max(even, odd) > sample.length * 0.3;
  return !isWide && even + odd > sample.length * 0.02 && even + odd > 8;
}
