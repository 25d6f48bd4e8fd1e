// The entity recognition task, implemented as token classification: a linear head on each word's first token, as in transformers'
// ForTokenClassification models, which also reads the neighbouring tokens (model/heads/window-head.ts).

import { expectDefined } from '../../../common/base/expect.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { isEncoder } from '../../model/config.ts';
import { tagCount, wordsAfterSeparators } from '../../model/objectives/token-tags.ts';
import type { FoundSpan } from '../../../common/schemas/tasks/spans/offsets.ts';
import type { ReadCase, TaskKind, TrainedModel } from '../task-kind.ts';
import { logitsByText } from '../../training/evaluation/evaluation.ts';
import { encodeSpans, piecesBy, taggedWords } from './encode.ts';
import { spansEvaluator } from './evaluator.ts';
import { decodeTags, spansOf } from './tags.ts';

/** Decodes the spans of a text. A span's probability is that of its least likely tag. @param logits Shape [words, tags]. */
export function foundSpans(
  { labels, checkpoint }: Pick<TrainedModel, 'labels' | 'checkpoint'>,
  { text, encoded }: Pick<ReadCase, 'text'> & { readonly encoded?: ReadCase['encoded'] | undefined },
  logits: Float32Array,
): readonly FoundSpan[] {
  const words = taggedWords(text, piecesBy(checkpoint.tokenizer()));
  const { tags, probabilities } = decodeTags(logits, tagCount(labels.length), encoded && wordsAfterSeparators(encoded));
  return spansOf(tags).map(({ start, end, label }) => ({
    start: expectDefined(words[start], 'word').start,
    end: expectDefined(words[end - 1], 'word').end,
    label: expectDefined(labels[label], 'label'),
    probability: probabilities.slice(start, end).reduce((least, one) => Math.min(least, one)),
  }));
}

export const spans: TaskKind = {
  encode: (example, tokenizer, _, reading) => encodeSpans(example, tokenizer, reading),
  anyTarget: (tokens) => ({ kind: 'tokens', tags: new Int16Array(tokens) }),
  head: ({ name, config }, labels, { tagger }) => {
    if (!isEncoder(config)) throw failureFor('model-unsupported', 'entitiesNeedEncoder', { name });
    const classes = tagCount(labels);
    return {
      kind: 'classification',
      pooling: 'tokens',
      classes,
      module: 'classifier',
      dropout: config.hiddenDropout,
      ...(tagger && { readsNeighbours: true }),
    };
  },
  evaluator: spansEvaluator,
  decide: (...given) => ({ kind: 'spans', spans: foundSpans(...given) }),
  predict: async (model, batch, signal) => {
    const { session, parameters } = model;
    const texts = batch.map(({ encoded }) => encoded);
    const { logits } = await session.predict(texts, texts.length, parameters, signal);
    const byText = logitsByText(logits, texts, session.definition.head);
    return batch.map((read, row) => ({
      kind: 'spans',
      spans: foundSpans(model, read, expectDefined(byText[row], 'logits')),
    }));
  },
};
