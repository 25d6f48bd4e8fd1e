// Turns the tagger's scores into findings of names and towns. A word that is confidently tagged once needs a much lower score elsewhere in
// the same text, unless it is used there as a medical term. Adjacent words of one name are merged into one finding.

import type { Detector, Subject, Word } from '../subject.ts';
import { isAbbreviatedTerm } from '../gazetteer/medical-words.ts';
import { isNoName } from '../gazetteer/named-terms.ts';
import { isRegion } from '../gazetteer/regions.ts';
import { nameTag, noTag, placeTag, type Tag } from '../tagger/features.ts';
import { inList, isCompoundBit, isSpelledBit, isTermBit } from '../tagger/lexicon.ts';
import { Tagger, type Scored } from '../tagger/tagger.ts';
import { isDosageForm, isNamedThing } from './named-things.ts';
import { titles } from './people-words.ts';
import { isMorbus, isShapedLikeTerm, isLatin } from './term-shapes.ts';

let shipped: Tagger | null = null;
const tagger = (): Tagger => (shipped ??= Tagger.shipped());

export const listsOf = (word: Pick<Word, 'key'>): number => tagger().listsOf(word.key);

/** True if the lower-case name, which may have several words, is a town. With `isSmall`, villages count too. */
export const isTown = (name: string, isSmall: boolean): boolean => tagger().isTown(name, isSmall);

/**
 * Logit thresholds. A tag is confident from `confidentLogit` upwards, and `minRepeatLogit` suffices for a word that has a confident tag
 * elsewhere in the text.
 */
const [confidentLogit, minRepeatLogit] = [1.5, -2.5];
const minSentenceStartLogit = 2;

export const findTagged: Detector = (subject, add) => {
  if (subject.words.length === 0) return;
  const scored = tagger().score(subject);
  const tags = taggedAgain(subject, scored);
  completeNames(subject, scored, tags);
  const people = peopleIn(subject, tags);
  for (let index = 0; index < tags.length; index++) {
    const tag = tags[index] ?? noTag;
    const first = subject.words[index];
    if (tag === noTag || first === undefined) continue;
    // In French, the "M." of "M. Da Silva" is a title, not an initial.
    if (first.key === 'm' && subject.language === 3 && tags[index + 1] === tag) continue;
    let last = index;
    while (tags[last + 1] === tag && belongsTo(subject, last)) last++;
    const end = subject.words[last]?.end ?? first.end;
    // Skips likely false positives. For example, a lone "F" or "M" is usually the patient's sex, and "Los Angeles B" is a grade.
    if (
      (last === index && first.isInitial) ||
      abbreviated.test(subject.text.slice(first.start, end)) ||
      (end - first.start < 6 && labelInInitials.test(subject.text.slice(first.start, first.start + 14))) ||
      isRegion(subject.text.slice(first.start, end).toLowerCase()) ||
      (tag === placeTag && isGrade(subject.text, end)) ||
      (!people.has(first.key) &&
        (isNamedThing(subject.text, first.start, end, listsOf(first)) ||
          (subject.language === german && last === index && isNounBehindArticle(subject.text, first, tag))))
    ) {
      index = last;
      continue;
    }
    // Includes a surname that was shortened to its initial: "Alan Y., 66".
    const initial =
      tag === nameTag && last === index ? /^ \p{Lu}\.(?=[,;]|$)/u.exec(subject.text.slice(end, end + 4)) : null;
    const best = Math.max(...scored.slice(index, last + 1).map((word) => (tag === nameTag ? word.name : word.place)));
    if (
      tag === nameTag &&
      last === index &&
      best < minSentenceStartLogit &&
      !people.has(first.key) &&
      isCapitalOnly(subject, first)
    )
      continue;
    add({
      class: tag === nameTag ? 'name' : 'place',
      start: startOf(subject.text, first.start),
      end:
        end +
        (tag === nameTag
          ? (initial?.[0].length ?? 0)
          : (state.exec(subject.text.slice(end, end + 5))?.[0].length ?? 0)),
      confidence: Math.min(0.9, 0.5 + Math.max(0, best) / 12),
      detector: tag === nameTag ? 'name by its place' : 'town by its place',
    });
    index = last;
  }
};

