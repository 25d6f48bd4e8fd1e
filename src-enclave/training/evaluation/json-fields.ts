// Scores generated text whose reference is JSON: the share that is valid JSON, and the F1 of the values in each field. Each entry of a list
// counts as one value of its field. Case, order and surrounding spaces are ignored.

import { groupBy } from '../../base/group-by.ts';
import { isObject, listOf, parseJson } from '../../data/readers/json-value.ts';
import { isSafeToQuote } from '../../data/readers/safe-to-quote.ts';
import type { JsonScores } from '../../protocol/results/generation-metrics.ts';
import { overlap } from './text-metrics.ts';

type Value = { readonly field: string; readonly value: string };
type Pair = { readonly written: string; readonly wanted: string };

const maxFields = 30;
/** A field is reported only if at least this many references have it, because a rarer key may be specific to one person. */
const minReferences = 3;

function valuesOf(value: unknown, field: string): readonly Value[] {
  if (Array.isArray(value)) return listOf(value).flatMap((entry) => valuesOf(entry, field));
  if (isObject(value))
    return Object.entries(value).flatMap(([key, entry]) => valuesOf(entry, field === '' ? key : `${field}.${key}`));
  const text = typeof value === 'string' ? value.trim().toLowerCase() : JSON.stringify(value);
  return value === null || text === '' ? [] : [{ field, value: text }];
}

/** Returns the values of a JSON object or array, which may be inside a Markdown fence. Returns null for any other text. */
function valuesIn(text: string): readonly Value[] | null {
  const json = text.trim().replace(/^```(?:json)?([^]*)```$/u, '$1');
  // `parseJson` tolerates NaN and Infinity, but a program that consumes the output would not.
  const parsed = /[:,[]\s*-?(?:NaN|Infinity)\s*[,}\]]/u.test(json) ? null : parseJson(json);
  return parsed?.kind === 'value' && typeof parsed.value === 'object' && parsed.value !== null
    ? valuesOf(parsed.value, '')
    : null;
}

/** Returns null if fewer than half of the references are JSON. */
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
    .filter(([field, { length }]) => field !== '' && length >= minReferences && isSafeToQuote(field))
    .slice(0, maxFields)
    .map(([field, { length }]) => ({ field, answers: length, f1: f1Of(field) }));
  return { valid: rows.filter(({ written }) => written !== null).length / rows.length, f1: f1Of(null), fields };
}
