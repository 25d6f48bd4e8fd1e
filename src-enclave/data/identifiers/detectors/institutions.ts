// Detects the full names of hospitals, practices, care homes and universities: a word for the kind of institution plus the words that
// identify it. The kind comes first in Spanish and French, last in English and anywhere in German. Generic names such as "Pain Clinic" and
// "Klinik für Urologie" are not reported.

import { isEponym, wordSet } from '../gazetteer/medical-words.ts';
import { isProvince } from '../gazetteer/regions.ts';
import { hospitalWords, matchesOf, streetWords, type Detector, type Subject, type Word } from '../subject.ts';
import { inList, isCompoundBit, isSpelledBit, isTermBit } from '../tagger/lexicon.ts';
import { monthNames, weekdayNames } from './months.ts';
import { isNamedThing } from './named-things.ts';
import { titles } from './people-words.ts';
import { nameWord, particles, shortened } from './proper-names.ts';
import { listsOf } from './tagged.ts';

type Span = readonly [start: number, end: number];

const towns = inList.town | inList.village;
const people = inList.given | inList.family;
const things = inList.ordinary | inList.noun | inList.drug | isTermBit;

const saints = wordSet('st saint sainte sankt san sant santa santo mt mount virgen señora notre-dame');
/** Ordinary words that often occur in the names of institutions. */
const landmarks = wordSet(`
street road avenue park valley hill hills lake lakes lakeside river riverside bay coast coastal harbor harbour grove ridge springs county
royal memorial mercy methodist presbyterian baptist lutheran adventist jewish sacred holy
`);
/** Words for a clinic's speciality that are also names of people or towns. */
const services = wordSet(
  'hand heart foot falls day walk well child baby long low fast bone back head ear eye skin sleep burn burns wound ward service unit easter christmas',
);
/** Matches the acronym of a university or a hospital ("UCSF", "MGH", "UPMC"), but not those of wards, tests or diagnoses. */
const initials =
  /^(?!UTI|URT?I|USS|UCI|UGI|UVB|UNK|OSH|TSH|PTH|LDH|FSH|ACTH|[BP]PH|SAH|ICH|SDH|LVH|PAH|PMH|NIH)(?:U[A-Z]{2,4}|[A-Z]{1,3}(?:[A-Z]H|MC|YU))$/u;

