// The ways in which one key of a person may stand in a dataset. Only keyed hashes are stored, so each writing is made from the key
// that was given, and looked up.

import { dateText } from '../data/readers/cell-format.ts';
import type { DatasetCard } from '../protocol/datasets/dataset.ts';

const isNumber = (key: string): boolean => /^\d+$/.test(key);
const withoutZeros = (digits: string): string => digits.replace(/^0+(?=\d)/, '');
const widestNumber = 20;

/** Without what a list puts around it: quotes of CSV, a last separator, signs that nobody sees. */
function bare(key: string): string {
  const seen = key.replaceAll(/[\p{Cf}\p{Cc}]/gu, '').trim();
  return seen
    .replace(/[,;]$/, '')
    .replace(/^"(.*)"$|^'(\d+)$/, '$1$2')
    .trim();
}

const plain = (key: string): string => key.replace(/^(\d+)\.0+$/, '$1');

/** The key itself first. Where a cell of a column is empty, many programs write all others as "1234.0". */
export function sameWritings(key: string): readonly string[] {
  const keys = bare(key) === '' ? [] : [plain(bare(key)), plain(key.trim()), key.trim()];
  return [...new Set(keys.flatMap((one) => (isNumber(one) ? [one, `${one}.0`] : [one])))];
}

/** With more or fewer leading zeros, as spreadsheets take and add them. Where a dataset has the key itself, these are other people. */
export function paddedWritings(key: string): readonly string[] {
  if (!isNumber(key)) return [];
  const digits = withoutZeros(key);
  const widths = Array.from({ length: widestNumber - digits.length }, (_, more) => digits.length + more + 1);
  return [digits, `${digits}.0`, ...widths.map((width) => digits.padStart(width, '0'))];
}

/**
 * What the first readers made of a key. Of a workbook they read a number without its format, with 15 digits, and as a date where the
 * format was Text; of JSON and of Parquet's decimals, as the nearest float64.
 */
export function misreadWritings(key: string, { kind }: DatasetCard['source']): readonly string[] {
  const writings: string[] = [];
  const digits = withoutZeros(key.replaceAll(/\D/g, ''));
  if ((kind === 'workbook' || kind === 'table-folder') && digits !== '' && digits.length <= widestNumber) {
    writings.push(BigInt(Number(Number(digits).toPrecision(15))).toString());
    if (key === digits) writings.push(dateText(digits, false), dateText(digits, true));
  }
  if (kind !== 'csv' && kind !== 'workbook' && /^-?\d{16,}$/.test(key)) writings.push(String(Number(key)));
  return writings;
}

/** What a program that has no 64-bit integers leaves of a long number: it may be another person's, so it is only suggested. */
export function roundedWritings(key: string): readonly string[] {
  if (!/^\d{16,}$/.test(key)) return [];
  return [String(Number(key)), String(Number(Number(key).toPrecision(15))), key.slice(0, 15).padEnd(key.length, '0')];
}
