// Detects numeric dates and runs the other date detectors. A full date, a month with a year and a day with a month are identifiers; a year
// alone is not. Only the context distinguishes a date from a blood pressure, a laboratory value or a fraction, so each format has its own
// rule.
// Both ends of a range are dates, with or without spaces ("05.10.-09.10.2015"), and so is a bare day that starts a range. The date of birth
// of someone aged 90 or more is reported as an age, because its year reveals the age.

import { matchAtNumbers, matchesOf, withNumbers, type Detector, type NumberStart, type Subject } from '../subject.ts';
import type { Finding } from '../identifier-class.ts';
import { open, extendedDateStart } from './before-date.ts';
import { isBirth, isOldAge } from './births.ts';
import { findDaysAndMonths, isMonthOfHistory } from './day-and-month.ts';
import { findFeastDays } from './feast-days.ts';
import { isDayAndMonth } from './months.ts';
import { findNamedDates } from './named-dates.ts';
import { findScannedDates } from './scanned-dates.ts';

const time = String.raw`(?:(?:[T ,/]|, )(?:at |à |um |a las )?\d{1,2}(?::|h)\d{2}(?::\d{2}(?:\.\d+)?)?(?:\s?[AaPp]\.?[Mm]\.?)?(?:Z|[+-]\d{2}:?\d{2})?)?`;
const shut = String.raw`(?!\d|[.,]\d|\/\d(?!\d?[:h]\d)|-\d{1,6}(?![\d./]))`;
const fullDate = new RegExp(
  // After a four-digit year, a comma ends the date even if no space follows: "09/12/1941,4 allée".
  String.raw`${open}(\d{1,4})([./-]|\. | / |[-‐–]) ?(\d{1,2})\2 ?(\d{4}|\d{2}(?!:\d|h\d| Uhr))(?:(?<=\d{4})(?=,)|${shut})${time}`,
  'yu',
);
const spacedDate = /\d{1,2} \d{1,2} (?:19|20)\d{2}(?!\d|[.,]\d)/uy;
const romanDate = new RegExp(
  String.raw`${open}\d{1,2}([-./ ]|\. )(?:I{1,3}|IV|VI{0,3}|IX|XI{0,2}|X|i{1,3}|iv|vi{0,3}|ix|xi{0,2}|x)\1(?:(?:19|20)\d{2}|\d{2})${shut}`,
  'yu',
);
const month = '(?:0?[1-9]|1[0-2])';
const monthYear = /(?<![\d./-])(0?[1-9]|1[0-2])[/.-]((?:19|20)\d{2})(?![\d/]|[.,-]\d)/uy;
/** Matches a range of months with a four-digit year, such as "04-06/2020" or "11/2019-03/2020". */
const monthsOfYear = new RegExp(
  String.raw`(?<![\d./-])${month}(?:\/(?:19|20)\d{2})? ?[-–+] ?${month}\/(?:19|20)\d{2}(?![\d/]|[.,-]\d)`,
  'uy',
);
/** Matches a month or a range of months with a two-digit year, such as "11/18", "3-5/21" or "10/19-2/20". */
const shortMonthYear = new RegExp(
  String.raw`(?<![\p{L}\d./-]|\d,)(?:${month}(?:\/\d{2})? ?[-–] ?)?${month}\/\d{2}(?![\p{L}\d/%]|[.,-]\d)`,
  'uy',
);
const romanMonth = /(?<![\p{L}\d./-])(?:I{1,3}|IV|VI{0,3}|IX|XI{0,2}|X)[/.](?:19|20)\d{2}(?![\p{L}\d])/uy;
const yearMonth = /(?<![\d./-])((?:19|20)\d{2})[/-](0[1-9]|1[0-2])(?![\d/]|[.,-]\d)/uy;
const compactDate =
  /(?<![A-Za-zÀ-ÖØ-öø-ɏ\d.])(?:19|20)\d{2}(?:0[1-9]|1[0-2])(?:0[1-9]|[12]\d|3[01])(?:[T ]?(?:[01]\d|2[0-3])[0-5]\d(?:[0-5]\d)?)?(?![\p{L}\d])/uy;
/** Matches a six-digit date without separators, as in "Date seen: 081225". */
const shortDate = /(\d{2})(\d{2})(\d{2})(?!\d|[.,]\d)/uy;
const hanDigit = '[〇零一二三四五六七八九十两]';
const chinese = new RegExp(
  String.raw`(?:(?:\d{4}|${hanDigit}{4})\s?年\s?)?(?:\d{1,2}|${hanDigit}{1,3})\s?月(?:份|\s?(?:\d{1,2}|${hanDigit}{1,3})\s?[日号])|(?:\d{4}|${hanDigit}{4})\s?年\s?(?:\d{1,2}|${hanDigit}{1,2})\s?月`,
  'gu',
);

const separators = new Set(Array.from('./-‐– ', (sign) => sign.charCodeAt(0)));
const canBeDate = ({ run, next }: NumberStart): boolean => run > 0 && run < 5 && separators.has(next);

