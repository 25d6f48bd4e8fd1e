// Answers that are wanted as JSON: how many are JSON at all, and the F1 of their values, field by field. Each entry of a list is a
// value of its field; case, order and spaces at the ends do not count.

import { groupBy } from '../../base/group-by.ts';
import { isObject, listOf, parseJson } from '../../data/readers/json-value.ts';
import { isTellable } from '../../data/readers/tellable.ts';
import type { JsonScores } from '../../protocol/results/written.ts';
import { overlap } from './text-metrics.ts';

type Value = { readonly field: string; readonly value: string };
type Pair = { readonly written: string; readonly wanted: string };

const mostFields = 30;
/** A key that fewer answers have may be somebody's own, and is not named. */
const fewestAnswers = 3;

function valuesOf(value: unknown, field: string): readonly Value[] {
  if (Array.isArray(value)) return listOf(value).flatMap((entry) => valuesOf(entry, field));
  if (isObject(value))
    return Object.entries(value).flatMap(([key, entry]) => valuesOf(entry, field === '' ? key : `${field}.${key}`));
  const text = typeof value === 'string' ? value.trim().toLowerCase() : JSON.stringify(value);
  return value === null || text === '' ? [] : [{ field, value: text }];
}

/** Of an object or a list, also within a Markdown fence; null for anything else. */
function valuesIn(text: string): readonly Value[] | null {
  const json = text.trim().replace(/^```(?:json)?([^]*)```$/u, '$1');
  // The reader of files forgives NaN, which a program that takes the answer would not.
  const parsed = /[:,[]\s*-?(?:NaN|Infinity)\s*[,}\]]/u.test(json) ? null : parseJson(json);
  return parsed?.kind === 'value' && typeof parsed.value === 'object' && parsed.value !== null
    ? valuesOf(parsed.value, '')
    : null;
}

/** Null where fewer than half of the expected answers are JSON. */
export function jsonScores(pairs: readonly Pair[]): JsonScores | null {
  const rows = pairs.flatMap(({ written, wanted }) => {
    const values = valuesIn(wanted);
    return values === null ? [] : [{ written: valuesIn(written), wanted: values }];
  });
  if (rows.length === 0 || 2 * rows.length < pairs.length) return null;
  const f1Of = (field: string | null): number => {
    const of = (values: readonly Value[] | null): readonly string[] =>
      (values ?? []).filter((one) => field === null || one.field === field).map((one) => JSON.stringify(one));
    const right = rows.reduce((sum, { written, wanted }) => sum + overlap(of(written), of(wanted)), 0);
    const all = rows.reduce((sum, { written, wanted }) => sum + of(written).length + of(wanted).length, 0);
    return all === 0 ? 0 : (2 * right) / all;
  };
  const answersByField = groupBy(
    rows.flatMap(({ wanted }) => [...new Set(wanted.map(({ field }) => field))]),
    (field) => field,
  );
  const fields = [...answersByField]
    .filter(([field, { length }]) => field !== '' && length >= fewestAnswers && isTellable(field))
    .slice(0, mostFields)
    .map(([field, { length }]) => ({ field, answers: length, f1: f1Of(field) }));
  return { valid: rows.filter(({ written }) => written !== null).length / rows.length, f1: f1Of(null), fields };
}
