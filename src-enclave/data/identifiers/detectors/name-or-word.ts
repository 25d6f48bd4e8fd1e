// Tells names from clinical and ordinary words with the same spelling. A patient called White keeps "White cell count", and one called
// Parkinson keeps "Parkinson's disease".

import { capitalisedWords, type OwnIdentifier } from '../../readers/own-identifiers.ts';
import { isAbbreviatedTerm, isDrug, isEponym, isTermNoun, wordSet } from '../gazetteer/medical-words.ts';
import { isEponymName } from '../gazetteer/named-terms.ts';
import type { Subject } from '../subject.ts';
import { inList, isCompoundBit, isSpelledBit } from '../tagger/lexicon.ts';
import { isNamedThing } from './named-things.ts';
import { greetings, relatives, titles } from './people-words.ts';
import { listsOf } from './tagged.ts';
import { isMorbus } from './term-shapes.ts';

const german = 2;
const maxNameWords = 5;
/** The list of given names has words like these, which begin a department, a post or a diagnosis far more often. */
const unlikelyGivenNames = wordSet('general major minor senior junior day colon vena candida angina');

const isListed = (key: string, lists: number): boolean => (listsOf({ key }) & lists) !== 0;
/** The list of ordinary words also has frequent given names, such as "neil". */
const isWord = (key: string): boolean =>
  isListed(key, inList.noun | inList.drug | isSpelledBit) ||
  (isListed(key, inList.ordinary) && !isListed(key, inList.given));

/** True if a cell with these lower-case words holds a person's name. A column called "name" may also hold drugs or diagnoses. */
export function isPersonName(words: readonly string[], { heading, value }: OwnIdentifier): boolean {
  if (heading === undefined) return true;
  const isGiven = (key: string): boolean => isListed(key, inList.given) && !unlikelyGivenNames.has(key);
  const isFullName = capitalisedWords.test(value) && words.some((key) => isGiven(key) && !isEponym(key));
  if (heading === 'ambiguous' && isFullName) return true;
  if (words.length > maxNameWords || words.some(isDrug) || words.some(isTermNoun)) return false;
  const hasGivenName = words.some((key) => isGiven(key) && !isWord(key));
  if (heading === 'unknown') return hasGivenName && !isEponymName(words.join(' '));
  const canBeName = (key: string): boolean =>
    isListed(key, inList.given | inList.family) || !(isWord(key) || isListed(key, isCompoundBit));
  return hasGivenName || words.every(canBeName);
}

/** Matches what only a person does or has: "White reports", "White, 54", "White (MRN". */
const personBehind =
  /^(?:,? \(?(?:mrn|dob|born|aged|geb)|, \d\d(?=[,a-z]| y)| (?:is an? \d+|was (?:seen|admitted|discharged|referred|reviewed|transferred|advised)|(?:report|attend|complain)(?:s|ed)|(?:state|describe|agree|live|smoke|decline)[sd]|presents|presented|denie[sd]|says|said|feels|felt|takes|came|berichtete?|klagte?|stellte? sich|kam|kommt))(?!\p{L})/iu;
const personBefore =
  /(?<!\p{L})(?:(?:patient(?:in)?|pt|name|re):|(?:spoke|explained|talked) (?:to|with)|told|asked|referring|met) $/iu;
/** Matches what follows the subject of a sentence, but not an adjective such as "Brown" or a verb such as "Will". */
const predicate =
  /^ (?:is|was|has|had|will|does|did|can|should|remains|continues|needs|underwent|(?!colou?red)\p{L}{2,}[^e\s]ed|and (?:his|her)|ist|war|hat|wurde)(?!\p{L})/iu;
const sentenceStart = /(?:^|[.!?:;•*\n-])\s*$/u;

/** These names are capitalised clinical terms without any further word: "Parkinson stable", "Herz unauffällig". */
const termsOnTheirOwn = wordSet(`
parkinson parkinsons alzheimer crohn hodgkin cushing addison hashimoto basedow graves huntington raynaud paget marfan barrett whipple
babinski romberg foley holter hickman doppler apgar gleason colon herz leber fuß hand arm bein kopf hals bauch brust finger knie haut
`);
/** Matches an article, or a word that introduces a finding: "a Baker", "known Wilson", "der linke Nagel". */
const termBefore =
  /(?<!\p{L})(?:an?|the|no|known|positive|negative|im|am|zum|(?:der|das|de[mns]|k?ein(?:e[mnrs]?)?)(?: \p{L}+e[mnrs]?)?|(?:ethnicity|race|colou?r|sputum|urine|stool):) $/iu;
/** Matches a value, a grade or the rest of a term: "Na 140", "Weber B", "Long QT", "White woman", "Wilson's.". */
const termBehind =
  /^(?::? \d{1,3}(?![\d/-])| (?:[A-C]|[IV]+|QT|(?:fe)?male|(?:wo|gentle)?man|lady|British|[Bb]lood|matter|(?:posi|nega)tive?)(?!\p{L})|['’]s(?:[.,;]| and |$)|-\p{L})/u;

/** True if one word of a known name stands for that name at this place. A capitalised word does, unless its context shows otherwise. */
export function isUsedAsName(subject: Subject, start: number, end: number): boolean {
  const { text, language } = subject;
  const written = text.slice(start, end);
  const key = written.toLowerCase();
  const before = text.slice(Math.max(0, start - 40), start);
  const behind = text.slice(end, end + 40);
  const previous = /(?<!\p{L})(\p{L}+) $/u.exec(before)?.[1]?.toLowerCase() ?? '';
  const next = /^(?:['’]s?)?[ -](\p{L}+)/iu.exec(behind)?.[1]?.toLowerCase() ?? '';
  const isCommon =
    isWord(key) || isEponym(key) || key.length < 3 || (language === german && isListed(key, inList.ordinary));
  const isPerson = personBehind.test(behind) || personBefore.test(before);
  if (/(?<!\p{L})(?:mrs?|herrn?|mme|sra)\.? $/iu.test(before)) return true;
  if (isCommon && written === key) return isPerson && !termBefore.test(before);
  if (titles.has(previous) || greetings.has(previous) || (/^['’]/u.test(behind) && relatives.has(next))) return true;
  if (isMorbus(subject, start, key) || isNamedThing(text, start, end, listsOf({ key }))) return false;
  const canBeTerm = isCommon || isEponymName(key);
  if (canBeTerm && isTermNoun(next)) return false;
  if (isPerson) return true;
  const isUpper = written === written.toUpperCase();
  if (termsOnTheirOwn.has(key) || isAbbreviatedTerm(written) || (isUpper && key.length < 4)) return false;
  if (canBeTerm && (termBefore.test(before) || termBehind.test(behind) || /\p{L}-$/u.test(before))) return false;
  // Any word is capitalised at the start of a sentence, and in a passage in capitals.
  const isCapitalisedAnyway = isUpper
    ? /^ \p{Lu}{2}/u.test(behind)
    : sentenceStart.test(before) && /^ \p{L}/u.test(behind);
  return !(isCommon && isCapitalisedAnyway) || predicate.test(behind);
}
