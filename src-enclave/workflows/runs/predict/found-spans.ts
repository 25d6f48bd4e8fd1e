// Maps the spans that a model found in a redacted text back to positions in the original text.

import { movedSpans, invertEdits, type FoundSpan } from '../../../common/schemas/tasks/spans/offsets.ts';
import type { Prediction } from './predict-texts.ts';

/** Returns the spans with offsets in UTF-16 code units, or none for another kind of prediction. `text` is the span as the model saw it. */
export function givenSpans(prediction: Prediction): readonly (FoundSpan & { readonly text: string })[] {
  if (prediction.kind !== 'spans') return [];
  const { spans, read } = prediction;
  const quoted = spans.map((span) => ({ ...span, text: read.text.slice(span.start, span.end) }));
  return movedSpans(quoted, invertEdits(read.edits));
}
