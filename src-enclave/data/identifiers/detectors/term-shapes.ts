// What looks like a name and is medicine, told by the word's own shape and by what is written onto it: "GERD", "AFib", "M. Crohn",
// "Marlex®", "Fenilcetonuria". Titles and labels are asked first: behind one, all of these are names.

import { isAbbreviatedTerm, wordSet } from '../gazetteer/medical-words.ts';
import type { Subject, Word } from '../subject.ts';
import { inList } from '../tagger/lexicon.ts';

/** Diseases that German calls "Morbus" and a name. */
const morbus = wordSet(`
addison ahlbäck alzheimer baastrup basedow bechterew behçet behcet best biermer binswanger blount boeck bourneville bowen bruton buerger
caroli castleman coats conn crohn cushing darier dercum down duchenne duhring dupuytren eales ebstein fabry fahr farber forestier freiberg
friedreich gaucher gilbert glanzmann günther haglund hansen hashimoto hirschsprung hodgkin horton hunter huntington hurler kahler kawasaki
kienböck kimura köhler korsakow krabbe ledderhose little madelung menière ménière meniere ménétrier meulengracht mondor morquio moschcowitz
niemann-pick ollier ormond osgood-schlatter osler paget panner parkinson perthes peyronie pfeiffer pick pompe raynaud recklinghausen refsum
reiter ritter roemheld scheuermann schlatter sever sjögren stargardt still sudeck takayasu tay-sachs waldenström wegener weil werlhof whipple
willebrand wilson winiwarter winiwarter-buerger
`);
/** People are called so as often: without more, "M. Pfeiffer" is one of them. */
const alsoPeople = wordSet(
  'best günther hansen köhler pfeiffer reiter ritter weil wilson hunter gilbert little krabbe kahler',
);
const ofDiagnosis =
  /(?:[Dd]iagnosen?|[Bb]ekannte[mnr]?|[VZ]\. ?[an]\.|DD)[:\s][^\n]{0,50}$|(?<!\p{L})(?:bei|eine[mns]) $/u;

/** "M. Crohn", which French and English write for a person. @param name Lower case. */
export function isMorbus({ text, language }: Subject, start: number, name: string): boolean {
  if (!morbus.has(name)) return false;
  const before = text.slice(Math.max(0, start - 60), start);
  if (/(?<!\p{L})(?:Morbus|Mb\.?) $/u.test(before)) return true;
  if (!/(?<![\p{L}])M\. ?$/u.test(before)) return false;
  return (language !== 1 && language !== 3 && !alsoPeople.has(name)) || ofDiagnosis.test(before.replace(/M\. ?$/u, ''));
}

/** "AFib", "QTc", "IgG"; not "McBride", "DeLuca" or "O'Neil". */
const innerCapital = /^(?!(?:Ma?c|D[aeiu]|L[aeo]|V[ao]n|Fitz|St|El|Al)\p{Lu}\p{Ll})\p{L}{1,6}\p{Lu}\p{L}{0,5}$/u;
/** Of diseases, findings and substances in the four languages. */
const medicalEnding =
  /\p{L}{3}(?:itis|osis|emia|uria|patía|ectomía|scopia|plasia|lisis|sarcoma|carcinoma|blastoma|globulinas?|cilina|micina|mycine|cilline|azol|xab[aá]n|tabina|toína|ato|facial|émie|urie|pathie)$/u;
/** Symbols and stages. */
const symbols = wordSet('Hg Ig Rh Rx Hb Hto Hct Ca Cl Mg Nx Mx Tx Estadio Estadío');
const species = wordSet(
  'coli aureus pylori difficile albicans pneumoniae aeruginosa faecalis faecium epidermidis influenzae',
);
const anatomy =
  /(?:[^z]alis|aris|[rn]ior|ianus|icus|o?ideus|[bi]ceps|^(?:carotis|cava|vagus|iliaca|poplitea|subclavia|saphena|portae|cerebri|psoas))$/u;

/** A germ behind the initial of its genus, and an artery, vein, nerve or muscle behind its own: "E. Coli", "N. Facialis". */
export const isLatin = (word: Word | undefined): boolean =>
  word?.before.length === 1 && (species.has(word.key) || ('avnm'.includes(word.before) && anatomy.test(word.key)));

const anyName = inList.given | inList.family | inList.town | inList.village;

/** Whether a word that has no name beside it is a term. @param listed What the lists say of it. */
export function isShapedLikeTerm({ text }: Subject, word: Word, listed: number): boolean {
  if (/^(?: [\p{Lu}\d.]{1,6})? ?[®™]/u.test(text.slice(word.end, word.end + 9)) || symbols.has(word.text)) return true;
  if (!word.isUpper)
    return (
      innerCapital.test(word.text) || ((listed & anyName) === 0 && word.key.length > 7 && medicalEnding.test(word.key))
    );
  if (word.key.length >= 8) return false;
  if ((listed & anyName) === 0 || isAbbreviatedTerm(word.text)) return true;
  // Capitals are for surnames. Among small letters, a short word in them is an abbreviation: "with GERD", "por ELISA".
  const isShort = word.key.length < 4 || (word.key.length < 6 && (listed & (inList.family | inList.town)) === 0);
  return isShort && /\p{Ll}/u.test(text.slice(Math.max(0, word.start - 12), word.end + 12));
}
