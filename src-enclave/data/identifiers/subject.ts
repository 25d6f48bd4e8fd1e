// Scans a text in linear time and indexes the few positions where an identifier can begin: capitalised words, keywords such as months and
// street types, numbers, and possible e-mail or web addresses. Detectors mostly look only at these positions, so ordinary text is cheap to
// check.

import { allUnits } from './code-units.ts';
import { dictatedDays } from './detectors/dictated.ts';
import { feastWords, monthNames, weekdayNames } from './detectors/months.ts';
import type { Finding, IdentifierClass } from './identifier-class.ts';

export type Subject = {
  readonly text: string;
  /** The capitalised words, in order. */
  readonly words: readonly Word[];
  /** The keywords, in any case: months, weekdays, holidays, spelled-out days, French and Spanish street types, and words for hospitals. */
  readonly keywords: readonly Stretch[];
  readonly numbers: readonly NumberStart[];
  /** Possible e-mail, web or IP addresses: runs of text without spaces that have an `@`, a colon or a dot inside. */
  readonly addresses: readonly Stretch[];
  readonly hasHan: boolean;
  /** The language, guessed from function words: 1 English, 2 German, 3 French, 4 Spanish, or 0 if unknown. */
  readonly language: 0 | 1 | 2 | 3 | 4;
  /** A cache of the label before each offset that has been examined. It is maintained by ./detectors/labels.ts. */
  readonly labels: Map<number, IdentifierClass | null>;
};

/** A detector reports its findings through `add`. Overlaps are resolved afterwards. */
export type Detector = (subject: Subject, add: (finding: Finding) => void) => void;

type Stretch = { readonly text: string; readonly start: number };

export type Word = Stretch & {
  /** The word in lower case, without a possessive 's. */
  readonly key: string;
  /** The end offset, excluding a possessive 's. */
  readonly end: number;
  readonly isInitial: boolean;
  readonly isUpper: boolean;
  /** The previous word in lower case, if only one to three spaces, commas, dots or colons separate the two. Otherwise empty. */
  readonly before: string;
};

export type NumberStart = {
  readonly start: number;
  /** An upper bound on the number of digits in the number or code that starts here. */
  digits: number;
  /** The number of consecutive digits at `start`; 0 if another character comes first. */
  readonly run: number;
  /** The UTF-16 code unit after those digits. */
  readonly next: number;
};

/** French and Spanish street types. They precede the street's name and are often not capitalised. */
export const streetWords: ReadonlySet<string> = new Set(
  'rue avenue av boulevard bd place chemin allée impasse quai route cours square passage résidence lotissement faubourg venelle ruelle sentier calle avda avenida plaza pza paseo camino carretera ctra ronda travesía urbanización barrio carrera callejón jirón rúa carrer avinguda ronda glorieta cuesta pasaje colonia rambla hameau lieu domaine esplanade montée traverse chaussée sente sentier digue drève parvis bourg jr psje cité clos cour quartier muelle urb paraje rua carr pº bulevar passeig plaça travesera travessera'.split(
    ' ',
  ),
);
export const hospitalWords: ReadonlySet<string> = new Set(
  'hospital clinic center centre infirmary hospice klinikum universitätsklinikum krankenhaus spital klinik universitätsklinik chu chr ch hôpital hospitalier clinique'.split(
    ' ',
  ),
);
const keywords = new Set([
  ...monthNames,
  ...weekdayNames,
  ...feastWords,
  ...dictatedDays,
  ...streetWords,
  ...hospitalWords,
]);

const [letter, capital, accent, digit, blank, han, sign] = [1, 2, 4, 8, 16, 32, 64];

/** The character class bits of each UTF-16 code unit. Surrogates have none. */
const kinds = new Uint8Array(65_536);
for (const [pattern, kind] of [
  [/\p{L}+/gu, letter],
  [/\p{Lu}+/gu, capital],
  [/\p{M}+/gu, accent],
  [/\d+/gu, digit],
  [/[\s\u3000-\u303f\uff00-\uff20]+/gu, blank],
  [/[\u3400-\u9fff]+/gu, han],
  [/[@:.]/gu, sign],
] as const)
  for (const { 0: found, index } of allUnits.matchAll(pattern))
    for (let unit = index; unit < index + found.length; unit++) kinds[unit] = (kinds[unit] ?? 0) | kind;

/** Returns 0 outside the text. Indexing `kinds` with NaN there would make every later lookup slow. */
const kindAt = (text: string, index: number): number =>
  index >= 0 && index < text.length ? (kinds[text.charCodeAt(index)] ?? 0) : 0;

