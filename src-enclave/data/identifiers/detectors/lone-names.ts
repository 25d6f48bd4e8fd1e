// Detects names that have no title, label or word for a relative before them, by their position: before an age ("Wiremu Tahana, 66.") or a
// date of birth, or as the signature at the end of a letter.

import { isTermNoun } from '../gazetteer/medical-words.ts';
import { inLanguage, inList, isCompoundBit, isEponymBit, isSpelledBit, isTermBit } from '../tagger/lexicon.ts';
import type { Detector, Word } from '../subject.ts';
import { posts, titles } from './people-words.ts';
import { listsOf } from './tagged.ts';

/** True if the word directly follows another word. Most words do, so this cheap test avoids running the patterns on them. */
const isWithin = (text: string, start: number): boolean =>
  text[start - 1] === ' ' && /[\p{L},'’-]/u.test(text.charAt(start - 2));

/** Matches the start of a text, a line, a sentence or a list item ("3. ", "Bed 4 "). */
const begins =
  /(?:^|[\n|•–]|[.:;!?)]|(?:^|\n)\s*-|\d[.)]|(?:^|\n)\s*(?:[Bb]ed|[Rr]oom|Zi\.?|Zimmer|Bett|Ch\.?|[Cc]hambre|[Ll]it|[Cc]ama|Hab\.?) \d{1,3}[a-z]?:?)\s{0,3}$/u;
const ageBehind =
  /^(?:, \p{Lu}\.)?(?:, (?:aged? )?| \()(?:1[01]\d|[1-9]?\d)(?:\s?(?:years?(?: old)?|yrs?|y\/?o|[Jj]ahren?|J\.|ans|años|a\.|[MF]))?(?=[);:]|[,.](?!\d)|$)/u;