/** Matches medical word endings that names do not have: "Mitosen", "Perikard". */
const medicalWord =
  /(?:(?:mit|nekr|fibr|skler|sten|thromb|arthr|kokk|zirrh)osen?|itis|itiden|ektomien?|skopien?|plasien?|pathien?|ämien?|zyten|kard|kreas|(?:art|förm)ig(?:e[mnrs]?)?)$/u;

/**
 * True for a dictionary or medical word that is not listed as a name and may be capitalised only because it begins a sentence: "Lavage
 * propre.", "Mitosen selten."
 */
function isCapitalOnly({ text }: Subject, word: Word): boolean {
  const listed = listsOf(word);
  const isWord = (listed & (isSpelledBit | inList.noun | isTermBit | inList.drug)) !== 0 || medicalWord.test(word.key);
  const before = text.slice(Math.max(0, word.start - 4), word.start);
  return isWord && (listed & (inList.given | inList.family)) === 0 && /(?:^|[.!?:]|\n)\s*$/u.test(before);
}

/** Matches German words for body parts, whose endings towns do not have: "Innenknöchel". */
const bodyPart =
  /\p{L}(?:knöchel|gelenk|knochen|muskel|sehne|schenkel|arterie|vene|nerv|schleimhaut|finger|zehe|wirbel|rippe|drüse|kammer|vorhof|klappe)[ns]?$/u;

/**
 * True if an article or an age shows that a German word is a common noun, which is capitalised like a name: "am Stadtwald", "eines
 * Böllers", "der 16-jährige Schüler".
 */
function isNounBehindArticle(text: string, word: Word, tag: Tag): boolean {
  const before = text.slice(Math.max(0, word.start - 12), word.start);
  const listed = listsOf(word);
  const isNoun =
    bodyPart.test(word.key) || ((listed & (inList.noun | isCompoundBit)) !== 0 && (listed & inList.town) === 0);
  if (tag === placeTag) return isNoun && /(?<!\p{L})(?:d(?:er|ie|as|e[mns])|[ai]m|vom|zu[mr]|beim) $/u.test(before);
  if ((listed & inList.given) !== 0) return false;
  return /(?<!\p{L})eine[nms] $/u.test(before) || (isNoun && /(?:(?<!\p{L})eine?|jährige[nmr]?) $/u.test(before));
}

/**
 * Returns the words that follow a title or another name somewhere in the text. Given "Frau Salber", the word also names a person in "Salber
 * Tropfen gegeben".
 */
const peopleIn = (subject: Subject, tags: readonly Tag[]): ReadonlySet<string> =>
  new Set(
    subject.words
      .filter(
        ({ before }, index) =>
          titles.has(before) ||
          (tags[index] === nameTag &&
            tags[index - 1] === nameTag &&
            subject.words[index - 1]?.key === before &&
            belongsTo(subject, index - 1)),
      )
      .map((word) => word.key),
  );