/** True if the word is a proper name that can distinguish one institution from another. */
function isProper(written: string): boolean {
  const key = written.toLowerCase().replace(/['’]s$|\.$/u, '');
  if (saints.has(key) || landmarks.has(key) || isProvince(key) || initials.test(written)) return true;
  if (services.has(key) || titles.has(key) || key.length < 3 || written === written.toUpperCase()) return false;
  const listed = listsOf({ key });
  if (isEponym(key) && (listed & inList.town) === 0) return false;
  return (listed & (towns | people)) !== 0 && ((listed & inList.ordinary) === 0 || key.includes('-'));
}

/** Like `isProper`, but also accepts a capitalised word that is in no list. */
const canBeProper = (written: string): boolean =>
  isProper(written) || (/^\p{Lu}\p{Ll}{3}/u.test(written) && listsOf({ key: written.toLowerCase() }) === 0);

const notStreet = `(?!(?:${[...streetWords].map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join('|')})(?!\\p{L}))`;
const adjective = String.raw`(?:universitari[oa]?|universitaire|hospitalier|g[eé]n[eé]ral|r[eé]gional|cl[ií]nico|médico|privée?|de (?:salud|santé|retraite))`;
/**
 * Matches the name after a Spanish or French word for an institution. It ends before a street ("La Paz Paseo de la Castellana"), unless the
 * street word follows a particle ("Virgen del Camino").
 */
const romanceName = new RegExp(
  String.raw`(?: ${adjective})*(?: (?:(?:${particles} ){1,2}|[dl]['’]|${notStreet})["'“«]?(?:(?<! el )\d{1,2} de \p{L}+|${shortened}|${nameWord})["”»]?){1,9}`,
  'uy',
);
/**
 * Words that denote a specific institution when any name follows. Those in `romanceOthers` have other meanings too, and so need a proper
 * name.
 */
const romanceSure = wordSet(
  'hospital hôpital chu chr chru ehpad policlínica polyclinique sanatorio universidad universitat université facultad faculté fundación fundació fondation instituto',
);
const romanceOthers = wordSet(
  'clínica clinique centro centre ch complejo complexo institut residencia ambulatorio escuela maternité',
);
const ofCare = /^ (?:Hospitalari|Asistencial|[Hh]ospitalier|de Salud (?:de )?(?!Mental)\p{Lu})/u;

function romance({ text, language }: Subject, key: string, [start, end]: Span): Span | null {
  const isSure = romanceSure.has(key);
  if (!isSure && !romanceOthers.has(key)) return null;
  romanceName.lastIndex = end;
  const name = romanceName.exec(text)?.[0];
  if (name === undefined || /^ de (?:Día$|[Jj]our$|M(?:me|lle|adame|onsieur)?(?!\p{L}))/u.test(name)) return null;
  // "à la Clinique du Parc" names an institution, but "Examen clinique de Leroy" does not.
  if (
    key === 'clinique' &&
    /(?<!\p{L})la $/iu.test(text.slice(Math.max(0, start - 4), start)) &&
    /^ d(?:u|es) /u.test(name)
  )
    return [start, end + name.length];
  if (/(?:examen|historia|tableau) $/iu.test(text.slice(Math.max(0, start - 9), start))) return null;
  // In English, "Hospital" also starts headings such as "Hospital Course".
  const isEnglish = key === 'hospital' && language !== 4 && !/^ (?:Universitari|Clínic|San|Virgen|de )/u.test(name);
  const isNamed =
    (isSure && !isEnglish) || ofCare.test(name) || (!isEnglish && name.split(/[ "“«'’]/u).some(canBeProper));
  return isNamed ? [start, end + name.length] : null;
}

const germanKind =
  /(?:klinik(?:ums?|en)?|krankenh(?:aus(?:es)?|äuser)|(?:ho)?spitals?|sanatorium|hospiz|zentrum|universität|(?:pflege|senioren|alten|alters|wohn)(?:heim|residenz|stift)|^(?:[lakbu]?kh|mvz))$/u;
const germanName = new RegExp(
  String.raw`(?: (?:(?:am|an der|im|zu[mr]|der|des|in) )?["„»]?(?:(?:${shortened}|Sankt|Bad|Barmherzigen?|Heiligen?)[ -])?${nameWord}["“«]?)`,
  'uy',
);
const germanFront = new RegExp(
  String.raw`(?<=((?<!\p{L})(?:(?:${shortened}|Sankt)[ -]?(?:\p{Lu}\p{L}+ )?|\p{Lu}\p{L}+(?:isch|lich|mein)e[mnrs]? ){1,2}))`,
  'uy',
);

function german({ text, words }: Subject, index: number, word: Word): Span | null {
  const kind = germanKind.exec(word.key);
  if (kind === null) return null;
  germanFront.lastIndex = word.start;
  let start = word.start - (germanFront.exec(text)?.[1]?.length ?? 0);
  const before = words[index - 1];
  // The identifying name can precede the word or be compounded with it: "Helios Klinikum", "Marienhospital", "Robert-Bosch-Krankenhaus".
  const isCalled = (written: string): boolean =>
    canBeProper(written) && (listsOf({ key: written.toLowerCase() }) & inList.noun) === 0;
  const hasBrand =
    before?.end === word.start - 1 && text[before.end] === ' ' && !titles.has(before.before) && isCalled(before.text);
  if (hasBrand) start = Math.min(start, before.start);
  const stem = word.text.slice(0, kind.index);
  let isNamed =
    hasBrand ||
    /(?:St\.|Sankt)/u.test(text.slice(start, word.end)) ||
    (stem.includes('-')
      ? stem.split('-').some(isProper)
      : /^(?:Marien|Josefs?|Johannes|Elisabeth(?:en)?|Diakonissen|Bürger)$/u.test(stem));
  let { end } = word;
  for (let count = 0; count < 3; count++) {
    germanName.lastIndex = end;
    const name = germanName.exec(text)?.[0] ?? '';
    const last = /[\p{L}-]+(?=\P{L}?$)/u.exec(name)?.[0] ?? '';
    const listed = listsOf({ key: last.toLowerCase() });
    const isPlain = name === ` ${last}`;
    const isPart =
      /["„»]|St\.|Sankt|Bad |Barmherzig|Heilig|^ (?:Nord|Süd|Ost|West|Mitte)$/u.test(name) ||
      (isPlain && (listed & inList.town) !== 0) ||
      ((listed & towns) !== 0 && (listed & things) === 0) ||
      // Typical endings of place names also count: "Klinikum Musterstadt", "Klinik am Stadtpark".
      /(?:stadt|dorf|hausen|burg|berg|heim|feld|bach|tal|wald|park|see|hof|brunn|kirchen|landes)$/u.test(last) ||
      (isPlain && count === 0 && isCalled(last));
    if (name === '' || !isPart) break;
    [end, isNamed] = [end + name.length, true];
  }
  return isNamed ? [start, end] : null;
}

/**
 * Matches English words such as "Hospital" and "Care Home", which denote a specific institution after any name. The other words in
 * `englishKinds` count only after a proper name.
 */
const englishSure =
  /(?:Hospital|Hosp|Infirmary|Hospice|Med(?:ical|\.)? (?:Cent(?:er|re)|Ctr)|Health System|(?:Nursing|Care) Home)$/u;
const englishKinds = wordSet(
  'hospital hosp infirmary hospice clinic center centre ctr institute university healthcare home system',
);
const noName = wordSet(`
the a an this that our your their his her in at on upon during after to from of and for per brief outside other local day teaching referring referral tertiary
acute psychiatric rehabilitation private public academic major district community setting previous prior past recent current
`);
const englishJoint = /^(?:['’]s)?(?: | (?:&|and|of) )$/u;
const continuesName = (text: string, word: Word, next: Word): boolean =>
  englishJoint.test(text.slice(word.end, next.start)) ||
  (text.slice(word.end, next.start) === '. ' && /^(?:st|mt|med|gen|univ)$/u.test(word.key));
const townBehind = new RegExp(String.raw`(?: (?:of|in|at))? (${nameWord}(?: ${nameWord})?)`, 'uy');

/**
 * Finds an English name such as "Elm Street Clinic", "Children's Hospital of Atlanta" or "our Denver clinic".
 * @param last The index of the word before the one for the kind of institution.
 */
function english({ text, words }: Subject, last: number, [kindStart, kindEnd]: Span): Span | null {
  if (/^ (?:[Dd]ay|[Cc]ourse|[Ss]tay|Medicine)/u.test(text.slice(kindEnd, kindEnd + 9))) return null;
  let first = last + 1;
  for (let start = kindStart; last - first < 4; start = words[--first]?.start ?? 0) {
    const word = words[first - 1];
    if (
      word === undefined ||
      titles.has(word.key) ||
      titles.has(word.before) ||
      !continuesName(text, word, { ...word, start })
    )
      break;
  }
  // Skips leading words that are not part of the name, such as the verb in "Attended Mercy Clinic".
  while (first <= last && (noName.has(words[first]?.key ?? '') || /\p{Ll}{3}ed$/u.test(words[first]?.text ?? '')))
    first++;
  const start = first > last ? kindStart : (words[first]?.start ?? 0);
  const names = words.slice(first, last + 1).map((word) => word.text);
  townBehind.lastIndex = kindEnd;
  const [behind = '', town = ''] = townBehind.exec(text) ?? [];
  const hasTown = (listsOf({ key: town.toLowerCase() }) & (inList.town | inList.ordinary)) === inList.town;
  const sure = englishSure.exec(text.slice(start, kindEnd));
  const isCapital = /\p{Lu}/u.test(text.charAt(kindStart));
  const isNamed =
    names.some(isProper) || (sure !== null && sure.index > 0) || (hasTown && isCapital && names.length > 0);
  return isNamed ? [start, kindEnd + (hasTown ? behind.length : 0)] : null;
}

const beforePlace = wordSet('at to from the our visited attended seen');
const caredFor =
  /(?<=(?<!\p{L})(?:at|@|(?:admitted|admission|transferred|transfer|presented|referred|taken|brought|discharged) (?:to|from)|visited|attended)(?: the| our)? )/uy;

/** Finds a place of care that is named without a word such as "hospital": "Seen at Johns Hopkins", "admitted to St. Luke's". */
function placeOfCare({ text, words }: Subject, first: number, word: Word): Span | null {
  if (!beforePlace.has(word.before)) return null;
  caredFor.lastIndex = word.start;
  if (!caredFor.test(text) || monthNames.has(word.key) || weekdayNames.has(word.key) || titles.has(word.key))
    return null;
  let last = word;
  const names = [word.text];
  for (const next of words.slice(first + 1, first + 5)) {
    if (!continuesName(text, last, next) || monthNames.has(next.key) || titles.has(next.key)) break;
    names.push((last = next).text);
  }
  const end = last.start + last.text.length;
  // A single possessive, as in "At Poppy's party", does not name an institution.
  if (end > last.end && !saints.has(word.key) && names.length === 1) return null;
  const isHealth =
    names.length > 1 &&
    /^(?:general|gen|health|med)$/u.test(last.key) &&
    !/^(?:mental|occupational|public|sexual|behaviou?ral|home|employee|student|women|family|internal)$/u.test(word.key);
  const isNamed = isHealth || (names.some(isProper) && !isNamedThing(text, word.start, last.end, listsOf(word)));
  return isNamed &&
    !/^ (?:\d{1,2}(?![\d/-])|point|level|stage|grade|disease|syndrome|locus)/u.test(text.slice(end, end + 8))
    ? [word.start, end]
    : null;
}

/**
 * Matches names in capitals, as in letterheads: "ST. SWITHIN'S HOSPITAL", "HOSPITAL PROVINCIAL DE TERUEL". It does not match "HOSPITAL
 * COURSE".
 */
const inCapitals =
  /(?<!\p{L})(?:(?:HÔPITAL|CLINIQUE|CLÍNICA|KLINIKUM|KRANKENHAUS|CENTRE HOSPITALIER|HOSPITAL(?= [\p{Lu} ]*(?:DE|DEL|SAN|SANTA|LA|UNIVERSITARIO) ))(?:[ -]\p{Lu}[\p{Lu}'’-]*){1,6}|(?:ST\. ?)?(?:\p{Lu}[\p{Lu}'’-]+ ){1,3}(?:HOSPITAL|INFIRMARY|HOSPICE))(?!\p{L})/gu;

/** True for a word that does not identify an institution. A match of only such words, like "BRIEF HOSPITAL", is ignored. */
const isOrdinary = (key: string): boolean =>
  key.length < 3 ||
  hospitalWords.has(key) ||
  /(?:isches|liches)$/u.test(key) ||
  ((listsOf({ key }) & (things | isSpelledBit | isCompoundBit)) !== 0 && (listsOf({ key }) & towns) === 0);

export const findInstitutions: Detector = (subject, add) => {
  const { text, words, keywords, language } = subject;
  const put = (span: Span | null, confidence = 0.91): void => {
    if (span !== null) add({ class: 'place', start: span[0], end: span[1], confidence, detector: 'hospital' });
  };
  for (const [index, word] of words.entries()) {
    if (word.isUpper && word.key.length > 5) continue;
    const span = [word.start, word.end] as const;
    if (language !== 2) put(romance(subject, word.key, span));
    if (language === 0 || language === 2 || word.key.includes('k')) put(german(subject, index, word));
    if (englishKinds.has(word.key) && !word.isUpper && language < 3) put(english(subject, index - 1, span));
    if (language < 2) put(placeOfCare(subject, index, word), 0.6);
  }
  let [next, hasCapitals] = [0, false];
  for (const { text: kind, start } of keywords) {
    const key = kind.toLowerCase();
    if (!hospitalWords.has(key)) continue;
    hasCapitals ||= kind.length > 4 && kind === kind.toUpperCase();
    if (kind !== key) continue;
    while ((words[next]?.start ?? Infinity) < start) next++;
    const span = [start, start + kind.length] as const;
    put(language < 2 && englishKinds.has(key) ? english(subject, next - 1, span) : romance(subject, key, span));
  }
  if (hasCapitals)
    for (const { 0: found, index: start } of matchesOf(inCapitals, text))
      if (
        !found
          .toLowerCase()
          .split(/[ .-]+/u)
          .every(isOrdinary)
      )
        put([start, start + found.length]);
};
