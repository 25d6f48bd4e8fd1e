// Whom the keys of a withdrawal name, version by version of each dataset, and which keys name nobody. Changes nothing.

import { createSecretKey, type KeyObject } from 'node:crypto';
import { Failure } from '../base/failure.ts';
import type { WithdrawalEffect } from '../protocol/datasets/data-view.ts';
import type { DatasetCard } from '../protocol/datasets/dataset.ts';
import { countedAs, personHash } from '../storage/person-key.ts';
import type { Vault } from '../storage/vault.ts';
import { wasMisread } from './card-facts.ts';
import type { People } from './datasets.ts';
import { misreadWritings, paddedWritings, roundedWritings, sameWritings } from './key-writings.ts';
import { nearKeys } from './near-keys.ts';

const mostKeys = 1_000_000;
/** Keys for which near ones are looked for; each takes hundreds of hashes. */
const mostSuggested = 100;
const longestKey = 300;

type Asked = {
  /** As it was given, and its place among the keys, from 1. */
  readonly key: string;
  readonly place: number;
  readonly plain: string;
  /** Of the writings that are the same key wherever they stand. */
  readonly hashes: readonly string[];
  isKnown: boolean;
  /** The writing that a dataset has in its place. */
  foundAs: string | null;
};

type Found = {
  /** Keys with rows that were in loads until now, by their places. */
  readonly places: readonly number[];
  readonly rows: number;
  /** Hashes that stand for these people in this version, and not wherever they stand. */
  readonly hashes: readonly string[];
};

export class PeopleSearch {
  readonly #secret: KeyObject;
  readonly #asked: readonly Asked[];
  readonly #everyone = new Set<number>();

  /** @throws Failure option-invalid where no key is given, or too many. */
  constructor(vault: Pick<Vault, 'subkey'>, keys: readonly string[]) {
    if (keys.length > mostKeys)
      throw new Failure('option-invalid', 'More than 1,000,000 keys. Withdraw the dataset instead.');
    this.#secret = createSecretKey(vault.subkey('person-key'));
    const asked = new Map<string, Asked>();
    for (const [index, key] of keys.entries()) {
      const writings = sameWritings(key);
      const [plain] = writings;
      if (plain === undefined || asked.has(plain)) continue;
      const hashes = writings.map((writing) => this.#hash(writing));
      asked.set(plain, { key: key.trim(), place: index + 1, plain, hashes, isKnown: false, foundAs: null });
    }
    if (asked.size === 0) throw new Failure('option-invalid', 'No key of a person is given: one a line.');
    this.#asked = [...asked.values()];
  }

  /** What goes on the list whoever is found: it holds for datasets to come. */
  get hashes(): readonly string[] {
    return this.#asked.flatMap(({ hashes }) => hashes);
  }

  findIn(card: DatasetCard, { rows, byStored }: People): Found {
    for (const person of [...rows.keys(), ...byStored.keys()]) this.#everyone.add(person);
    const isThere = (hash: string): boolean => rows.has(countedAs(hash)) || byStored.has(countedAs(hash));
    const [places, hashes, people] = [new Set<number>(), new Set<string>(), new Set<number>()];
    for (const asked of this.#asked) {
      const same = asked.hashes.filter(isThere);
      const others = otherWritings(asked.plain, card, same.length > 0).filter((one) => isThere(this.#hash(one)));
      asked.foundAs ??= others[0] ?? null;
      for (const hash of [...same, ...others.map((one) => this.#hash(one))]) {
        asked.isKnown = true;
        for (const person of [hash, byStored.get(countedAs(hash)) ?? hash]) {
          if (!asked.hashes.includes(person)) hashes.add(person);
          if ((rows.get(countedAs(person)) ?? 0) === 0 || people.has(countedAs(person))) continue;
          people.add(countedAs(person));
          places.add(asked.place);
        }
      }
    }
    const counted = [...people].reduce((sum, person) => sum + (rows.get(person) ?? 0), 0);
    return { places: [...places], rows: counted, hashes: [...hashes] };
  }

  /** After all versions were looked through. */
  outcome(): Pick<WithdrawalEffect, 'unmatched' | 'foundAs'> {
    const isKnown = (key: string): boolean => this.#everyone.has(countedAs(this.#hash(key)));
    const nearOf = (key: string): string[] =>
      key.length > longestKey
        ? []
        : [...new Set([...roundedWritings(key), ...nearKeys(key)])].filter(isKnown).slice(0, 3);
    return {
      unmatched: this.#asked
        .filter((asked) => !asked.isKnown)
        .map(({ key, place, plain }, index) => ({ key, place, near: index < mostSuggested ? nearOf(plain) : [] })),
      foundAs: this.#asked.flatMap(({ key, foundAs }) => (foundAs === null ? [] : [{ key, as: foundAs }])),
    };
  }

  #hash(writing: string): string {
    return personHash(this.#secret, writing) ?? '';
  }
}

/** @param isThere The version has the key as it was given. */
function otherWritings(key: string, card: DatasetCard, isThere: boolean): readonly string[] {
  // One cell may have held the key as a text and another as a number; but "A-12" is not 12 where "A-12" is somebody.
  const misread = wasMisread(card) && (!isThere || /^-?\d+$/.test(key)) ? misreadWritings(key, card.source) : [];
  return [...misread, ...(isThere ? [] : paddedWritings(key))].filter((writing) => writing !== key);
}