/** Matches a date of birth after a name: "HOLLOWAY, RAYMOND J   07/19/1950", "PEEL, Gwendoline, 22/10/1939". */
const birthBehind = /^[,;]?\s{0,6}[(*]?\d{1,4}[./-]\d{1,2}[./-]\d{2,4}(?!\d)/u;
/** Matches the rest of the text after a signature, which may include the signer's role: "Bérengère", "Rodrigue Valcourt, psychologue". */
const signed = /^(?:, ?[\p{L}. -]{2,30})?\.?\s*$/u;
const maxNameWords = 4;

const people = inList.given | inList.family;
const things = inList.ordinary | inList.noun | inList.drug | isTermBit;

/** Matches the start of a labelled date of birth: "geb. 04.05.1961", "(* 4.5.61)", "née le 4 mai", "DOB: 5/4/61". */
const bornBehind =
  /,? {0,3}\(?(?:\* ?|(?:geb(?:oren)?|Geb(?:\.-?[Dd]at(?:um)?|urtsdatum)|born|D\.?[Oo]\.?B|née?|nacid[oa])[.:]{0,2} ?(?:(?:am|on|le|el):? )?)\d/uy;
/** Matches words that introduce the subject of a letter and are not part of the name. */
const roles =
  /^(?:patient(?:e|en|in)?|pat|paciente|kind|sohn|tochter|betr|betreff|betrifft|re|objet|concerne|name|nom|nombre)$/u;

/** Detects a name before a labelled date of birth, even if the name is also an ordinary word: "Fischer, Hedwig, geb. 04.05.1961". */
export const findNamesBeforeBirth: Detector = ({ text, words, language }, add) => {
  for (const [last, word] of words.entries()) {
    bornBehind.lastIndex = word.end;
    if (!bornBehind.test(text)) continue;
    const isPart = (one: Word | undefined): one is Word =>
      one !== undefined && !titles.has(one.key) && !roles.test(one.key) && !isTermNoun(one.key);
    if (!isPart(word)) continue;
    const name = [word];
    for (let first = last - 1; name.length < maxNameWords; first--) {
      const [one, next] = [words[first], name[0]];
      if (!isPart(one) || !/^(?:,|\.)? $/u.test(text.slice(one.end, next?.start))) break;
      if (text[one.end] === '.' && (!one.isInitial || (one.key === 'm' && language === 3))) break;
      // The last two words are accepted as they are. An earlier word is rejected if the lists have it as a common word and not as a name.
      if (name.length > 1 && (listsOf(one) & people) === 0 && (listsOf(one) & things) !== 0) break;
      name.unshift(one);
    }
    if (name.length > 1 && name.some((one) => (listsOf(one) & people) !== 0 || listsOf(one) === 0))
      add({
        class: 'name',
        start: name[0]?.start ?? 0,
        end: word.end,
        confidence: 0.92,
        detector: 'name before a date of birth',
      });
  }
};

export const findLoneNames: Detector = ({ text, words, language }, add) => {
  const listed = (word: Word): number => inLanguage(listsOf(word), language);
  /** True for a given name, or for a word that has no other known meaning. */
  const canBeName = (word: Word): boolean =>
    (listed(word) & things) === 0 &&
    ((listed(word) & inList.given) !== 0 || (listed(word) & (isEponymBit | isSpelledBit)) === 0);
  /**
   * True if an unambiguous given name marks the next word as a surname, as in "Denzel Orchard, E wing". The surname can be an ordinary
   * word, except in German, where it can be a compound but not a listed word.
   */
  const isToldByGiven = (given: Word, next: Word | undefined): boolean =>
    next !== undefined &&
    !given.isUpper &&
    !next.isUpper &&
    (listed(given) & inList.given) !== 0 &&
    (listed(given) & (things | isEponymBit)) === 0 &&
    (listed(next) & (isTermBit | inList.drug | (language === 2 ? things : 0))) === 0;
  /**
   * Returns the index of the last word of a name in list form, with the surname first. Returns `first` if none of the words is clearly a
   * given name.
   */
  const endOfEntry = (first: number): number => {
    let last = first;
    while (last - first < maxNameWords && /^,? $/u.test(text.slice(words[last]?.end, words[last + 1]?.start))) last++;
    const entry = words.slice(first, last + 1);
    const isEntry =
      entry.some((one) => (listed(one) & inList.given) !== 0 && canBeName(one)) &&
      entry.every((one) => (listed(one) & (isTermBit | inList.drug)) === 0);
    return isEntry ? last : first;
  };
  for (let first = 0; first < words.length; first++) {
    const word = words[first];
    if (
      word === undefined ||
      word.isInitial ||
      word.key.length < 3 ||
      isWithin(text, word.start) ||
      !begins.test(text.slice(Math.max(0, word.start - 14), word.start))
    )
      continue;
    let last = first;
    while (last - first < maxNameWords - 1 && words[last + 1]?.start === (words[last]?.end ?? 0) + 1) last++;
    const end = words[last]?.end ?? word.end;
    const behind = text.slice(end, end + 34);
    const listedLast = endOfEntry(first);
    if (listedLast > first && birthBehind.test(text.slice(words[listedLast]?.end ?? 0).slice(0, 24)))
      add({
        class: 'name',
        start: word.start,
        end: words[listedLast]?.end ?? end,
        confidence: 0.92,
        detector: 'name before a date of birth',
      });
    const isBeforeAge = ageBehind.test(behind);
    const isSigned = word.start > 60 && text.length - end < 34 && signed.test(behind);
    const isTold = last === first + 1 && isToldByGiven(word, words[last]) && /^(?:,| \()/u.test(behind);
    if (isTold)
      add({ class: 'name', start: word.start, end, confidence: 0.6, detector: 'given name and another word' });
    if (!isBeforeAge && !isSigned) continue;
    // A German compound before other words is an occupation rather than a name: "Waldarbeiter Henryk Drechsler".
    const isRole = (one: Word): boolean => one === word && last > first && listed(one) === isCompoundBit;
    const chain = words
      .slice(first, last + 1)
      .filter(
        (one) => !titles.has(one.key) && !(one.isUpper && (posts.has(one.key) || one.key.length < 3)) && !isRole(one),
      );
    // Abbreviations such as "MRI" and "ST" are not names.
    const [from, to] = [chain[0]?.start ?? 0, chain.at(-1)?.end ?? 0];
    const isName = (one: Word): boolean =>
      one.isInitial || (canBeName(one) && (isBeforeAge || (!one.isUpper && listed(one) !== isCompoundBit)));
    // One unambiguous name is enough beside an ordinary word: "Unity Ferris, 94".
    const isPerson =
      isBeforeAge &&
      language !== 2 &&
      chain.length === 2 &&
      chain.some((one) => (listed(one) & people) !== 0 && (listed(one) & ~people) === 0) &&
      chain.every((one) => (listed(one) & (isTermBit | inList.drug)) === 0);
    if (chain.length > 0 && (isPerson || chain.every(isName)) && !(chain.length === 1 && word.isUpper))
      add({
        class: 'name',
        start: from,
        end: to,
        confidence: isBeforeAge ? 0.7 : 0.6,
        detector: isBeforeAge ? 'name before an age' : 'signature',
      });
    first = last;
  }
};
