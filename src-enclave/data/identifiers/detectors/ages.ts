// Detects ages above 89, written in digits or in words. Lower ages are not identifiers. A finding covers the age and its unit.

import { inList, isEponymBit } from '../tagger/lexicon.ts';
import { matchAtNumbers, matchesOf, withNumbers, type Detector } from '../subject.ts';
import { listsOf } from './tagged.ts';

const figure = String.raw`(?=9\d|1[0-2]\d)(?<![\d.,/><≥≤-])(?:9\d|1[0-2]\d)`;
const unitPattern = new RegExp(
  `${figure}(?:[\\s-]{0,2}(?:years?[\\s-]olds?|year[\\s-]old|yrs?[\\s-]?old|y(?![\\p{L}/.])|y\\.?\\s?/?o\\.?(?![\\p{L}])|years? of age|ans(?!\\p{L})|años?(?!\\p{L})|a\\.(?=[ ,])|Jahre(?:n)?(?:\\salt)?|J\\.|-?jährige?[rnms]?)|\\s?(?:周?岁)|(?:th|st|nd|rd|e|º|\\.)?(?= (?:birthday|Geburtstag|Lebensjahr|L[Jj](?!\\p{L})|anniversaire|cumpleaños))|\\s?[MF](?![\\p{L}\\d])(?=,| with| who| presenting| admitted| found))`,
  'yu',
);
const bareAge = new RegExp(String.raw`${figure}(?:\s?(?:years?|yrs?|ans|años|Jahren?|岁))?(?![\d+%]|[.,]\d)`, 'yu');
const lone = new RegExp(String.raw`${figure}(?!\d)`, 'yu');
/** True for a given name, a surname or a word that is in no list. False for an ordinary word, as in "Glucose, 97". */
const isName = (word: string): boolean => {
  const listed = listsOf({ key: word.toLowerCase() });
  return (
    (listed & inList.given) !== 0 || (listed & ~(inList.family | inList.town | inList.village | isEponymBit)) === 0
  );
};
const ageWord =
  /(?<!\p{L})(?:aged?|who is|s?he is|he's|i am|i'm|ich bin|turn(?:s|ed|ing)|alter|wird|wurde|âgée?s?|âge|aura|a eu|edad|cumple|cumplió|年龄)(?:\s?(?:of|de|von|is|was))?[\s:：]{0,3}$/iu;
const diedAt =
  /(?<!\p{L})(?:(?:died|deceased|passed away|death) at|lived to(?: be)?|(?:ver)?(?:starb(?:en)?|storben)(?: \p{L}+)? mit|gestorben mit|(?:décédée?|morte?) à|(?:murió|falleció|fallecid[oa]) (?:a los|con)) $/iu;
/** "A woman of 91" states an age, but "a woman of 91 kg" and "a group of 91" do not. */
const personOf =
  /(?<!\p{L})(?:(?:wo|gentle)?man|lady|(?:fe)?male|patient|widow(?:er)?|resident|pensioner|husband|wife|(?:grand)?(?:mother|father))\s{1,2}of\s{1,2}$/iu;
const measurement = /^\s?(?:kgs?|kilo\p{L}*|lbs?|pounds|cm|days|weeks|months|pack)(?!\p{L})/iu;
const ageless =
  /(?:^|[^\p{L}])(?:for|over|than|last|past|within|every|about|to|durant|depuis|plus de|über|seit|unter|hace|durante|más de|desde hace)\s$/iu;
/** A cheap pre-filter: `spelled` is run only on texts that contain one of these fragments. */
const spelledHints = [
  'inety',
  'undred',
  'quatre-vingt',
  'Quatre-vingt',
  'eunzig',
  'enarian',
  'naire',
  'oventa',
  'onagenari',
  'entenari',
  '九十',
];
const spelled =
  /(?<!\p{L})(?:ninety(?:[- ](?:one|two|three|four|five|six|seven|eight|nine))?|(?:a |one )?hundred(?: and \w{3,6})?)[- ]years?[- ]old|quatre-vingt-(?:dix(?:-(?:sept|huit|neuf))?|onze|douze|treize|quatorze|quinze|seize) ans|(?:ein|zwei|drei|vier|fünf|sechs|sieben|acht|neun)undneunzig(?:jährige?[rnms]?| Jahre)|neunzigjährige?[rnms]?|nonagenarian|centenarian|nonagénaire|centenaire|nonagenari[oa]|centenari[oa]|noventa(?: y (?:un|dos|tres|cuatro|cinco|seis|siete|ocho|nueve))? años|cien años|九十[一二三四五六七八九]?岁/giu;

export const findAges: Detector = (whole, add) => {
  const subject = withNumbers(whole, ({ run }) => run === 2 || run === 3);
  const { text } = subject;
  const put = (start: number, end: number): void =>
    add({ class: 'age', start, end, confidence: 0.9, detector: 'age above 89' });
  matchAtNumbers(subject, 2, unitPattern, ({ 0: found }, start) => {
    const before = text.slice(Math.max(0, start - 12), start);
    const isPlain = /(?:ans|años?|Jahren?)$/u.test(found);
    // In Spanish, the "y" of "106 y 44" means "and", not "years".
    if (subject.language === 4 && found.endsWith('y')) return;
    if (isPlain && ageless.test(before) && !/(?:âgée?|de)\s$/u.test(before)) return;
    if (!/[><≥≤]\s?$/u.test(before)) put(start, start + found.length);
  });
  matchAtNumbers(subject, 2, bareAge, ({ 0: found }, start) => {
    const before = text.slice(Math.max(0, start - 32), start);
    const end = start + found.length;
    const isOfPerson = personOf.test(before) && !measurement.test(text.slice(end, end + 16));
    if (isOfPerson || ageWord.test(before) || diedAt.test(before)) put(start, end);
  });
  // A bare number is an age if it follows a name ("Stan (96)", "Wilhelmine, 97, wants", "Ellis, 96 years,") or is joined to another age
  // ("95 y 97 años").
  matchAtNumbers(subject, 2, lone, ({ 0: found }, start) => {
    const name = /(\p{Lu}[\p{L}’'-]+)(?: \(|, )$/u.exec(text.slice(Math.max(0, start - 26), start))?.[1];
    const isJoined = /^ (?:y|et|und|and|&) \d{2,3} (?:años|ans|Jahre|years)/u.test(text.slice(start + 2, start + 20));
    const behind = text.slice(start + found.length, start + found.length + 9);
    const closed = /^( years| yrs)?(?:[),;]|\.(?:\s|$))/u.exec(behind);
    if (isJoined || (name !== undefined && closed !== null && isName(name)))
      put(start, start + found.length + (closed?.[1]?.length ?? 0));
  });
  if (!spelledHints.some((hint) => text.includes(hint))) return;
  for (const match of matchesOf(spelled, text))
    add({
      class: 'age',
      start: match.index,
      end: match.index + match[0].length,
      confidence: 0.85,
      detector: 'age above 89 in words',
    });
};
