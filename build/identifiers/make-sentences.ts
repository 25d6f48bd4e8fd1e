// Made-up texts for training the tagger: sentences of ./sentences and marked letters, their names and towns exchanged for others
// of everywhere, their drugs, eponyms and German nouns for others of the lists.

import type { Random } from '../../src-enclave/common/base/random.ts';
import { eponyms } from '../../src-enclave/data/identifiers/gazetteer/medical-words.ts';
import type { WordPools } from './lists.ts';
import { nameTag, placeTag, type Tag } from '../../src-enclave/data/identifiers/tagger/features.ts';

export type Language = 'en' | 'de' | 'fr' | 'es';

export type Marked = {
  readonly text: string;
  /** `null` where either is right: a firm or a pet has a name too. */
  readonly spans: readonly { start: number; end: number; tag: Tag | null }[];
};

type Span = Marked['spans'][number];

const particles =
  /^(?:von|van|der|den|de|del|la|le|el|al|ap|y|i|d|da|do|dos|und|of|the|am|an|im|bei|sur|en|les|lès)$/iu;

const stems =
  'osteo chondro myo neuro kardio gastro entero hepato nephro pneumo broncho zysto uretero laparo thorako arthro spondylo angio phlebo lympho hämato leuko thrombo adeno lipo fibro kranio enzephalo ophthalmo oto rhino laryngo dermato psycho endo peri hyper hypo retro inter sub supra intra trans poly hemi para mikro makro koronar herz nieren leber lungen magen darm gallen blasen knochen gelenk muskel nerven haut augen wund schmerz blut druck'.split(
    ' ',
  );
const syllables =
  'xe zo tri vel co flex ora lu pro medi ne ca ri no bio ze lo ta vi ser du fe ki ma so ul ar en ox ta cu ri ste per hy dro glu car'.split(
    ' ',
  );
const brandEndings =
  'ex il an or ix al ol in um on ra va xa tis zin tan mab plex dur sorb gel fix med care tec vent lax pen zyme cor dex nol pril'.split(
    ' ',
  );
const endings =
  'itis ose pathie tomie skopie graphie ektomie plastik algie gramm zyste fraktur karzinom befund stenose sklerose insuffizienz ruptur läsion infektion blutung ödem embolie thrombose dilatation resektion punktion drainage spiegelung schwäche schmerzen verkalkung entzündung operation untersuchung kontrolle erkrankung versagen geräusch'.split(
    ' ',
  );

export class SentenceMaker {
  readonly #random: Random;
  readonly #pools: WordPools;
  readonly #sentences: Readonly<Record<Language, readonly string[]>>;
  readonly #letters: Readonly<Record<Language, readonly string[]>>;
  /** English texts that name nobody. */
  readonly #harmless: readonly string[];
  readonly #eponyms = [...eponyms].filter((word) => /^\p{L}+$/u.test(word));
  readonly #drugs: ReadonlySet<string>;
  readonly #nouns: ReadonlySet<string>;

  constructor(
    random: Random,
    pools: WordPools,
    sentences: Readonly<Record<Language, readonly string[]>>,
    letters: Readonly<Record<Language, readonly string[]>>,
    harmless: readonly string[],
  ) {
    this.#harmless = harmless;
    this.#random = random;
    this.#pools = pools;
    this.#sentences = sentences;
    this.#letters = letters;
    this.#drugs = new Set(pools.drugs);
    this.#nouns = new Set(pools.nouns);
  }

