// Finds the passage of a text that most supports a label: the window with the largest logit margin. It uses the per-window logits before
// pooling, plus those of the word-count model if there is one.

import { expectDefined } from '../../../common/base/expect.ts';
import type { Example } from '../../../data/rows/task-data.ts';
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

/** `window` is an index into `windowsOf` the text. `text` is patient data. */
export type DecidingPassage = { readonly window: number; readonly text: string };

/** A text with one window is its own passage. @param windowLogits This text's per-window logits from `ModelSession.predict`. */
export function decidingPassage(
  { definition: { config, words }, tokenizer, reading }: Reader,
  texts: Pick<Example, 'first' | 'second'>,
  windowLogits: Float32Array,
  label: number,
): DecidingPassage {
  const { windows } = cutIntoWindows(texts, tokenizer, config, reading);
  const classes = windowLogits.length / windows.length;
  const leads = windows.map(({ source, wording }, place) => {
    // A passage's own TF-IDF vector has norm 1, but its part of the whole text's vector has a norm of about 1 / √windows. Its word-count
    // logits are scaled down by that factor.
    const ofWords = words && wordLogits(words, [wording === undefined ? source : { note: wording }]);
    const logits = Array.from(
      windowLogits.subarray(place * classes, (place + 1) * classes),
      (logit, own) => logit + (ofWords?.[own] ?? 0) / Math.sqrt(windows.length),
    );
    return (logits[label] ?? 0) - logits.reduce((sum, logit) => sum + logit, 0) / classes;
  });
  const window = predictedClass(leads);
  return { window, text: expectDefined(windows[window], 'window').source.trim() };
}
