// Recognises two kinds of laboratory terms that are written like names: an organism with a capitalised or misspelt species ("Pseudomona
// Aureaginosa"), and a test whose abbreviation has full stops ("P.C.R.").

import { titles } from './detectors/people-words.ts';
import { listsOf } from './detectors/tagged.ts';
import { wordSet } from './gazetteer/medical-words.ts';
import { matchesOf, type Subject, type Word } from './subject.ts';
import { inList, isSpelledBit } from './tagger/lexicon.ts';

/** Genera that are also names, such as Candida, are left out. */
const genus =
  /^(?:\p{L}{3,}(?:monas?|co[ck]{1,2}us|bacter(?:ium)?|bacill?us|myces|plasma)|klebsiell?a|escherichia|salmonell?a|legionell?a|shigell?a|moraxell?a|morganell?a|bordetell?a|bartonell?a|pasteurell?a|neisseria|listeria|serratia|ha?emophilus|clostridi(?:um|oides)|bacteroides|aspergill?us|proteus|chlamydia|rickettsia|treponema|pneumocystis|plasmodium|leishmania)$/u;
const latinEnding = /\p{L}{2}(?:a|ae|i|is|us|um|[ae]ns|es)$/u;

const isListedName = (word: Pick<Word, 'key'>): boolean => (listsOf(word) & (inList.given | inList.family)) !== 0;

const isSpeciesOf = (text: string, first: Word, second: Word): boolean =>
  text.slice(first.end, second.start) === ' ' &&
  genus.test(first.key) &&
  !titles.has(first.before) &&
  latinEnding.test(second.key) &&
  !isListedName(second);

/** Tests and examinations in English, German, French and Spanish. Two letters would too often be a person's initials. */
const tests = wordSet(`
PCR CRP ESR VSG BSG LDH CPK GGT GOT GPT AST ALT PSA CEA AFP TSH PTH HCG BNP INR CSF LCR WBC RBC CBC FBC HIV VIH HBV VHB HCV VHC CMV EBV
MRI NMR MRT IRM EKG
`);
const dottedCapitals = /(?<![\p{L}.])\p{Lu}(?:\.\p{Lu}){2}(?!\.?\p{L})/gu;
/** Matches what introduces a person's initials. */
const personBefore =
  /(?<!\p{L})(?:patient(?:e|in)?|paciente|pt|name|nom|nombre|initials|iniciales|signed|signature|fdo|gez|(?:seen|signed|examined|reported|reviewed|referred|dictated) by)[.,:]?\s+$/iu;
/** Matches an age or a description, as in "P.C.R., a 40-year-old man". */
const personAfter =
  /^\.?,? \(?(?:is |was )?(?:an? |de )?(?:aged? \d|\d{1,3}[ -]?(?:y|años|ans|j[aä]hr)|male|female|man|woman|varón|mujer|homme|femme)/iu;

function isNameNextTo(text: string, start: number, end: number): boolean {
  const previous = /(\p{Lu}\p{L}+)\.?,? $/u.exec(text.slice(Math.max(0, start - 30), start))?.[1]?.toLowerCase();
  const next = /^\.? (\p{Lu}\p{Ll}+)/u.exec(text.slice(end, end + 30))?.[1]?.toLowerCase();
  const isName = (key: string): boolean =>
    (listsOf({ key }) & inList.ordinary) === 0 && (isListedName({ key }) || (listsOf({ key }) & isSpelledBit) === 0);
  return (previous !== undefined && (titles.has(previous) || isName(previous))) || (next !== undefined && isName(next));
}

/** Returns the abbreviations of tests that nothing marks as a person's initials. They lack their last full stop, as a finding would. */
export function dottedTests(text: string): readonly RegExpExecArray[] {
  return matchesOf(dottedCapitals, text).filter(({ 0: letters, index: start }) => {
    const end = start + letters.length;
    return (
      tests.has(letters.replaceAll('.', '')) &&
      !personBefore.test(text.slice(Math.max(0, start - 20), start)) &&
      !personAfter.test(text.slice(end, end + 30)) &&
      !isNameNextTo(text, start, end)
    );
  });
}

export function laboratoryWords({ text, words }: Subject): ReadonlySet<Word> {
  const letters = new Set(dottedTests(text).flatMap(({ index }) => [index, index + 2, index + 4]));
  const found = new Set<Word>();
  for (const [at, word] of words.entries()) {
    const next = words[at + 1];
    if (letters.has(word.start)) found.add(word);
    else if (next !== undefined && isSpeciesOf(text, word, next)) found.add(word).add(next);
  }
  return found;
}
