// The names of months, holidays and weekdays in English, French, German and Spanish, with the abbreviations used in letters. Chinese dates
// use numbers and are handled in ./dates.ts.

import { monthSpellings } from '../../../common/base/month-names.ts';

const words = (text: string): readonly string[] => text.trim().split(/\s+/u);

const spelt = monthSpellings.flat();

/** Month names with one letter omitted or two letters swapped: "Febuary", "Spetember", "juilet". */
const misspeltMonths: ReadonlySet<string> = new Set(
  spelt
    .filter((name) => name.length > 5)
    .flatMap((name) =>
      Array.from({ length: name.length - 2 }, (_, index) => index + 1).flatMap((at) => [
        name.slice(0, at) + name.slice(at + 1),
        name.slice(0, at) + name.charAt(at + 1) + name.charAt(at) + name.slice(at + 2),
      ]),
    )
    .filter((name) => !spelt.includes(name)),
);

/** All month names in lower case, including abbreviations and misspellings. */
export const monthNames: ReadonlySet<string> = new Set([
  ...spelt,
  ...misspeltMonths,
  // German compounds, as in "die letzte Märzwoche".
  ...spelt.flatMap((name) => ['woche', 'hälfte'].map((part) => name + part)),
]);

/**
 * The full weekday names in lower case. Abbreviations are left out because they are just as often words or part of a dosing schedule, and
 * count only before a date.
 */
export const weekdayNames: ReadonlySet<string> = new Set(
  words(`
monday tuesday wednesday thursday friday saturday sunday montag dienstag mittwoch donnerstag freitag samstag sonntag
lundi mardi mercredi jeudi vendredi samedi dimanche lunes martes miércoles jueves viernes sábado domingo
`),
);

/** Keywords that trigger the search for holidays. Every holiday name contains one of them. */
export const feastWords: ReadonlySet<string> = new Set(
  'christmas xmas boxing thanksgiving easter year friday labor labour memorial columbus independence veterans halloween valentine weihnachtstag weihnachtsfeiertag weihnachten heiligabend silvester neujahr neujahrstag karfreitag ostersonntag ostermontag ostern pfingstsonntag pfingstmontag pfingsten rosenmontag aschermittwoch gründonnerstag palmsonntag fronleichnam allerheiligen noël toussaint assomption pâques pentecôte navidad nochebuena nochevieja reyes pascua viernes jueves ramos ceniza santos'.split(
    ' ',
  ),
);

/**
 * Month names that are also ordinary words. They count as months only with supporting context, such as an adjacent day or year, or a
 * capital in languages that capitalise months.
 */
const alsoWords = new Set('may march mars mai mayo mar dec sept jan oct sep august jun nov ago ene abr dic'.split(' '));

export const isAlsoWord = (word: string): boolean =>
  alsoWords.has(word.toLowerCase()) || misspeltMonths.has(word.toLowerCase());

export const isDay = (value: number): boolean => value >= 1 && value <= 31;
const isMonth = (value: number): boolean => value >= 1 && value <= 12;
export const isDayAndMonth = (left: number, right: number): boolean =>
  (isDay(left) && isMonth(right)) || (isMonth(left) && isDay(right));

/** Matches a weekday or a relative day that belongs to the following date: "Friday, ", "jeudi prochain ", "mañana, ". */
export const weekdayBefore =
  /(?<!\p{L})(?:(?:mon|tues?|wed(?:nes|s)?|thu(?:rs)?|fri|sat(?:ur)?|sun)(?:day)?|lun(?:di)?|mar(?:di)?|merc?(?:redi)?|jeu(?:di)?|ven[dt]?(?:dredi|redi)?|sam(?:edi)?|dim(?:anche)?|(?:mon|diens|donners|frei|sams|sonn)tag|mittwoch|mo|di|mi|do|fr|sa|so|lunes|martes|miércoles|jueves|viernes|sábado|domingo|mi[eé]r?c?|jue|vier?|sáb|dom|today|tomorrow|yesterday|heute|morgen|gestern|hier|demain|hoy|mañana|ayer)(?: (?:next|prochain|dernier|próximo|pasado|morning|afternoon|evening|night|abend|nacht|matin|soir|noche))?\.?,?\s(?:(?:den|dem|the|le|el|día)\s)?$/iu;
