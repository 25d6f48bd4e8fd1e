// Detects a day of the month without a month: "Thurs 6th", "on the 3rd", "am 18.", "le 5", "el 28", "the fifteenth". The text on both sides
// distinguishes it from a count.

import { dictatedDays } from './dictated.ts';
import { isDay, weekdayBefore } from './months.ts';
import { matchAtNumbers, withNumbers, type Detector } from '../subject.ts';

const day =
  /(?:\d{1,2}(?:st|nd|rd|th)(?:-|–| to | and | or ))?(?:[12]\d|3[01]|0?[1-9])(?:(st|nd|rd|th|er|te[nr])(?!\p{L})|(\.)(?!\d)|(?![\p{L}\d]|,\d))/uy;
const weekday = /(?<!\p{L})(?:mon|tues?|wed(?:nes|s)?|thu(?:rs?)?|fri|sat(?:ur)?|sun)(?:day)?\.?,?\s(?:the\s)?$/iu;
const next =
  /(?<!\p{L})(?:on|next|due|by|from|until|till|since|review|back|home|approx|about|around)\s$|(?<!\p{L})(?:yesterday|today|tomorrow) \($/iu;
const onThe = /(?<!\p{L})(?:on|of|due|around|about|since|from|until|till|by|for|before|after) the\s$/iu;
const romance = /(?<!\p{L})(?:[Ll]e|[Ee]l|[Aa]l|del|au|[Dd]u)(?: día)?\s$/u;
const german =
  /(?<!\p{L})(?:[Aa]m|[Vv]om|[Aa]b|[Bb]is(?: zum)?|(?:[Aa]bend|[Nn]acht|[Mm]orgen|[Mm]ittag) (?:des|zum)|(?:[Ss]eit|[Aa]b|[Uu]m|[Gg]egen|[Vv]or|[Nn]ach)(?: etwa| ca\.)? de[mn])\s$/u;

const onDay = /(?<!\p{L})(?:(?:on|since|until|till|by) the|le|el)\s$/iu;

/** Matches what can follow an ordinal that is a date. An ordinal that counts something is followed by a noun instead: "the 3rd toe". */
const ends = /^(?:\s*$|\s*[\n,;:!?)]|\.(?:\s|$)|\s(?:and(?! \d)|with|at|in|by|if|when|or|inst(?:ant)?)(?!\p{L}))/u;
const endsRomance =
  /^(?:\s*$|\s*[\n,;)]|\.(?:\s|$)|\s(?:du mois|de este mes|del mes|en|à|au|a las|con|avec|chez|y|et|o|ou|si|inclus|s['’]il|quand|cuando|por(?! ciento)|par|pour|para)(?!\p{L}))/u;
const endsGerman =
  /^(?:\s*$|\s*[\n,;)(]|\s(?:d\. ?[MJ]|um|in|nach|ins|zur|zum|ging|kam|wurde|und(?! \d)|wieder|entlassen|bei)(?!\p{L}))/u;

/**
 * Matches a reference to the current or a neighbouring month, which makes the number a date regardless of what precedes it: "Am 3. d. M.",
 * "the 5th inst.", "le 15 courant", "el 18 del cte.".
 */
const ofMonth =
  /^\s?(?:d\. ?[MJ]|[dv]s?\. ?M(?:ts|onats)?|dieses Monats|inst(?:ant)?|ult(?:imo)?|prox(?:imo)?|courant|cr?t|écoulé|d[eu]s? (?:mois|même mois|Monats)|dernier|(?:del?|de este) (?:mes|mismo mes|actual|pasado)|(?:del )?(?:corriente|cte|ppdo))(?!\p{L})/u;

/** Matches a German verb after a date, as in "Bis zum 16. verständigt". It excludes counts such as "am 2. postop. Tag". */
const verb = /^ \p{Ll}+(?:[,;]|$| \p{Ll}|\.(?! (?:Tag|Woche|Monat|Zyklus)))/u;

/** Matches an abbreviated weekday or a word such as "demain" before a day: "Fr. 4.", "vie 4". */
const shortWeekday =
  /(?<!\p{L})(?:lun|mar|merc?|jeu|ven[dt]?|sam|dim|mi[eé]|jue|vier?|s[áa]b|dom|demain|mañana|hoy|heute|morgen|gestern|Mo|Di|Mi|Do|Fr|Sa|So)\.?,? $/u;

/**
 * True if the dot after a day also ends the sentence, as in "Labor am 24. Telefon 555", and false for a count such as "am 14. Tag". The
 * number must exceed twelve, because smaller ordinals can count body parts.
 */
const isSentenceEnd = (found: string, behind: string): boolean =>
  Number.parseInt(found, 10) > 12 && /^ (?:\p{Lu}|\d)/u.test(behind) && !countedInTime.test(behind);
const countedInTime = /^ \p{L}*(?:tage?s?|woche|ssw|monate?s?|jahre?s?|zyklus|sitzung|gabe)(?!\p{L})/iu;

/** True if an English ordinal is a day: "on the 3rd", "Mon 3rd", or a bare "discharged 24th" unless the context suggests a percentile. */
const isEnglishDay = (found: string, before: string, behind: string): boolean =>
  weekday.test(before) ||
  ((onThe.test(before) || next.test(before)) && ends.test(behind)) ||
  (/\D \d|-\d/u.test(found) && /^(?:$|[.,;)\n])/u.test(behind)) ||
  (Number(/(\d+)\D+$/u.exec(found)?.[1]) > 12 &&
    (/^(?:$|[\].,;:)\n]|\s(?:\d|or\s\d))/u.test(behind) || (/(?<!\p{L})the\s$/iu.test(before) && ends.test(behind))) &&
    !/(?:height|weight|length|\b[wh]t|ofc|bmi|head|cent|grow\p{L}+)(?!\p{L})[^.\n]*$/iu.test(before));

