// Detects street addresses by their format: "12 Sycamore Close", "Lindenstr. 14a", "27 bis, rue des Lilas", "C/ San Juan 15, 3º B".

import { isEponymName } from '../gazetteer/named-terms.ts';
import { inList, isTermBit } from '../tagger/lexicon.ts';
import { withNumbers, matchAtNumbers, matchesOf, streetWords, type Detector, type Subject } from '../subject.ts';
import { monthNames } from './months.ts';
import { nameWord, shortened } from './proper-names.ts';
import { listsOf } from './tagged.ts';

const cap = String.raw`\p{Lu}[\p{L}'’-]+`;

const englishTypes =
  'Bungalows|Villas|Mansions|Buildings|Barns|Quay|Dock|Wharf|Street|St|Avenue|Ave|Road|Rd|Lane|Ln|Drive|Dr|Boulevard|Blvd|Court|Ct|Way|Place|Pl|Terrace|Close|Crescent|Square|Sq|Highway|Hwy|Parkway|Pkwy|Circle|Trail|Gardens|Grove|Mews|Walk|Row|Hill|Bank|Rise|View|Green|Mount|Gate|Yard|Wharf|Croft|Fold|Wynd|Brae|Parade|Esplanade|Promenade|Cottages|House';
const englishStreet = new RegExp(
  String.raw`(?<![\p{L}\d.,/-])\d{1,5}[A-Za-z]? (?:[NSEW]\.? )?(?:${cap} |\d{1,3}(?:st|nd|rd|th) ){1,4}(?:${englishTypes}|${englishTypes.toUpperCase()})(?![\p{L}])\.?(?:,? (?:Apt|Apartment|Unit|Suite|Flat|#)\.? ?\w{1,5})?`,
  'yu',
);
/** Matches a flat number before an English street: "Flat 4, 88 Harehills Lane". */
const flat = /(?:Flat|Apt|Apartment|Unit|Room|Suite)\.? ?[\w/]{1,5},? $/u;

const germanTypes =
  'straße|strasse|str\\.|weg|platz|allee|gasse|damm|ufer|graben|ring|markt|steig|stieg|pfad|wall|chaussee|hof|kamp|promenade';
const germanStreet = new RegExp(
  String.raw`(?<=((?<![\p{L}\d])(?:(?:Am|An der|An den|Im|In der|In den|Auf der|Auf dem|Auf den|Zum|Zur|Beim|Hinter dem|Hinter der|Hinterm|Unterm|Vorm|Überm|Unter den|Vor dem|Neben dem) ${cap}|${cap}er (?:Land|Heer|Haupt)str(?:aße|asse|\.)|(?:(?:Alte|Neue|Obere|Untere|Große|Kleine|Hintere|Äußere|Innere)r? )?\p{Lu}[\p{L}-]*(?:${germanTypes})|${cap}(?:er|sche|-)[ -]?(?:Straße|Strasse|Str\.|Weg|Platz|Allee|Ring|Damm|Ufer|Markt)) ?))(?<!Im Jahre? )\d{1,4}(?: ?[a-h])?(?:[/–-]\d{1,3}){0,3}(?![\p{L}\d%]|\.\d)`,
  'yu',
);

const small =
  "de la |de l['’]|de los |de las |de |du |des |del |do |da |dos |das |d['’]|l['’]|la |le |les |los |las |el ";
const streetWord = String.raw`(?:${shortened}|(?=\p{Lu}\p{L}|\p{Lu}['’])${nameWord})`;
const notLiving = '(?!(?:Wohnhaft|Wohnt|Lebt|Anschrift|Adresse|Address|Lives|Habite|Vive|Reside|Domicilio) )';
const streetName = String.raw`(?<![\p{L}\d])${notLiving}${cap}(?: (?:${small}|[iy] )?${cap}){0,3}`;
const house = String.raw`(?:(?:[Nn](?:\.? ?[º°]|o|úm(?:ero)?)\.? ?)?\d{1,4}(?!\d|[./]\d)(?: ?(?:bis|ter)|[A-Za-z](?!\p{L})| [A-Z](?![\p{L}-]))?|[Ss]\/[Nn])`;
/**
 * Matches a French or Spanish street, which begins with the street type. The pattern is sticky and is applied where such a word was found.
 */
