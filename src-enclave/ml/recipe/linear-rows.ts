// Decides which of a site's training rows the linear stage of a study reads. A study that began before vectors could overflow to the disk
// keeps its sample, because the difference between two sums over different rows could reveal those rows.

import { labelsOf } from '../model/objectives/objective.ts';
import type { Form } from '../../common/schemas/tasks/fields/form.ts';
import type { LinearTerms } from '../../common/wire/linear-sums.ts';
import type { EncodedText } from '../training/batching/encode.ts';
import { stratifiedSample } from '../training/batching/stratified-sample.ts';
import { windowCount } from '../training/batching/windows.ts';
import { evenlySpread } from '../training/evaluation/evaluation.ts';
import { maxExtractorRows, rowsForExtractor } from '../training/fields/extractor-rows.ts';

type Terms = Pick<LinearTerms, 'usesAllRows' | 'revision'>;

/** Returns the number of windows whose vectors the terms let a site keep. A site with more reads no key passages. */
export const maxWindowsOf = (terms: Terms | undefined, width: number): number =>
  terms?.usesAllRows ? Infinity : (terms?.revision ? 8e8 : 4e8) / (Float32Array.BYTES_PER_ELEMENT * width);

type Limits = {
  /** The length of the encoder's vectors. */
  readonly width: number;
  readonly form?: Form | undefined;
  /** The study's limit on a hospital's weight. */
  readonly maxRows?: number | undefined;
};

export function linearRows(
  texts: readonly EncodedText[],
  terms: Terms,
  { width, form, maxRows = Infinity }: Limits,
): readonly EncodedText[] {
  if (!terms.usesAllRows) {
    const fitting = form
      ? maxExtractorRows(form, texts)
      : Math.floor((texts.length * maxWindowsOf(terms, width)) / windowCount(texts));
    return evenlySpread(texts, Math.min(fitting, maxRows));
  }
  if (form) return rowsForExtractor(form, texts, maxRows);
  if (texts.length <= maxRows) return texts;
  const sample = stratifiedSample(texts.map(labelsOf), maxRows);
  return texts.filter((_, row) => sample.has(row));
}
