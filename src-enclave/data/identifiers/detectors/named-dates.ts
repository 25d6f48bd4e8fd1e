// Detects dates with a month name ("3 de octubre de 2025", "March 12th") or with a weekday and a day number ("jeudi 12"). The names are
// listed in ./months.ts.

import type { Detector, Subject } from '../subject.ts';
import { isBirth, isOldAge } from './births.ts';
import { dayInWords, yearInWords } from './dictated.ts';
import { isAlsoWord, monthNames, weekdayBefore, weekdayNames } from './months.ts';

const weekday = [...weekdayNames].join('|');
const shortWeekday =
  'mon|tue|tues|wed|weds|thu|thur|thurs|fri|sat|sun|mo|di|mi|do|fr|sa|so|lun|mar|merc?|jeu|ven[dt]?|sam|dim|mi[eé]r?c?|jue|vier?|s[áa]b|dom';
const dayOrdinal = String.raw`(?:\d{1,2}(?:st|nd|rd|th|er|te[nrs]?|º|°)?\.?(?: day(?= of))?|(?<!\p{L})(?:l(?:er|st)?|${dayInWords})(?!\p{L}))`;
const dayBefore = new RegExp(
  String.raw`(?:(?<!\p{L})(?:${weekday}|${shortWeekday})(?:\s?(?:morning|afternoon|evening|night|matin|soir|(?:vor|nach)?mittag|abend|nacht))?\.?,?\s{1,2}(?:(?:the|le|el|den|dem|der|día)\s)?)?(?<![\d.,/-]|\d:)(?:(?:\d{1,2}\.?, )+(?=\d{1,2}\.? (?:and|und|et|y) ))?(?:${dayOrdinal}\s?(?:-|–|/|&|to|and|or|au|al?|et|ou|y|o|bis(?: zum)?|auf den|und|oder)\s?)?${dayOrdinal}[\s\-/]{0,2}(?:of\s|de\s)?$`,
  'iu',
);
const dayAfter = new RegExp(
  String.raw`^ the (?:${dayInWords})(?!\p{L})|^\.?[\s-]?(?:the )?\d{1,2}(?:st|nd|rd|th)?(?:\s?(?:-|–|to|and|or)\s?\d{1,2}(?:st|nd|rd|th)?)?(?![\d%]|[.,/:]\d|\s?(?:mg|ml|%|patients|cases|years|months|days|Uhr|h\d))`,
  'u',
);
const yearAfter = new RegExp(
  String.raw`^ (?:${yearInWords})(?!\p{L})|^\.?(?:,\s?|\s|-|\/|(?<=\.)(?=\d{4}|\d{2}(?!\d))|\s?(?:of|del?)\s)(?:in\s)?(?:(?:19|20)\d{2}|['’]\d{2}|\d{2}(?=[\s.,;:)]|$)(?![.:]\d))(?![\d]|[.,]\d)`,
  'u',
);
const yearBefore = /(?<![\d.,])(?:19|20)\d{2}[\s,-]{1,2}$/u;
/** Matches a relative year after a month: "August last year", "août dernier". */
const yearCounted =
  /^ (?:(?:of )?(?:last|this|next) year|(?:letzten|dieses|vorigen) Jahres|dernier|prochain|pasado|próximo)(?!\p{L})/u;
/** Matches the separator between two months: "Aug/Sept 2014", "Jan.-März", "févr. ou mars". */
const joint = String.raw`(?:\s?[-–/]\s?|\s(?:or|to|oder|bis|ou|à|au|o|a)\s)`;
const monthBehind = new RegExp(String.raw`^\.?${joint}(\p{L}{3,})`, 'u');
const monthInFront = new RegExp(String.raw`(\p{L}{3,})\.?${joint}$`, 'u');
const inMonth =
  /(?:^|[^\p{L}])(?:in|since|before|after|vor|nach|last|next|this|the|early|late|mid|end|start|until|by|of|en|depuis|début|fin|im|seit|ende|anfang|mitte|letzten|bis|ab|desde|hasta|finales de|principios de|mediados de|este|evtl\.|wohl|perhaps|maybe|probably|review|recall|due|kontrolle|contrôle|revisión|control|rdv|cita)[\s-]$|\?\s$/iu;
