// Divides a hospital's hidden states for a split model into chunks ("parts") that are sent and stored one at a time. Each part also carries
// what the server needs to know about a text: its length, its labels and the tokens of its response, but never its input tokens.
// For a linear stage it also carries the fold and, if the terms say so, the words of each text.

import { z } from 'zod';
import { splitSchema, type Split } from '../../../common/schemas/recipe.ts';
import { cutTextSchema, type CutText } from '../../../common/wire/split-messages.ts';
import type { EncodedText } from '../batching/encode.ts';
import { targetKindOf, type ModelDefinition } from '../../model/model-definition.ts';
import type { Reading } from '../../../common/options/reading.ts';
import { classTarget, classOf, type Completion, type Target } from '../../model/objectives/objective.ts';
import { bytesPerToken, type StateFormat } from './state-bytes.ts';

/** The target size in bytes of one chunk of hidden states. A chunk ends with the text that makes it reach this size. */
const partBytes = 1 << 22;

export const partAboutSchema = z.strictObject({
  width: z.int().positive(),
  format: splitSchema.shape.format,
  /** True if the texts are only evaluated on, and never trained on. */
  isHeldOut: z.boolean().default(false),
  texts: z.array(cutTextSchema),
});
export type PartAbout = z.infer<typeof partAboutSchema>;

export type CutLimits = {
  /** The size of a hidden state. */
  readonly width: number;
  /** The maximum number of tokens in one text. */
  readonly maxTokens: number;
  /** The maximum number of tokens in one window. Absent if texts are not split into windows. */
  readonly window?: number | undefined;
  /** The vocabulary size for response tokens, and the number of classes. Each is 0 if the model has no such output. */
  readonly vocabulary: number;
  readonly classes: number;
  /** The kind of target, if it is neither a single class nor a completion. */
  readonly learns?: 'labels' | 'tokens' | undefined;
  /** True if every text comes with its words. Otherwise none may. */
  readonly hasWords?: boolean;
};

export function cutLimits(
  { config, head }: Pick<ModelDefinition, 'config' | 'head'>,
  { maxTokens, window, split }: Reading & { readonly split?: Split | undefined },
): CutLimits {
  const [vocabulary, classes] = head.kind === 'classification' ? [0, head.classes] : [config.vocabSize, 0];
  const kind = targetKindOf(head);
  const learns = kind === 'labels' || kind === 'tokens' ? kind : undefined;
  return {
    width: config.hiddenSize,
    maxTokens,
    window,
    vocabulary,
    classes,
    learns,
    hasWords: split?.linear?.words === true,
  };
}

/** Returns an upper bound on the size of a part, and of any other message from a hospital in a split study. */
export function maxPartBytes({ width, maxTokens }: CutLimits): number {
  // Each value takes at least one byte, and a text's metadata takes fewer than 128 bytes per token.
  const tokens = Math.ceil(partBytes / width) + maxTokens;
  return partBytes + maxTokens * bytesPerToken('fp32', width) + 128 * tokens;
}

/** Returns true if the texts' metadata is within the model's limits. It comes from a hospital and cannot be trusted. */
export function areWithin(
  texts: readonly CutText[],
  { maxTokens, window, vocabulary, classes, learns, hasWords = false }: CutLimits,
): boolean {
  return texts.every(
    ({ tokens, windows, label, labels, answer, corruptions = [], tags, words }) =>
      (words !== undefined) === hasWords &&
      tokens <= maxTokens &&
      (window === undefined ? windows === undefined : (windows ?? [tokens]).every((length) => length <= window)) &&
      (tags ? 'tokens' : labels && 'labels') === learns &&
      (tags ?? labels ?? []).every((one) => one < classes) &&
      (classes === 0 || learns ? label < 0 : label >= 0 && label < classes) &&
      [...answer, ...corruptions.flatMap(([, ...ids]) => ids)].every((id) => id < vocabulary),
  );
}

export type CutOptions = {
  /** The number of layers before the cut. */
  readonly cut: number;
  readonly format: StateFormat;
  /** The standard deviation of the Gaussian noise, as a fraction of each row's own standard deviation. 0 adds no noise. */
  readonly noise: number;
  readonly batchSize: number;
  readonly linear?: Split['linear'];
  /**
   * The result of `numberPeople` for all training texts. It is given for DP-SGD and for the linear stage, which must know which texts
   * belong to the same person.
   */
  readonly people?: ReadonlyMap<string | undefined, number> | undefined;
};

