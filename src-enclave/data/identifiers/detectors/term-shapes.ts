// Recognises medical terms that look like names, by the shape of the word and by marks attached to it: "GERD", "AFib", "M. Crohn",
// "Marlex®", "Fenilcetonuria". Titles and labels take precedence, so after one of those all these words count as names.

import { isAbbreviatedTerm, wordSet } from '../gazetteer/medical-words.ts';
import type { Subject, Word } from '../subject.ts';
import { inList } from '../tagger/lexicon.ts';

/** The names that German diseases take after "Morbus". */
const morbus = wordSet(`
addison ahlbäck alzheimer baastrup basedow bechterew behçet behcet best biermer binswanger blount boeck bourneville bowen bruton buerger
caroli castleman coats conn crohn cushing darier dercum down duchenne duhring dupuytren eales ebstein fabry fahr farber forestier freiberg
friedreich gaucher gilbert glanzmann günther haglund hansen hashimoto hirschsprung hodgkin horton hunter huntington hurler kahler kawasaki
kienböck kimura köhler korsakow krabbe ledderhose little madelung menière ménière meniere ménétrier meulengracht mondor morquio moschcowitz
niemann-pick ollier ormond osgood-schlatter osler paget panner parkinson perthes peyronie pfeiffer pick pompe raynaud recklinghausen refsum
reiter ritter roemheld scheuermann schlatter sever sjögren stargardt still sudeck takayasu tay-sachs waldenström wegener weil werlhof whipple
willebrand wilson winiwarter winiwarter-buerger
`);
/** Disease names that are also common surnames. Without further context, "M. Pfeiffer" is a person. */
const alsoPeople = wordSet(
  'best günther hansen köhler pfeiffer reiter ritter weil wilson hunter gilbert little krabbe kahler',
);
const ofDiagnosis =
  /(?:[Dd]iagnosen?|[Bb]ekannte[mnr]?|[VZ]\. ?[an]\.|DD)[:\s][^\n]{0,50}$|(?<!\p{L})(?:bei|eine[mns]) $/u;

/**
 * True if the name follows "Morbus" or its abbreviation, as in "M. Crohn". In French and English, "M." marks a person unless the context is
 * a diagnosis.
 * @param name The name in lower case.
 */
export function isMorbus({ text, language }: Subject, start: number, name: string): boolean {
  if (!morbus.has(name)) return false;
  const before = text.slice(Math.max(0, start - 60), start);
  if (/(?<!\p{L})(?:Morbus|Mb\.?) $/u.test(before)) return true;
  if (!/(?<![\p{L}])M\. ?$/u.test(before)) return false;
  return (language !== 1 && language !== 3 && !alsoPeople.has(name)) || ofDiagnosis.test(before.replace(/M\. ?$/u, ''));
}

/** Matches abbreviations with an inner capital ("AFib", "QTc", "IgG"), but not names such as "McBride", "DeLuca" or "O'Neil". */
const innerCapital = /^(?!(?:Ma?c|D[aeiu]|L[aeo]|V[ao]n|Fitz|St|El|Al)\p{Lu}\p{Ll})\p{L}{1,6}\p{Lu}\p{L}{0,5}$/u;
/** Matches typical endings of diseases, findings and substances in English, German, French and Spanish. */
const medicalEnding =
  /\p{L}{3}(?:itis|osis|emia|uria|patía|ectomía|scopia|plasia|lisis|sarcoma|carcinoma|blastoma|globulinas?|cilina|micina|mycine|cilline|azol|xab[aá]n|tabina|toína|ato|facial|émie|urie|pathie)$/u;
/** Chemical symbols, clinical abbreviations and words for stages. */
const symbols = wordSet('Hg Ig Rh Rx Hb Hto Hct Ca Cl Mg Nx Mx Tx Estadio Estadío');
const species = wordSet(
  'coli aureus pylori difficile albicans pneumoniae aeruginosa faecalis faecium epidermidis influenzae',
);
const anatomy =
  /(?:[^z]alis|aris|[rn]ior|ianus|icus|o?ideus|[bi]ceps|^(?:carotis|cava|vagus|iliaca|poplitea|subclavia|saphena|portae|cerebri|psoas))$/u;

/**
 * True for a Latin species after the initial of its genus, or an artery, vein, nerve or muscle after its abbreviation: "E. Coli", "N.
 * Facialis".
 */
export const isLatin = (word: Word | undefined): boolean =>
  word?.before.length === 1 && (species.has(word.key) || ('avnm'.includes(word.before) && anatomy.test(word.key)));

const anyName = inList.given | inList.family | inList.town | inList.village;

/**
 * True if a word with no adjacent name has the shape of a medical term.
 * @param listed The word's bit mask from `listsOf`.
 */
export function isShapedLikeTerm({ text }: Subject, word: Word, listed: number): boolean {
  if (/^(?: [\p{Lu}\d.]{1,6})? ?[®™]/u.test(text.slice(word.end, word.end + 9)) || symbols.has(word.text)) return true;
  if (!word.isUpper)
    return (
      innerCapital.test(word.text) || ((listed & anyName) === 0 && word.key.length > 7 && medicalEnding.test(word.key))
    );
  if (word.key.length >= 8) return false;
  if ((listed & anyName) === 0 || isAbbreviatedTerm(word.text)) return true;
  // Surnames are often written in capitals, but a short upper-case word within lower-case text is an abbreviation: "with GERD", "por
  // ELISA".
  const isShort = word.key.length < 4 || (word.key.length < 6 && (listed & (inList.family | inList.town)) === 0);
  return isShort && /\p{Ll}/u.test(text.slice(Math.max(0, word.start - 12), word.end + 12));
}
