// Recognises dates of birth. For people aged 90 or more, even the year of birth must be redacted (45 CFR 164.514(b)(2)(i)(C)).

import { matchAtNumbers, type Detector } from '../subject.ts';

const birthWord =
  /(?:\*|(?<!\p{L})(?:born(?: (?:on|in))?|b|d\.?o\.?b\.?|date of birth|birth ?date|geb(?:oren)?(?: am| im Jahre?)?|geb\.-?dat(?:um)?|geburtsdatum|geburtstag|jahrgang|jg|née?(?:\(e\))?(?: le| en)?|date de naissance|naissance|nacid[oa](?: el| en)?|f(?:echa)?\.? ?(?:de )?nac(?:imiento)?|出生(?:日期|于)?))[\s.:：()]{0,3}$/iu;

export const isBirth = (text: string, start: number): boolean =>
  birthWord.test(text.slice(Math.max(0, start - 24), start));

/** True if the year in `date` is at least 90 years ago. A two-digit year is read as the most recent year that ends in those digits. */
export function isOldAge(date: string, thisYear: number): boolean {
  const long = /(?<!\d)(?:1[89]|20)\d{2}(?!\d)/u.exec(date);
  if (long !== null) return thisYear - Number(long[0]) >= 90;
  const short = /[./ -'’](\d{2})$/u.exec(date)?.[1];
  if (short === undefined) return false;
  const year = Number(short) + 100 * Math.floor(thisYear / 100);
  return thisYear - (year > thisYear ? year - 100 : year) >= 90;
}

const yearAlone = /(?<![\p{L}\d./-])(?:18|19)\d{2}(?![\p{L}\d]|[./-]\d)/uy;

/** Returns a detector for a bare year of birth that is at least 90 years before `year`, such as "born 1928". */
export function birthYearsIn(year: number): Detector {
  return (subject, add) =>
    matchAtNumbers(subject, 4, yearAlone, ({ 0: found }, start) => {
      if (isOldAge(found, year) && isBirth(subject.text, start))
        add({
          class: 'age',
          start,
          end: start + found.length,
          confidence: 0.95,
          detector: 'born 90 years ago or earlier',
        });
    });
}
