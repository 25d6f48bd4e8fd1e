// Generates the spellings under which earlier releases hashed a patient ID. A keyed hash cannot be converted, so each spelling is looked up.

import type { DatasetCard } from '../common/schemas/datasets/dataset.ts';
import { dateText } from '../data/readers/tables/cell-format.ts';
import { isGroupedNumber, normalisedKey } from '../security/storage/person-key.ts';

const maxDigits = 20;

/** Returns a number as spreadsheets write it. Up to release 0.5.0, these spellings were stored without their `normalisedKey`. */
export function spreadsheetSpellings(normalised: string): readonly string[] {
  if (!/^\d+$/.test(normalised) || normalised.length > maxDigits) return [];
  const grouped = [',', '.'].map((separator) => normalised.replaceAll(/\B(?=(?:\d{3})+$)/g, separator));
  return [`="${normalised}"`, ...grouped.filter(isGroupedNumber)];
}

/** Returns the usual ways to write a key. Earlier releases stored no `normalisedKey`, so their hashes can be found only by trying these. */
export function usualSpellings(key: string): readonly string[] {
  const normal = normalisedKey(key);
  const separated = [' ', '-', '_'].map((separator) =>
    normal
      .replace(/^(\p{L}+)(?=\d)/u, `$1${separator}`)
      // An NHS number is written in groups of three, three and four digits.
      .replace(/^(\d{3})(\d{3})(\d{4})$/, `$1${separator}$2${separator}$3`),
  );
  const forms = [key.trim().toLowerCase(), normal, ...separated, ...spreadsheetSpellings(normal)];
  return [
    ...new Set(forms.flatMap((form) => [form, form.toUpperCase(), form.charAt(0).toUpperCase() + form.slice(1)])),
  ];
}

/**
 * Returns what the first version of the file readers made of a key, if they read this source. In workbooks they read a number without its
 * format, to 15 digits, and as a date if its format was Text. In JSON and Parquet decimals they read it as the nearest float64.
 */
export function misreadSpellings(key: string, { kind, readers }: DatasetCard['source']): readonly string[] {
  if (readers !== undefined) return [];
  const writings: string[] = [];
  const digits = key.replaceAll(/\D/g, '').replace(/^0+(?=\d)/, '');
  if ((kind === 'workbook' || kind === 'table-folder') && digits !== '' && digits.length <= maxDigits) {
    writings.push(BigInt(Number(Number(digits).toPrecision(15))).toString());
    if (key === digits) writings.push(dateText(digits, false), dateText(digits, true));
  }
  if (kind !== 'csv' && kind !== 'workbook' && /^-?\d{16,}$/.test(key)) writings.push(String(Number(key)));
  return writings;
}