/** True if a number with a dot is a day: "am 18.", "le 5." */
const isDottedDay = (found: string, before: string, behind: string): boolean =>
  (german.test(before) && (endsGerman.test(behind) || verb.test(behind) || isSentenceEnd(found, behind))) ||
  (romance.test(before) && /^(?:\s|$)/u.test(behind));

/** Matches a range of days: "du 28 au 29", "vom 5. bis 19. verreist". */
const dayRange =
  /\d{1,2}\.? (?:au|al|auf den|bis(?: zum)?) \d{1,2}\.?(?!\d|[.,:/]\d|\s?(?:%|m[gl]|cm|kg|h|Uhr|ans|años|jours|días|Tage|comp|cp|sem|Woche|°)|\s\p{L}*(?:tage?s?|woche|ssw)(?!\p{L}))/iuy;
const dayRangeWord = /(?<!\p{L})(?:du|del|vom)\s$/iu;

/** Matches a calendar week: "in der KW 32", "12. KW", "2019-W03". */
const week = /(?:19|20)\d{2}-?W\d{2}(?!\d)|\d{1,2}\. ?KW(?!\p{L})|(?<=KW ?)\d{1,2}(?:\/(?:20)?\d{2})?(?!\d)/uy;

export const findLoneDays: Detector = (whole, add) => {
  const subject = withNumbers(whole, ({ run }) => run === 1 || run === 2);
  const { text } = subject;
  matchAtNumbers(subject, 1, day, ({ 0: found, 1: ordinal, 2: dot }, start) => {
    const end = start + found.length;
    const before = text.slice(Math.max(0, start - 16), start);
    const behind = text.slice(end, end + 14);
    const isDated =
      ofMonth.test(behind) ||
      (shortWeekday.test(before) && (dot === undefined ? /^(?:$|[,;)\n])/u : /^(?:$|[\s,;)])/u).test(behind)) ||
      (ordinal !== undefined
        ? isEnglishDay(found, text.slice(Math.max(0, start - 60), start), behind)
        : dot === undefined
          ? romance.test(before) && endsRomance.test(behind)
          : isDottedDay(found, before, text.slice(end, end + 40)));
    if (!isDated) return;
    const from = start - ((ordinal === undefined ? shortWeekday : weekday).exec(before)?.[0].length ?? 0);
    add({ class: 'date', start: from, end, confidence: 0.55, detector: 'day of a month' });
  });
  for (const { text: word, start } of whole.keywords) {
    if (!dictatedDays.has(word.toLowerCase())) continue;
    const end = start + word.length;
    const before = text.slice(Math.max(0, start - 16), start);
    const behind = text.slice(end, end + 20);
    const rest = /^(?:-(?!et-)\p{L}+|[ -]et[ -]un| y uno)(?!\p{L})/u.exec(behind)?.[0].length ?? 0;
    if (
      (onDay.test(before) || german.test(before) || weekdayBefore.test(before)) &&
      (/^(?:$|[.,;)\n])/u.test(behind.slice(rest)) || ofMonth.test(behind))
    )
      add({
        class: 'date',
        start: start - (weekdayBefore.exec(before)?.[0].length ?? 0),
        end: end + rest,
        confidence: 0.55,
        detector: 'day of a month',
      });
  }
  matchAtNumbers(subject, 1, dayRange, ({ 0: found }, start) => {
    const isStay = [...found.matchAll(/\d+/gu)].every(([figures]) => isDay(Number(figures)));
    if (isStay && dayRangeWord.test(text.slice(Math.max(0, start - 5), start)))
      add({ class: 'date', start, end: start + found.length, confidence: 0.55, detector: 'day of a month' });
  });
  matchAtNumbers(whole, 1, week, ({ 0: found }, start) =>
    add({
      class: 'date',
      start: start - (/KW ?$/u.exec(text.slice(Math.max(0, start - 3), start))?.[0].length ?? 0),
      end: start + found.length,
      confidence: 0.7,
      detector: 'week of a year',
    }),
  );
};
