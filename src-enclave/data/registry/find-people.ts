// Matches the person keys of a withdrawal against each dataset version, and reports the keys that match nobody. It changes nothing.

import { createSecretKey, type KeyObject } from 'node:crypto';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { WithdrawalEffect } from '../../common/schemas/datasets/data-view.ts';
import type { DatasetCard } from '../../common/schemas/datasets/dataset.ts';
import { shortHash, personHash } from '../../security/storage/person-key.ts';
import type { Vault } from '../../security/storage/vault.ts';
import { wasMisread } from './card-facts.ts';
import type { People } from './datasets.ts';
import {
  misreadSpellings,
  paddedSpellings,
  roundedSpellings,
  equivalentSpellings,
  usualSpellings,
} from './key-spellings.ts';
import { nearKeys } from './near-keys.ts';

const maxKeys = 1_000_000;
/** The maximum number of unmatched keys that get suggestions. Each one costs hundreds of hashes. */
const maxSuggestedKeys = 100;
const maxKeyLength = 300;

type RequestedKey = {
  /** The key as it was given. `place` is its position in the list, starting at 1. */
  readonly key: string;
  readonly place: number;
  readonly plain: string;
  /** The hashes of the spellings that denote this key in every dataset. */
  readonly hashes: readonly string[];
  isKnown: boolean;
  /** The different spelling under which a dataset has this key, or null. */
  foundAs: string | null;
};

type Found = {
  /** The positions, in the withdrawal's list of person IDs, of the people who have rows in this version and were not withdrawn before. */
  readonly places: readonly number[];
  readonly rows: number;
  /** The hashes that identify these people in this version only, not in every dataset. */
  readonly hashes: readonly string[];
};

export class PeopleSearch {
  readonly #secret: KeyObject;
  readonly #requested: readonly RequestedKey[];
  readonly #everyone = new Set<number>();

  /** @throws Failure option-invalid if there are no keys or too many. */
  constructor(vault: Pick<Vault, 'subkey'>, keys: readonly string[]) {
    if (keys.length > maxKeys) throw failureFor('option-invalid', 'tooManyIds');
    this.#secret = createSecretKey(vault.subkey('person-key'));
    const asked = new Map<string, RequestedKey>();
    for (const [index, key] of keys.entries()) {
      const writings = equivalentSpellings(key);
      const [plain] = writings;
      if (plain === undefined || asked.has(plain)) continue;
      const hashes = writings.map((writing) => this.#hash(writing));
      asked.set(plain, { key: key.trim(), place: index + 1, plain, hashes, isKnown: false, foundAs: null });
    }
    if (asked.size === 0) throw failureFor('option-invalid', 'noIds');
    this.#requested = [...asked.values()];
  }

  /** The hashes to add to the exclusion list whether or not they matched, so that they also apply to future datasets. */
  get hashes(): readonly string[] {
    return this.#requested.flatMap(({ hashes }) => hashes);
  }

  findIn(card: DatasetCard, { rows, byStored }: People): Found {
    for (const person of [...rows.keys(), ...byStored.keys()]) this.#everyone.add(person);
    const isThere = (hash: string): boolean => rows.has(shortHash(hash)) || byStored.has(shortHash(hash));
    const hasSpelling = (spelling: string): boolean => isThere(this.#hash(spelling));
    const [places, hashes, people] = [new Set<number>(), new Set<string>(), new Set<number>()];
    for (const asked of this.#requested) {
      const same = asked.hashes.filter(isThere);
      const usual = usualSpellings(asked.plain).filter(hasSpelling);
      const others = otherSpellings(asked.plain, card, same.length + usual.length > 0).filter(hasSpelling);
      const written = usual.find((one) => one !== asked.plain && rows.has(shortHash(this.#hash(one))));
      asked.foundAs ??= others[0] ?? written ?? null;
      for (const hash of [...same, ...[...usual, ...others].map((one) => this.#hash(one))]) {
        asked.isKnown = true;
        for (const person of [hash, ...(byStored.get(shortHash(hash)) ?? [])]) {
          if (!asked.hashes.includes(person)) hashes.add(person);
          if ((rows.get(shortHash(person)) ?? 0) === 0 || people.has(shortHash(person))) continue;
          people.add(shortHash(person));
          places.add(asked.place);
        }
      }
    }
    const counted = [...people].reduce((sum, person) => sum + (rows.get(person) ?? 0), 0);
    return { places: [...places], rows: counted, hashes: [...hashes] };
  }

  /** Returns the unmatched keys and those found under another spelling. Call it after all versions have been searched. */
  outcome(): Pick<WithdrawalEffect, 'unmatched' | 'foundAs'> {
    const isKnown = (key: string): boolean => this.#everyone.has(shortHash(this.#hash(key)));
    const nearOf = (key: string): string[] =>
      key.length > maxKeyLength
        ? []
        : [...new Set([...roundedSpellings(key), ...nearKeys(key)])].filter(isKnown).slice(0, 3);
    return {
      unmatched: this.#requested
        .filter((asked) => !asked.isKnown)
        .map(({ key, place, plain }, index) => ({ key, place, near: index < maxSuggestedKeys ? nearOf(plain) : [] })),
      foundAs: this.#requested.flatMap(({ key, foundAs }) => (foundAs === null ? [] : [{ key, as: foundAs }])),
    };
  }

  #hash(writing: string): string {
    return personHash(this.#secret, writing) ?? '';
  }
}

/**
 * Returns other spellings under which this version may hold the key.
 * @param isThere True if the version has the key as it was given.
 */
function otherSpellings(key: string, card: DatasetCard, isThere: boolean): readonly string[] {
  // One cell may have held the key as text and another as a number. But "A-12" must not match 12 if "A-12" itself is in the data.
  const misread = wasMisread(card) && (!isThere || /^-?\d+$/.test(key)) ? misreadSpellings(key, card.source) : [];
  return [...misread, ...(isThere ? [] : paddedSpellings(key))].filter((writing) => writing !== key);
}
