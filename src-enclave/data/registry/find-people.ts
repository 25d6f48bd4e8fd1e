// Matches a list of patient IDs against datasets, and reports the IDs that match nobody. It changes nothing. IDs are identified by their
// position in the list, so that a million of them need no object each.

import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { KeysFound } from '../../common/schemas/datasets/data-view.ts';
import type { Vault } from '../../security/storage/vault.ts';
import { idsWithin } from '../readers/consent/id-list.ts';
import type { KnownPatients } from './consent/known-patients.ts';
import type { Links } from './consent/register-content.ts';
import {
  SpellingHashes,
  equivalentSpellings,
  listedSpellings,
  paddedSpellings,
  roundedSpellings,
} from './key-spellings.ts';
import { misreadSpellings, spreadsheetSpellings, usualSpellings } from '../../migrations/patient-hashes.ts';

const digits = '0123456789';
const letters = 'abcdefghijklmnopqrstuvwxyz';

/**
 * Returns the "Did you mean …" candidates for a key that matches nobody. Only keyed hashes are stored, so each key that is one typo away is
 * generated and then looked up: two characters swapped, or one added, missing or wrong. It also tries a different case, no leading zeros,
 * no spaces, and slashes for a Windows path's backslashes.
 */
export function nearKeys(key: string): ReadonlySet<string> {
  const given = key.normalize('NFC').trim();
  const isUpper = given !== given.toLowerCase();
  const hasLetters = /\p{L}/u.test(given);
  const signs = Array.from(`${digits}-${hasLetters ? (isUpper ? letters.toUpperCase() : letters) : ''}`);
  const near = new Set([
    given.toUpperCase(),
    given.toLowerCase(),
    given.replace(/^0+/, ''),
    given.replaceAll(/\s+/g, ''),
    given.replaceAll('\\', '/'),
  ]);
  const all = Array.from(given);
  const put = (from: number, to: number, ...between: readonly string[]): void =>
    void near.add([...all.slice(0, from), ...between, ...all.slice(to)].join(''));
  for (let at = 0; at <= all.length; at++) {
    for (const sign of signs) put(at, at, sign);
    const [here, next] = [all[at], all[at + 1]];
    if (here === undefined) continue;
    put(at, at + 1);
    for (const sign of signs) put(at, at + 1, sign);
    if (next !== undefined) put(at, at + 2, next, here);
  }
  near.delete(given);
  near.delete('');
  return near;
}

const maxKeys = 2_000_000;
/** The maximum number of unmatched IDs that get suggestions. Each one costs hundreds of hashes. */
const maxSuggestedKeys = 100;
/** A longer list is not tried in the spellings of a spreadsheet. If a dataset has only those, the list is doubted for matching nobody. */
const maxRespeltKeys = 100_000;
const maxKeyLength = 300;

export type Matches = {
  /** The positions of the IDs that the dataset knows. */
  readonly positions: ReadonlySet<number>;
  /** Pairs the hashes of listed IDs with those of their other spellings in the dataset. */
  readonly pairs: Links['pairs'];
  readonly foundAs: KeysFound['foundAs'];
};

export class PeopleSearch {
  /** The positions of the IDs that are not blank. */
  readonly positions: number[] = [];
  readonly #keys: readonly string[];
  readonly #hashes: SpellingHashes;
  readonly #normalised: Float64Array;
  readonly #written: Float64Array;

  /** @throws Failure option-invalid if there are too many IDs. */
  constructor(vault: Pick<Vault, 'subkey'>, keys: readonly string[]) {
    if (keys.length > maxKeys) throw failureFor('option-invalid', 'tooManyIds');
    this.#keys = keys;
    this.#hashes = new SpellingHashes(vault);
    this.#normalised = new Float64Array(keys.length);
    this.#written = new Float64Array(keys.length);
    for (const [at, key] of keys.entries()) {
      const { written, normalised } = listedSpellings(key);
      if (normalised === '') continue;
      const hash = this.#hashes.short(normalised);
      this.positions.push(at);
      this.#normalised[at] = hash;
      this.#written[at] = written === normalised ? hash : this.#hashes.short(written);
    }
  }

