// The spans that a model found in a masked text, as places in the text that was given.

import { movedSpans, undone, type FoundSpan } from '../../protocol/tasks/spans/offsets.ts';
import type { Prediction } from './predict-texts.ts';

/** In UTF-16 units; `text` is what the model read there. None for another kind of prediction. */
export function givenSpans(prediction: Prediction): readonly (FoundSpan & { readonly text: string })[] {
  if (prediction.kind !== 'spans') return [];
  const { spans, read } = prediction;
  const quoted = spans.map((span) => ({ ...span, text: read.text.slice(span.start, span.end) }));
  return movedSpans(quoted, undone(read.edits));
}
