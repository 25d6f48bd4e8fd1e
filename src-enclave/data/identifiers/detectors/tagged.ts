// Names and towns as the tagger tells them. What was surely a name once in a text is one wherever it stands again, unless a
// medical noun follows it; words that belong together become one finding.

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

/** Whether a town is called so, lower case; it may have several words. */
export const isTown = (name: string, isSmall: boolean): boolean => tagger().isTown(name, isSmall);

/** A logit from which a word is surely what it was taken for, and one that is enough where it was surely that elsewhere. */
const [sure, enoughAgain] = [1.5, -2.5];
const sureAtBeginning = 2;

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
    // "M. Da Silva": no initial, but a title.
    if (first.key === 'm' && subject.language === 3 && tags[index + 1] === tag) continue;
    let last = index;
    while (tags[last + 1] === tag && belongsTo(subject, last)) last++;
    const end = subject.words[last]?.end ?? first.end;
    // "F" and "M" are more often a sex than a person, and "Los Angeles B" is a grade.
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
    // "Alan Y., 66": what is left of a surname.
    const initial =
      tag === nameTag && last === index ? /^ \p{Lu}\.(?=[,;]|$)/u.exec(subject.text.slice(end, end + 4)) : null;
    const best = Math.max(...scored.slice(index, last + 1).map((word) => (tag === nameTag ? word.name : word.place)));
    if (
      tag === nameTag &&
      last === index &&
      best < sureAtBeginning &&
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

/** No name ends so: "Mitosen", "Perikard". */
const medicalWord =
  /(?:(?:mit|nekr|fibr|skler|sten|thromb|arthr|kokk|zirrh)osen?|itis|itiden|ektomien?|skopien?|plasien?|pathien?|ämien?|zyten|kard|kreas|(?:art|förm)ig(?:e[mnrs]?)?)$/u;

/** "Lavage propre.", "Mitosen selten.": a word that no list has as a name may have its capital from the sentence that it begins. */
function isCapitalOnly({ text }: Subject, word: Word): boolean {
  const listed = listsOf(word);
  const isWord = (listed & (isSpelledBit | inList.noun | isTermBit | inList.drug)) !== 0 || medicalWord.test(word.key);
  const before = text.slice(Math.max(0, word.start - 4), word.start);
  return isWord && (listed & (inList.given | inList.family)) === 0 && /(?:^|[.!?:]|\n)\s*$/u.test(before);
}

/** No town ends so: "Innenknöchel". */
const bodyPart =
  /\p{L}(?:knöchel|gelenk|knochen|muskel|sehne|schenkel|arterie|vene|nerv|schleimhaut|finger|zehe|wirbel|rippe|drüse|kammer|vorhof|klappe)[ns]?$/u;

/** "am Stadtwald", "eines Böllers", "der 16-jährige Schüler": German writes every noun like a name. */
function isNounBehindArticle(text: string, word: Word, tag: Tag): boolean {
  const before = text.slice(Math.max(0, word.start - 12), word.start);
  const listed = listsOf(word);
  const isNoun =
    bodyPart.test(word.key) || ((listed & (inList.noun | isCompoundBit)) !== 0 && (listed & inList.town) === 0);
  if (tag === placeTag) return isNoun && /(?<!\p{L})(?:d(?:er|ie|as|e[mns])|[ai]m|vom|zu[mr]|beim) $/u.test(before);
  if ((listed & inList.given) !== 0) return false;
  return /(?<!\p{L})eine[nms] $/u.test(before) || (isNoun && /(?:(?<!\p{L})eine?|jährige[nmr]?) $/u.test(before));
}

/** What follows a title or another name: "Frau Salber" makes "Salber Tropfen gegeben" a person's. */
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

/** Whether a grade stands behind the name of a town: "Los Angeles B". */
export const isGrade = (text: string, end: number): boolean =>
  /^ (?:(?:Grad|[Gg]rade|[Gg]rado|[Ss]tade) [A-D](?!\p{L})|[A-D](?![\p{L}.'’-]))/u.test(text.slice(end, end + 9));

/** A pressure, a degree or a stage: "T.A. 18/11", "Ruth Ellery, M.D.", "Graf Ib". */
const abbreviated = /^(?:[TP]\.A|B\.P|R\.R|M\.D|T\.A\.C|R\.[MT]\.[NU]|E\.[CEM]\.G|P\.A\.A\.F|[IVX]+[a-d])$/u;

/** Of a birthday or a postcode: "D.O.B. 03/09/1952", "F.N.: 19/07/1958", "C.P. 37160". */
const labelInInitials = /^(?:D\.O\.B|F\.N\.?:? *\d{1,2}[/.-]\d{1,2}[/.-]|C\.P\.?:? *\d{5})/u;

/** Behind a town: "Duluth, MN". */
const state = /^, (?!II|IV)[A-Z]{2}(?![\p{L}\d])/u;

function taggedAgain(subject: Subject, scored: readonly Scored[]): Tag[] {
  const { words } = subject;
  const known = new Map<string, Tag>();
  for (const [index, word] of words.entries()) {
    const { tag, name, place } = scored[index] ?? { tag: noTag, name: 0, place: 0 };
    if (tag !== noTag && !word.isInitial && word.key.length > 2 && Math.max(name, place) >= sure)
      known.set(word.key, known.get(word.key) === nameTag ? nameTag : tag);
  }
  const isTerm = (index: number, word: Word): boolean => {
    const isBeside = (other: number): boolean => {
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
      (!isBeside(index - 1) && !isBeside(index + 1) && isShapedLikeTerm(subject, word, listsOf(word)))
    );
  };
  const tags = words.map((word, index) => {
    const { tag, name, place } = scored[index] ?? { tag: noTag, name: 0, place: 0 };
    const before = known.get(word.key);
    if (tag === noTag && before === undefined) return noTag;
    if (never.test(word.text) || isDosageForm(word.key) || isNoName(word.key) || isTerm(index, word)) return noTag;
    if (tag !== noTag || before === undefined) return tag;
    return (before === nameTag ? name : place) >= enoughAgain ? before : noTag;
  });
  return tags.map((tag, index) => {
    if (tag === noTag && tags[index + 1] !== nameTag && (index === 0 || tags[index - 1] !== nameTag)) return tag;
    const word = words[index];
    if (word === undefined) return tag;
    const next = words[index + 1];
    const isBeforeName = tags[index + 1] === nameTag && next !== undefined && next.start - word.end < 3;
    // "SOARES DA COSTA" holds small words; "Le docteur" begins with one.
    if (small.has(word.key)) {
      const isWithin = isBeforeName && (tag === nameTag || tags[index - 1] === nameTag);
      // "Baptiste Nguyen Van": with a capital behind a name, it may be one.
      const isLast = !word.isInitial && tags[index - 1] === nameTag && (scored[index]?.name ?? 0) >= sure;
      return isWithin || isLast ? nameTag : noTag;
    }
    return tag === noTag && isBeforeName && isSurnameBefore(word, next) && !never.test(word.text) ? nameTag : tag;
  });
}

/**
 * Logits that are enough beside a name: of a given name before it; behind it of the last word, of one before another, and of one that
 * is no other word.
 */
const [enoughBefore, enoughLast, enoughWithin, enoughForSurname] = [-2, -0.5, -1.5, -3];

const [german, spanish] = [2, 4];
/** What stands behind the last word of a name, or one more of its words: "Samuel David Hincapié Londoño." */
const endsName = /^( \p{Lu}[\p{L}'’-]+)?(?:[.,;)\n]| \(|$)/u;

/** The words before and behind a name that belong to it: "Thi Mai Hoang", "Samuel David Hincapié Londoño". */
function completeNames({ text, words, language }: Subject, scored: readonly Scored[], tags: Tag[]): void {
  const isBeside = (index: number, other: number): boolean => {
    if (tags[index] !== noTag || tags[other] !== nameTag) return false;
    const [word, named] = [words[index], words[other]];
    if (word === undefined || named === undefined) return false;
    if (word.isInitial || named.isInitial || word.isUpper !== named.isUpper) return false;
    if (isTitle(word.text) || titles.has(word.key) || isDosageForm(word.key)) return false;
    return text.slice(Math.min(word.end, named.end), Math.max(word.start, named.start)) === ' ';
  };
  for (const [index, word] of words.entries()) {
    if (index === 0 || !isBeside(index, index - 1)) continue;
    // "Marie Petit Bilan": a second surname is Spanish.
    const isWhole =
      language !== spanish && tags[index - 2] === nameTag && words[index - 2]?.key === words[index - 1]?.before;
    const behind = endsName.exec(text.slice(word.end, word.end + 40));
    if (isWhole || behind === null) continue;
    const isOtherWord = (listsOf(word) & (inList.noun | isTermBit | inList.drug | isSpelledBit)) !== 0;
    const enoughBehind = behind[1] === undefined ? enoughLast : enoughWithin;
    if ((scored[index]?.name ?? 0) >= (isOtherWord ? enoughBehind : enoughForSurname)) tags[index] = nameTag;
  }
  for (let index = words.length - 2; index >= 0; index--) {
    const word = words[index];
    if (word === undefined || !isBeside(index, index + 1) || (listsOf(word) & inList.given) === 0) continue;
    if ((scored[index]?.name ?? 0) >= enoughBefore) tags[index] = nameTag;
  }
}

/** "SMITH, JOHN": a known surname before a comma and a name. */
function isSurnameBefore(word: Word, next: Word | undefined): boolean {
  const isListed = (listsOf(word) & (inList.family | inList.ordinary | inList.noun)) === inList.family;
  return isListed && next !== undefined && next.start - word.end === 2 && next.isUpper === word.isUpper;
}

/** Figures of grades, titles, days of the week, what wards abbreviate, and diseases that look like names. */
const never =
  /^(?:[IVX]{2,4}[a-c]?|Rev|Mag|MUDr|Dra?|Drs|Mrs?|Ms|Miss|Prof|Herrn?|Frau|Hr|Mme|Mlle|Monsieur|Madame|Sra?|Srta|Dña|Atte|Tfno|Jg|MN|MP|RM|Réf|Reha|MoCA|Ank|Cannabis|Cath|Koro|Mts|Vista|Dat|Eco|EAP|Hép|Krea|Nadir|UCI|Urin|Hämophilie|Kaverne|Lig|Vena|Lumbago|Manie|Melaena|Rheuma|Scharlach|Struma|Urtikaria|Easter|Christmas|(?:Mon|Tues?|Wed|Thu(?:rs)?|Fri|Sat)(?:-(?:Tues?|Wed|Thu(?:rs)?|Fri|Sat|Sun))?)$/u;
export const isTitle = (word: string): boolean => never.test(word);
const small = new Set(
  'da de del della den der di do dos du la las le les los van von y e i el al freiherr freifrau graf gräfin baron'.split(
    ' ',
  ),
);

/** Whether the word behind belongs to the same name: "José de la Cruz", "SMITH, John", "J. Reuter". */
function belongsTo({ text, words }: Subject, index: number): boolean {
  const [word, next] = [words[index], words[index + 1]];
  if (word === undefined || next === undefined || next.start - word.end > 12) return false;
  // "J. Reuter", not "Thank you for seeing Jan. Jan is well."
  if (text[word.end] === '.' && word.text.length > 3) return false;
  return /^(?:[ \u00a0]|, ?|\. ?|\.-|\.?ª | (?:von|van|de|du|des|der|den|da|do|dos|di|del|la|le|las|los|zu|ten|ter|bin|bint|ibn|al|el|ap|i|y|e|und|of|upon|am|an der|im|bei|sur|sous|en|lès|les|d['’])(?: (?:la|las|los|der|den|le))?[ ]?)$/u.test(
    text.slice(word.end, next.start),
  );
}

const leading = /(?<!\p{L})(?:von|van|van der|van den|van de|ter|ten|ap|ab|bin|ibn|d['’])[ ]?$/u;

/** With the small word that the name begins with: "von Trott". */
function startOf(text: string, start: number): number {
  return start - (leading.exec(text.slice(Math.max(0, start - 8), start))?.[0].length ?? 0);
}