const addNumeric = (subject: Subject, year: number, add: Parameters<Detector>[1]): void => {
  const { text } = subject;
  const put = (start: number, end: number, confidence: number, detector: string): void => {
    const from = extendedDateStart(text, start);
    if (from === null) return;
    const isOld = isBirth(text, from) && isOldAge(text.slice(from, end), year);
    if (isOld) add({ class: 'age', start: from, end, confidence: 0.98, detector: 'born 90 years ago or earlier' });
    else add({ class: 'date', start: from, end, confidence, detector });
  };
  const dated = withNumbers(subject, canBeDate);
  matchAtNumbers(dated, 3, fullDate, (match, start) => {
    const [first, middle, last] = [Number(match[1]), Number(match[3]), Number(match[4])];
    const isIso = match[1]?.length === 4;
    const separator = match[2] ?? '';
    if (isIso ? !(isDayAndMonth(last, middle) && first > 1000 && first < 2200) : !isDayAndMonth(first, middle)) return;
    if (!isIso && match[1] !== undefined && match[1].length > 2) return;
    if (separator === '. ' && match[4]?.length !== 4) return;
    const isLongYear = match[4]?.length === 4;
    if (!isIso && isLongYear && (last < 1800 || last > 2200)) return;
    const before = text.slice(Math.max(0, start - 12), start);
    if (/(?:EC|v|version|Version|Apgar|APGAR)\s?$/u.test(before)) return;
    // "Insulin 12-8-10" gives the morning, noon and evening doses, not a date.
    if (separator === '-' && !isLongYear && /(?:insulin[ae]?|rapid|humalog|lantus|apidra|fiasp)\s$/iu.test(before))
      return;
    const confidence = isIso || isLongYear ? 0.97 : separator === '.' || separator === '-' ? 0.6 : 0.8;
    put(start, start + match[0].length, confidence, 'numeric date');
  });
  matchAtNumbers(dated, 3, romanDate, ({ 0: found }, start) => {
    const end = start + found.length;
    // "20 X 15 cm" is a size, not a date with a Roman month.
    if (!/ x \d\d$/iu.test(found) && !/^ ?[cm]m/u.test(text.slice(end, end + 3))) put(start, end, 0.9, 'numeric date');
  });
  matchAtNumbers(dated, 3, monthsOfYear, ({ 0: found }, start) =>
    put(start, start + found.length, 0.81, 'month and year'),
  );
  matchAtNumbers(dated, 3, shortMonthYear, ({ 0: found }, start) => {
    if (isMonthOfHistory(subject, start, start + found.length))
      put(start, start + found.length, 0.76, 'month and year');
  });
  matchAtNumbers(dated, 6, spacedDate, ({ 0: found }, start) => {
    const [first, second] = found.split(' ').map(Number);
    if (isBirth(text, start) && isDayAndMonth(first ?? 0, second ?? 0))
      put(start, start + found.length, 0.9, 'numeric date');
  });
  matchAtNumbers(dated, 5, monthYear, (match, start) =>
    put(start, start + match[0].length, match[0].includes('/') ? 0.8 : 0.55, 'month and year'),
  );
  matchAtNumbers(subject, 4, romanMonth, (match, start) => put(start, start + match[0].length, 0.9, 'month and year'));
  matchAtNumbers(dated, 6, yearMonth, (match, start) => put(start, start + match[0].length, 0.7, 'month and year'));
  findDaysAndMonths(subject, (start, end) => put(start, end, 0.75, 'day and month'));
  matchAtNumbers(subject, 6, shortDate, ({ 0: found, 1: first, 2: second, 3: third }, start) => {
    const isDate = isDayAndMonth(Number(first), Number(second)) || isDayAndMonth(Number(second), Number(third));
    if (isDate && /(?:date|datum|fecha)(?: \p{L}+)? ?[:=]\s?$/iu.test(text.slice(Math.max(0, start - 24), start)))
      put(start, start + found.length, 0.8, 'compact date');
  });
  matchAtNumbers(subject, 8, compactDate, (match, start) => {
    const before = text.slice(Math.max(0, start - 16), start);
    const confidence = /(?:date|dob|datum|geb|né|日期|studydate)[\p{L}]*[\s:：=._-]*$/iu.test(before) ? 0.9 : 0.6;
    add({ class: 'date', start, end: start + match[0].length, confidence, detector: 'compact date' });
  });
};

const addChinese: Detector = ({ text, hasHan }, add) => {
  if (!hasHan) return;
  for (const match of matchesOf(chinese, text)) {
    const before = text.slice(Math.max(0, match.index - 1), match.index);
    if (/[个\d.]/u.test(before)) continue;
    add({
      class: 'date',
      start: match.index,
      end: match.index + match[0].length,
      confidence: 0.95,
      detector: 'Chinese date',
    });
  }
};

/**
 * Matches a qualifier before a date that names a part of the month, week or day: "mid-March", "Anfang 3/2014", "la noche del 7 de octubre".
 */
const partOf =
  /(?<!\p{L})(?:early|mid|late|end|(?:start|beginning|middle|end|night|week|wk|(?:first|second|third|last) (?:days|week|half)) of(?: the)?|w\/[bce]|(?:week|wk) (?:commencing|beginning)|anfang|mitte|ende|nacht (?:vom|zum|auf den)|mi|début|fin|courant|(?:dans la )?nuit du|(?:principios|primeros|comienzos|mediados|mitad|finales|fines)(?: de)?|noche del)[\s-]$/iu;

/**
 * Returns the detector for all kinds of dates.
 * @param year The current year, which determines who is aged 90 or more.
 */
export function datesIn(year: number): Detector {
  return (subject, add) => {
    const { text } = subject;
    const addWhole = (finding: Finding): void => {
      const part = partOf.exec(text.slice(Math.max(0, finding.start - 32), finding.start));
      add({ ...finding, start: finding.start - (part?.[0].length ?? 0) });
    };
    addNumeric(subject, year, addWhole);
    findNamedDates(subject, year, addWhole);
    findFeastDays(subject, addWhole);
    findScannedDates(subject, addWhole);
    addChinese(subject, add);
  };
}
