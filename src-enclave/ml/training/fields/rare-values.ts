// Applies the small-count rule to the linear extractor. The weights for a value that few people have would list the words of their letters,
// so a row teaches no words for a field in which it has such a value. A tally counts the people with each option of a category or a yes/no
// field, and those without any. For another field, it counts the people for whom the field is stated.

import { sumBy } from '../../../common/base/sums.ts';
import {
  choicesOf,
  isSameValue,
  type Field,
  type FieldValue,
  type Form,
} from '../../../common/schemas/tasks/fields/form.ts';

const cellsIn = (field: Field): number => (choicesOf(field)?.length ?? 0) + 1;

export const tallyLength = ({ fields }: Form): number => sumBy(fields, cellsIn);

/** Returns the place of each of a row's values in the tally, or −1 for a value that is not counted. */
export function tallyPlaces({ fields }: Form, values: readonly FieldValue[]): readonly number[] {
  let end = 0;
  return fields.map((field, at) => {
    const [first, value, choices] = [end, values[at] ?? null, choicesOf(field)];
    end += cellsIn(field);
    if (choices === null) return value === null ? -1 : first;
    return first + 1 + choices.findIndex((choice) => isSameValue(field, choice, value));
  });
}

/** @param people The values of each person's rows. */
export function tallyOf(form: Form, people: readonly (readonly (readonly FieldValue[])[])[]): Int32Array {
  const tally = new Int32Array(tallyLength(form));
  for (const rows of people)
    for (const place of new Set(rows.flatMap((values) => tallyPlaces(form, values))))
      if (place >= 0) tally[place] = (tally[place] ?? 0) + 1;
  return tally;
}
