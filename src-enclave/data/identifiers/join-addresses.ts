// Extends findings of places to the whole address: the article before a town ("Las Palmas"), the flat before a house number ("2/3, 118 Crow
// Road"), details after a street ("bloque 7, 2º C", "km 4", "London N22"), and the postcode, town and province.

import { nameWord, particles } from './detectors/proper-names.ts';
import { listsOf } from './detectors/tagged.ts';
import { isCountry, isProvince, isRegion } from './gazetteer/regions.ts';
import type { Finding } from './identifier-class.ts';
import { inList } from './tagger/lexicon.ts';

const article = /(?<!\p{L})(?:(?:L[eao]s?|El|(?<=[\d,.] )A) |(?<![\d.,])\d{5}(?:[,.]? |-| - )(?:L[eao]s? |El |A )?)$/u;
/** Matches places whose preceding article belongs to the sentence rather than the name: "La clínica", "Le CHU". */
const afterSentenceArticle =
  /^(?:(?:CH[UR]?|Hospital|Hôpital|Clini\p{L}+|Clíni\p{L}+|Centre|Centro|Résidence|Residencia)(?!\p{L})|\p{Ll})/u;
/** Matches a flat or a post box before a house number or a postcode: "2/3, 118 Crow Road", "BP 40, 97351 Matoury". */
const flatBefore = /(?<=(?:^|[\n,.:;(]|\s\s)\s{0,3})(?:\d{1,3}(?:\/\d{1,3}){1,2}|(?:BP|CS) \d{1,5}), $/u;
/** Matches a house number before a street name and its town: "31a Upper Tollington Park, London". */
const houseBefore =
  /(?<=(?:^|[\n,:;(]|\s\s|c\/o|at)\s{0,3})\d{1,4}[a-z]? (?:(?:Upper|Lower|Great|Little|Old|New|North|South|East|West) )?$/u;

const doorWords =
  'bloque|bloc|block|blk|portal|escalera|edificio|torre|consultorio|consulta|despacho|oficina|interior|manzana|lote|casa|piso|planta|puerta|bâtiment|bât|appartement|appt?|étage|escalier|porte|Stiege|Top|Tür|Whg|Wohnung|Haus|Aufgang|Eingang|Apt|Apartment|Flat|Unit|Suite|km|kilómetro|PK|apt|apto|depto|parcela|nave|ático|chalet|esc|edf|local|Edificio|Planta|Piso|Puerta|Portal|Bloque|Ático|Km';
const door = String.raw`(?:${doorWords})\.? ?(?:n\.?[º°] ?)?(?:\d{1,4}(?:[.,]\d{1,3})?(?:[.-]?[A-Z](?!\p{L})|[ºª])?|[A-Z](?!\p{L}))(?![\p{L}\d%])`;
const floor = String.raw`\d{1,2}\.? ?(?:[ºª°]|er|e|ème|st|nd|rd|th|\.)(?: (?:[A-Z](?!\p{L})|(?:izq|dcha|izda|dch)(?!\p{L})\.?|piso|planta|étage|floor|Stock|OG|links|rechts))+`;
const doorBehind = new RegExp(`^(?:,? (?:${door}|${floor}|s/n(?!\\p{L})))+`, 'u');
/**
 * Matches Spanish words that locate a flat, such as "dcha" (right) or "bajo" (ground floor). With `figures`, it extends a street address
 * over details such as "5-7, 2º dcha" and "87. 9F".
 */
const side = String.raw`(?:[Ii]zq(?:da|uierda)?|[Ii]z(?:da)?|[Dd]cha?|[Dd]erecha|[Dd]er|[Bb]ajo|[Pp]iso|sn|[Ss]\/[Nn](?:\.?º)?)(?![\p{L}\d])`;
const figures = String.raw`(?:(?:[Nn](?:\.? ?[º°]|o)\.?|P) ?)?\d{1,4}(?!\d|[./:]\d{1,2}[./]|:\d)(?:\.? ?[ºª°]|\.?o(?!\p{Ll}{2}))?\p{L}?(?![\p{L}\d%])`;
const doorOfStreet = new RegExp(
  String.raw`^(?:[ ,.-]{0,3}(?:${door}|${floor}|${side}|[ºª]\p{Lu}?|[Cc]ol\. (?:$|${nameWord}(?: ${nameWord})*)|(?:${figures}|(?<=(?:[\dºª°]|\d\.?o)[ ,.-]{1,3})[A-Z](?![\p{L}\d]|-\d{4}))(?! ?(?!${side}|de \p{Lu})\p{Ll}{2}(?![\p{L}.-]*[:@]))))+`,
  'u',
);
const postcodeBehind =
  /^[ ,.-]{1,3}(?:\(\p{L}+\) )?(?:C\.?P\.?:? ?|[A-Z][ -])?\d{5}(?![\p{L}\d]|[.,/-]\d| ?\p{Ll}{1,9}(?:[ /]|$))/u;
const townBehind = new RegExp(
  String.raw`^(?:[ ,.-]{1,3}|\.? ?\()((?:A )?${nameWord}(?: (?:${particles} )*${nameWord}){0,3})(?: D\.? ?F\.?)?`,
  'u',
);

/** Matches a city district: "London N22", "Dublin 8", "Paris 15e", "Wien 9". */
const district =
  / (?:(?<=London )(?:[NEW]|NW|S[EW]|[EW]C)\d{1,2}[A-Z]?|(?<=(?:Dublin|Wien) )\d{1,2}W?|(?<=(?:Paris|Lyon|Marseille) )\d{1,2} ?(?:er?|ème))(?=\s*(?:[,.;)\n]|$))/uy;
/** Matches an address line between the street and the end of the address, such as the town in "Main Street / Skibbereen / Co. Cork". */
const between = /^(?:,? ?\n|, )\p{Lu}[\p{L}'’-]+(?:[ -]\p{L}[\p{L}'’-]+){0,2}(?:,? ?\n|, ?| )$/u;
const streets = new Set(['address by label', 'street', 'Straße', 'rue', 'calle', 'flat', 'house before a town']);
const addressEnds = new Set(['county', 'postcode', 'zip code', 'postcode and town']);
const [maxLengthBefore, maxLengthAfter] = [16, 90];

