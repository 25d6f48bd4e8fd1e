// Generates the spellings under which a person's key may appear in a dataset. Only keyed hashes are stored, so each spelling has to be
// derived from the given key and looked up.

import { createSecretKey, type KeyObject } from 'node:crypto';
import type { Vault } from '../../security/storage/vault.ts';
import { normalisedKey, personHash, shortHash } from '../../security/storage/person-key.ts';
import { usualSpellings } from '../../migrations/patient-hashes.ts';

const isNumber = (key: string): boolean => /^\d+$/.test(key);
const withoutZeros = (digits: string): string => digits.replace(/^0+(?=\d)/, '');
const maxDigits = 20;
const allWidths = Array.from({ length: maxDigits }, (_, at) => at + 1);

/** Strips what a list may add to a key: CSV quotes, a trailing separator and invisible characters. */
function bare(key: string): string {
  const seen = key.replaceAll(/[\p{Cf}\p{Cc}]/gu, '').trim();
  return seen
    .replace(/[,;]$/, '')
    .replace(/^"(.*)"$|^'(\d+)$/, '$1$2')
    .trim();
}

const plain = (key: string): string => key.replace(/^(\d+)\.0+$/, '$1');

/**
 * Returns the equivalent spellings of a key, with the plain key first. They include "1234.0", because many programs write numbers that
 * way if a column has an empty cell.
 */
export function equivalentSpellings(key: string): readonly string[] {
  const keys = bare(key) === '' ? [] : [plain(bare(key)), plain(key.trim()), key.trim(), normalisedKey(bare(key))];
  return [...new Set(keys.flatMap((one) => (isNumber(one) ? [one, `${one}.0`] : [one])))];
}

/** Returns a listed key without what the list has added, and its normalised form. Both are empty for a blank line. */
export function listedSpellings(key: string): { readonly written: string; readonly normalised: string } {
  // Most IDs have only ASCII letters and digits, and a list can have a million of them.
  if (/^[A-Za-z\d]+$/.test(key)) return { written: key, normalised: key.toLowerCase() };
  const written = plain(bare(key));
  return { written, normalised: normalisedKey(written) };
}

/**
 * Returns the key with more or fewer leading zeros, which spreadsheets add and remove. If a dataset has the exact key, these spellings
 * denote other people.
 * @param widths The numbers of digits to try, or null for all.
 */
export function paddedSpellings(key: string, widths: readonly number[] | null = null): readonly string[] {
  const [, prefix = '', number] = /^(\p{L}*)(\d+)$/u.exec(/^[a-z\d]+$/.test(key) ? key : normalisedKey(key)) ?? [];
  if (number === undefined) return [];
  const digits = withoutZeros(number);
  const padded = (widths ?? allWidths)
    .filter((width) => width > digits.length)
    .map((width) => digits.padStart(width, '0'));
  return [digits, ...(widths === null ? [`${digits}.0`] : []), ...padded].map((one) => prefix + one);
}

/** Returns the number of digits of a key that has leading zeros. */
export const paddedWidthOf = (key: string): number | undefined =>
  /^\p{L}*(0\d+)$/u.exec(normalisedKey(key))?.[1]?.length;

/**
 * Returns a long number as rounded by programs without 64-bit integers. The result may be another person's key, so it is only suggested.
 */
export function roundedSpellings(key: string): readonly string[] {
  if (!/^\d{16,}$/.test(key)) return [];
  return [String(Number(key)), String(Number(Number(key).toPrecision(15))), key.slice(0, 15).padEnd(key.length, '0')];
}

/** Computes the hashes under which the patient ID of a file may be known on this computer. */
export class SpellingHashes {
  readonly #secret: KeyObject;

  constructor(vault: Pick<Vault, 'subkey'>) {
    this.#secret = createSecretKey(vault.subkey('person-key'));
  }

  /** Returns the shortened hash of exactly this spelling, or NaN for a blank one. */
  short(spelling: string): number {
    return shortHash(personHash(this.#secret, spelling) ?? '');
  }

  /** Returns the hashes that always denote the same patient. */
  same(key: string): readonly string[] {
    return this.#of([...new Set([...equivalentSpellings(key), ...usualSpellings(key)])]);
  }

  /** Returns the hashes of the key with other leading zeros. */
  padded(key: string): readonly string[] {
    return this.#of(paddedSpellings(key));
  }

  #of(spellings: readonly string[]): readonly string[] {
    return spellings.flatMap((spelling) => personHash(this.#secret, spelling) ?? []);
  }
}
