// The words that the check of a response treats specially: those that state no finding, and those for sides and relatives.

import { headingWords, openEndings } from '../../../common/notes/cues.ts';

/** Function words, and words that any note may add to its source. */
const fillers: ReadonlySet<string> = new Set([
  ...openEndings,
  // An allergy is a finding, although it is also a heading.
  ...[...headingWords].filter((word) => !word.startsWith('allerg')),
  ...`about after all also am pm been before can could did does don't else feel feeling get got her here him how its just like may more much
    now ok okay other our out really she should since some take taken takes taking them then there these they this very what when
    where which who will would yeah yes you
    abnormal abnormalities abnormality acute cardiopulmonary cardiothoracic care chronic clinic complaint complaints condition conditions diagnosed disease diseases
    disorder doctor drug drugs etiology female health healthy illnesses intrathoracic known male medicine medicines mellitus noncontributory
    normal physical physician radiographic severe symptom symptoms therapy treated treatment treatments unremarkable
    hinweis nachweis patientin unauffällig vorstellung`.split(/\s+/),
]);

/** Returns true for a lower-case word that can state a finding. */
export const isContent = (word: string, isAbbreviation: boolean): boolean =>
  (word.length > 2 || isAbbreviation) && !fillers.has(word);

const bodyParts: ReadonlySet<string> = new Set(
  `abdomen abdominal ankle arm bladder bone bowel brain breast cardiac chest colon ear elbow eye feet finger foot hand head heart hip joint
    kidney knee leg liver lobe lung muscle neck nose pelvis pleural prostate pulmonary renal rib shoulder skin spine stomach throat
    thoracic thorax thyroid toe urinary wrist`.split(/\s+/),
);

export const isBodyPart = (word: string): boolean => bodyParts.has(word.replace(/(?<!i)s$/, ''));

/** Makes British and American spellings equal. */
export const spellingOf = (word: string): string =>
  word.replaceAll(/[ao]e(?=\p{L}{2})/gu, 'e').replace(/ou(?=rs?$)/, 'o');

const ending = /(?:ations?|ically|ings?|ness|ions?|ful|ies|ied|ous|ive|al|ed|er|es|ia|ic|ly|[aesy])$/;

/** Returns a rough stem, which "surgery", "surgeries" and "vomited", "vomiting" share. It keeps "pneumonia" and "pneumothorax" apart. */
export function stemOf(word: string): string {
  const spelled = spellingOf(word);
  const stem = spelled.replace(ending, '');
  return stem.length < 3 ? spelled : stem.replace(/(?<=.{4})(?:er|at)$/, '');
}

/** Returns true if two terms may be opposites, which the encoder finds as similar as synonyms. */
export const areOpposed = (one: string, other: string): boolean =>
  [
    [one, other],
    [other, one],
  ].some(([high = '', low = '']) => /\b(?:hyper|tachy|high)/.test(high) && /\b(?:hypo|brady|low)/.test(low));

/** A word that says where a finding is, or whose it is. `values` are the sides or relatives that it may stand for. */
export type Qualifier = { readonly kind: 'side' | 'relative'; readonly values: readonly string[] };

const qualifiers: readonly (readonly [Qualifier['kind'], string, RegExp])[] = [
  ['side', 'left', /^(?:left|lt|links|linke[mnrs]?|linksseitig\p{L}*)$/u],
  ['side', 'right', /^(?:right|rt|rechts|rechte[mnrs]?|rechtsseitig\p{L}*)$/u],
  ['side', 'left right', /^(?:bilat\p{L}*|bibasa?il?ar|bibasal|both|beide[mnrs]?|beidseit\p{L}*|bds)$/u],
  ['relative', 'mother', /^(?:mother|mom|mum|mommy|mama|maternal|mutter)$/u],
  ['relative', 'father', /^(?:father|dad|daddy|papa|paternal|vater)$/u],
  ['relative', 'mother father', /^(?:parents?|eltern)$/u],
  ['relative', 'sister', /^(?:sisters?|schwestern?)$/u],
  ['relative', 'brother', /^(?:brothers?|bruder|brüder)$/u],
  ['relative', 'sister brother', /^(?:siblings?|geschwister)$/u],
  ['relative', 'grandmother', /^(?:grandmothers?|grandma|grandmom|granny|nana|großmutter|oma)$/u],
  ['relative', 'grandfather', /^(?:grandfathers?|grandpa|grandd?ad|großvater|opa)$/u],
  ['relative', 'grandmother grandfather', /^(?:grandparents?|großeltern)$/u],
  ['relative', 'son', /^(?:sons?|sohn)$/u],
  ['relative', 'daughter', /^(?:daughters?|tochter)$/u],
  ['relative', 'spouse', /^(?:wife|husband|spouse|ehefrau|ehemann)$/u],
  ['relative', 'cousin', /^cousin[es]?$/u],
  ['relative', 'aunt', /^(?:aunts?|auntie|tante)$/u],
  ['relative', 'uncle', /^(?:uncles?|onkel)$/u],
];

export function qualifierOf(word: string): Qualifier | null {
  const found = qualifiers.find(([, , pattern]) => pattern.test(word));
  return found ? { kind: found[0], values: found[1].split(' ') } : null;
}
