// Detects dates that were damaged by OCR or hasty typing: confused letters and digits ("l2/04/1957", "Ju1y"), stray spaces ("1 8.09. 2025")
// or missing spaces ("Seen14/07/2025", "30Jun2025", "am3.3.mit").

import { matchAtNumbers, withNumbers, type Detector } from '../subject.ts';
import { isDayAndMonth, monthNames } from './months.ts';

const figure = String.raw`[\dlIOo]`;
const garbledDate = new RegExp(
  String.raw`(${figure} ?${figure}?) ?([./-]) ?(${figure} ?${figure}?) ?\2 ?(${figure} ?${figure} ?${figure} ?${figure})(?![\p{L}\d])`,
  'uy',
);
/**
 * Matches a date that is attached to the preceding word: either a full date, or a day and a month that run into the next word or follow a
 * German weekday.
 */
const joinedDate =
  /\p{L}+\p{Ll}\.?((\d{1,2})([./-])(\d{1,2})(?:\3(?:\d{4}|\d{2})(?!\d)|(?<=\.\d{1,2})\.(?=\p{Ll})|(?<=(?:Mo|Di|Mi|Do|Fr|Sa|So)\d+\.\d+)\.(?!\d)))/uy;
/** Matches a month name that is attached to its day or year: "30Jun2025", "3mars", "Jan2026". */
const joinedMonth =
  /(?:\p{L}*\p{Ll}(?=\d))?((\d{0,2})\.?(\p{L}{3,10})\.?((?:19|20)\d{2}|(?<=\d\.?\p{L}+\.?)\d{2})?)(?![\p{L}\d])/uy;
/** Matches a month name in which a letter was misread as 1 or 0, with an optional day and year. */
const garbledMonth = /(?:\d{1,2}(?:st|nd|rd|th|\.)?)?(\p{L}*[01]\p{L}+|\p{L}+1)(?:,? ?(?:19|20)\d{2})?(?![\p{L}\d])/uy;

const toNumber = (text: string): number =>
  Number(text.replaceAll(' ', '').replaceAll(/[lI]/gu, '1').replaceAll(/[Oo]/gu, '0'));

export const findScannedDates: Detector = (subject, add) => {
  const put = (start: number, end: number, detector: string): void =>
    add({ class: 'date', start, end, confidence: 0.65, detector });
  const shortNumbers = withNumbers(subject, ({ run }) => run < 3);
  matchAtNumbers(shortNumbers, 4, garbledDate, (match, start) => {
    const [, day = '', , month = '', year = ''] = match;
    const isYear = toNumber(year) >= 1800 && toNumber(year) < 2200;
    if (isYear && isDayAndMonth(toNumber(day), toNumber(month))) put(start, start + match[0].length, 'scanned date');
  });
  const words = withNumbers(subject, ({ run }) => run === 0);
  matchAtNumbers(words, 2, joinedDate, ({ 0: found, 1: date = '', 2: first, 4: second }, start) => {
    const end = start + found.length;
    if (isDayAndMonth(Number(first), Number(second)) && !/^v(?:er)?s?\.?\d/iu.test(found))
      put(end - date.length, end, 'joined date');
  });
  matchAtNumbers(
    shortNumbers,
    1,
    joinedMonth,
    ({ 0: found, 1: date = '', 2: day = '', 3: word = '', 4: year }, start) => {
      const end = start + found.length;
      const isDated = year !== undefined || (day !== '' && Number(day) > 0 && Number(day) < 32);
      if (isDated && monthNames.has(word.toLowerCase())) put(end - date.length, end, 'joined date');
    },
  );
  matchAtNumbers(shortNumbers, 1, garbledMonth, ({ 0: found, 1: word = '' }, start) => {
    const read = word.toLowerCase();
    const isMonth = [read.replaceAll('1', 'l'), read.replaceAll('1', 'i')].some((text) =>
      monthNames.has(text.replaceAll('0', 'o')),
    );
    if (isMonth && word.length > 3) put(start, start + found.length, 'scanned date');
  });
};