  /** Returns the hashes under which the register keeps an ID, with that of its normalised form first. */
  hashesAt(at: number): readonly [number, ...number[]] {
    const normalised = this.#normalised[at] ?? 0;
    const written = this.#written[at] ?? normalised;
    return written === normalised ? [normalised] : [normalised, written];
  }

  findIn(known: KnownPatients): Matches {
    const positions = new Set<number>();
    const pairs: Links['pairs'] = [];
    const foundAs: KeysFound['foundAs'] = [];
    for (const at of known.hashes.size === 0 ? [] : this.positions) {
      const key = this.#keys[at] ?? '';
      const own = this.hashesAt(at);
      const isThere = own.some((hash) => known.hashes.has(hash));
      const others = this.#otherSpellings(key, known, isThere);
      if (!isThere && others.length === 0) continue;
      positions.add(at);
      for (const other of others) pairs.push([own[0], this.#hashes.short(other)]);
      if (others.length === 0 && known.written.has(this.#written[at] ?? 0)) continue;
      const as =
        [...others, ...usualSpellings(key)].find((one) => known.written.has(this.#hashes.short(one))) ?? others[0];
      if (as !== undefined && listedSpellings(as).written !== listedSpellings(key).written)
        foundAs.push({ key: key.trim(), as });
    }
    return { positions, pairs, foundAs };
  }

  /** Lists the IDs that are not among `matched`, once each, with the known IDs that they contain or that are one typo away. */
  unmatched(matched: ReadonlySet<number>, known: readonly KnownPatients[]): KeysFound['unmatched'] {
    const isKnown = (key: string): boolean => known.some(({ hashes }) => hashes.has(this.#hashes.short(key)));
    const nearOf = (key: string): string[] =>
      key.length > maxKeyLength
        ? []
        : [...new Set([...roundedSpellings(key), ...nearKeys(key)])].filter(isKnown).slice(0, 3);
    const seen = new Set<string>();
    const found: KeysFound['unmatched'] = [];
    for (const at of this.positions) {
      const key = this.#keys[at]?.trim() ?? '';
      if (matched.has(at) || seen.has(key)) continue;
      seen.add(key);
      const contained =
        key.length > maxKeyLength ? [] : idsWithin(key).filter((id) => isKnown(listedSpellings(id).normalised));
      const similar = found.length < maxSuggestedKeys ? nearOf(listedSpellings(key).written) : [];
      found.push({ key, place: at + 1, near: [...new Set([...contained, ...similar])] });
    }
    return found;
  }

  /** @param isListed True if the dataset has the ID as it is listed, or in its normalised form. */
  #otherSpellings(key: string, { hashes, widths, card }: KnownPatients, isListed: boolean): readonly string[] {
    const { written, normalised } = listedSpellings(key);
    const isThere = (spelling: string): boolean =>
      spelling !== written && spelling !== normalised && hashes.has(this.#hashes.short(spelling));
    const usual = widths === null ? [...equivalentSpellings(key), ...usualSpellings(written)] : [key.trim()];
    if (!isListed && this.#keys.length <= maxRespeltKeys) usual.push(...spreadsheetSpellings(normalised));
    const same = [...new Set(usual)].filter(isThere);
    const isFound = isListed || same.length > 0;
    // One cell may have held the key as text and another as a number. But "A-12" must not match 12 if "A-12" itself is in the data.
    const misread = !isFound || /^-?\d+$/.test(written) ? misreadSpellings(written, card.source) : [];
    return [...[...misread, ...(isFound ? [] : paddedSpellings(normalised, widths))].filter(isThere), ...same];
  }
}
