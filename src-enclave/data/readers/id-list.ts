// Reads a list of patient IDs: one on each line, or one column of a delimited table.

import { parse } from 'csv-parse/sync';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { Doubt } from '../../common/schemas/datasets/patient-consent.ts';
import { findColumn } from './column-names.ts';
import { readingsOf } from './typed-text.ts';

export type IdList = {
  /** Blank lines are kept, so that an ID's position is its line number. */
  readonly keys: readonly string[];
  /** The numbers of the lines that do not look like one ID. */
  readonly malformedLines: readonly number[];
};

/** Matches several values on one line, a number that a spreadsheet has rounded, a spreadsheet's error, markup, and a line of prose. */
const malformed = /[,;|\t][\s"]*[^\s,;|"]|^"?\d([.,]\d+)?E\+\d+"?$|^#(N\/A|NV|[A-Z]+[!?])$|^[<{[]|^.{301}/i;

/** The first bytes of a zip file such as a workbook, of an older workbook, a PDF, a gzip file and a Parquet file. */
const binarySignatures = ['504b0304', 'd0cf11e0', '25504446', '1f8b', '5041523115'];

function cellsOf(text: string, column: string): string[] {
  for (const delimiter of [',', ';', '\t', '|']) {
    const options = { delimiter, relax_column_count: true, relax_quotes: true, record_delimiter: ['\r\n', '\n', '\r'] };
    try {
      const [header = []] = parse(text, { ...options, to: 1 });
      const place = header.findIndex((name) => findColumn([name], column) !== undefined);
      if (place >= 0) return parse(text, options).map((cells, line) => (line === 0 ? '' : (cells[place] ?? '')));
    } catch {
      // The parser's message may quote an ID, and another delimiter may fit.
    }
  }
  throw failureFor('data-invalid', 'listColumn', { column });
}

/**
 * Returns the list in each possible decoding, the most likely first. A file in a legacy code page has several.
 * @throws Failure data-invalid if the file is not text, or lacks the column.
 */
export function readIdList(bytes: Buffer, column?: string): readonly [IdList, ...IdList[]] {
  const start = bytes.subarray(0, 8).toString('hex');
  if (binarySignatures.some((signature) => start.startsWith(signature)))
    throw failureFor('data-invalid', 'listNotText');
  const listOf = (text: string): IdList => {
    const keys = column === undefined ? text.trimEnd().split(/\r\n|[\r\n]/) : cellsOf(text, column);
    return { keys, malformedLines: keys.flatMap((key, at) => (malformed.test(key.trim()) ? at + 1 : [])) };
  };
  const [likeliest, ...others] = readingsOf(bytes);
  return [listOf(likeliest), ...(column === undefined ? others.map(listOf) : [])];
}

/** @param unmatched The IDs that match no patient, if that is known. A line that matches one is an ID, however it looks. */
export function doubtsAboutList(
  { malformedLines }: IdList,
  unmatched?: readonly { readonly place: number }[],
): Doubt[] {
  const suspects = new Set(malformedLines);
  const lines = unmatched?.filter(({ place }) => suspects.has(place)).map(({ place }) => place) ?? malformedLines;
  return lines[0] === undefined ? [] : [{ kind: 'malformed', lines: lines.length, firstLine: lines[0] }];
}
