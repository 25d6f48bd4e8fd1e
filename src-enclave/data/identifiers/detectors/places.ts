// Detects postcodes, towns and counties by rules. Streets are handled in ./streets.ts, hospitals in ./institutions.ts, and other towns in
// running text by the tagger (./tagged.ts). Countries, states and large regions are not identifiers, but Spanish provinces are reported
// like towns.

import { isProvince, isRegion } from '../gazetteer/regions.ts';
import { inList, isEponymBit, isSpelledBit } from '../tagger/lexicon.ts';
import { matchAtNumbers, matchesOf, type Detector, type Subject, type Word } from '../subject.ts';
import { isDosageForm, isNamedThing } from './named-things.ts';
import { streetBeforePostcode } from './streets.ts';
import { isGrade, isTitle, isTown, listsOf } from './tagged.ts';

const state =
  'A[LKZR]|C[AOT]|D[EC]|FL|GA|HI|I[DLNA]|K[SY]|LA|M[EDAINSOT]|N[EVHJMYCD]|O[HKR]|PA|RI|S[CD]|T[NX]|UT|V[TA]|W[AVIY]|ON|QC|BC|AB|MB|SK|NS|NB';
const cap = String.raw`\p{Lu}[\p{L}'’-]+`;

/**
 * Matches a US ZIP code with its state and town. The lookbehind runs backwards from the number, so a number without a place before it is
 * rejected cheaply.
 */
const zipCode = new RegExp(
  String.raw`(?<=((?<![\p{L}\d])(?:(?:(?:${cap}|St\.) ?){1,3},? )?(?:${state}),? ))(?<!(?<!,) ?ID )\d{5}(?:-\d{4})?(?![\p{L}\d-])`,
  'yu',
);
const labelledPostcode =
  /(?<=(?:[Zz][Ii][Pp](?: [Cc]ode)?|[Pp]ostcode|[Pp]ostal code|PLZ|Postleitzahl|[Cc]ode postal|[Cc]ódigo postal|C\.?P\.?|邮编|邮政编码)[:：\s]{0,3})(?:\d{6}|\d{5}(?:-\d{4})?|\d{4})(?!\d)/uy;
const postcodeAndTown = new RegExp(
  String.raw`(?<![\p{L}\d./-]|\d,)(?:(?:D|F|A|B|E|L|CH)-)?\d{4,5} (?:(?:L[aeo]s?|El|A) )?(${cap}(?:[ -](?:am|an der|im|sur|sous|les|lès|la|le|en|de|del|de la|${cap}))*)(?:\/${cap}\.?| ?(?:o\. ?d\. ?T\.|a\. ?d\. ?\p{Lu}\p{L}*\.?|a\. ?M\.|i\. ?\p{Lu}\p{Ll}{0,4}\.|\(\p{Lu}\p{L}+\)))?`,
  'yu',
);
const britishPostcode = /(?<![\p{L}\d-])[A-Z]{1,2}\d[A-Z\d]? ?\d[ABD-HJLNP-UW-Z]{2}(?![\p{L}\d-])/uy;
/** Matches an Irish Eircode such as "F28 XK51". The second part must begin with a letter, because "T12 1234" could be anything. */
const irishPostcode =
  /(?<![\p{L}\d-])(?:[AC-FHKNPRTV-Y]\d{2}|D6W) [AC-FHKNPRTV-Y](?=[A-Z]*\d)[AC-FHKNPRTV-Y\d]{3}(?![\p{L}\d-])/uy;
const canadianPostcode = /(?<![\p{L}\d-])[ABCEGHJ-NPRSTVXY]\d[A-Z] \d[A-Z]\d(?![\p{L}\d-])/uy;
/** Matches an intraocular lens model that looks like a postcode: "SN60WF +21.5 D". */
const lens = /^(?:S[ANY]60(?:AT|WF)(?!\p{L})|[A-Z]+\d+[A-Z]+ [+-]?\d{1,2}[.,]\d{1,2} ?(?:D|dpt)(?!\p{L}))/u;
const numbered = [
  { name: 'zip code', digits: 5, confidence: 0.9, pattern: zipCode },
  { name: 'zip code by label', digits: 4, confidence: 0.9, pattern: labelledPostcode },
  { name: 'postcode', digits: 2, confidence: 0.85, pattern: britishPostcode },
  { name: 'postcode', digits: 3, confidence: 0.85, pattern: irishPostcode },
  { name: 'postcode', digits: 3, confidence: 0.85, pattern: canadianPostcode },
];

