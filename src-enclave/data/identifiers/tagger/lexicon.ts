// Looks up which word lists contain a word: given names, surnames, towns, ordinary words, German nouns, drugs and spelling dictionaries.
// The lists are stored as Bloom filters at a fifth of their size, so there are no false negatives and about one false positive in a
// thousand lookups.

import { readFileSync } from 'node:fs';

import { assetPath } from '../../../common/base/assets.ts';
import { isDrug, isEponym, isTermNoun } from '../gazetteer/medical-words.ts';

/** The names of the lists, in the order of their bits in a word's mask. */
export const lists = ['given', 'family', 'town', 'village', 'ordinary', 'noun', 'drug'] as const;
export type ListName = (typeof lists)[number];
export const inList = { given: 1, family: 2, town: 4, village: 8, ordinary: 16, noun: 32, drug: 64 } as const;
export const [isEponymBit, isTermBit] = [128, 256];
/** Set for a word that is in no list but is a compound of two nouns or ordinary words: "Fliesenleger". */
export const isCompoundBit = 512;
/** Set for a word that an English, French or Spanish spelling dictionary has in lower case. */
export const isSpelledBit = 1024;

const [givenList, familyList] = [lists.indexOf('given'), lists.indexOf('family')];
const [townList, villageList] = [lists.indexOf('town'), lists.indexOf('village')];
const [ordinaryList, nounList] = [lists.indexOf('ordinary'), lists.indexOf('noun')];

const plainLetters: Readonly<Record<string, string>> = { ß: 'ss', ø: 'o', ł: 'l', đ: 'd', æ: 'ae', œ: 'oe', ı: 'i' };
export const withoutAccents = (word: string): string =>
  word
    .normalize('NFD')
    .replaceAll(/\p{M}/gu, '')
    .replaceAll(/[ßøłđæœı]/gu, (letter) => plainLetters[letter] ?? letter);

/** Clears the compound bit unless the text is German. In other languages, a word such as "Rosamund" is not a compound. */
export const inLanguage = (listed: number, language: number): number =>
  language === german ? listed : listed & ~isCompoundBit;
const german = 2;

/**
 * The maximum length of a word that is tested as a compound. Every split is tried, so a text without spaces would otherwise take quadratic
 * time.
 */
const maxCompoundLength = 60;

const probes = 10;
const bitsPerWord = 15;

/** Returns the two hashes of a word in a list, from which all its Bloom filter positions are derived. */
function hashOf(word: string, list: number): readonly [number, number] {
  let [first, second] = [Math.imul(list + 1, 0x9e3779b1), Math.imul(list + 7, 0x85ebca77)];
  for (let index = 0; index < word.length; index++) {
    const unit = word.charCodeAt(index);
    first = Math.imul(first ^ unit, 0x01000193);
    second = Math.imul(second ^ unit, 0x5bd1e995);
    second ^= second >>> 15;
  }
  first = Math.imul(first ^ (first >>> 16), 0x45d9f3b);
  return [(first ^ (first >>> 15)) >>> 0, (second | 1) >>> 0];
}

export function packWords(words: readonly (readonly string[])[]): Uint8Array {
  const count = words.reduce((sum, list) => sum + list.length, 0);
  const filter = new Uint8Array(Math.ceil((count * bitsPerWord) / 8));
  for (const [list, members] of words.entries())
    for (const word of members) {
      const [first, second] = hashOf(word, list);
      for (let probe = 0; probe < probes; probe++) {
        const bit = (first + probe * second) % (filter.length * 8);
        filter[bit >> 3] = (filter[bit >> 3] ?? 0) | (1 << (bit & 7));
      }
    }
  return filter;
}

function has(filter: Uint8Array, word: string, list: number): boolean {
  const [first, second] = hashOf(word, list);
  const size = filter.length * 8;
  for (let probe = 0; probe < probes; probe++) {
    const bit = (first + probe * second) % size;
    if (((filter[bit >> 3] ?? 0) & (1 << (bit & 7))) === 0) return false;
  }
  return true;
}

export class Lexicon {
  readonly #filter: Uint8Array;
  readonly #dictionary: Uint8Array;

  /** The lists and the dictionaries are separate filters, because their words have different licences. */
  constructor(filter: Uint8Array, dictionary: Uint8Array) {
    this.#filter = filter;
    this.#dictionary = dictionary;
  }

  readonly #has = (word: string, list: number): boolean => has(this.#filter, word, list);

  /**
   * True if the lower-case name, which may have several words, is a town.
   * @param isSmall Whether villages count too.
   */
  isTown(name: string, isSmall: boolean): boolean {
    return this.#has(name, townList) || (isSmall && this.#has(name, villageList));
  }

  /**
   * Returns the bit mask of the lists that contain a lower-case word. An unlisted word with a hyphen or an apostrophe gets the union of its
   * parts' masks.
   */
  listsOf(word: string): number {
    let found = 0;
    for (let list = 0; list < lists.length; list++) if (this.#has(word, list)) found |= 1 << list;
    if (has(this.#dictionary, word, 0)) found |= isSpelledBit;
    if (found === 0 && /[^a-z]/u.test(word)) found = this.#namesOf(withoutAccents(word));
    if (isEponym(word)) found |= isEponymBit;
    if (isTermNoun(word)) found |= isTermBit;
    if (isDrug(word)) found |= inList.drug;
    // The German genitive of a given name, as in "Paulines Geburtstag".
    if (found === 0 && word.endsWith('s') && this.#has(word.slice(0, -1), givenList)) found = inList.given;
    if (found !== 0) return found;
    if (!/[-']/.test(word)) return this.#isCompound(word) ? isCompoundBit : 0;
    const parts = word.split(/[-']/u).filter((part) => part.length > 1);
    return parts.reduce((all, part) => all | this.listsOf(part), 0);
  }

  /**
   * Looks a word up in the given-name and surname lists only. It is used for the unaccented form of a name, such as "Josee" for "Josée".
   */
  #namesOf(word: string): number {
    return (this.#has(word, givenList) ? inList.given : 0) | (this.#has(word, familyList) ? inList.family : 0);
  }

  #isCompound(word: string): boolean {
    if (word.length > maxCompoundLength) return false;
    const isPart = (part: string): boolean => this.#has(part, nounList) || this.#has(part, ordinaryList);
    for (let cut = 4; cut <= word.length - 4; cut++)
      if (this.#has(word.slice(cut), nounList) && (isPart(word.slice(0, cut)) || isPart(word.slice(0, cut - 1))))
        return true;
    return false;
  }

  static shipped(): Lexicon {
    return new Lexicon(
      readFileSync(assetPath('identifiers', 'lexicon.bin')),
      readFileSync(assetPath('identifiers', 'dictionary.bin')),
    );
  }
}
