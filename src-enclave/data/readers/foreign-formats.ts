// Recognises unsupported file formats by their first bytes, and tells the user what to do instead.

import { invalid } from './source-failure.ts';
import type { SourceFile } from './source-file.ts';
import { ZipPackage } from './zip-package.ts';

const packed = (kind: string): string =>
  `is a ${kind} archive, which Cloister cannot open. Extract it and choose the extracted file or folder.`;

const oneLetter = 'is a single document, not a table. Choose the folder that contains the documents.';

const database = (kind: string): string => `is ${kind}. Export the table as CSV (UTF-8) and choose that file.`;
const statistics = (kind: string): string =>
  `is a data file from ${kind}. Export it as CSV with value labels instead of codes, and choose that file.`;
export const mails =
  'contains emails, which Cloister cannot read. Save each email as a text file, and choose the folder that contains them.';

const signatures: readonly (readonly [string, string])[] = [
  ['%PDF-', oneLetter],
  ['{\\rtf', oneLetter],
  ['SQLite format 3\0', database('an SQLite database')],
  ['\0\x01\0\0Standard ACE DB', database('an Access database')],
  ['\0\x01\0\0Standard Jet DB', database('an Access database')],
  ['$FL2', statistics('SPSS')],
  ['$FL3', statistics('SPSS')],
  ['<stata_dta>', statistics('Stata')],
  // Stata files up to version 12 begin with a format version and the byte order.
  ...['q', 'r', 's'].flatMap((version): readonly (readonly [string, string])[] =>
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
  ['\x89PNG\r\n', 'is an image, which Cloister cannot read. Choose a file that contains the reports as text.'],
  ['\xFF\xD8\xFF', 'is an image, which Cloister cannot read. Choose a file that contains the reports as text.'],
  ['GIF8', 'is an image, which Cloister cannot read. Choose a file that contains the reports as text.'],
  ['II*\0', 'is an image, which Cloister cannot read. Choose a file that contains the reports as text.'],
  ['ARROW1\0\0', 'is a Feather file. Convert it to Parquet or CSV and choose that file.'],
  ['Obj\x01', 'is an Avro file. Convert it to Parquet or CSV and choose that file.'],
  ['\x89HDF', 'is an HDF5 file. Export the table as Parquet or CSV and choose that file.'],
  ['\x7FELF', 'is a program, not data. Choose the data file.'],
  ['MZ\x90\0', 'is a program, not data. Choose the data file.'],
  ['{"cells"', 'is a notebook. Export its table as CSV and choose that file.'],
  ['\x1F\x8B', packed('nested gzip')],
];

/** Formats that need a pattern rather than a fixed prefix. */
const patterns: readonly (readonly [RegExp, string])[] = [
  [
    /^(?:\xEF\xBB\xBF)?#FORMAT=WebAnno TSV 3/,
    'is a WebAnno TSV file among other tables. Choose the file itself, or a folder that contains only such files.',
  ],
  [
    /^(?:\xEF\xBB\xBF)?\s*(?:#FORMAT=WebAnno|# ?(?:de\.tudarmstadt\.ukp|webanno\.custom)\.)/,
    'is in a version of WebAnno TSV that Cloister cannot read. Export it as WebAnno TSV 3 or UIMA CAS XMI.',
  ],
  [
    /^\s*\{\s*"(?:%TYPES|%HEADER|%FEATURE_STRUCTURES|_context)"\s*:\s*[[{]/,
    'is UIMA CAS JSON, which Cloister cannot read. Export it as UIMA CAS XMI or WebAnno TSV 3.',
  ],
  [/^From \S+ [^\n]*\d{4}\r?\n[\w-]+:/, mails],
  [
    /^(?:(?:Return-Path|Received|Delivered-To|From|To|Subject|Date|MIME-Version|Message-ID|X-[\w-]+):.*\r?\n(?:[ \t].*\r?\n)*){3}/i,
    mails,
  ],
  [
    /^[\v\s]*(?:(?:FHS|BHS)\|[^\r\n]*[\r\n]+)*MSH\|/,
    'contains HL7 version 2 messages, which Cloister cannot read. Export the reports as CSV or FHIR, and choose that export.',
  ],
  [
    /^\s*(?:(?:--\s+)?--.*dump|(?:CREATE|DROP) (?:TABLE|DATABASE)\b|INSERT INTO\b|PRAGMA foreign_keys)/i,
    'contains SQL statements, not a table. Export the table as CSV (UTF-8) and choose that file.',
  ],
];

/**
 * Rejects a file in an unsupported format. `head` is the start of the file after decompression.
 * @throws Failure data-invalid.
 */
export async function refuseForeign(file: SourceFile, head: Buffer): Promise<void> {
  const start = head.subarray(0, 512).toString('latin1');
  if (/^(?:~\$|\.~lock)/.test(file.name))
    throw invalid(
      `${file.name} is a temporary lock file that Office creates for an open document. Choose the document itself.`,
    );
  if (isZip(start)) throw invalid(await describeZip(file));
  if (start.startsWith('\xD0\xCF\x11\xE0')) throw invalid(`${file.name} ${describeOld(file.name)}`);
  const known =
    signatures.find(([mark]) => start.startsWith(mark)) ?? patterns.find(([pattern]) => pattern.test(start));
  if (known !== undefined) throw invalid(`${file.name} ${known[1]}`);
  if (start.length >= 132 && start.slice(128, 132) === 'DICM')
    throw invalid(
      `${file.name} is a DICOM image, which Cloister cannot read. Choose a file that contains the reports as text.`,
    );
  if (isDbase(file.name, head)) throw invalid(`${file.name} ${database('a dBase table')}`);
  const isMarkup = /^(?:\xEF\xBB\xBF)?\s*<(?:\?xml|!doctype|html|[A-Z][A-Za-z]+ xmlns|table)/i.test(start);
  if (isMarkup && /\.xls[xm]?$/i.test(file.name))
    throw invalid(
      `${file.name} has an Excel extension but contains HTML or XML. Open it in Excel or LibreOffice, save it as .xlsx, and choose that file.`,
    );
  if (isMarkup)
    throw invalid(
      `${file.name} is XML or HTML. Export the data as CSV, JSON Lines or FHIR NDJSON and choose that file.`,
    );
  if (isBinary(head))
    throw invalid(
      `${file.name} is not a text file: it contains many NUL bytes. Choose a CSV, JSON Lines, NDJSON or Parquet file.`,
    );
}

const isZip = (start: string): boolean => start.startsWith('PK\x03\x04') || start.startsWith('PK\x05\x06');

/** Describes a file in the Office format from before 2007, which later versions also use for password-protected files. */
function describeOld(name: string): string {
  if (/\.doc$/i.test(name))
    return 'is in the old Word format (.doc). Save it as .docx in the folder with the other documents.';
  if (/\.xls$/i.test(name)) return 'is in the old Excel format (.xls). Save it as .xlsx and choose that file.';
  if (/\.msg$/i.test(name)) return mails;
  return 'is password-protected or in an old Office format. Save it as .xlsx or .docx without a password.';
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

async function describeZip(file: SourceFile): Promise<string> {
  if (file.isGzip) return `${file.name} ${packed('zip')}`;
  const zip = await ZipPackage.open(file.name, file.bytes ?? file.path);
  const type = await zip.smallText('mimetype').finally(() => zip.close());
  if (type.includes('opendocument.base')) return `${file.name} ${database('a LibreOffice Base database')}`;
  if (zip.parts.some((part) => part.startsWith('Index/')))
    return `${file.name} is an Apple Numbers or Pages document. Export it in Excel or Word format and choose that file.`;
  if (zip.parts.some((part) => part.startsWith('xl/')))
    return `${file.name} is a binary workbook. Save it as .xlsx and choose that file.`;
  if (zip.parts.some((part) => part.startsWith('word/') || part === 'content.xml')) return `${file.name} ${oneLetter}`;
  return `${file.name} ${packed('zip')}`;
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