/** Matches a town and a state code: "Las Cruces, NM". Codes that are also degrees, such as MD, are excluded. */
const townAndState =
  /(?<!\p{L})(?:(?:\p{Lu}[\p{L}'’-]+|St\.) ?){1,3}, (?:A[LKZR]|C[AOT]|DE|FL|GA|I[DLNA]|K[SY]|LA|M[EINOT]|N[EVHJMYCD]|O[HKR]|RI|S[CD]|T[NX]|UT|V[TA]|W[AVIY]|ON|QC|BC|AB|MB|SK|NS|NB|QLD|NSW|VIC)(?![\p{L}\d-])/gu;

/** Matches an Irish or British county in an address: "Castlebar, Co. Mayo". */
const county =
  /(?<!\p{L})(?:Co\.?|County) (?:Antrim|Armagh|Carlow|Cavan|Clare|Cork|Derry|Donegal|Down|Dublin|Durham|Fermanagh|Galway|Kerry|Kildare|Kilkenny|Laois|Leitrim|Limerick|Londonderry|Longford|Louth|Mayo|Meath|Monaghan|Offaly|Roscommon|Sligo|Tipperary|Tyrone|Waterford|Westmeath|Wexford|Wicklow)(?! (?:Hospital|Council|Clinic))(?!\p{L})/gu;

export const findPlaces: Detector = (subject, add) => {
  const { text, language } = subject;
  const put = (start: number, end: number, confidence: number, detector: string): void =>
    add({ class: 'place', start, end, confidence, detector });
  for (const { digits, pattern, confidence, name } of numbered)
    matchAtNumbers(subject, digits, pattern, ({ 0: found, 1: before = '' }, start) => {
      if (!lens.test(text.slice(start, start + 16))) put(start - before.length, start + found.length, confidence, name);
    });
  matchAtNumbers(subject, 4, postcodeAndTown, ({ 0: found, 1: town = '' }, start) => {
    // A number and a capitalised word can be a count ("15000 Leukozyten"). After a comma or at the start of a line, they are more likely an
    // address.
    const isAddress = /(?:^|[\n,;:–·|(] ?)$/u.test(text.slice(Math.max(0, start - 2), start));
    if (!/^[A-Z]{1,2}-/u.test(found) && !isTownOf(town, isAddress)) return;
    // A year in running text is not a postcode: "En febrero de 2003 Hay".
    if (
      !isAddress &&
      /^(?:19|20)\d\d /u.test(found) &&
      /(?<!\p{L})\p{Ll}{2,4} $/u.test(text.slice(Math.max(0, start - 6), start))
    )
      return;
    put(start, start + found.length, 0.91, 'postcode and town');
    const street = streetBeforePostcode(text, start);
    if (street !== null) put(street.start, street.end, 0.89, 'house before a town');
  });
  findTownPhrases(subject, add);
  for (const { key, start, end } of subject.words)
    if (language === 4 && isProvince(key)) put(start, end, 0.5, 'town');
    else if (
      isOnlyTown(key, language) &&
      toTown.test(text.slice(Math.max(0, start - 20), start)) &&
      !isRegion(key) &&
      !isNamedThing(text, start, end, listsOf({ key }))
    )
      put(start, end, 0.7, 'town');
  if (text.includes('Co'))
    for (const { 0: found, index: start } of matchesOf(county, text)) put(start, start + found.length, 0.91, 'county');
  if (subject.language < 2 && /, [A-Z]{2}/.test(text))
    for (const { 0: found, index: start } of matchesOf(townAndState, text))
      put(start, start + found.length, 0.7, 'town and state');
};

const isOrdinary = (key: string): boolean =>
  (listsOf({ key }) & (inList.ordinary | inList.noun | isSpelledBit)) !== 0 &&
  (listsOf({ key }) & (inList.town | inList.village)) === 0;

/** Towns that the word lists omit because they are also ordinary words or clinical scales. */
const towns = new Set(['bath', 'bristol', 'galway', 'hull', 'lima', 'nice', 'tours', 'vitoria']);
/** True for a town or village that is not also an ordinary word. It may still be the name of a person or a disease. */
const isOnlyTown = (key: string, language: number): boolean =>
  towns.has(key) ||
  isProvince(key) ||
  // Outside German, the capital shows that the town is meant rather than a dictionary word: "vive en Granada".
  (language !== 2 &&
    (listsOf({ key }) & (inList.town | inList.ordinary | inList.noun | isEponymBit)) === inList.town) ||
  ((listsOf({ key }) & (inList.town | inList.village)) !== 0 &&
    (listsOf({ key }) & (inList.ordinary | inList.noun | isSpelledBit)) === 0);

const joining = /^(?: |-| (?:de|del|de la|de los|de las|la|le|les|sur|sous|en|am|an der|im|upon|on|of|el) )$/u;
/** Prepositions of place. After one, even a small village is accepted: "aus Furth im Wald". */
const where = new Set('in at from near to aus nach bei à de vers en a desde'.split(' '));
/** Matches phrases that strongly suggest that a town follows: "transfert vers Lyon", "viene de Tolosa", "Jugendamt Pirna". */
const toTown =
  /(?<!\p{L})(?:from|near|nach|aus|[Uu]mzug von|vers|desde|hacia|(?:vient|venue?|originaire|arrive|habite) (?:de|à|aux?)|(?:viene|venid[oa]|natural|vecin[oa]|llega|procedente|originari[oa]) de|(?:[Vv]ive|[Rr]eside(?:nte)?|[Nn]acid[oa]) en|(?:[Ll]iv|[Rr]esid)(?:es|ing) in|[Rr]esident of|(?:[Ll]ebt|[Ww]ohn(?:haf)?t) in|born in|[Jj]ugendamt|[Gg]esundheitsamt|\p{L}*[Gg]ericht|[Pp]olizei|[Rr]athaus|[Gg]emeinde|[Mm]airie de|[Aa]yuntamiento de|[Jj]uzgados? de|[Tt]ribunal de|[Ww]erk|[Uu]sine de|[Pp]lanta de|[Cc]ouncil of|(?:[Cc]linic|[Ss]ervice|[Tt]eam|[Uu]nit|[Hh]ospital|[Cc]ent(?:re|er)|[Ss]urgery|[Pp]ractice|[Ll]ab(?:oratory)?) in|(?:[Kk]linik|[Pp]raxis|[Zz]entrum|[Aa]mbulanz|[Hh]eim|[Ll]abor) in|(?:[Cc]abinet|[Cc]linique|[Ss]ervice|[Cc]entre|[Hh]ôpital|[Mm]aternité|[Ll]aboratoire) à|(?:[Cc]onsulta|[Cc]línica|[Hh]ospital|[Cc]entro|[Ss]ervicio|[Rr]esidencia|[Ll]aboratorio) en)\s$/u;
const [maxPhraseWords, maxJointLength] = [4, 10];
const isShort = ({ key, isUpper }: Word): boolean => isUpper || (key.length < 3 && !/^(?:el|la|le)$/.test(key));

/**
 * True for a given name and a surname of which neither is an ordinary word. The town lookup has false positives about once in a thousand,
 * and could mistake such a pair for a town.
 */
function isPerson(first: Word | undefined, last: Word | undefined): boolean {
  if (first === undefined || last === undefined) return false;
  const [given, family] = [listsOf(first), listsOf(last)];
  const isWord = ((given | family) & (inList.ordinary | inList.noun | isSpelledBit)) !== 0;
  return !isWord && (given & inList.given) !== 0 && (family & inList.family) !== 0;
}

/** Detects town names of several words, each of which is often an ordinary word: "Bahía Blanca", "Los Llanos de Aridane". */
function findTownPhrases({ text, words }: Subject, add: Parameters<Detector>[1]): void {
  for (let first = 0; first < words.length; first++) {
    const start = words[first]?.start ?? 0;
    let found = 0;
    for (let last = first + 1; last < first + maxPhraseWords; last++) {
      const [before, word] = [words[last - 1], words[last]];
      if (before === undefined || word === undefined || isShort(before) || isShort(word)) break;
      if (word.start - before.end > maxJointLength || !joining.test(text.slice(before.end, word.start))) break;
      const key = text.slice(start, word.end).toLowerCase();
      if (isTown(key, where.has(words[first]?.before ?? ''))) found = last;
    }
    const end = words[found]?.end ?? start;
    if (found === 0 || isGrade(text, end) || isTitle(words[first]?.text ?? '')) continue;
    if (isDosageForm(words[found]?.key ?? '')) continue;
    if (isPerson(words[first], words[found]) || isNamedThing(text, start, end, 0)) continue;
    add({ class: 'place', start, end, confidence: 0.905, detector: 'town of several words' });
    first = found;
  }
}

function isTownOf(name: string, isAddress: boolean): boolean {
  const key = name.toLowerCase();
  const [first = ''] = key.split(/[ -]/u);
  const isListed = ((listsOf({ key }) | listsOf({ key: first })) & (inList.town | inList.village)) !== 0;
  return isListed || isProvince(key) || (isAddress && !isOrdinary(first));
}
