// Limits the rows that a site fits the linear extractor on to those whose candidates fit into memory.

import { expectDefined } from '../../../common/base/expect.ts';
import { sumBy } from '../../../common/base/sums.ts';
import { columnsOf, type Form } from '../../../common/schemas/tasks/fields/form.ts';
import type { EncodedText } from '../batching/encode.ts';
import { stratifiedSample } from '../batching/stratified-sample.ts';
import { tallyPlaces } from './rare-values.ts';

const maxCandidateBytes = 1e9;
/** A sample keeps this many rows with each rare value, which is well above the number of people that the small-count rule requires. */
const minRowsPerValue = 50;

/** Returns the number of rows like these whose candidates fit into memory. */
export function maxExtractorRows({ fields }: Form, texts: readonly EncodedText[]): number {
  const bytesPerCharacter = sumBy(fields, (field) => (field.type === 'text' ? 70 : 4 + columnsOf(field)));
  const bytes = bytesPerCharacter * sumBy(texts, ({ filled }) => filled?.text.length ?? 0);
  return Math.max(1, Math.floor((texts.length * maxCandidateBytes) / Math.max(1, bytes)));
}

/** Returns all rows, or a weighted sample if they exceed `maxRows` or their candidates would take too much memory. */
export function rowsForExtractor(
  form: Form,
  texts: readonly EncodedText[],
  maxRows = Infinity,
): readonly EncodedText[] {
  const limit = Math.min(maxRows, maxExtractorRows(form, texts));
  if (texts.length <= limit) return texts;
  const values = texts.map(({ filled }) => tallyPlaces(form, filled?.values ?? []).filter((place) => place >= 0));
  return Array.from(stratifiedSample(values, limit, minRowsPerValue), ([row, weight]) => {
    const text = expectDefined(texts[row], 'text');
    return { ...text, filled: { ...expectDefined(text.filled, 'filled form'), weight } };
  });
}