/**
 * Flags indexed by a word's hash, so that one lookup rejects most words. Bit value 1 marks a keyword; 2, 4, 8 and 16 mark the function
 * words of the four languages.
 */
const hashes = new Uint8Array(65_536);
const hashStep = (hash: number, unit: number): number => (hash * 31 + (unit | 32)) & 0xffff;
const mark = (word: string, bit: number): void => {
  const hash = Array.from(word, (_, index) => word.charCodeAt(index)).reduce(hashStep, 0);
  hashes[hash] = (hashes[hash] ?? 0) | bit;
};
for (const word of keywords) mark(word, 1);
const languageWords = [
  'the and of with was is for has her his not she he at by',
  'und der die das mit ist nicht wurde im zur bei ein eine den dem am auf',
  'le les une est et du pour avec dans sur au par il elle',
  'el los con por una se del las que su al para',
];
for (const [index, words] of languageWords.entries()) for (const word of words.split(' ')) mark(word, 2 << index);

export function subjectOf(text: string): Subject {
  return { text, ...wordsOf(text), ...stretchesOf(text), labels: new Map() };
}

function wordsOf(text: string): Pick<Subject, 'words' | 'keywords' | 'language'> {
  const votes = [0, 0, 0, 0];
  const words: Word[] = [];
  const found: Stretch[] = [];
  let [previousStart, previousEnd] = [0, 0];
  /** The capitalised word being read, which may continue after an apostrophe or a hyphen. */
  let [wordStart, wordEnd, before] = [-1, -1, ''];
  const close = (): void => {
    if (wordStart >= 0 && !isNumberSign(text, wordStart)) words.push(wordAt(text, wordStart, wordEnd, before));
    wordStart = -1;
  };
  for (let index = 0; index < text.length; index++) {
    const first = kindAt(text, index);
    if ((first & letter) === 0) continue;
    const start = index;
    let hash = 0;
    while ((kindAt(text, index) & (letter | accent)) !== 0) hash = hashStep(hash, text.charCodeAt(index++));
    const marked = hashes[hash] ?? 0;
    if ((marked & 1) !== 0) {
      const word = text.slice(start, index);
      if (keywords.has(word.toLowerCase())) found.push({ text: word, start });
    }
    if (marked > 1)
      for (let language = 0; language < 4; language++)
        if ((marked & (2 << language)) !== 0) votes[language] = (votes[language] ?? 0) + 1;
    if (start - 1 === wordEnd && isJoint(text.charCodeAt(wordEnd))) wordEnd = index;
    else if ((first & capital) !== 0 && canBegin(text, start)) {
      close();
      wordStart = start;
      wordEnd = index;
      before = isShortGap(text, previousEnd, start) ? text.slice(previousStart, previousEnd).toLowerCase() : '';
    }
    previousStart = start;
    previousEnd = index;
  }
  close();
  return { words, keywords: found, language: likeliestLanguage(votes) };
}

function likeliestLanguage(votes: readonly number[]): Subject['language'] {
  const most = Math.max(...votes);
  const numbers = [1, 2, 3, 4] as const;
  return most === 0 ? 0 : (numbers[votes.indexOf(most)] ?? 0);
}

/** True for the number sign in "Nº", "N.º" or "NºCol". */
const isNumberSign = (text: string, start: number): boolean =>
  text[start] === 'N' && /^\.?[º°]/u.test(text.slice(start + 1, start + 3));

/** True for an apostrophe or a hyphen. */
const isJoint = (unit: number): boolean => unit === 0x27 || unit === 0x2019 || unit === 0x2d;

function canBegin(text: string, start: number): boolean {
  const previous = text[start - 1];
  return previous !== '@' && previous !== '_' && (kindAt(text, start - 1) & digit) === 0;
}

/** True if the gap consists of at most three spaces, commas, dots or colons. */
function isShortGap(text: string, from: number, to: number): boolean {
  if (to - from > 3 || from === 0) return false;
  for (let index = from; index < to; index++)
    if ((kindAt(text, index) & (blank | sign)) === 0 && text[index] !== ',') return false;
  return true;
}

function wordAt(text: string, start: number, end: number, before: string): Word {
  const written = text.slice(start, end);
  const lower = written.toLowerCase();
  const isPossessive = lower.endsWith('s') && isJoint(lower.charCodeAt(lower.length - 2)) && !lower.endsWith('-s');
  const length = written.length - (isPossessive ? 2 : 0);
  return {
    text: written,
    key: isPossessive ? lower.slice(0, -2) : lower,
    start,
    end: start + length,
    isInitial: length === 1,
    isUpper: written.length > 1 && written === written.toUpperCase(),
    before,
  };
}