/** Assigns each person a sequential number, which reveals only which texts belong together. */
export function numberPeople(texts: readonly EncodedText[]): ReadonlyMap<string | undefined, number> {
  return new Map([...new Set(texts.flatMap(({ person }) => person ?? []))].map((person, number) => [person, number]));
}

/** Returns the index range [from, to) of the texts in each part. */
export function planParts(
  texts: readonly EncodedText[],
  width: number,
  format: StateFormat,
): readonly (readonly [from: number, to: number])[] {
  const parts: [number, number][] = [];
  let [from, bytes] = [0, 0];
  for (const [index, { ids }] of texts.entries()) {
    bytes += ids.length * bytesPerToken(format, width);
    if (bytes < partBytes && index + 1 < texts.length) continue;
    parts.push([from, index + 1]);
    [from, bytes] = [index + 1, 0];
  }
  return parts;
}

/** The texts whose hidden states are sent. The server evaluates and calibrates on `heldOut` (the validation set) but never trains on it. */
export type CutTexts = { readonly trained: readonly EncodedText[]; readonly heldOut: readonly EncodedText[] };

/** Returns the texts of each part, in the order in which the parts are sent. */
export function partsOf({ trained, heldOut }: CutTexts, width: number, format: StateFormat) {
  const planned = (texts: readonly EncodedText[], isHeldOut: boolean) =>
    planParts(texts, width, format).map(([from, to]) => ({ texts: texts.slice(from, to), isHeldOut }));
  return [...planned(trained, false), ...planned(heldOut, true)];
}

export function bytesOfStates(texts: readonly EncodedText[], width: number, format: StateFormat): number {
  return texts.reduce((sum, { ids }) => sum + ids.length, 0) * bytesPerToken(format, width);
}

function responsesOf(ids: readonly number[], { start, learned }: Completion): Pick<CutText, 'answer' | 'spans'> {
  if (learned === undefined) return { answer: ids.slice(start) };
  return { answer: learned.flatMap((span) => ids.slice(...span)), spans: [...learned] };
}

/** The inverse of `responsesOf`, with zeros outside the responses. */
function withResponses({ tokens, answer, spans, corruptions }: CutText): {
  readonly ids: number[];
  readonly completion: Completion;
} {
  const ids = Array.from({ length: tokens }, () => 0);
  const start = spans?.at(-1)?.[0] ?? tokens - answer.length;
  let next = 0;
  for (const [from, to] of spans ?? [[start, tokens]]) for (let at = from; at < to; at++) ids[at] = answer[next++] ?? 0;
  return {
    ids,
    completion: { kind: 'completion', start, ...(spans && { learned: spans }), ...(corruptions && { corruptions }) },
  };
}

/**
 * Returns what the server of a split model learns about a text besides its hidden states: its length, window lengths, labels and response
 * tokens with their corruptions, but not its input tokens.
 */
export function withoutWords(text: EncodedText): CutText {
  const { ids, target, windows } = text;
  const responses = target.kind === 'completion' ? responsesOf(Array.from(ids), target) : { answer: [] };
  const several =
    target.kind === 'tokens' ? { tags: [...target.tags] } : target.kind === 'labels' && { labels: [...target.labels] };
  return {
    tokens: ids.length,
    label: classOf(text),
    ...responses,
    ...(target.kind === 'completion' && target.corruptions && { corruptions: [...target.corruptions] }),
    ...several,
    ...(windows && { windows: [...windows] }),
  };
}

/**
 * Rebuilds model inputs from the metadata, with zeros in place of the input tokens.
 * @param sender The sender's name, which keeps its person numbers distinct from those of other senders.
 */
export function textsBehindCut(texts: readonly CutText[], sender = ''): readonly EncodedText[] {
  return texts.map((text) => {
    const { label, labels, tags, windows, person, fold, words: bags } = text;
    const { ids, completion } = withResponses(text);
    const target: Target = tags
      ? { kind: 'tokens', tags: Int16Array.from(tags) }
      : labels
        ? { kind: 'labels', labels }
        : label < 0
          ? completion
          : classTarget(label);
    const whose = person === undefined ? {} : { person: `${sender} ${person}` };
    return {
      ids,
      typeIds: [],
      target,
      ...(windows && { windows }),
      ...whose,
      ...(sender !== '' && { hospital: sender }),
      ...(fold === undefined ? {} : { fold }),
      ...(bags && { bags }),
    };
  });
}