const withinMonth =
  /(?<!\p{L})(?:in|since|early|mid|late|(?:end|start|beginning|middle) of|im|seit|ende|anfang|mitte)[\s-]$/iu;
/**
 * Matches words that introduce a month in French or Spanish. These languages do not capitalise months, so the preceding word is the cue.
 */
const romanceMonth =
  /(?:^|[^\p{L}])(?:en|dès|depuis|début|fin|mi|courant|puis|avant|après|pour|jusqu['’]en|fin de|desde|hasta|para|antes de|después de|(?:finales|principios|primeros|mediados)(?: de)?|(?:lunes|martes|miércoles|jueves|viernes|sábado|domingo|mes|semana|quincena) de|(?:mois|semaine|quinzaine) (?:de|d['’]))[\s-]$/iu;

export function findNamedDates(subject: Subject, year: number, add: Parameters<Detector>[1]): void {
  for (const keyword of subject.keywords) {
    const key = keyword.text.toLowerCase();
    if (monthNames.has(key)) addMonth(subject, keyword, year, add);
    else if (weekdayNames.has(key)) addWeekday(subject, keyword, add);
  }
}

function addMonth(
  { text, language }: Subject,
  keyword: Subject['keywords'][number],
  thisYear: number,
  add: Parameters<Detector>[1],
): void {
  const word = keyword.text;
  let [start, end] = [keyword.start, keyword.start + word.length];
  if (/\d/.test(text.charAt(start - 1)) || /\d/.test(text.charAt(end))) return;
  const isLower = word === word.toLowerCase();
  const day = dayBefore.exec(text.slice(Math.max(0, start - 40), start));
  const dayLength = day?.[0].length ?? 0;
  // In "Dec 22-Jan 3", the day before "Jan" belongs to the previous month.
  const isTaken =
    /\s?[-–]\s?$/u.test(day?.[0] ?? '') &&
    isMonth(/(\p{L}{3,})\.? $/u.exec(text.slice(Math.max(0, start - dayLength - 12), start - dayLength))?.[1]);
  const hasDay = day !== null && !isTaken && daysIn(day[0]);
  if (hasDay) start -= dayLength;
  const following = text.slice(end, end + 26);
  const dayFollowing = hasDay ? null : dayAfter.exec(following);
  const hasDayAfter = dayFollowing !== null && daysIn(dayFollowing[0]) && !/^\.?[\s-]?\d{2}(?:\d{2})/.test(following);
  if (hasDayAfter) {
    end += dayFollowing[0].length;
    start -= weekdayBefore.exec(text.slice(Math.max(0, start - 16), start))?.[0].length ?? 0;
  }
  const yearFollowing = yearAfter.exec(text.slice(end, end + 32));
  // Without a day, two digits after a space are more likely a dose ("May 12 mg"). A number above 31 without a unit is a year ("Sept. 57").
  const isYear =
    hasDay ||
    hasDayAfter ||
    !/^\.?,?\s\d{2}$/u.test(yearFollowing?.[0] ?? '') ||
    /^\.?,?\s(?:3[2-9]|[4-9]\d)(?!\s?(?:m[gl]|µg|mcg|%|patients|cases))/u.test(text.slice(end, end + 16));
  const year = isYear ? yearFollowing : null;
  if (year !== null) end += year[0].length;
  const yearFirst = year === null ? yearBefore.exec(text.slice(Math.max(0, start - 6), start)) : null;
  if (yearFirst !== null) start -= yearFirst[0].length;
  const hasYear = year !== null || yearFirst !== null;
  const before = text.slice(Math.max(0, start - 16), start);
  const isJoined =
    yearCounted.test(following) ||
    isMonth(monthBehind.exec(following)?.[1]) ||
    monthNames.has(/^\.?[-–/](\p{L}{3,})/u.exec(following)?.[1]?.toLowerCase() ?? '') ||
    isMonth(monthInFront.exec(before)?.[1]);
  // "sept" means seven in "depuis sept ans", but September in "en sept.".
  const isClosed = /^(?:[.,;:)\n]|$)/u.test(following);
  const isRomance =
    (language === 0 || language > 2) && ((word.length > 3 && word !== 'sept') || isClosed) && romanceMonth.test(before);
  if (
    isLower &&
    isAlsoWord(word) &&
    !isRomance &&
    !isJoined &&
    !(hasYear && (hasDay || /^[-/]|['’]\d{2}$|\d{4}$/u.test(year?.[0] ?? ''))) &&
    !((hasDay || (hasDayAfter && (language === 4 || word !== 'ago'))) && isMonth(word))
  )
    return;
  // Outside Spanish, "Mayo 1" is a clinical score. "OCT" is a retinal scan.
  if ((word === 'Mayo' && language !== 4 && !hasYear) || (word === 'OCT' && !hasYear)) return;
  if (hasDay || hasDayAfter || hasYear || isJoined) {
    const clock = /^,?\s(?:at\s|à\s|um\s|a las\s)?\d{1,2}(?::|h)\d{2}(?:\s?[AaPp]\.?[Mm]\.?)?/u.exec(
      text.slice(end, end + 18),
    );
    if (hasYear && isBirth(text, start) && isOldAge(text.slice(start, end), thisYear))
      add({ class: 'age', start, end, confidence: 0.98, detector: 'born 90 years ago or earlier' });
    else
      add({
        class: 'date',
        start,
        end: end + (clock?.[0].length ?? 0),
        confidence: hasYear ? 0.97 : 0.85,
        detector: 'named date',
      });
  } else if (
    isRomance ||
    (word.length > 3 && word !== word.toUpperCase() && !isAlsoWord(word)) ||
    ((isLower ? isClosed && isMonth(word) : word !== word.toUpperCase()) &&
      (isAlsoName(word) ? withinMonth : inMonth).test(before))
  )
    add({ class: 'date', start, end, confidence: 0.55, detector: 'month' });
}

/** True for month words that have another meaning when capitalised, such as the given name "Jan". */
const isAlsoName = (word: string): boolean => /^(?:jan|apr|jun|mar|mars|mai|ago)$/iu.test(word);

/** True for a month name other than lower-case "may" and "march", which are usually verbs ("may or may not"). */
const isMonth = (word = ''): boolean => monthNames.has(word.toLowerCase()) && !/^(?:may|march)$/u.test(word);

function daysIn(text: string): boolean {
  return [...text.matchAll(/\d+/gu)].every((match) => Number(match[0]) >= 1 && Number(match[0]) <= 31);
}

const dayNumber =
  /^(?: (?:next|prochain|dernier|próximo|pasado))?,?\s(?:(?:the|le|den|dem|der|día)\s)?(\d{1,2})(?:st|nd|rd|th|er|\.)?(?![\p{L}\d%]|[.,:/]\d|\s?(?:Uhr|h|heures|horas|o'clock|a\.?m|p\.?m|mg|ml|de|am|à|mal|fois|veces|times|Jahre|ans|años|years)(?!\p{L}))/u;

/** Reports a weekday that is followed by a day number: "jeudi 12", "Thursday the 20th". */
function addWeekday(
  { text }: Subject,
  { text: word, start }: Subject['keywords'][number],
  add: Parameters<Detector>[1],
): void {
  const end = start + word.length;
  const found = dayNumber.exec(text.slice(end, end + 24));
  if (found === null || !daysIn(found[1] ?? '0')) return;
  add({ class: 'date', start, end: end + found[0].length, confidence: 0.7, detector: 'day of the week and number' });
}
