// Scores generated text whose reference is JSON: the share that is valid JSON, and the F1 of the values in each field. Each entry of a list
// counts as one value of its field. Their order is ignored, and values are compared as in exact match.

import { sumBy } from '../../../common/base/sums.ts';
import { isObject, listOf } from '../../../data/readers/tables/json-value.ts';
import { isSafeToQuote } from '../../../data/readers/safe-to-quote.ts';
import type { FieldCounts, JsonScores } from '../../../common/schemas/results/generation-metrics.ts';
import { jsonIn, normaliseAnswer, overlap } from './text-metrics.ts';

type Value = { readonly field: string; readonly value: string };
type Pair = { readonly written: string; readonly wanted: string };

const maxFields = 30;
/** A field is reported only if at least this many references have it, because a rarer key may be specific to one person. */
const minReferences = 3;

function valuesOf(value: unknown, field: string): readonly Value[] {
  if (Array.isArray(value)) return listOf(value).flatMap((entry) => valuesOf(entry, field));
  if (isObject(value))
    return Object.entries(value).flatMap(([key, entry]) => valuesOf(entry, field === '' ? key : `${field}.${key}`));
  const text = typeof value === 'string' ? normaliseAnswer(value) : JSON.stringify(value);
  return value === null || text === '' ? [] : [{ field, value: text }];
}

/** The values of a reference that is JSON, and those of the response, which are null if it is not JSON. */
type Row = { readonly written: readonly Value[] | null; readonly wanted: readonly Value[] };

function rowsOf(pairs: readonly Pair[]): readonly Row[] {
  return pairs.flatMap((pair) => {
    const [written, wanted] = [jsonIn(pair.written), jsonIn(pair.wanted)];
    return wanted === null ? [] : [{ written: written && valuesOf(written, ''), wanted: valuesOf(wanted, '') }];
  });
}

/** Counts the values of one field, or of all fields if `field` is null. */
function countValues(rows: readonly Row[], field: string | null): Omit<FieldCounts['fields'][number], 'field'> {
  const of = (values: readonly Value[] | null): readonly string[] =>
    (values ?? []).filter((one) => field === null || one.field === field).map((one) => JSON.stringify(one));
  return {
    answers: rows.filter(({ wanted }) => of(wanted).length > 0).length,
    right: sumBy(rows, ({ written, wanted }) => overlap(of(written), of(wanted))),
    values: sumBy(rows, ({ written, wanted }) => of(written).length + of(wanted).length),
  };
}

const countValid = (rows: readonly Row[]): number => rows.filter(({ written }) => written !== null).length;

/** Returns the counts of the fields that a study's terms list, however few references have them. */
export function fieldCounts(pairs: readonly Pair[], fields: readonly string[]): FieldCounts {
  const rows = rowsOf(pairs);
  return {
    references: rows.length,
    valid: countValid(rows),
    fields: fields.map((field) => ({ field, ...countValues(rows, field) })),
  };
}

/** Returns null if fewer than half of the references are JSON. */
export function jsonScores(pairs: readonly Pair[]): JsonScores | null {
  const rows = rowsOf(pairs);
  if (rows.length === 0 || 2 * rows.length < pairs.length) return null;
  const f1Of = (field: string | null): number => {
    const { right, values } = countValues(rows, field);
    return values === 0 ? 0 : (2 * right) / values;
  };
  const answersByField = Map.groupBy(
    rows.flatMap(({ wanted }) => [...new Set(wanted.map(({ field }) => field))]),
    (field) => field,
  );
  const fields = [...answersByField]
    .filter(([field, { length }]) => field !== '' && length >= minReferences && isSafeToQuote(field))
    .slice(0, maxFields)
    .map(([field, { length }]) => ({ field, answers: length, f1: f1Of(field) }));
  return { valid: countValid(rows) / rows.length, f1: f1Of(null), fields };
}
