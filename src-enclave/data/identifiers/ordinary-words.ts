// Recognises capitalised ordinary words that stand where a name could. In a transcript, "Patient: Oh, yes" has the shape of a form's
// "Patient: Oh, Min-ji", and the word lists lack contractions such as "I'm". "Male, 40 years old" has the shape of "Baker, 40 years old".

import { wordSet } from './gazetteer/medical-words.ts';
import { titles } from './detectors/people-words.ts';
import { listsOf } from './detectors/tagged.ts';
import { dottedTests, laboratoryWords } from './laboratory-terms.ts';
import { matchesOf, subjectOf, type Subject, type Word } from './subject.ts';
import { inList, isSpelledBit } from './tagger/lexicon.ts';

const contraction = /^(?:i|we|you|they|he|she|it|that|there)['’](?:m|d|ve|re|ll)$/u;

/** Matches the colon and the spaces after a speaker's role. It begins with the colon, which is cheap to search for. */
const speakerLabel =
  /:(?<=(?<!\p{L})(doctor|dr|physician|clinician|therapist|nurse|patient|pt|family|mother|father):) +/giu;
/** Matches a turn that asks or addresses somebody, which the value of a form's field does not. */
const addressing = /^[^\n:]*(?:\?|(?<!\p{L})(?:I|[Yy]our?|[Mm]y)(?=['’]| \p{Ll}))/u;
const maxTurnLength = 200;

/** Words that often begin a turn, and that the lists have as names or lack. */
const openers = wordSet(`
oh ah aw hm hmm uh uhm um hah okay okey yeah yessir dang hello hey bye doc ma'am my so can on just even ever fine nice several
`);
/** Matches what follows the first word of a sentence. A capitalised word or a number would follow a name. */
const sentenceGoesOn = /^(?:[.!?]|,? +(?:\p{Ll}|I(?![\p{L}.])))/u;
const asksForName = /name[^\n:?]*\?[^:]*: +$/iu;

/** Returns the offsets at which the turns begin. There are none unless two speakers converse. */
function turnStarts(text: string): ReadonlySet<number> {
  const labels = matchesOf(speakerLabel, text);
  const starts = labels.map(({ 0: label, index }) => index + label.length);
  const isTranscript =
    new Set(labels.map(([, speaker]) => speaker)).size > 1 &&
    starts.some((start) => addressing.test(text.slice(start, start + maxTurnLength)));
  return new Set(isTranscript ? starts : []);
}

function opensSentence(text: string, word: Word): boolean {
  const isOrdinary = (listsOf(word) & (isSpelledBit | inList.given | inList.family)) === isSpelledBit;
  return (
    (isOrdinary || openers.has(word.key)) &&
    sentenceGoesOn.test(text.slice(word.end, word.end + 8)) &&
    !asksForName.test(text.slice(Math.max(0, word.start - maxTurnLength), word.start))
  );
}

/** Words with which a case report introduces its patient. German "Mann" and "Kind" are left out, because they are common surnames. */
const descriptions = wordSet(`
male female man woman boy girl lady gentleman infant neonate newborn toddler adolescent teenager adult
primigravida multigravida nullipara primipara multipara männlich weiblich mädchen säugling jugendlicher jugendliche
homme femme garçon fille nourrisson masculin féminin varón hombre mujer niño niña lactante masculino femenino
`);
const ageFollows = /^(?:,? (?:aged?|of|de) |, ?| \(| [-–] )\d{1,3}(?![\d/]|[.-]\d+[.-])/u;
/** Matches what makes the next word a name: another capitalised word, an initial, or the label of a form's field. */
const nameGoesOn = /(?:\p{Lu}\p{L}*,?|(?<!\p{L})\p{Lu}\.|(?:[Nn]ame|NAME|[Nn]om|[Nn]ombre|[Aa]pellidos?):) +$/u;

const describesPatient = (text: string, word: Word): boolean =>
  descriptions.has(word.key) &&
  ageFollows.test(text.slice(word.end, word.end + 16)) &&
  !titles.has(word.before) &&
  !nameGoesOn.test(text.slice(Math.max(0, word.start - 30), word.start));

/** Returns the subject without these ordinary words, so that no detector takes them for names. */
export function withoutOrdinaryWords(subject: Subject): Subject {
  const turns = turnStarts(subject.text);
  const terms = laboratoryWords(subject);
  const isOrdinary = (word: Word): boolean =>
    terms.has(word) ||
    contraction.test(word.key) ||
    (turns.has(word.start) && opensSentence(subject.text, word)) ||
    describesPatient(subject.text, word);
  return { ...subject, words: subject.words.filter((word) => !isOrdinary(word)) };
}

/**
 * Returns a function that puts `[NAME]` in place of these ordinary words of `original`. Earlier versions of the check redacted some of
 * them, so an earlier and a current redaction of the text are equal after this.
 */
export function ordinaryWordsAsNames(original: string): (redacted: string) => string {
  const subject = subjectOf(original);
  const kept = new Set(withoutOrdinaryWords(subject).words);
  const ordinary = new Set(
    subject.words
      .filter((word) => !kept.has(word) && !word.isInitial)
      .map(({ start, end }) => original.slice(start, end)),
  );
  for (const [letters] of dottedTests(original)) ordinary.add(letters);
  return (redacted) =>
    redacted
      .replaceAll(/\p{Lu}(?:\.\p{Lu}){2}|[\p{L}'’]+/gu, (word) => (ordinary.has(word) ? '[NAME]' : word))
      // The words of one name had one placeholder.
      .replaceAll(/\[NAME\](?: \[NAME\])+/gu, '[NAME]');
}