const kindFirst = new RegExp(
  String.raw`(?:[Cc]\/\.?|[Ll]ieu-dit|\p{L}+\.?) ?(?:${small})?(?:[AO] (?=\p{Lu}))?${streetWord}(?:(?:[ -]|(?<=\.))(?:${small}|(?:y|et|i|à|au|aux|en|sur|sous) )?${streetWord}){0,5}(?:,? ?${house})?`,
  'yu',
);
/**
 * The words of a street name in lower case, which counts only with a house number: "calle almendros 14", "12 rue des lilas". The excluded
 * words rule out "en la calle hace 3 días".
 */
const smallWords = String.raw`(?: (?!(?:hace|desde|durante|con|por|a|en|y|unos|unas|tras|que|depuis|pendant|avec|et|à|vers|il)(?!\p{L}))[\p{L}'’-]+\.?){1,5}`;
const inLowerCase = new RegExp(
  String.raw`(?:[Cc]alle|[Aa]venida|[Aa]vda?\.?|Av\.|[Pp]laza|[Pp]aseo|[Cc]\/)${smallWords}?,? ${house}(?= ?[,.;)\n]| [\d\p{Lu}]|$)|(?<=\d,? )(?:rue|avenue|boulevard|impasse|allée|chemin)${smallWords}?(?=[,.;)\n]| \d{5}| à |$)`,
  'yu',
);
/** Matches a Spanish address without a house number: "Hermanos Falcó, s/n". */
const withoutNumber = new RegExp(String.raw`(?<=(${streetName},? ))s\/n(?!\p{L})`, 'gu');
const beforePostcode = new RegExp(
  String.raw`(?<=(${streetName},? (?:${house})(?:[ ,/-]{1,3}\d{1,3}\.? ?[ºª°o]? ?\p{Lu}?){0,2})([ ,.·|–-]{1,3}|,? ?\n))`,
  'yu',
);

/**
 * Finds the street before a postcode and town. Any name with a house number counts there: "Irunlarrea, 3 31008 Pamplona". Null if there is
 * none.
 */
