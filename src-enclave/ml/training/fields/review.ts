// The general rule for review: a value is marked if it fails a check that the field's training values rarely fail. A new word in a value's
// sentence therefore counts where letters are uniform, and not in free case reports. The checks need not understand what they find, so they
// cover what the readers of quantities and of context miss. ./profile.ts fits what they compare with.

import { placeOf, profileWidth, type WordHead } from '../../model/heads/word-head.ts';
import { choicesOf, isSameValue, reviewBelow } from '../../../common/schemas/tasks/fields/form.ts';
import type { Doubt, Extracted, Field, Form } from '../../../common/schemas/tasks/fields/form.ts';
import { numberReader, type NumberMention } from '../../../common/schemas/tasks/fields/numbers.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import type { Candidate } from './candidates.ts';
import { nameOf, type Letter, type Token } from './letter.ts';
import { checks, familiarity, type Check } from './review-checks.ts';
import { anySize, sizeBin } from './sizes.ts';
import * as around from './surroundings.ts';

/** These checks apply to every field, however often its training values fail them. */
const constantChecks: ReadonlySet<Check> = new Set(['unit', 'size', 'rivalInSentence', 'mentionWithDigits']);

/** Where training values often fail these checks, they still apply below a confidence that was chosen by cross-validation. */
const weakChecks: ReadonlySet<Check> = new Set(['rivalInLetter', 'mention']);
const overridingConfidence = 0.98;

export type Offer = Pick<Candidate, 'value' | 'quote' | 'doubt'>;
/** A value, and the other candidates that could take its place. */
export type Finding = Pick<Offer, 'value' | 'quote'> & { readonly others: readonly Offer[] };
/** Whether a value fails each check that can be made on it. */
type Failures = Partial<Record<Check, boolean>>;

/** The number of tokens on each side of a value that count as its clause. */
const reach = 5;

/** Returns the candidates that could be a second value. Every word is a candidate for a choice, so only each sentence's likeliest counts. */
export function contenders(field: Field, letter: Letter, all: readonly Offer[], odds: Float64Array): readonly Offer[] {
  if (field.type === 'number' || field.type === 'date') return all;
  const best = new Map<number | undefined, number>();
  for (const [at, { quote }] of all.entries()) {
    if (quote === null) continue;
    const sentence = around.sentenceAt(letter, quote);
    if ((odds[at] ?? 0) > (odds[best.get(sentence) ?? all.length] ?? 0)) best.set(sentence, at);
  }
  return [...best.values()].flatMap((at) => all[at] ?? []);
}

type Profiled = Pick<WordHead, 'terms' | 'profile'>;

export class FieldReview {
  /** The reviews of the form's other fields. */
  readonly #siblings: readonly FieldReview[];
  readonly #field: Field;
  readonly #name: ReturnType<typeof nameOf>;
  readonly #familiarity: (trait: number) => number;
  /** The lowest and the highest usual size, and the bits of the checks that apply. */
  readonly #settings: readonly number[];

  /** Without a profile, as in a generative extractor, nothing is unfamiliar. */
  constructor(field: Field, at: number, head: Profiled | null, siblings: readonly FieldReview[] = []) {
    const { terms, profile } = head ?? {};
    const fields = (profile?.fields.length ?? 0) / profileWidth;
    this.#field = field;
    this.#siblings = siblings;
    this.#name = nameOf(field);
    this.#settings = [...(profile?.fields.subarray(at * profileWidth, (at + 1) * profileWidth) ?? anySize)];
    this.#familiarity = (trait) =>
      terms && profile ? (profile.traits[placeOf(terms, trait) * fields + at] ?? 0) : familiarity.familiar;
  }