/** True if a grade follows the name of a town, as in "Los Angeles B". */
export const isGrade = (text: string, end: number): boolean =>
  /^ (?:(?:Grad|[Gg]rade|[Gg]rado|[Ss]tade) [A-D](?!\p{L})|[A-D](?![\p{L}.'’-]))/u.test(text.slice(end, end + 9));

/** Matches clinical abbreviations, degrees and stages that look like initials: "T.A. 18/11", "Ruth Ellery, M.D.", "Graf Ib". */
const abbreviated = /^(?:[TP]\.A|B\.P|R\.R|M\.D|T\.A\.C|R\.[MT]\.[NU]|E\.[CEM]\.G|P\.A\.A\.F|[IVX]+[a-d])$/u;

/** Matches labels for a date of birth or a postcode that look like initials: "D.O.B. 03/09/1952", "F.N.: 19/07/1958", "C.P. 37160". */
const labelInInitials = /^(?:D\.O\.B|F\.N\.?:? *\d{1,2}[/.-]\d{1,2}[/.-]|C\.P\.?:? *\d{5})/u;

/** Matches a state code after a town: "Duluth, MN". */
const state = /^, (?!II|IV)[A-Z]{2}(?![\p{L}\d])/u;

function taggedAgain(subject: Subject, scored: readonly Scored[]): Tag[] {
  const { words } = subject;
  const known = new Map<string, Tag>();
  for (const [index, word] of words.entries()) {
    const { tag, name, place } = scored[index] ?? { tag: noTag, name: 0, place: 0 };
    if (tag !== noTag && !word.isInitial && word.key.length > 2 && Math.max(name, place) >= confidentLogit)
      known.set(word.key, known.get(word.key) === nameTag ? nameTag : tag);
  }
  const isTerm = (index: number, word: Word): boolean => {
    const isNameNearby = (other: number): boolean => {
      const [one, two] = other < index ? [words[other], word] : [word, words[other]];
      const isNear = one !== undefined && two !== undefined && two.start - one.end < 12;
      return (
        isNear &&
        scored[other]?.tag === nameTag &&
        (words[other]?.text.length ?? 0) > 1 &&
        !isAbbreviatedTerm(words[other]?.text ?? '')
      );
    };
    return (
      isLatin(word) ||
      (word.isInitial && isLatin(words[index + 1])) ||
      isMorbus(subject, word.start, word.key) ||
      (word.key === 'm' && isMorbus(subject, words[index + 1]?.start ?? 0, words[index + 1]?.key ?? '')) ||
      (!isNameNearby(index - 1) && !isNameNearby(index + 1) && isShapedLikeTerm(subject, word, listsOf(word)))
    );
  };
  const tags = words.map((word, index) => {
    const { tag, name, place } = scored[index] ?? { tag: noTag, name: 0, place: 0 };
    const before = known.get(word.key);
    if (tag === noTag && before === undefined) return noTag;
    if (never.test(word.text) || isDosageForm(word.key) || isNoName(word.key) || isTerm(index, word)) return noTag;
    if (tag !== noTag || before === undefined) return tag;
    return (before === nameTag ? name : place) >= minRepeatLogit ? before : noTag;
  });
  return tags.map((tag, index) => {
    if (tag === noTag && tags[index + 1] !== nameTag && (index === 0 || tags[index - 1] !== nameTag)) return tag;
    const word = words[index];
    if (word === undefined) return tag;
    const next = words[index + 1];
    const isBeforeName = tags[index + 1] === nameTag && next !== undefined && next.start - word.end < 3;
    // A particle counts inside a name ("SOARES DA COSTA"), but not as an ordinary article ("Le docteur").
    if (small.has(word.key)) {
      const isWithin = isBeforeName && (tag === nameTag || tags[index - 1] === nameTag);
      // A capitalised particle after a name may itself be the last name: "Baptiste Nguyen Van".
      const isLast = !word.isInitial && tags[index - 1] === nameTag && (scored[index]?.name ?? 0) >= confidentLogit;
      return isWithin || isLast ? nameTag : noTag;
    }
    return tag === noTag && isBeforeName && isSurnameBefore(word, next) && !never.test(word.text) ? nameTag : tag;
  });
}

/**
 * The logit thresholds for a word next to a name. In order, they apply to a given name before it, a last word after it, a word after it
 * that is followed by one more, and a word after it that has no other meaning.
 */
const [minLogitBefore, minLogitLast, minLogitWithin, minLogitSurname] = [-2, -0.5, -1.5, -3];

const [german, spanish] = [2, 4];
/** Matches the end of a name, optionally after one more capitalised word: "Samuel David Hincapié Londoño." */
const endsName = /^( \p{Lu}[\p{L}'’-]+)?(?:[.,;)\n]| \(|$)/u;

/** Extends tagged names over the adjacent words that belong to them: "Thi Mai Hoang", "Samuel David Hincapié Londoño". */
function completeNames({ text, words, language }: Subject, scored: readonly Scored[], tags: Tag[]): void {
  const adjoinsName = (index: number, other: number): boolean => {
    if (tags[index] !== noTag || tags[other] !== nameTag) return false;
    const [word, named] = [words[index], words[other]];
    if (word === undefined || named === undefined) return false;
    if (word.isInitial || named.isInitial || word.isUpper !== named.isUpper) return false;
    if (isTitle(word.text) || titles.has(word.key) || isDosageForm(word.key)) return false;
    return text.slice(Math.min(word.end, named.end), Math.max(word.start, named.start)) === ' ';
  };
  for (const [index, word] of words.entries()) {
    if (index === 0 || !adjoinsName(index, index - 1)) continue;
    // A two-word name is complete ("Marie Petit Bilan"), except in Spanish, which has second surnames.
    const isWhole =
      language !== spanish && tags[index - 2] === nameTag && words[index - 2]?.key === words[index - 1]?.before;
    const behind = endsName.exec(text.slice(word.end, word.end + 40));
    if (isWhole || behind === null) continue;
    const isOtherWord = (listsOf(word) & (inList.noun | isTermBit | inList.drug | isSpelledBit)) !== 0;
    const enoughBehind = behind[1] === undefined ? minLogitLast : minLogitWithin;
    if ((scored[index]?.name ?? 0) >= (isOtherWord ? enoughBehind : minLogitSurname)) tags[index] = nameTag;
  }
  for (let index = words.length - 2; index >= 0; index--) {
    const word = words[index];
    if (word === undefined || !adjoinsName(index, index + 1) || (listsOf(word) & inList.given) === 0) continue;
    if ((scored[index]?.name ?? 0) >= minLogitBefore) tags[index] = nameTag;
  }
}

/** True for a listed surname before a comma and another name: "SMITH, JOHN". */
function isSurnameBefore(word: Word, next: Word | undefined): boolean {
  const isListed = (listsOf(word) & (inList.family | inList.ordinary | inList.noun)) === inList.family;
  return isListed && next !== undefined && next.start - word.end === 2 && next.isUpper === word.isUpper;
}

/**
 * Matches words that the tagger must not report: Roman numerals, titles, weekdays, clinical abbreviations and diseases that look like
 * names.
 */
const never =
  /^(?:[IVX]{2,4}[a-c]?|Rev|Mag|MUDr|Dra?|Drs|Mrs?|Ms|Miss|Prof|Herrn?|Frau|Hr|Mme|Mlle|Monsieur|Madame|Sra?|Srta|Dña|Atte|Tfno|Jg|MN|MP|RM|Réf|Reha|MoCA|Ank|Cannabis|Cath|Koro|Mts|Vista|Dat|Eco|EAP|Hép|Krea|Nadir|UCI|Urin|Hämophilie|Kaverne|Lig|Vena|Lumbago|Manie|Melaena|Rheuma|Scharlach|Struma|Urtikaria|Easter|Christmas|(?:Mon|Tues?|Wed|Thu(?:rs)?|Fri|Sat)(?:-(?:Tues?|Wed|Thu(?:rs)?|Fri|Sat|Sun))?)$/u;
export const isTitle = (word: string): boolean => never.test(word);
const small = new Set(
  'da de del della den der di do dos du la las le les los van von y e i el al freiherr freifrau graf gräfin baron'.split(
    ' ',
  ),
);

/** True if the word after `index` belongs to the same name: "José de la Cruz", "SMITH, John", "J. Reuter". */
function belongsTo({ text, words }: Subject, index: number): boolean {
  const [word, next] = [words[index], words[index + 1]];
  if (word === undefined || next === undefined || next.start - word.end > 12) return false;
  // A dot continues a name only after an initial or a short abbreviation: "J. Reuter".
  if (text[word.end] === '.' && word.text.length > 3) return false;
  return /^(?:[ \u00a0]|, ?|\. ?|\.-|\.?ª | (?:von|van|de|du|des|der|den|da|do|dos|di|del|la|le|las|los|zu|ten|ter|bin|bint|ibn|al|el|ap|i|y|e|und|of|upon|am|an der|im|bei|sur|sous|en|lès|les|d['’])(?: (?:la|las|los|der|den|le))?[ ]?)$/u.test(
    text.slice(word.end, next.start),
  );
}

const leading = /(?<!\p{L})(?:von|van|van der|van den|van de|ter|ten|ap|ab|bin|ibn|d['’])[ ]?$/u;

/** Moves the start of a name back over a leading particle: "von Trott". */
function startOf(text: string, start: number): number {
  return start - (leading.exec(text.slice(Math.max(0, start - 8), start))?.[0].length ?? 0);
}
