// Finds the passage of a text that most supports a label: the window with the largest logit margin. It uses the per-window logits before
// pooling, plus those of the word-count model if there is one.

import { expectDefined } from '../../../common/base/expect.ts';
import type { Example } from '../../../data/rows/task-data.ts';
import { wordLogits, type WordHead } from '../../model/heads/word-head.ts';
import type { WordSource } from '../../model/heads/word-scopes.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import type { EncodeOptions } from '../batching/encode.ts';
import { predictedClass } from '../evaluation/metrics.ts';
import { cutIntoWindows, type Window } from '../batching/cut-windows.ts';
import { sumBy, sumOf } from '../../../common/base/sums.ts';
import { statementsOf, withHeading } from '../../../common/notes/statements.ts';
import { addKeywordLogits } from '../../model/heads/keyword-head.ts';
import { remembering } from '../../../common/base/remembering.ts';

export type Reader = {
  readonly definition: Pick<ModelDefinition, 'config' | 'words'>;
  readonly tokenizer: TextTokenizer;
  readonly reading: EncodeOptions;
};

/**
 * `window` is an index into `windowsOf` the text. `text` is patient data, and is empty if there is no passage. `start` is its offset in a
 * patient's joined notes.
 */
export type DecidingPassage = { readonly window: number; readonly text: string; readonly start?: number };

/** Returns the offset of a window's trimmed source. A plain search could find the same words in another note, under a denial. */
function startOf(text: string, windows: readonly Window[], place: number): number {
  const { source, wording } = expectDefined(windows[place], 'window');
  if (wording === undefined)
    return text.indexOf(
      source.trim(),
      sumBy(windows.slice(0, place), (one) => one.source.length),
    );
  const around = statementsOf(text).filter(({ start, end }) => text.slice(start, end).includes(source));
  // Only the part of a long statement has no statement with the same wording.
  const statement = around.find((one) => withHeading(one) === wording) ?? around[0];
  return text.indexOf(source.trim(), statement?.start);
}

type Texts = Pick<Example, 'first' | 'second'>;

const statementReaders = new WeakMap<WordHead, (note: string) => Float64Array>();

/** Returns the logits of a window's terms, without its keywords. Those of a statement are remembered, because reports repeat it. */
function termLogitsOf(words: WordHead, source: WordSource): Float64Array {
  const { keywords: _keywords, ...terms } = words;
  if (typeof source === 'string' || !('note' in source)) return wordLogits(terms, [source]);
  const read = statementReaders.get(words) ?? remembering((note) => wordLogits(terms, [{ note }]));
  statementReaders.set(words, read);
  return read(source.note);
}

/**
 * Adds a window's word-count logits to the model's. A window's own TF-IDF vector has norm 1, but its part of the whole text's vector has a
 * norm of about 1 / √windows, so they are scaled down by that factor. Keywords count in full.
 */
export function withWordLogits(
  logits: ArrayLike<number>,
  words: WordHead | null,
  source: WordSource,
  windows: number,
): number[] {
  const sum = Float64Array.from(logits);
  if (words === null) return [...sum];
  if (words.keywords) addKeywordLogits(words.keywords, source, sum);
  return Array.from(termLogitsOf(words, source), (logit, label) => (sum[label] ?? 0) + logit / Math.sqrt(windows));
}

/** Returns each window of a text with its own logits. */
export function scoredWindows(
  { definition: { config, words }, tokenizer, reading }: Reader,
  texts: Texts,
  windowLogits: Float32Array,
) {
  const { windows } = cutIntoWindows(texts, tokenizer, config, reading);
  const classes = windowLogits.length / windows.length;
  const logits = windows.map(({ source, wording }, place) => {
    const own = windowLogits.subarray(place * classes, (place + 1) * classes);
    return withWordLogits(own, words, wording === undefined ? source : { note: wording }, windows.length);
  });
  return { windows, logits };
}

export const leadsOf = (logits: readonly (readonly number[])[], label: number): number[] =>
  logits.map((own) => (own[label] ?? 0) - sumOf(own) / own.length);

export function passageAt(
  { reading }: Reader,
  whole: string,
  windows: readonly Window[],
  window: number,
): DecidingPassage {
  const text = expectDefined(windows[window], 'window').source.trim();
  return { window, text, ...(reading.patientLevel && { start: startOf(whole, windows, window) }) };
}

/** A text with one window is its own passage. @param windowLogits This text's per-window logits from `ModelSession.predict`. */
export function decidingPassage(
  reader: Reader,
  texts: Texts,
  windowLogits: Float32Array,
  label: number,
): DecidingPassage {
  const { windows, logits } = scoredWindows(reader, texts, windowLogits);
  return passageAt(reader, texts.first, windows, predictedClass(leadsOf(logits, label)));
}

/** Returns the passage of each of a text's several labels. They do not compete, so only a label's own logit counts. */
export function passagesOfLabels(
  reader: Reader,
  texts: Texts,
  windowLogits: Float32Array,
  labels: readonly number[],
): string[] {
  const { windows, logits } = scoredWindows(reader, texts, windowLogits);
  return labels.map((label) => windows[predictedClass(logits.map((own) => own[label] ?? 0))]?.source.trim() ?? '');
}

/**
 * Returns the passage of the label that came second, if it stands out from the text's usual window more than the predicted label's passage
 * does. A letter without a finding has no evidence for "no", so this is where a missed finding would be.
 */
export function rivalPassage(
  reader: Reader,
  texts: Texts,
  windowLogits: Float32Array,
  label: number,
  rival: number,
): string | undefined {
  const { windows, logits } = scoredWindows(reader, texts, windowLogits);
  const prominenceOf = (one: number): number => {
    const sorted = leadsOf(logits, one).toSorted((a, b) => b - a);
    return (sorted[0] ?? 0) - (sorted[Math.floor(sorted.length / 2)] ?? 0);
  };
  if (prominenceOf(rival) <= prominenceOf(label)) return undefined;
  return windows[predictedClass(leadsOf(logits, rival))]?.source.trim();
}
