// Checks a form against its training letters, at one site or at a study's hospital. It counts the values that their letter does not
// contain, and compares each field's unit with the one that the letters write.

import { unitInLetters, type ValueInLetter } from '../../../common/schemas/tasks/fields/field-unit.ts';
import type { Field, Form } from '../../../common/schemas/tasks/fields/form.ts';
import { converted, parseUnit } from '../../../common/schemas/tasks/fields/units.ts';
import { noteOf, type DataNote } from '../../../common/i18n/note-messages.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import { candidatesOf } from '../../../ml/training/fields/candidates.ts';
import { placesOfValue } from '../../../ml/training/fields/extractor.ts';
import { Letter } from '../../../ml/training/fields/letter.ts';

const sampledLetters = 200;

/** Warns if the letters have the table's very numbers with another unit than the field's. A table that was converted gets no warning. */
function unitNotes(field: Field, at: number, train: readonly EncodedText[]): readonly DataNote[] {
  if (field.type !== 'number') return [];
  const rows: ValueInLetter[] = [];
  for (const { filled, person } of train) {
    const value = filled?.values[at];
    if (typeof value === 'number' && rows.push({ value, letter: filled?.text, person }) === sampledLetters) break;
  }
  const [{ name, title = '', unit }, written] = [field, unitInLetters(rows)];
  if (written === undefined) return [];
  if (unit === undefined) return [noteOf('unit-missing', { field: name, written })];
  const [from, to] = [parseUnit(written), parseUnit(unit)];
  const ratio = (from && to && converted(1, from, to, `${name} ${title}`)) ?? 0;
  return Math.abs(ratio - 1) < 1e-6 ? [] : [noteOf('unit-differs', { field: name, unit, written })];
}

export function formNotes(
  train: readonly EncodedText[],
  { form }: { readonly form?: Form | undefined },
): readonly DataNote[] {
  if (form === undefined) return [];
  const counts = form.fields.map((field) => ({ field, stated: 0, absent: 0 }));
  let empty = 0;
  for (const { text, values } of train.flatMap(({ filled }) => filled ?? [])) {
    const letter = new Letter(text, { readsStatements: true });
    if (values.every((value) => value === null)) empty++;
    for (const [at, own] of counts.entries()) {
      const value = values[at] ?? null;
      if (value === null) continue;
      own.stated++;
      if (placesOfValue(own.field, candidatesOf(own.field, letter), value).length === 0) own.absent++;
    }
  }
  return [
    ...form.fields.flatMap((field, at) => unitNotes(field, at, train)),
    ...counts.flatMap(({ field, stated, absent }) =>
      absent === 0 ? [] : noteOf('values-absent', { field: field.name, stated, count: absent }),
    ),
    ...(empty === 0 ? [] : [noteOf('forms-empty', { count: empty })]),
  ];
}