  /** Adds the reason for review to a value. The reason that its reader gave comes first. */
  mark(letter: Letter, found: Finding & Offer & { readonly confidence: number }): Extracted {
    const { value, quote, confidence, doubt } = found;
    const [failures, bits] = [this.failures(letter, found), this.#settings[2]];
    const failed = (applies: (check: Check, at: number) => boolean): Doubt | undefined =>
      checks.find(([check], at) => failures[check] && applies(check, at))?.[1];
    const review =
      doubt ??
      failed((check, at) => constantChecks.has(check) || ((bits ?? 0) & (1 << at)) !== 0) ??
      (confidence < reviewBelow ? 'unsure' : null) ??
      failed((check) => weakChecks.has(check) && bits !== undefined && confidence < overridingConfidence) ??
      null;
    // A reviewer needs to see the mention that was not read.
    const mention = review === 'unread' ? (this.#unreadMention(letter) ?? this.#fittingNumber(letter)) : undefined;
    return { value, confidence, review, quote: mention ? { start: mention.start, end: mention.end } : quote };
  }

  /** Returns the traits of a training value, and separately those of its clause, which may name the field. */
  traits(letter: Letter, quote: TextRange): { readonly all: readonly number[]; readonly near: readonly number[] } {
    const number = this.#numberAt(letter, quote);
    // A word of a date or a text is the patient's value, and not its wording.
    const isValue = (token: Token): boolean =>
      around.overlaps(token, number ?? quote) && (choicesOf(this.#field) === null || this.#isOption(token));
    const sentence = around.sentenceOf(letter, quote).filter((token) => !isValue(token));
    const near = [...this.#clause(letter, quote), ...sentence.filter((token) => around.overlaps(token, quote))];
    const ofNumber = number && [
      around.unitTrait(number),
      ...around.adjoining(letter, number).map(around.adjoiningTrait),
    ];
    // "Denies" stands beside a finding without naming it, so other words name a choice only where its own name is absent.
    const isNamedChoice = choicesOf(this.#field) !== null && sentence.some(this.#name.names);
    return {
      all: [...sentence.map(around.traitOf), ...(ofNumber ?? [])],
      near: isNamedChoice ? [] : near.filter((token) => token.isWord && !around.isPlain(token)).map(around.traitOf),
    };
  }

  failures(letter: Letter, { value, quote, others }: Finding): Failures {
    if (quote === null) {
      const mention = this.#unreadMention(letter);
      return {
        mention: mention !== undefined,
        fittingNumber: this.#fittingNumber(letter) !== undefined,
        mentionWithDigits: value === null && mention !== undefined && this.#hasDigits(letter, mention),
      };
    }
    const field = this.#field;
    const isRead = (token: Token): boolean =>
      around.overlaps(token, quote) && (choicesOf(field) === null || this.#isOption(token));
    const isNew = (token: Token): boolean => !isRead(token) && !this.#knows(token);
    const [sentence, own] = [around.sentenceOf(letter, quote), around.sentenceAt(letter, quote)];
    const unknown = sentence.filter(isNew);
    const explained = this.#ofOtherFields(letter, unknown, quote);
    const mentioning = new Set(letter.tokens.filter(this.#names).map((token) => token.sentence));
    const before = around.beside(letter, quote, -1, reach);
    const named = before.findLast(this.#name.names);
    const number = this.#numberAt(letter, quote);
    const hasNewUnit = number !== undefined && !this.#familiarity(around.unitTrait(number));
    const rivals = others.flatMap((other) =>
      other.quote &&
      !around.overlaps(other.quote, quote) &&
      !isSameValue(field, other.value, value) &&
      this.#isPossible(other)
        ? other.quote
        : [],
    );
    return {
      // A field with a unit converts other units, or marks them itself.
      unit: field.type === 'number' && field.unit === undefined && hasNewUnit && number.unit !== null,
      size: !this.#isPossible({ value, doubt: null }),
      adjoining:
        number !== undefined &&
        around.adjoining(letter, number).some((token) => !this.#familiarity(around.adjoiningTrait(token))),
      rivalInSentence: rivals.some(
        (rival) => around.sentenceAt(letter, rival) === own && this.#continues(letter, quote, rival),
      ),
      rivalInLetter: rivals.some((rival) => this.#isNamed(letter, rival)),
      unnamed: !sentence.some((token) => this.#names(token) && !isRead(token)) && choicesOf(field) === null,
      modifier:
        (hasNewUnit && number.unit === null) ||
        (named !== undefined &&
          [...around.beside(letter, named, -1, 1), ...before.slice(0, before.indexOf(named))].some(isNew)),
      clause: this.#clause(letter, quote).some(isNew),
      sentence: unknown.some((token) => !explained.has(token)),
      otherSentences: letter.tokens.some(
        (token) => token.sentence !== own && mentioning.has(token.sentence) && token.stem !== '#' && isNew(token),
      ),
    };
  }

  readonly #names = (token: Token): boolean =>
    token.isWord && (this.#name.names(token) || this.#familiarity(around.traitOf(token)) === familiarity.naming);

  #isOption({ word }: Token): boolean {
    const options = this.#field.type === 'category' ? this.#field.options : [];
    return (
      options.some(
        ({ label, code }) => code === word || label.toLowerCase().includes(word) || word.includes(label.toLowerCase()),
      ) || /^\d/.test(word)
    );
  }

  #numberAt(letter: Letter, quote: TextRange): NumberMention | undefined {
    if (this.#field.type !== 'number') return undefined;
    return letter.numbers.find(({ mention }) => mention.start === quote.start)?.mention;
  }

  /** Returns the tokens of a value's clause, as far as the next number on each side. */
  #clause(letter: Letter, quote: TextRange): readonly Token[] {
    return ([-1, 1] as const).flatMap((step) => {
      const side = around.beside(letter, quote, step, reach);
      return side.slice(0, side.findIndex(({ stem }) => stem === '#') + 1 || reach);
    });
  }

  #isPossible({ value, doubt }: Pick<Offer, 'value' | 'doubt'>): boolean {
    if (this.#field.type !== 'number' || typeof value !== 'number') return true;
    const [[low = 0, high = 0], bin] = [this.#settings, sizeBin(this.#field, value)];
    return doubt !== 'unit' && bin >= low && bin <= high;
  }

  #isNamed(letter: Letter, quote: TextRange): boolean {
    const own = letter.tokens.slice(around.tokenAt(letter, quote.start), around.tokenAt(letter, quote.end));
    return [...this.#clause(letter, quote), ...own].some(this.#names);
  }

  /** True if a rival has the value's unit, and nothing between them names another quantity, as in "25% in 2018, now 50%". */
  #continues(letter: Letter, quote: TextRange, rival: TextRange): boolean {
    const [one, other] = [quote, rival].map((range) => this.#numberAt(letter, range));
    if (!one?.unit || !other || around.unitTrait(one) !== around.unitTrait(other) || other.doubt !== null) return false;
    const [first, second] = quote.start < rival.start ? [quote, rival] : [rival, quote];
    const label = around.beside(letter, second, -1, 3).filter(({ start, isWord }) => isWord && start >= first.end);
    return (
      label.length > 0 &&
      label.every((token) => (around.isPlain(token) && !/^an?$/.test(token.word)) || this.#name.names(token)) &&
      (first === quote || this.#name.isWholeIn(around.beside(letter, first, -1, reach)))
    );
  }

  /** Returns the tokens of a sentence that state other fields in their usual words, as "LVEF 55%" does in "Weight 70 kg, LVEF 55%". */
  #ofOtherFields(letter: Letter, sentence: readonly Token[], quote: TextRange): ReadonlySet<Token> {
    const clauses = this.#siblings.flatMap((other) =>
      sentence.filter(other.#names).flatMap((name) => {
        const clause = [name, ...around.beside(letter, name, -1, reach), ...around.beside(letter, name, 1, reach)];
        const isUsual = (token: Token): boolean => token.stem === '#' || other.#isOption(token) || other.#knows(token);
        return clause.some((token) => around.overlaps(token, quote)) ? [] : clause.filter(isUsual);
      }),
    );
    // A word before a choice, as in "no asthma, diabetes", may apply to it too.
    return new Set(clauses.filter(({ start }) => choicesOf(this.#field) === null || start >= quote.end));
  }

  #knows(token: Token): boolean {
    return around.isPlain(token) || this.#name.names(token) || this.#familiarity(around.traitOf(token)) > 0;
  }

  /** True if the field's whole name leads to digits, with nothing but plain words between them. */
  #hasDigits(letter: Letter, mention: Token): boolean {
    const next = around
      .beside(letter, mention, 1, reach)
      .find((token) => !around.isPlain(token) && !this.#names(token));
    return next?.stem === '#' && this.#name.isWholeIn([mention, ...around.beside(letter, mention, -1, reach)]);
  }

  /** Finds a number of the usual size that has the field's unit, as in "BW 154 lb", or follows letters of its name, as in "Wt 70". */
  #fittingNumber(letter: Letter): TextRange | undefined {
    if (this.#field.type !== 'number') return undefined;
    const [read, name] = [numberReader(this.#field), this.#field.name.toLowerCase()];
    const shortens = (word = ''): boolean =>
      /^[a-z]{2,5}$/.test(word) && new RegExp(`^${word.split('').join('[a-z]*')}`).test(name);
    return letter.numbers.find(({ mention, head }) => {
      const number = read(mention);
      return (
        this.#isPossible(number) && (number.unit === 'same' || number.unit === 'converted' || shortens(head?.word))
      );
    })?.mention;
  }

  #unreadMention(letter: Letter): Token | undefined {
    const mentions = letter.tokens.filter(
      (token, at) =>
        this.#names(token) &&
        (this.#familiarity(around.traitOf(token)) === familiarity.naming ||
          this.#name.isWholeIn(letter.tokens.slice(Math.max(0, at - reach), at + reach))),
    );
    return mentions.find((token) => this.#hasDigits(letter, token)) ?? mentions[0];
  }
}

export function reviewsOf({ fields }: Form, head: Profiled | null): readonly FieldReview[] {
  const alone = fields.map((field, at) => new FieldReview(field, at, head));
  return fields.map((field, at) => new FieldReview(field, at, head, alone.toSpliced(at, 1)));
}
