// Finds all details of a text. Each kind is searched for in what the earlier kinds have left, so that the digits of a date or a code are
// not also read as an amount.

import { remembering } from '../../../../common/base/remembering.ts';
import { amountsIn } from './amounts.ts';
import { codesIn, gradesIn } from './codes.ts';
import { completeDatesIn, partialDatesIn } from './dates.ts';
import type { Detail } from './detail.ts';
import { frequenciesIn, routesIn } from './regimens.ts';

const finders = [completeDatesIn, partialDatesIn, gradesIn, frequenciesIn, routesIn, codesIn, amountsIn];

/** Takes the place of what has been read. It neither joins nor separates numbers. */
const blank = '¦';

/** A transcript may spell a unit or an abbreviation out, as in "4 M G I V". The offsets of all other words stay the same. */
const withoutSpelling = (text: string): string =>
  text.replaceAll(/\bM (?:C )?[GL]\b|\b\p{Lu}(?: \p{Lu}\b)+/gu, (letters) =>
    letters.replaceAll(' ', '').padEnd(letters.length),
  );

const withoutJsonKeys = (text: string): string => text.replaceAll(/"\w+"\s*:/g, ({ length }) => blank.repeat(length));

function without(text: string, details: readonly Detail[]): string {
  const units = text.split('');
  for (const { start, end, claims } of details) if (claims.length > 0) units.fill(blank, start, end);
  return units.join('');
}

export const findDetails = remembering((text): readonly Detail[] => {
  const details: (readonly Detail[])[] = [];
  let rest = withoutJsonKeys(withoutSpelling(text));
  for (const find of finders) {
    const found = find(rest);
    details.push(found);
    rest = without(rest, found);
  }
  return details.flat();
});
