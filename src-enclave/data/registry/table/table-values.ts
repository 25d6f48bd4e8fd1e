// Turns a row's stored outcome into the values that its table shows, and compares them with predictions.

import type { DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import { type FieldValue, isSameValue } from '../../../common/schemas/tasks/fields/form.ts';
import type { Span } from '../../../common/schemas/tasks/spans/offsets.ts';
import { hasOffsets, hasTarget, isGenerative, specOf } from '../../../common/schemas/tasks/index.ts';
import { statedIn, unfilled } from '../../../common/schemas/tasks/fields/index.ts';
import { writtenSpans } from '../../../common/schemas/tasks/spans/span-cell.ts';
import { uncheckedIdentifierFields } from '../../../migrations/dataset.ts';

/** Writes labels in a fixed order, so that equal sets have equal values. */
export const labelsValue = (names: readonly string[]): string => names.toSorted().join('; ');

export const spansValue = (text: string, spans: readonly Span[]): string =>
  spans
    .toSorted((a, b) => a.start - b.start)
    .map(({ start, end, label }) => `${label}: ${text.slice(start, end)}`)
    .join('; ');

/** Stands for an identifier among a form's values. */
export const redactedValue = '[REDACTED]';

export function valuesIn(card: DatasetCard, outcome: string, text: string): FieldValue[] | null {
  const { task, form } = card;
  if (!hasTarget(task)) return [];
  if (outcome === unfilled) return null;
  if (form !== undefined) {
    const stated = new Map(statedIn(outcome).map(([name, value]) => [name, value]));
    for (const name of uncheckedIdentifierFields(card, outcome)) stated.set(name, redactedValue);
    return form.fields.map(({ name }) => stated.get(name) ?? null);
  }
  if (hasOffsets(task)) return [spansValue(text, writtenSpans(outcome) ?? [])];
  return [isGenerative(task) ? outcome : labelsValue(specOf(task).target.labelsIn(outcome))];
}

export function isRight({ form }: DatasetCard, at: number, truth: FieldValue, value: FieldValue): boolean {
  const field = form?.fields[at];
  return field === undefined ? truth === value : isSameValue(field, truth, value);
}

export const isExact = (
  card: DatasetCard,
  human: readonly FieldValue[] | null,
  predicted: readonly { readonly value: FieldValue }[] | null,
): boolean => predicted?.every(({ value }, at) => isRight(card, at, human?.[at] ?? null, value)) ?? false;