/** Extends and merges the findings of places. Both the input and the result are in order and do not overlap. */
export function joinAddresses(text: string, findings: readonly Finding[]): readonly Finding[] {
  const joined: Finding[] = [];
  for (const [index, finding] of findings.entries()) {
    if (finding.class !== 'place') {
      joined.push(finding);
      continue;
    }
    const next = findings[index + 1];
    const from = Math.max(joined.at(-1)?.end ?? 0, finding.start - maxLengthBefore);
    const to = Math.min(next?.start ?? text.length, finding.end + maxLengthAfter);
    const isBeforeEnd = streets.has(finding.detector) && next?.start === to && addressEnds.has(next.detector);
    const start = finding.start - lengthBefore(text.slice(from, finding.start), text.slice(finding.start, finding.end));
    const end =
      isBeforeEnd && between.test(text.slice(finding.end, to)) ? to : finding.end + lengthBehind(text, finding, to);
    const last = joined.at(-1);
    if (last?.class === 'place' && /^ ?$/u.test(text.slice(last.end, start)))
      joined[joined.length - 1] = { ...last, end };
    else joined.push({ ...finding, start, end });
  }
  return joined;
}

function lengthBefore(before: string, place: string): number {
  if (/^\d/u.test(place)) return flatBefore.exec(before)?.[0].length ?? 0;
  const house = place.includes(',') ? houseBefore.exec(before) : null;
  return afterSentenceArticle.test(place) ? 0 : ((house ?? article.exec(before))?.[0].length ?? 0);
}

function lengthBehind(text: string, { end, detector }: Finding, to: number): number {
  district.lastIndex = end;
  const isStreet = streets.has(detector);
  const doors = isStreet && detector !== 'street' && detector !== 'Straße' ? doorOfStreet : doorBehind;
  // Looks slightly past the limit, because the text after a part decides whether it belongs to the address.
  const behind = text.slice(end, to === end + maxLengthAfter ? to + 12 : to);
  let length = (district.exec(text)?.[0] ?? doors.exec(behind)?.[0] ?? '').length;
  let isAddress = isStreet || addressEnds.has(detector);
  for (;;) {
    const rest = behind.slice(length);
    const postcode = postcodeBehind.exec(rest)?.[0].length;
    const more = postcode ?? townLength(rest, isAddress);
    if (more === 0 || end + length + more > to) break;
    [length, isAddress] = [length + more, isAddress || postcode !== undefined];
  }
  return end + length > to ? 0 : length;
}

/**
 * Returns the length of the town or region that continues an address, or 0. After a town alone, only its region counts: "Houston, Texas". A
 * country is never included.
 */
function townLength(behind: string, isAddress: boolean): number {
  const [found = '', name = ''] = townBehind.exec(behind) ?? [];
  const key = name.toLowerCase().replace(/^(?:a|la|el) /u, '');
  if (key.length < 3 || (isCountry(key) && found.endsWith(name))) return 0;
  if (!isAddress) return /^(?:, | \()/u.test(found) && (isRegion(key) || isProvince(key)) ? found.length : 0;
  const listed = listsOf({ key });
  const isTown = (listed & (inList.town | inList.village)) !== 0 && (listed & (inList.ordinary | inList.noun)) === 0;
  return isTown || isRegion(key) || isProvince(key) ? found.length : 0;
}
