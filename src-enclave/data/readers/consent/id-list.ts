// Reads a list of patient IDs: one on each line, or one column of a table or workbook.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { KeysFound } from '../../../common/schemas/datasets/data-view.ts';
import type { Doubt } from '../../../common/schemas/datasets/patient-consent.ts';
import { isGroupedNumber } from '../../../security/storage/person-key.ts';
import { decodeTyped, type TypedText } from '../typed-text.ts';
import { encodingNames } from '../../../common/schemas/datasets/source-kinds.ts';

export type IdList = Pick<TypedText, 'codePage'> & {
  /** Blank lines are kept, so that an ID's position is its line number. */
  readonly keys: readonly string[];
  /** The numbers of the lines that do not look like one ID. */
  readonly malformedLines: readonly number[];
  /** The first line below a table that was not read as one of its rows. */
  readonly firstFooterLine?: number | undefined;
};

/** This is enough for a million IDs with a few further columns. */
export const maxListMegabytes = 128;
const maxLineBytes = 64_000;
const minContainedLength = 4;

const malformedPatterns = [
  // Several values on one line.
  /[,;|\t][\s"]*[^\s,;|"]|\d{5}\s+\d{5}/,
  // A number that a spreadsheet has rounded, and a spreadsheet's error.
  /^"?\d([.,]\d+)?E\+\d+"?$|^#(N\/A|NV|[A-Z]+[!?])$/i,
  // Markup, and a line of prose.
  /^[<{[]|^.{301}/,
  // A remark after or before a number. The path of a letter may have any words.
  /^(?!.*\.\p{L}{3,4}"?$).*(?:\d\s*[(#*?]|\d\W*\s\W*\p{L}{2}|\p{L}:\s*\d|\p{L}{4}\s+\p{L}*\d{4})/u,
];

function isMalformed(key: string, isCell: boolean): boolean {
  if (/^[A-Za-z\d]{0,300}$/.test(key)) return false;
  // Outside a cell or quotes, 101,102,103 may be three IDs.
  if ((isCell || key.startsWith('"')) && isGroupedNumber(key.replaceAll('"', ''))) return false;
  return malformedPatterns.some((pattern) => pattern.test(key));
}

const listOf = (keys: readonly string[], isTable: boolean): IdList => ({
  keys,
  malformedLines: keys.flatMap((key, at) => (isMalformed(key.trim(), isTable) ? at + 1 : [])),
});

/** Excel reads a first line such as `sep=;` as the delimiter. */
const linesOf = (text: string): string[] =>
  text
    .replace(/^"?sep=.?"?(?=[\r\n])/i, '')
    .trimEnd()
    .split(/\r\n|[\r\n]/);

/** @throws Failure data-invalid before a file without line breaks is decoded and searched. */
function expectShortLines(bytes: Buffer): void {
  const lineEnd = bytes.includes(0x0a) ? 0x0a : 0x0d;
  for (let start = 0, line = 1; start < bytes.length; line++) {
    const found = bytes.indexOf(lineEnd, start);
    const end = found === -1 ? bytes.length : found;
    if (end - start > maxLineBytes) throw failureFor('data-invalid', 'listLineTooLong', { line });
    start = end + 1;
  }
}

/** The first bytes of an older workbook, a PDF, a gzip file and a Parquet file. */
const binarySignatures = ['d0cf11e0', '25504446', '1f8b', '5041523115'];
const zipSignature = '504b0304';

/** @throws Failure data-invalid if the file is too large, is neither text nor a workbook, or lacks the column. */
export async function readIdList(bytes: Buffer, column?: string): Promise<IdList> {
  if (bytes.length > maxListMegabytes * 1e6)
    throw failureFor('data-invalid', 'idListTooLarge', { megabytes: maxListMegabytes });
  const start = bytes.subarray(0, 8).toString('hex');
  if (binarySignatures.some((signature) => start.startsWith(signature)))
    throw failureFor('data-invalid', 'listNotText');
  if (column !== undefined || start.startsWith(zipSignature)) {
    // The table readers are slow to load.
    const { readIdTable } = await import('./id-table.ts');
    const { keys, ...ofTable } = await readIdTable(bytes, column, start.startsWith(zipSignature));
    return { ...listOf(keys, true), ...ofTable };
  }
  expectShortLines(bytes);
  const { text, ...encoding } = await decodeTyped(bytes);
  return { ...listOf(linesOf(text), false), ...encoding };
}

/** Returns the words of a line that could be an ID on their own. A shorter one would match a running number by chance. */
export function idsWithin(line: string): string[] {
  if (/^[A-Za-z\d]*$/.test(line)) return [];
  const words = [/[\p{L}\d]+(?:[-./_][\p{L}\d]+)*/gu, /[\p{L}\d]+/gu].flatMap((word) => line.match(word) ?? []);
  return [...new Set(words)].filter((word) => word.length >= minContainedLength && word !== line.trim());
}

/** An ID that matches nobody may only have been decoded wrongly, and its patient's decision would then be lost. */
function encodingDoubts({ keys, codePage }: IdList, unmatched?: KeysFound['unmatched']): Doubt[] {
  if (codePage === undefined) return [];
  const open = unmatched ?? keys.map((key, at) => ({ key, place: at + 1 }));
  const [first, ...others] = open.filter(({ key }) => /\P{ASCII}/u.test(key));
  if (first === undefined) return [];
  return [{ kind: 'encoding', encoding: encodingNames[codePage], lines: 1 + others.length, firstLine: first.place }];
}

/** @param unmatched The IDs that match no patient, with the known IDs that resemble them. A line that matches is an ID, however it looks. */
export function doubtsAboutList(list: IdList, unmatched?: KeysFound['unmatched']): Doubt[] {
  const { malformedLines, firstFooterLine } = list;
  const suspects = new Set(malformedLines);
  const open =
    unmatched
      ?.filter(({ key, place, near }) => suspects.has(place) || near.some((id) => idsWithin(key).includes(id)))
      .map(({ place }) => place) ?? malformedLines;
  const lines = open.concat(firstFooterLine ?? []);
  const malformed: Doubt[] =
    lines[0] === undefined ? [] : [{ kind: 'malformed', lines: lines.length, firstLine: lines[0] }];
  return [...encodingDoubts(list, unmatched), ...malformed];
}
