// The passage of a text that speaks most for a label: its window with the largest lead, from the logits that the text's own were pooled
// from, and from its words where the head counts them.

import { expectDefined } from '../../base/expect.ts';
import type { Example } from '../../data/task-data.ts';
import { wordLogits } from '../../model/heads/word-head.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import type { EncodeOptions } from '../batching/encode.ts';
import { predictedClass } from '../evaluation/metrics.ts';
import { cutIntoWindows } from '../batching/cut-windows.ts';

type Reader = {
  readonly definition: Pick<ModelDefinition, 'config' | 'words'>;
  readonly tokenizer: TextTokenizer;
  readonly reading: EncodeOptions;
};

/** `window`: its place among `windowsOf` the text. `text` is patient data. */
export type DecidingPassage = { readonly window: number; readonly text: string };

/** @param windowLogits Of this text, as `ModelSession.predict` gives them. A text of one window is its own passage. */
export function decidingPassage(
  { definition: { config, words }, tokenizer, reading }: Reader,
  texts: Pick<Example, 'first' | 'second'>,
  windowLogits: Float32Array,
  label: number,
): DecidingPassage {
  const { windows } = cutIntoWindows(texts, tokenizer, config, reading);
  const classes = windowLogits.length / windows.length;
  const leads = windows.map(({ source }, place) => {
    // A passage's TF-IDF has the length 1; within the whole text, the root of its share.
    const ofWords = words && wordLogits(words, [source]);
    const logits = Array.from(
      windowLogits.subarray(place * classes, (place + 1) * classes),
      (logit, own) => logit + (ofWords?.[own] ?? 0) / Math.sqrt(windows.length),
    );
    return (logits[label] ?? 0) - logits.reduce((sum, logit) => sum + logit, 0) / classes;
  });
  const window = predictedClass(leads);
  return { window, text: expectDefined(windows[window], 'window').source.trim() };
}
