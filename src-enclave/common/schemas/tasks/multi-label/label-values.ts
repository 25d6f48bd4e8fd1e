// Defines how a user says what the values of a coded label column mean, such as 1/2, Y/U or -1.

import { labelOf, numberSpelling } from '../../datasets/label-spelling.ts';

/** `yes` and `no` say whether the column's label applies, `skip` leaves the row out, and `label` makes the value itself a label. */
export const valueMeanings = ['yes', 'no', 'skip', 'label'] as const;
export type ValueMeaning = (typeof valueMeanings)[number];

export const maxValueLength = 400;

/** The meanings by `VALUE`, or by `COLUMN:VALUE` for one column. */
export type LabelValues = Record<string, ValueMeaning>;

/** A value whose meaning only the user can know, with the number of rows in which it occurs. */
export type ValueQuestion = { readonly column: string; readonly value: string; readonly rows: number };

/** Normalises a value, so that `−1`, `-1.0` and `-1` are asked about once. */
export const valueKey = (value: string): string =>
  numberSpelling(labelOf(value).replace(/^[−–](?=\d)/, '-')).toLowerCase();

/** Returns the meanings that the user gave for one column and for all columns, by `valueKey`. */
export function meaningsFor(values: LabelValues, column: string) {
  const prefix = `${column.toLowerCase()}:`;
  const entries = Object.entries(values);
  const own = entries.filter(([key]) => key.toLowerCase().startsWith(prefix));
  return {
    own: new Map(own.map(([key, meaning]) => [valueKey(key.slice(prefix.length)), meaning])),
    shared: new Map(entries.map(([key, meaning]) => [valueKey(key), meaning])),
  };
}

export function answerTo({ column, value }: ValueQuestion, values: LabelValues = {}): ValueMeaning | undefined {
  const { own, shared } = meaningsFor(values, column);
  return own.get(valueKey(value)) ?? shared.get(valueKey(value));
}

export const openQuestions = (questions: readonly ValueQuestion[] = [], values: LabelValues = {}) =>
  questions.filter((question) => answerTo(question, values) === undefined);

export const labelValuesSyntax = `must be a comma-separated list of VALUE=MEANING or COLUMN:VALUE=MEANING, such as "1=yes,2=no". The meanings are ${valueMeanings.join(', ')}`;

/** Parses the text of `--label-values`. Returns null if it is malformed or gives a value twice. */
export function parseLabelValues(text: string): LabelValues | null {
  const pairs = text.split(/(?<==[^=,]*),/).map((pair) => /^(.*)=(.*)$/.exec(pair)?.slice(1) ?? []);
  const entries = pairs.map(([key = '', meaning = '']) => [key.trim(), meaning.trim().toLowerCase()] as const);
  if (new Set(entries.map(([key]) => valueKey(key))).size < entries.length) return null;
  const valid = entries.flatMap(([key, written]) => {
    const meaning = valueMeanings.find((one) => one === written);
    return meaning === undefined || key === '' || key.length > maxValueLength ? [] : [[key, meaning] as const];
  });
  return valid.length === entries.length ? Object.fromEntries(valid) : null;
}