/** The maximum length of an upper-case word that can be part of a number: "GB29 NWBK 6016", "HD AB 123". */
const maxCodeWordLength = 6;

function stretchesOf(text: string): Pick<Subject, 'numbers' | 'addresses' | 'hasHan'> {
  const numbers: NumberStart[] = [];
  const addresses: Stretch[] = [];
  let hasHan = false;
  /**
   * The entries of `numbers` from index `run` onwards may form one number. Until that run ends, their `digits` holds the count of digits
   * before them.
   */
  let [run, digits] = [0, 0];
  let [numberStart, digitsBefore, hasLetter, hasLower] = [0, 0, false, false];
  let [addressStart, isAddress] = [0, false];
  const endRun = (): void => {
    while (numbers.length > run && numbers.at(-1)?.digits === digits) numbers.pop();
    for (; run < numbers.length; run++) {
      const number = numbers[run];
      if (number !== undefined) number.digits = digits - number.digits;
    }
  };
  const endNumber = (end: number): void => {
    if (digits > digitsBefore) addStarts(text, numberStart, end, digitsBefore, numbers);
    else if (hasLower || end - numberStart > maxCodeWordLength) endRun();
    else if (hasLetter) numbers.push(numberAt(text, numberStart, digits));
    numberStart = end + 1;
    digitsBefore = digits;
    hasLetter = false;
    hasLower = false;
  };
  for (let index = 0; index < text.length; index++) {
    const kind = kindAt(text, index);
    if (kind === letter) hasLower = true;
    else if (kind === digit) digits++;
    else if ((kind & blank) !== 0) {
      endNumber(index);
      if (isAddress) addresses.push({ start: addressStart, text: text.slice(addressStart, index) });
      addressStart = index + 1;
      isAddress = false;
    } else if ((kind & han) !== 0) {
      endNumber(index);
      endRun();
      hasHan = true;
    } else if ((kind & sign) !== 0) isAddress ||= isJoining(text, index);
    else if ((kind & letter) !== 0) hasLetter = true;
  }
  endNumber(text.length);
  endRun();
  if (isAddress) addresses.push({ start: addressStart, text: text.slice(addressStart) });
  return { numbers, addresses, hasHan };
}

function addStarts(text: string, from: number, to: number, digitsBefore: number, numbers: NumberStart[]): void {
  let [digits, isInside] = [digitsBefore, false];
  for (let index = from; index < to; index++) {
    const isPart = (kindAt(text, index) & (letter | digit)) !== 0;
    if ((isPart && !isInside) || text[index] === '(' || text[index] === '+')
      numbers.push(numberAt(text, index, digits));
    isInside = isPart;
    if ((kindAt(text, index) & digit) !== 0) digits++;
  }
}

function isJoining(text: string, index: number): boolean {
  const next = kindAt(text, index + 1);
  if (text[index] === '.') return (next & letter) !== 0 && (kindAt(text, index + 2) & letter) !== 0;
  return text[index] === '@' || (next !== 0 && (next & blank) === 0) || text[index + 1] === '/';
}

function numberAt(text: string, start: number, digits: number): NumberStart {
  let end = start;
  while ((kindAt(text, end) & digit) !== 0) end++;
  return { start, digits, run: end - start, next: end < text.length ? text.charCodeAt(end) : 0 };
}

/** Returns the subject with only the numbers that pass the filter, which is cheaper than trying patterns on all of them. */
export const withNumbers = (subject: Subject, isMeant: (number: NumberStart) => boolean): Subject => ({
  ...subject,
  numbers: subject.numbers.filter(isMeant),
});

/** Tries a sticky pattern at the start of each number that has at least `minDigits` digits, and calls `visit` for each match. */
export function matchAtNumbers(
  { text, numbers }: Subject,
  minDigits: number,
  pattern: RegExp,
  visit: (match: RegExpExecArray, start: number) => void,
): void {
  let reached = 0;
  for (const { start, digits } of numbers) {
    if (digits < minDigits || start < reached) continue;
    pattern.lastIndex = start;
    const match = pattern.exec(text);
    if (match === null) continue;
    reached = pattern.lastIndex;
    visit(match, start);
  }
}

/** Returns all matches like `matchAll`, but without copying the pattern on every call. The pattern must be global. */
export function matchesOf(pattern: RegExp, text: string): readonly RegExpExecArray[] {
  pattern.lastIndex = 0;
  let match = pattern.exec(text);
  if (match === null) return none;
  const matches: RegExpExecArray[] = [];
  while (match !== null) {
    matches.push(match);
    if (match[0] === '') pattern.lastIndex++;
    match = pattern.exec(text);
  }
  return matches;
}

const none: readonly RegExpExecArray[] = [];