export function streetBeforePostcode(
  text: string,
  postcode: number,
): { readonly start: number; readonly end: number } | null {
  beforePostcode.lastIndex = postcode;
  const [, street, gap = ''] = beforePostcode.exec(text) ?? [];
  return street === undefined ? null : { start: postcode - gap.length - street.length, end: postcode - gap.length };
}
/** Matches a numbered street as used in Colombia: "carrera 76 # 33-12". */
const numberedStreet =
  /(?:carrera|calle|cra|cll|kr|avenida|transversal|diagonal)\.? \d{1,3}[a-z]? ?(?:#|n[º°.o]{1,2}|n[úu]mero) ?\d{1,3}[a-z]?(?: ?- ?\d{1,3})?/iuy;
const houseNumber = /(?<![\p{L}\d])\d{1,4}(?: ?bis| ?ter)?,? $/u;

/** Matches the town after a street: "Toowoomba QLD 4350", "29900 Concarneau", "Ilkley". */
const townBehind = new RegExp(
  String.raw`,\s?(?:\d{4,5} )?(${cap}(?:[ -](?:(?:${small}|am |an der |im |sur |en |on |upon )?)${cap}){0,3})(?![\p{L}\d])(?: [A-Z]{2,3}(?![\p{L}\d]))?(?:,? \d{4,5}(?!\d|[./]\d))?|,\s?\d{5}(?!\d|[./]\d)`,
  'yu',
);
/** Matches a flat in a named building: "Flat 2b, Canada House". */
const flatInHouse = new RegExp(
  String.raw`(?<=((?<!\p{L})(?:Flat|Apt|Apartment|Unit)\.? ))\d{1,4}[A-Za-z]?, ${cap}(?: ${cap}){0,3}`,
  'yu',
);

/** Matches a street without a street type, recognised by the floor that follows: "Elflein 1181, piso 2". */
const beforeFloor = new RegExp(
  String.raw`(?<=((?<![\p{L}\d])${cap}(?: ${cap}){0,2} ))\d{1,5}, ?(?:piso|depto\.?|dpto\.?|planta|PB)(?: \d{1,2}\p{L}?)?`,
  'yu',
);

/** Matches a house number and a street without a street type, recognised by the town that follows: "8 Cornmarket, Louth". */
const beforeTown = new RegExp(
  String.raw`(?<=(?:^|[,:;·|\n]|(?<!\p{L})(?:at|of))\s?)\d{1,4}[A-Za-z]? ${cap}(?: (?:(?:y|yr|na|an|the|of|on) )?${cap}){0,3}(?=, \p{Lu})`,
  'yu',
);

/**
 * Matches a street without a street type and then its house number, recognised by the town that follows: "Neuer Wall 3, 21682 Stade", "Gran
 * Vía 58, Bilbao".
 */
const houseBeforeTown = new RegExp(
  String.raw`(?=\d{1,4} ?[a-h]?(?:[/–-]\d{1,3}){0,3}, ?(?:\d{4,5} )?\p{Lu})(?<=((?:(?<=(?:^|[,:;·|(\n]|(?<!\p{L})(?:de|en|in|at|à))\s?)|(?<=\s\s))${notLiving}${cap}(?:[ -](?:${small})?${cap}){0,3},? ))\d{1,4} ?[a-h]?(?:[/–-]\d{1,3}){0,3}`,
  'yu',
);
/** Matches things other than streets that are followed by a number, such as scores, wards and beds. */
const numberedThing =
  /^(?:score|échelle|escala|índice|indice|test|skala|index) |(?:^|[ -])(?:station|ward|bett|bed|zimmer|room|raum|tag|day|jour|día|grad|grade|typ|type|stadium|stage|stade|fall|case|seite|page|nr|haus|klasse|class|phase|saal|salle|sala|cama|lit|chambre|habitación|box|pavillon|unit|unité|unidad|level|ebene|bay|block)$/u;

/** Matches a street without a house number after a preposition or an article: "She was struck on Station Road", "in der Bahnhofstraße". */
const onStreet = new RegExp(
  String.raw`(?<=(?<!\p{L})(?:on|in|at|along|off|of) )${cap}(?: ${cap})? (?:Lane|Road|Street|Avenue|Close|Terrace|Crescent|Drive|Gardens)(?!\p{L})|(?<=(?:der|die) )\p{Lu}[\p{L}-]{3,}(?:straße|strasse|gasse|allee)(?!\p{L})`,
  'gu',
);

/** Matches a street without a house number between commas: "The Old Bakehouse, Mill Lane, Ludlow". */
const unnumbered = new RegExp(
  String.raw`(?<=^|[,|(:\n]\s?|\. )(?:${cap}(?: ${cap}){0,2}, )?${cap}(?: ${cap})? (?:Lane|Road|Street|Avenue|Close|Terrace|Crescent|Drive|Gardens)(?=,|\n|$)`,
  'gmu',
);

/** Labels such as "Address:". What follows is an address in any format, up to the end of the line or sentence or the next label. */
const addressWords = new Set('address adresse anschrift domicilio dirección'.split(' '));
const labelledAddress =
  /^(?:\s?:\s{0,3}|\s(?=\d))(?=[^\n]{0,60}\d)[\p{Lu}\d][^\n;|]{4,100}?(?=\s\s|\n|[;|]|(?<!(?<!\p{L})(?:St[aeo]?|Av(?:da)?|Ctra|Dra?|Gral|Col|bât|esc|No|Nr|[Ss]tr|\p{Lu}))\.\s|\.?$|[,.]?\s(?:[Tt][eé]l|[Pp]hone|[Tt]fno|[Mm]obile|[Ff]ax|[Ee]-?[Mm]ail|DOB|[Gg]eb|NHS))/u;
const maxAddressLength = 110;

export const findStreets: Detector = (subject, add) => {
  const { text } = subject;
  for (const { key, end } of subject.words) {
    if (!addressWords.has(key)) continue;
    const found = labelledAddress.exec(text.slice(end, end + maxAddressLength))?.[0];
    if (found === undefined) continue;
    const start = end + found.search(/[\p{L}\d]/u);
    add({ class: 'place', start, end: end + found.length, confidence: 0.6, detector: 'address by label' });
  }
  const put = (start: number, end: number, detector: string): void =>
    add({ class: 'place', start, end: end + townLength(text, end), confidence: 0.92, detector });
  const houses = withNumbers(subject, ({ run }) => run > 0 && run < 6);
  matchAtNumbers(houses, 1, englishStreet, ({ 0: found }, start) => {
    const before = flat.exec(text.slice(Math.max(0, start - 16), start))?.[0] ?? '';
    put(start - before.length, start + found.length, 'street');
  });
  matchAtNumbers(houses, 1, beforeTown, ({ 0: found }, start) => {
    const end = start + found.length;
    if (townLength(text, end, true) > 0) put(start, end, 'house before a town');
  });
  matchAtNumbers(houses, 1, houseBeforeTown, ({ 0: found, 1: before = '' }, start) => {
    const end = start + found.length;
    const hasPostcode = /^, ?\d{4,5} /u.test(text.slice(end, end + 8));
    if (isStreetName(before.replace(/,? $/u, ''), hasPostcode) && townLength(text, end, true) > 0)
      put(start - before.length, end, 'house before a town');
  });
  matchAtNumbers(houses, 1, flatInHouse, ({ 0: found, 1: before = '' }, start) =>
    put(start - before.length, start + found.length, 'flat'),
  );
  matchAtNumbers(houses, 1, beforeFloor, ({ 0: found, 1: before = '' }, start) =>
    put(start - before.length, start + found.length, 'calle'),
  );
  matchAtNumbers(houses, 1, germanStreet, ({ 0: found, 1: before = '' }, start) => {
    // "Im März 21" is a date, not a street.
    if (!monthNames.has(before.slice(3).trim().toLowerCase()))
      put(start - before.length, start + found.length, 'Straße');
  });
  if (/(?:Lane|Road|Street|Avenue|Close|Terrace|Crescent|Drive|Gardens|stra(?:ß|ss)e|gasse|allee)/.test(text))
    for (const pattern of [unnumbered, onStreet])
      for (const { 0: found, index: start } of matchesOf(pattern, text)) put(start, start + found.length, 'street');
  for (const { text: word, start } of subject.keywords) {
    // These are not streets: "AV OD 10/10" is a visual acuity, "Passage IDE 8h" is a nurse's visit, and "en place. Hallucinations" spans
    // two sentences.
    if (
      !streetWords.has(word.toLowerCase()) ||
      /(?<!\p{L})(?:en place|[Aa]u cours|[Ee]n cours) $/u.test(text.slice(Math.max(0, start - 4), start + 6)) ||
      /^(?:AV (?:del? )?O[DGIS]|Passages? (?:IDE|AS|HAD)|(?!Avenida|Calle|Paseo)\p{L}{5,}\. )/u.test(
        text.slice(start, start + 16),
      )
    )
      continue;
    const street = streetAt(text, start);
    if (street === undefined) continue;
    const number = houseNumber.exec(text.slice(Math.max(0, start - 12), start))?.[0] ?? '';
    // Without a number or an article, "place" and "route" are ordinary English words.
    if (
      number !== '' ||
      (/^(?:rue|calle|avda|avenida|ctra|carretera|travesía|paraje|urb|passeig|plaça|muelle|barrio|urbanización|résidence|lieu|hameau|lotissement|jirón|rúa|carrer|colonia)\.?[ -]| (?:de|du|des|del|d['’])/iu.test(
        street,
      ) &&
        !/^(?:cité|clos|cour|quartier) /iu.test(street)) ||
      /\d|s\/n/iu.test(street)
    )
      put(start - number.length, start + street.length, 'rue');
  }
  addCalle(subject, put);
};

function streetAt(text: string, start: number): string | undefined {
  const [numbered, named = '', plain = ''] = [numberedStreet, kindFirst, inLowerCase].map((pattern) => {
    pattern.lastIndex = start;
    return pattern.exec(text)?.[0];
  });
  return numbered ?? ((plain.length > named.length ? plain : named) || undefined);
}

/**
 * Matches a value after a supposed town. With `gradeAtEnd`, it rules out lists of scores: "BMI 38, Epworth 17", "CDD 1b, Hansen-Stock IIa".
 */
const valueBehind = /^ \d{1,3}(?!\d)/u;
const gradeAtEnd = / [IVX]+[a-c]?$/u;

/**
 * True if the name can be a street. A single word must not be an ordinary word, a drug or a medical term ("Kalium 4, Natrium 138"), unless
 * a postcode follows ("Dorf 23, 6870 Bezau").
 */
function isStreetName(name: string, hasPostcode: boolean): boolean {
  const key = name.toLowerCase();
  if (numberedThing.test(key) || (!hasPostcode && isEponymName(key))) return false;
  return (
    hasPostcode ||
    key.includes(' ') ||
    (listsOf({ key }) & (inList.ordinary | inList.noun | inList.drug | isTermBit)) === 0
  );
}

/**
 * Returns the length of the town that follows a street, or 0 if there is none. The town must be listed, have a postcode, or at least not be
 * an ordinary word, a drug or a given name. With `isSure` it must be listed and be neither an ordinary word nor a score.
 */
function townLength(text: string, from: number, isSure = false): number {
  townBehind.lastIndex = from;
  const [found, town] = townBehind.exec(text) ?? [];
  if (found === undefined) return 0;
  if (town === undefined) return found.length;
  const [first = ''] = town.toLowerCase().split(/[ -]/u);
  const listed = listsOf({ key: town.toLowerCase() }) | listsOf({ key: first });
  const isTown = (listed & (inList.town | inList.village)) !== 0;
  const others = isSure ? inList.ordinary | inList.noun : inList.given | inList.ordinary | inList.noun | inList.drug;
  const isOther = (listed & others) !== 0;
  if (isSure) {
    const end = from + found.length;
    const isScore = gradeAtEnd.test(found) || valueBehind.test(text.slice(end, end + 5));
    return isTown && !isOther && !isScore ? found.length : 0;
  }
  return isTown || !isOther || /\d{4}/.test(found) ? found.length : 0;
}

const calle = /(?<![\p{L}\d/])[Cc]\/(?=\.? ?\p{L}{2}|\.? ?\p{Lu})/gu;

function addCalle({ text, language }: Subject, put: (start: number, end: number, detector: string) => void): void {
  if (language !== 4 && language !== 0) return;
  if (text.includes('s/n'))
    for (const { 1: name = '', index } of matchesOf(withoutNumber, text)) put(index - name.length, index + 3, 'calle');
  if (!text.includes('C/') && !text.includes('c/')) return;
  for (const { index: start } of matchesOf(calle, text)) {
    const street = streetAt(text, start);
    if (street !== undefined) put(start, start + street.length, 'rue');
  }
}
