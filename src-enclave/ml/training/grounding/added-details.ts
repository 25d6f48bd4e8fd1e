// Finds numbers, doses and names in generated text that do not occur in its input, as a sign of hallucination. It only compares words, so a
// computed total or a brand name for a generic drug is flagged too.

import { findIdentifiers } from '../../../data/identifiers/find-identifiers.ts';
import { listsOf } from '../../../data/identifiers/detectors/tagged.ts';
import { isDrug } from '../../../data/identifiers/gazetteer/medical-words.ts';
import { inList } from '../../../data/identifiers/tagger/lexicon.ts';
import type { Unsupported } from '../../../common/schemas/results/generation-metrics.ts';
import { numbersIn } from './number-words.ts';

/** Each unit's abbreviation, with a pattern for its spellings. */
const units: readonly (readonly [string, RegExp])[] = [
  ['mg', /^(?:mgs?|m g|milligram(?:m|me|s)?)(?!\p{L})/iu],
  ['µg', /^(?:[µμu]g|mcg|mi[ck]rogram(?:m|me|s)?)(?!\p{L})/iu],
  ['g', /^(?:gm?|gram(?:m|me|s)?)(?!\p{L})/iu],
  ['ml', /^(?:ml|m l|cc|millilit(?:er|re)s?)(?!\p{L})/iu],
  ['IU', /^(?:i\.?[ue]\.?|units?|einheiten)(?!\p{L})/iu],
  ['mmol', /^(?:mmol|millimoles?)(?!\p{L})/iu],
  ['mEq', /^(?:meq|mval|milliequivalents?)(?!\p{L})/iu],
];

/** Returns the numbers in a text, each with its unit if it is a dose. */
function amountsIn(text: string) {
  return numbersIn(text).map((number) => {
    const [gap = ''] = /^[ \u00A0-]?/u.exec(text.slice(number.end, number.end + 1)) ?? [];
    const behind = text.slice(number.end + gap.length, number.end + 24);
    const [unit, spelling] = units.find(([, pattern]) => pattern.test(behind)) ?? [];
    const end =
      spelling === undefined ? number.end : number.end + gap.length + (spelling.exec(behind)?.[0].length ?? 0);
    return { ...number, end, unit };
  });
}

const months = 'january february march april may june july august september october november december'.split(' ');
const laterDays =
  'eleventh twelfth thirteenth fourteenth fifteenth sixteenth seventeenth eighteenth nineteenth twentieth'.split(' ');

/** Returns the numbers by which a written date may give these words. */
const dateNumbersOf = (words: ReadonlySet<string>): readonly number[] => [
  ...months.flatMap((month, at) => (words.has(month) ? [1 + at] : [])),
  ...laterDays.flatMap((day, at) => (words.has(day) ? [11 + at] : [])),
];

const wordsIn = (text: string): readonly RegExpExecArray[] => [...text.matchAll(/\p{L}{2,}/gu)];

function isMedicine(word: string): boolean {
  return isDrug(word) || (listsOf({ key: word }) & (inList.drug | inList.ordinary | inList.noun)) === inList.drug;
}

/** Returns the unsupported items in the order in which they occur. Names include those of people, places and medicines. */
export function addedDetails(answer: string, input: string): readonly Unsupported[] {
  // A transcript may spell an abbreviation out, as in "M R I".
  const joined = input.replaceAll(/(?<=\b\p{Lu}) (?=\p{Lu}\b)/gu, '');
  const known = new Set(wordsIn(`${input} ${joined}`).map(([word]) => word.toLowerCase()));
  // Shorthand attaches numbers to letters, as in "T2DM" and "x3d".
  const attached = Array.from(input.matchAll(/(?<=\p{L})\d+/gu), ([digits]) => Number(digits));
  const given = [
    ...amountsIn(input),
    ...[...attached, ...dateNumbersOf(known)].map((value) => ({ value, unit: undefined })),
  ];
  const amounts = amountsIn(answer)
    .filter(({ isCounted }) => isCounted)
    .filter(({ value, unit }) => !given.some((one) => one.value === value && (unit === undefined || one.unit === unit)))
    .map(({ start, end, unit }): Unsupported => ({ kind: unit === undefined ? 'number' : 'dose', start, end }));
  const named = findIdentifiers(answer, { classes: new Set(['name', 'place']) }).filter(({ start, end }) =>
    wordsIn(answer.slice(start, end)).some(([word]) => !known.has(word.toLowerCase())),
  );
  const medicines = wordsIn(answer)
    .filter(([word]) => !known.has(word.toLowerCase()) && isMedicine(word.toLowerCase()))
    .map(({ 0: word, index }) => ({ start: index, end: index + word.length }));
  const names = [...named, ...medicines].map(({ start, end }): Unsupported => ({ kind: 'name', start, end }));
  return withoutOverlaps([...names, ...amounts]);
}

/** Puts marks in the order of the text. Of two that begin together, the earlier in the list stays. */
export function withoutOverlaps(marks: readonly Unsupported[]): readonly Unsupported[] {
  let end = 0;
  return marks
    .toSorted((a, b) => a.start - b.start)
    .filter((one) => {
      if (one.start < end) return false;
      end = one.end;
      return true;
    });
}
