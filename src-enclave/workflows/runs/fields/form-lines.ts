// Formats and counts filled forms for the table of predictions. Each field has four columns: its value, which is empty for "not stated",
// the passage that the value was read from, the confidence, and the reason why a person should review it.

import { expectDefined } from '../../../common/base/expect.ts';
import type { Tally } from '../../../common/schemas/results/predictions.ts';
import type { Extracted, FieldValue, Form } from '../../../common/schemas/tasks/fields/form.ts';
import { movedSpans, invertEdits } from '../../../common/schemas/tasks/spans/offsets.ts';
import { formMessages } from '../../../common/i18n/form-messages.ts';
import type { ResultLanguage } from '../../../common/i18n/result-numbers.ts';
import type { ReadCase } from '../../../ml/tasks/task-kind.ts';
import type { Cell } from '../predict/table-formats.ts';

export type FilledValue = Omit<Extracted, 'quote'> & {
  /** The quotation with the words around it, as the model read them. It is empty if there is no quotation, or if it is withheld. */
  readonly passage: string;
  /** The place of the quotation in the text before redaction, in UTF-16 code units. */
  readonly quote: Extracted['quote'];
};

/** The most characters of a passage on each side of its quotation. */
const passageReach = 50;

export function filledValues(
  fields: readonly Extracted[],
  { text, edits }: Pick<ReadCase, 'text' | 'edits'>,
): readonly FilledValue[] {
  return fields.map(({ value, confidence, review, quote }) => {
    if (quote === null) return { value, confidence, review, quote, passage: '' };
    const [from, to] = [Math.max(0, quote.start - passageReach), quote.end + passageReach];
    const before = text.slice(from, quote.start).replace(from > 0 ? /^\S*\s/ : /^/, '');
    const after = text.slice(quote.end, to).replace(to < text.length ? /\s\S*$/ : /$/, '');
    const passage = `${before}${text.slice(quote.start, quote.end)}${after}`.replaceAll(/\s+/g, ' ').trim();
    const [place = null] = movedSpans([quote], invertEdits(edits));
    return { value, confidence, review, passage, quote: place };
  });
}

export function valueCell(value: FieldValue, language: ResultLanguage): Cell {
  return typeof value === 'boolean' ? formMessages[language].values[value ? 'yes' : 'no'] : (value ?? '');
}

export function formHeads({ fields }: Form, language: ResultLanguage): readonly (readonly string[])[] {
  const { passage, confidence, review } = formMessages[language].table;
  return fields.map(({ name }) => [name, ...[passage, confidence, review].map((head) => `${name} (${head})`)]);
}

/** Returns a field's four cells. They are empty if the row has no prediction. */
export function fieldCells(filled: FilledValue | undefined, language: ResultLanguage): readonly Cell[] {
  if (filled === undefined) return ['', '', '', ''];
  const { value, passage, confidence, review } = filled;
  return [
    valueCell(value, language),
    passage,
    Number(confidence.toFixed(4)),
    review === null ? '' : formMessages[language].doubts[review],
  ];
}

export function countValues(tally: Tally, fields: readonly Extracted[]): void {
  for (const [at, { value }] of fields.entries())
    if (value !== null) expectDefined(tally.labels[at], 'field').predicted += 1;
  tally.toReview = (tally.toReview ?? 0) + fields.filter(({ review }) => review !== null).length;
}