  make(language: Language): Marked {
    if (language === 'en' && this.#chance(0.25)) {
      const text = this.#pick(this.#harmless);
      const start = text.indexOf(' ', this.#random.integer(Math.max(1, text.length - 300))) + 1;
      return { text: this.#exchanged(text.slice(start, start + 400), language, 0), spans: [] };
    }
    const parts: string[] = [];
    if (this.#chance(0.5) && this.#letters[language].length > 0) {
      const lines = this.#pick(this.#letters[language]).split('\n');
      const first = this.#random.integer(lines.length);
      parts.push(lines.slice(first, first + 1 + this.#random.integer(6)).join('\n'));
    } else {
      const count = 1 + this.#random.integer(5);
      for (let index = 0; index < count; index++) parts.push(this.#pick(this.#sentences[language]));
    }
    let template = parts[0] ?? '';
    for (const part of parts.slice(1)) template += (this.#chance(0.4) ? '\n' : ' ') + part;
    const made = this.#filled(template, language);
    return this.#chance(0.08) ? { ...made, text: upper(made.text) } : made;
  }

  #chance(share: number): boolean {
    return this.#random.uniform() < share;
  }

  #pick<Item>(items: readonly Item[]): Item {
    const item = items[this.#random.integer(items.length)];
    if (item === undefined) throw new RangeError('nothing to choose from');
    return item;
  }

  #filled(template: string, language: Language): Marked {
    const spans: Span[] = [];
    let text = '';
    const isMasked = this.#chance(0.05);
    for (const [index, part] of template.split(/(\{[^}]*\})/u).entries()) {
      if (index % 2 === 0) {
        text += /\{/.test(template) ? this.#exchanged(part, language, 0.1) : this.#exchanged(part, language, 0.35);
        continue;
      }
      const [kind = '', written = ''] = part.slice(1, -1).split('|');
      if (kind === 'm' || kind === 'b') {
        text += kind === 'm' ? this.#eponym(language) : this.#brand();
        continue;
      }
      const value = written === '' ? this.#value(kind, language) : this.#revalued(kind, written, language);
      const tag = kind === 'x' ? null : kind === 't' || kind === 'a' || kind === 'p' ? placeTag : nameTag;
      // What was masked is no name any more, nor does it make one of what stands beside it.
      if (isMasked) {
        text += `[${tag === placeTag ? 'place' : 'name'}${'_'.repeat(3)}]`;
        continue;
      }
      const isMarked = written === '' || /^[npx]$/.test(kind);
      if (isMarked) spans.push({ start: text.length, end: text.length + value.length, tag });
      text += value;
    }
    return { text, spans };
  }

  /** Other drugs, eponyms and nouns, where a sentence has some. */
  #exchanged(part: string, language: Language, share: number): string {
    return part.replaceAll(/(?<![\p{L}\d'’-])\p{Lu}\p{Ll}{3,}(?![\p{L}'’-])/gu, (word) => {
      const key = word.toLowerCase();
      if (eponyms.has(key)) return this.#chance(0.5) ? this.#eponym(language) : word;
      if (this.#drugs.has(key)) return this.#chance(0.5) ? capital(this.#pick(this.#pools.drugs)) : word;
      if (language === 'de' && this.#nouns.has(key) && this.#chance(share))
        return this.#chance(0.3) ? this.#term() : capital(this.#pick(this.#pools.nouns));
      return word;
    });
  }

  /** What a sign or a score is called by: of the list, or anybody's surname, so that it is learned from what stands around it. */
  #eponym(language: Language): string {
    return this.#chance(0.8) ? capital(this.#pick(this.#eponyms)) : this.#family(language);
  }

  /** A drug or a device, or what could be the name of one. */
  #brand(): string {
    if (this.#chance(0.4)) return capital(this.#pick(this.#pools.drugs));
    const count = 1 + this.#random.integer(2);
    const parts = Array.from({ length: count }, () => this.#pick(syllables));
    return capital(parts.join('') + this.#pick(brandEndings));
  }

  /** A German medical word that no dictionary has: "Osteochondrose", "Mediasklerose". */
  #term(): string {
    return capital(this.#pick(stems) + this.#pick(endings));
  }

  #revalued(kind: string, written: string, language: Language): string {
    if (kind === 'p') return /^\p{Lu}[\p{L}-]+$/u.test(written) && this.#chance(0.6) ? this.#town(language) : written;
    if (kind !== 'n' || this.#chance(0.3)) return written;
    const words = written.split(/(\s+|[-,.'’]+)/u);
    const isTurned = written.includes(',');
    return words
      .map((word, index) => {
        if (index % 2 === 1 || word.length < 2 || particles.test(word)) return word;
        const isGiven = isTurned ? words.slice(0, index).join('').includes(',') : index === 0 && words.length > 1;
        const isAlone = words.length === 1;
        const value = (
          isGiven || (isAlone && this.#isGiven(word)) ? this.#given(language) : this.#family(language)
        ).replace(/[ -].*/u, '');
        return word === word.toUpperCase() ? value.toUpperCase() : value;
      })
      .join('');
  }

  readonly #givenNames = new Set<string>();
  #isGiven(word: string): boolean {
    if (this.#givenNames.size === 0)
      for (const names of Object.values(this.#pools.given)) for (const name of names) this.#givenNames.add(name);
    return this.#givenNames.has(word);
  }

  #of(pool: Readonly<Record<string, readonly string[]>>, language: Language): string {
    const own = pool[language];
    if (own !== undefined && this.#chance(0.6)) return this.#pick(own);
    return this.#pick(this.#pick(Object.values(pool)));
  }

  #given(language: Language): string {
    const one = this.#of(this.#pools.given, language);
    return this.#chance(0.04) ? `${one}-${this.#of(this.#pools.given, language)}` : one;
  }

  #family(language: Language): string {
    const one = this.#of(this.#pools.family, language);
    if (this.#chance(0.05)) return `${one}-${this.#of(this.#pools.family, language)}`;
    if (this.#chance(0.03)) return `${this.#pick(['van der', 'von', 'de la', 'Van', 'Le', 'El', 'de', 'van'])} ${one}`;
    return one;
  }

  #town(language: Language): string {
    return this.#of(this.#pools.towns, language);
  }

  #street(language: Language): string {
    const [family, given, number] = [this.#family(language), this.#given(language), 1 + this.#random.integer(140)];
    const noun = capital(this.#pick(this.#pools.nouns));
    switch (language) {
      case 'en':
        return `${number} ${this.#pick([family, given, this.#town(language), noun])} ${this.#pick(['Street', 'Road', 'Close', 'Avenue', 'Lane', 'Terrace', 'Drive', 'Court', 'Cottage', 'House'])}`;
      case 'de':
        return this.#pick([
          `${noun}${this.#pick(['straße', 'weg', 'str.', 'gasse', 'allee'])} ${number}`,
          `${given}-${family}-Straße ${number}`,
          `Am ${noun} ${number}`,
          `${this.#town(language)}er Str. ${number}`,
        ]);
      case 'fr':
        return `${number}${this.#pick([' ', ', '])}${this.#pick(['rue', 'avenue', 'place', 'allée', 'impasse', 'chemin', 'venelle'])} ${this.#pick([`${given} ${family}`, `de ${this.#town(language)}`, `du Général ${family}`, family])}`;
      case 'es':
        return `${this.#pick(['C/', 'calle', 'Avda.', 'plaza', 'Paseo de', 'Camino de'])} ${this.#pick([`${given} ${family}`, this.#town(language), family])}${this.#pick([' ', ', '])}${number}`;
    }
  }

  #value(kind: string, language: Language): string {
    const [given, family] = [this.#given(language), this.#family(language)];
    const initial = `${given.charAt(0)}.`;
    switch (kind) {
      case 'g':
        return this.#chance(0.03) ? `${given} ${this.#given(language)}` : given;
      case 's':
        return this.#chance(0.05) ? family.toUpperCase() : family;
      case 't':
        return this.#town(language);
      case 'a':
        return this.#street(language);
      case 'i':
        return this.#pick([
          `${initial} ${family}`,
          `${initial} ${family}`,
          `${initial}${this.#given(language).charAt(0)}. ${family}`,
          `${initial}${family}`,
        ]);
      case 'k':
        return `${given} ${family.charAt(0).toUpperCase()}.`;
      case 'f2':
        return `${given} ${family} ${this.#family(language)}`;
      case 'r':
        return this.#pick([
          `${family.toUpperCase()}, ${given}`,
          `${family}, ${given}`,
          `${family}, ${given}`,
          `${family.toUpperCase()} ${given}`,
          `${given} ${family.toUpperCase()}`,
          `${family}, ${given} ${this.#given(language).charAt(0)}.`,
          `${family.toUpperCase()}, ${given.toUpperCase()}`,
        ]);
      case 'f':
        return this.#pick([
          `${given} ${family}`,
          `${given} ${family}`,
          `${given} ${family}`,
          `${given} ${family}`,
          `${given} ${this.#given(language).charAt(0)}. ${family}`,
          `${given} ${this.#given(language)} ${family}`,
          `${given} ${family.toUpperCase()}`,
        ]);
      default:
        throw new RangeError(`no such value: ${kind}`);
    }
  }
}

const capital = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);
/** Of the same length, so that the spans stay right. */
const upper = (text: string): string =>
  Array.from(text, (unit) => (unit.toUpperCase().length === unit.length ? unit.toUpperCase() : unit)).join('');
