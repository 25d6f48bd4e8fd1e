// Decides which of a site's training rows the linear stage of a study reads.

import { labelsOf } from '../model/objectives/objective.ts';
import type { Form } from '../../common/schemas/tasks/fields/form.ts';
import type { EncodedText } from '../training/batching/encode.ts';
import { stratifiedSample } from '../training/batching/stratified-sample.ts';
import { rowsForExtractor } from '../training/fields/extractor-rows.ts';

type Limits = {
  readonly form?: Form | undefined;
  /** The study's limit on a hospital's weight. */
  readonly maxRows?: number | undefined;
};

export function linearRows(
  texts: readonly EncodedText[],
  { form, maxRows = Infinity }: Limits,
): readonly EncodedText[] {
  if (form) return rowsForExtractor(form, texts, maxRows);
  if (texts.length <= maxRows) return texts;
  const sample = stratifiedSample(texts.map(labelsOf), maxRows);
  return texts.filter((_, row) => sample.has(row));
}
