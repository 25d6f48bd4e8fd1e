// Detects people's names by rules, chiefly after a title ("Dr.", "Frau") or a label ("Patient:"), where even an eponym or an ordinary word
// counts as a name. Names without such cues are left to the tagger (./tagged.ts). Chinese names are found by surname and context.

import { isDrug, isTermNoun } from '../gazetteer/medical-words.ts';
import { monthNames } from './months.ts';
import { inLanguage, inList, isCompoundBit, isEponymBit, isSpelledBit, isTermBit } from '../tagger/lexicon.ts';
import { matchesOf, type Detector, type Subject, type Word } from '../subject.ts';
import { findChineseNames } from './chinese-names.ts';
import { isNamedThing } from './named-things.ts';
import { greetings, posts, relatives, smallOnes, titles } from './people-words.ts';
import { listsOf } from './tagged.ts';
import { isMorbus, isShapedLikeTerm, isLatin } from './term-shapes.ts';

const particle =
  /^ (?:(?:von|van|de|du|des|der|den|da|di|del|la|le|zu|zum|ten|ter|bin|al|el|dos|st\.?)[ ]){1,2}$|^ (?:d['’])$/iu;
const titleLike = /^(?:med|habil|phil|rer|nat|univ|dent|psych)$/u;
const label =
  /(?:^|[^\p{L}])(?:patient(?:in|e)?(?:[ ]?name)?|pat|pt|name(?: of patient)?|full name|last name|first name|surname|given name|maiden name|versicherter?|mother|father|next of kin|emergency contact|guardian|attending(?: physician)?|physician|provider|referring (?:physician|doctor|provider)|gp|pcp|surgeon|author|nurse|witness|cc|nom(?: du patient)?|nom de naissance|prénom|médecin(?: traitant)?|mère|père|nachname|vorname|familienname|geburtsname|hausarzt|hausärztin|arzt|ärztin|oberarzt|ansprechpartner|angehörige|paciente|nombre(?: y apellidos)?|apellidos(?: y nombre)?|médico(?: responsable)?|enfermera|firmado|fdo|herr ?\/ ?frau|m\.? ?\/ ?mme|sr\.? ?\/ ?sra|mr ?\/ ?mrs)\.?\s?(?:\([^)]{1,12}\))?\s?[:：]\s{0,3}$|(?:^|[^\p{L}])(?:signed(?: electronically)? by|dictated by|reviewed by|seen by|referred by|accompanied by|reported by|authored by|gezeichnet|gez\.|signé(?: par)?|adressée? par|née|geb\.|geborene)\s$/iu;
const labelEndings = new Set('by par née geb gez geborene signé adressé adressée'.split(' '));
/** Words that introduce a married name: "Aïssata DIALLO épouse CARPENTIER". */
const married = new Set(['épouse', 'ép', 'veuve', 'vve', 'divorcée']);
const marriedName = /\p{Lu}[\p{L}'’-]+,? (?:ép\.|vve\.|\p{L}{3,}) $/u;
/**
 * The maximum number of consecutive capitalised words that are grouped as a possible name. It bounds how much is re-read for each word, so
 * that a text of only capitalised words does not take quadratic time.
 */
const maxChainWords = 16;

/**
 * Groups capitalised words into chains. Neighbours in a chain are separated by a space, a particle, or the dot of an initial or a title.
 */
function chainsOf({ text, words }: Subject): Word[][] {
  const chains: Word[][] = [];
  let chain: Word[] = [];
  for (const word of words) {
    const previous = chain.at(-1);
    if (previous !== undefined && (chain.length >= maxChainWords || !joins(text, previous, word))) {
      chains.push(chain);
      chain = [];
    }
    chain.push(word);
  }
  if (chain.length > 0) chains.push(chain);
  return chains;
}

/** True for an initial or an abbreviated given name: "K.", "Chr." */
const isShortened = (word: Word): boolean => word.isInitial || /^(?:Chr?|Th|Ph)$/u.test(word.text);

function joins(text: string, previous: Word, word: Word): boolean {
  const distance = word.start - previous.end;
  if (distance > 12) return false;
  const gap = text.slice(previous.end, word.start);
  if (gap === ' ' || gap === '  ') return true;
  if (/^\.-?\s{0,2}$/u.test(gap))
    return isShortened(previous) || titles.has(previous.key) || titleLike.test(previous.key);
  return (
    particle.test(titles.has(previous.key) ? gap.replace('.', '') : gap) ||
    /^\.(?:in | ?(?:med|dent|rer|phil)\.(?: ?habil\.| ?univ\.)? ?)$/u.test(gap)
  );
}

const isGiven = (word: Word): boolean => (listsOf(word) & inList.given) !== 0;
const isFamily = (word: Word): boolean => (listsOf(word) & inList.family) !== 0;
const isCommon = (word: Word): boolean => (listsOf(word) & (inList.ordinary | inList.noun)) !== 0;
/** True for a medical noun, a drug or a single letter. Only a title or a label can make such a word part of a name. */
const isTerm = (word: Word): boolean => isTermNoun(word.key) || isDrug(word.key) || word.key.length < 2;

export const findNames: Detector = (subject, add) => {
  for (const chain of chainsOf(subject)) readChain(subject, chain, add);
  addLabelledLowerCase(subject, add);
  if (subject.hasHan) findChineseNames(subject, add);
};

function readChain(subject: Subject, chain: readonly Word[], add: Parameters<Detector>[1]): void {
  const { text } = subject;
  const put = (from: number, to: number, confidence: number, detector: string): void => {
    const [first, last] = [chain[from], chain[to]];
    if (first !== undefined && last !== undefined)
      add({ class: 'name', start: first.start, end: last.end, confidence, detector });
  };
  for (let index = 0; index < chain.length; index++) {
    const word = chain[index];
    if (word === undefined) continue;
    const next = chain[index + 1];
    if (word.key === 'm' && next !== undefined && isMorbus(subject, next.start, next.key)) index++;
    else if (word.isInitial && next !== undefined && isLatin(next)) index++;
    else if (isTitleAt(subject, chain, index)) {
      const first = skipTitles(chain, index + 1);
      const last = titledEnd(subject, chain, first);
      if (last >= first) put(first, last, 0.95, 'name by title');
      index = Math.max(index, last);
    } else if (index === 0 && (isAddressed(text, word) || (isLabelled(text, word) && canBeNamed(word)))) {
      const last = titledEnd(subject, chain, 0);
      if (last >= 0) put(0, last, 0.92, 'name by label');
      // The index must never move backwards, or the loop would not end.
      index = Math.max(index, last);
    } else if (index === 0 && isLabelled(text, word) && invertedNameLength(text, word.start) > 0) {
      add({
        class: 'name',
        start: word.start,
        end: word.start + invertedNameLength(text, word.start),
        confidence: 0.92,
        detector: 'name by label',
      });
      index = chain.length;
    } else if (isFullName(subject, word, next) || isCapitalisedAsName(subject, word, next)) {
      let last = index + 1;
      while (isFamilyBehind(chain[last], chain[last + 1])) last++;
      if (!isNamedThing(text, word.start, chain[last]?.end ?? word.end, inList.given))
        put(index, last, 0.75, 'given name and surname');
      index = last;
    } else if (isInitialled(subject, word, next)) {
      put(index, index + 1, 0.6, 'initial and surname');
      index++;
    } else if (isOfFamily(subject, word)) {
      let last = index;
      // Only adjacent surnames extend the name, so it excludes the town in "son père Mehdi de Villeurbanne".
      while (isFamilyBehind(chain[last], chain[last + 1])) last++;
      put(index, last, 0.8, 'name of a relative');
      index = Math.max(index, last);
    }
  }
}

/**
 * Returns the length of a name in the form "surname, given name", or 0 if there is none. The surname can consist of any capitalised words:
 * "CABALLO BLANCO, Delbert".
 */
function invertedNameLength(text: string, start: number): number {
  const [found = '', given = ''] =
    /^(?:\p{Lu}[\p{L}'’-]* ){0,2}\p{Lu}[\p{L}'’-]*, (\p{Lu}[\p{L}-]+)/u.exec(text.slice(start, start + 80)) ?? [];
  return (listsOf({ key: given.toLowerCase() }) & inList.given) === 0 ? 0 : found.length;
}

const isFamilyBehind = (word: Word | undefined, next: Word | undefined): boolean =>
  word !== undefined && next !== undefined && next.start === word.end + 1 && isFamily(next) && !isCommon(next);

const classBefore =
  /(?:hepatitis|vitamine?|typ[eo]?|groupe?|gruppe|grupo|klasse|class[e]?|clase|stadi\p{L}+|grad[eo]?) $/iu;

/** True for an initial followed by a surname or by a word that is in no list: "N. Trägenapp". */
function isInitialled({ text, language }: Subject, word: Word, next: Word | undefined): boolean {
  if (!word.isInitial || next === undefined || next.isUpper || next.key.length < 4) return false;
  const before = text.slice(Math.max(0, word.start - 12), word.start);
  // In these cases the letter ends a sentence and is not an initial: "Typ I. Nachexzision", "Hepatitis B. Leberzirrhose", "19 J. Rechtes
  // OSG", "Lunge o.B. Grippeimpfung".
  if (
    /^[ivx]$/u.test(word.key) ||
    classBefore.test(before) ||
    /(?<!\p{L})o\. ?$|[/º°] ?$/u.test(before) ||
    (word.key === 'j' && /\d $/u.test(before))
  )
    return false;
  const listed = inLanguage(listsOf(next), language) & ~isCompoundBit;
  // A name alone on its line or in its column is a signature, even if the surname is also an ordinary word: "J. Sommer".
  const signs =
    isFamily(next) && /(?:\n|\t|  )$/u.test(before) && /^(?:\n|\t|  |$)/u.test(text.slice(next.end, next.end + 2));
  return text.slice(word.end, next.start) === '. ' && (signs || (listed & ~inList.family) === 0);
}

const strongParticle = /^ (?:van (?:der?|den)|von der|vom|ten|ter|de la|de las|de los) $/iu;

/**
 * True for a given name followed by a surname or an unlisted word: "Curtis Boateng", "Annemieke de Groot". False for eponyms such as the
 * "Graham Steell" murmur.
 */
function isFullName({ text, language }: Subject, word: Word, next: Word | undefined): boolean {
  if (next === undefined || next.isInitial || word.isUpper || next.isUpper) return false;
  const first = listsOf(word);
  if (first !== 0 && (first & inList.given) === 0) return false;
  // After a day, "April" is the month: "Am zweiten April von der Leiter gestürzt".
  if (monthNames.has(word.key) && /(?:\d\.?|te[nr]) $/u.test(text.slice(Math.max(0, word.start - 4), word.start)))
    return false;
  const hasParticle = next.start > word.end + 2 && particle.test(text.slice(word.end, next.start));
  if (!hasParticle && next.start !== word.end + 1) return false;
  const second = inLanguage(listsOf(next), language);
  const isKnownTerm = ((first | second) & (isEponymBit | isTermBit | inList.drug | inList.noun)) !== 0;
  // After a particle, even a German compound is a surname: "Adelheid von Hodenberg".
  const isUnlisted = second === 0 || (hasParticle && second === isCompoundBit);
  // These particles are a strong sign of a personal name: "Aurora van der Meer".
  if (hasParticle && first !== 0 && strongParticle.test(text.slice(word.end, next.start))) return !isTerm(next);
  // Two unlisted words before a comma are taken as a name followed by a description: "Ptolémée Hargous, facteur d'orgues".
  if (language !== 2 && (first | second) === 0 && word.key.length > 3 && next.key.length > 3 && text[next.end] === ',')
    return true;
  return (
    !isKnownTerm && (first & inList.given) !== 0 && !isCommon(word) && !isCommon(next) && (isFamily(next) || isUnlisted)
  );
}

/**
 * True for a given name and a surname or initial in the middle of a sentence: "A man with heart failure, Jack Turner, who", "seen with
 * Frank G. today". Only German capitalises ordinary words there, so in other languages they are a name even if the words have other
 * meanings.
 */
function isCapitalisedAsName({ text, language }: Subject, word: Word, next: Word | undefined): boolean {
  if (language === 2 || next?.start !== word.end + 1 || word.isUpper || next.isUpper || word.key.length < 3)
    return false;
  if (!isGiven(word) || isTerm(word) || monthNames.has(word.key) || classBefore.test(`${word.key} `)) return false;
  const [before, behind] = [text.slice(Math.max(0, word.start - 4), word.start), text.slice(next.end, next.end + 3)];
  if (next.isInitial) return /[\p{L}\d],? $/u.test(before) && /^\.(?:[,?;)]| \p{Ll})/u.test(behind);
  return /\p{L}, $/u.test(before) && behind.startsWith(',') && isFamily(next) && !isTermNoun(next.key);
}

/** True for a given name or an unlisted word that follows a word for a relative. */
function isOfFamily(subject: Subject, word: Word): boolean {
  const { text, language } = subject;
  const isSmall = smallOnes.has(word.before);
  if ((!isSmall && !relatives.has(word.before)) || word.isUpper || word.isInitial || isTerm(word)) return false;
  if (isShapedLikeTerm(subject, word, listsOf(word))) return false;
  // No full stop may come between the two words: "Er ist Betreuer. Sie wohnt dort."
  if (!/\p{L}[,:]? $/u.test(text.slice(Math.max(0, word.start - 3), word.start))) return false;
  if (isSmall) return isGiven(word) && !isCommon(word);
  // A title is not the name. In "Son épouse, Mme [name]", the name has been redacted already.
  if (titles.has(word.key)) return false;
  return isGiven(word) || (inLanguage(listsOf(word), language) & ~inList.ordinary) === 0;
}

/** Matches the rest of a greeting after the first word of the name. */
const endsGreeting = /^(?: \p{Lu}[\p{L}'’-]+){0,2} ?[,:;!\n]/u;

/**
 * True if the word at `index` is used as a title. Many titles are ambiguous: "MS." and "PD." can be diseases at the end of a sentence, "Fr"
 * is a catheter gauge, and "24,000 Mr" is a molecular mass.
 */
function isTitleAt({ text, language }: Subject, chain: readonly Word[], index: number): boolean {
  const [word, next] = [chain[index], chain[index + 1]];
  if (word === undefined || next === undefined) return false;
  if (!word.isInitial && !titles.has(word.key) && !posts.has(word.key)) return false;
  if (/[\d-]\s?$/u.test(text.slice(Math.max(0, word.start - 2), word.start))) return false;
  const hasDot = text[word.end] === '.';
  if (word.key === 'm') {
    // "M." is a title in "M. Ebrard", but not in "Sexe M. Elle".
    const isUnlisted = language === 3 && next.key.length > 4 && (listsOf(next) & ~inList.ordinary) === 0;
    return hasDot && !next.isInitial && (isGiven(next) || isFamily(next) || isUnlisted) && text[word.end + 1] === ' ';
  }
  if (word.isUpper && posts.has(word.key) && !next.isUpper && next.start === word.end + 1)
    return !isCommon(next) && !isTerm(next) && (isGiven(next) || isFamily(next) || listsOf(next) === 0);
  // In Spanish, "D." stands for "don": "D. Emilio Ratón".
  if (word.key === 'd' && language === 4)
    return hasDot && text[word.end + 1] === ' ' && isGiven(next) && !isCommon(next);
  if (!titles.has(word.key)) return false;
  // A surname that was shortened to its initial still counts: "Frau J. malt wieder".
  if (next.isInitial && !/^\.?\s\p{Lu}/u.test(text.slice(next.end, next.end + 3)))
    return /^(?:frau|herrn?|mme|mlle|mrs?|sra?)$/u.test(word.key) && !word.isUpper && text[next.end] === '.';
  if (word.isUpper) {
    if (word.key === 'pd' || word.key === 'oa') return next.key === 'dr';
    // In capitals ("DR A BHATTACHARYA"), the word is a title only if a plausible name follows.
    const named = next.isInitial ? chain[index + 2] : next;
    if (named?.isUpper !== true || (hasDot && word.key === 'ms')) return false;
    const isUnlisted = word.key !== 'ms' && named.key.length > 4 && inLanguage(listsOf(named), language) === 0;
    return isFamily(named) || isGiven(named) || isUnlisted;
  }
  if (/^(?:fr|hr|pr|sr|sra)$/u.test(word.key)) return hasDot && (!isCommon(next) || isFamily(next));
  // Longer titles such as "Miss" and "Doctor" also occur as ordinary words in headings.
  if (word.text.length > 3 && !/^(?:prof|frau|herrn?|dres)$/u.test(word.key)) {
    // In a greeting, even an ordinary word is a name: "Dear Doctor Winter, thank you". The same holds after "Madame" for a word that is not
    // in the spelling dictionaries.
    const isPerson =
      next.start === word.end + 1 &&
      ((/^(?:madame|monsieur|mademoiselle)$/u.test(word.key) && (listsOf(next) & isSpelledBit) === 0) ||
        (greetings.has(word.before) && endsGreeting.test(text.slice(next.end, next.end + 40))));
    return !isTerm(next) && (isPerson || !isCommon(next) || isFamily(next) || capitalParticles.has(next.key));
  }
  return !(hasDot && isCommon(next) && !isFamily(next) && !isGiven(next) && word.key === 'ms');
}

/**
 * True if the word after a label can begin a person's name. A label can also introduce an institution, which begins with an ordinary word
 * or is an abbreviation.
 */
function canBeNamed(word: Word): boolean {
  if (isGiven(word) || isFamily(word)) return !isCommon(word);
  return !isCommon(word) && !isTerm(word) && !(word.isUpper && word.key.length < 7);
}

function isLabelled(text: string, { start, before }: Word): boolean {
  if (greetings.has(before)) return true;
  if (married.has(before) && marriedName.test(text.slice(Math.max(0, start - 40), start))) return true;
  const announced = labelEndings.has(before) || /[:：]/u.test(text.slice(Math.max(0, start - 4), start));
  return announced && label.test(text.slice(Math.max(0, start - 40), start));
}

/** True if the word follows a greeting and a lower-case title: "Reciba, estimada señora Prado, un saludo". */
function isAddressed(text: string, word: Word): boolean {
  if (!titles.has(word.before) || titles.has(word.key) || isTerm(word)) return false;
  const [, greeting = ''] = /(\p{L}+) \p{L}+ $/u.exec(text.slice(Math.max(0, word.start - 30), word.start)) ?? [];
  return greetings.has(greeting.toLowerCase());
}

function skipTitles(chain: readonly Word[], from: number): number {
  let index = from;
  while (index < chain.length && (titles.has(chain[index]?.key ?? '') || titleLike.test(chain[index]?.key ?? '')))
    index++;
  return index;
}

const isOnlyGiven = (word: Word | undefined): boolean => word !== undefined && isGiven(word) && !isCommon(word);

const academic = /^(?:dr|dres|prof|med|pd|oa)$/u;

const capitalParticles = new Set('le la de du des van von der den el al ben bin da di dos mac st'.split(' '));

/**
 * Returns the index of the last word of a name that follows a title. The first word always counts; later ones count unless they are
 * ordinary words or medical nouns.
 */
function titledEnd({ text, language }: Subject, chain: readonly Word[], first: number): number {
  let last = first - 1;
  for (let index = first; index < Math.min(chain.length, first + 5); index++) {
    const word = chain[index];
    if (word === undefined || titles.has(word.key)) break;
    if (capitalParticles.has(word.key) && index + 1 < chain.length) continue;
    // A word after a particle is part of the name: "Anna von Hohenberg".
    const hasParticle = index > first && word.start - (chain[index - 1]?.end ?? word.start) > 2;
    // After a given name, an ordinary word is a surname: "Professeur Ayodélé Finance". German capitalises all nouns, so there the name must
    // visibly end with that word: "Dr. Peter Licht,". After an academic title and initials, the word is a surname in every language: "Prof.
    // H.-J. Kranich".
    const endsName = language !== 2 || /^(?:[,;)\n\t]|  |$)/u.test(text.slice(word.end, word.end + 2));
    const isBehindInitials =
      first > 0 && academic.test(chain[first - 1]?.key ?? '') && chain.slice(first, index).every(isShortened);
    const isSurname =
      !isTermNoun(word.key) && (isBehindInitials || (endsName && index === first + 1 && isOnlyGiven(chain[first])));
    const isWord = !hasParticle && !isSurname && (isTermNoun(word.key) || (isCommon(word) && !isFamily(word)));
    if (index > first && !word.isInitial && !isGiven(word) && isWord) break;
    last = index;
  }
  return last;
}

const lowerCase =
  /(?<!\p{L})(?:patient name|patient|name|nom|nachname|vorname|nombre|paciente)\s?[:：]\s?(\p{Ll}{2,}(?: \p{Ll}{2,}){0,2})/giu;

function addLabelledLowerCase(subject: Subject, add: Parameters<Detector>[1]): void {
  if (!/[:：]/u.test(subject.text)) return;
  for (const match of matchesOf(lowerCase, subject.text)) {
    const found = match[1] ?? '';
    const words = found.split(' ');
    const isName = (key: string): boolean => (listsOf({ key }) & (inList.given | inList.ordinary)) === inList.given;
    if (found !== found.toLowerCase() || !words.some(isName) || words.some(isTermNoun)) continue;
    const end = match.index + match[0].length;
    add({ class: 'name', start: end - found.length, end, confidence: 0.7, detector: 'name by label' });
  }
}
