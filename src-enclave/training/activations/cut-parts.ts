// The front half's work: hidden states of many texts in parts that are sent and kept one by one. With them goes what the back
// half needs of a text besides: its length, its label, the tokens of an answer; never its words.

import { z } from 'zod';
import { expectDefined } from '../../base/expect.ts';
import { splitSchema } from '../../protocol/results/run-events.ts';
import { cutTextSchema, type CutText } from '../../protocol/wire/split-messages.ts';
import type { EncodedText } from '../batching/encode.ts';
import { targetKindOf, type ModelDefinition } from '../../model/model-definition.ts';
import type { Reading } from '../../protocol/options/reading.ts';
import type { ModelSession } from '../model-session.ts';
import { classTarget, classOf, type Target } from '../../model/objectives/objective.ts';
import { addNoise, bytesPerToken, encodeStates, type StateFormat } from './state-bytes.ts';

/** A part ends with the text that reaches this. */
const partBytes = 1 << 22;

export const partAboutSchema = z.strictObject({
  width: z.int().positive(),
  format: splitSchema.shape.format,
  /** Held-out texts are measured on, never trained on. */
  isHeldOut: z.boolean().default(false),
  texts: z.array(cutTextSchema),
});
export type PartAbout = z.infer<typeof partAboutSchema>;

export type CutLimits = {
  /** Of a hidden state. */
  readonly width: number;
  /** Of one text. */
  readonly maxTokens: number;
  /** Of one sequence; absent where no text has windows. */
  readonly window?: number | undefined;
  /** Ids that the tokens of an answer may have, and classes that there are; 0 where the model has none. */
  readonly vocabulary: number;
  readonly classes: number;
  /** What is learned, where it is not one class or a completion. */
  readonly learns?: 'labels' | 'tokens' | undefined;
};

export function cutLimits(
  { config, head }: Pick<ModelDefinition, 'config' | 'head'>,
  { maxTokens, window }: Reading,
): CutLimits {
  const [vocabulary, classes] = head.kind === 'classification' ? [0, head.classes] : [config.vocabSize, 0];
  const kind = targetKindOf(head);
  const learns = kind === 'labels' || kind === 'tokens' ? kind : undefined;
  return { width: config.hiddenSize, maxTokens, window, vocabulary, classes, learns };
}

/** What no part, and nothing else that a hospital says in a split study, is longer than. */
export function mostPartBytes({ width, maxTokens }: CutLimits): number {
  // A value takes a byte at least, and what is said of a text beside its states fewer than 128 bytes a token.
  const tokens = Math.ceil(partBytes / width) + maxTokens;
  return partBytes + maxTokens * bytesPerToken('fp32', width) + 128 * tokens;
}

/** Whether a model can compute with these texts: a hospital may say anything of them. */
export function areWithin(
  texts: readonly CutText[],
  { maxTokens, window, vocabulary, classes, learns }: CutLimits,
): boolean {
  return texts.every(
    ({ tokens, windows, label, labels, answer, tags }) =>
      tokens <= maxTokens &&
      (window === undefined ? windows === undefined : (windows ?? [tokens]).every((length) => length <= window)) &&
      (tags ? 'tokens' : labels && 'labels') === learns &&
      (tags ?? labels ?? []).every((one) => one < classes) &&
      (classes === 0 || learns ? label < 0 : label >= 0 && label < classes) &&
      answer.every((id) => id < vocabulary),
  );
}

export type CutOptions = {
  /** Layers in front. */
  readonly cut: number;
  readonly format: StateFormat;
  /** Deviation of Gaussian noise as a share of each row's own; 0 for none. */
  readonly noise: number;
  readonly batchSize: number;
  /** Under DP-SGD, where whoever trains must know which texts are one person's: `numberPeople` of all that are sent. */
  readonly people?: ReadonlyMap<string | undefined, number> | undefined;
};

/** A number says whose texts belong together, and nothing else of a person. */
export function numberPeople(texts: readonly EncodedText[]): ReadonlyMap<string | undefined, number> {
  return new Map([...new Set(texts.flatMap(({ person }) => person ?? []))].map((person, number) => [person, number]));
}

/** Where each part begins and ends, [from, to). */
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

export function bytesOfStates(texts: readonly EncodedText[], width: number, format: StateFormat): number {
  return texts.reduce((sum, { ids }) => sum + ids.length, 0) * bytesPerToken(format, width);
}

/** Computes one part: what is said of its texts, and the bytes of each one's states. */
export async function computePart(
  session: ModelSession,
  texts: readonly EncodedText[],
  parameters: Float32Array,
  { cut, format, noise, batchSize, people, isHeldOut = false }: CutOptions & { readonly isHeldOut?: boolean },
  signal?: AbortSignal,
): Promise<{ readonly about: PartAbout; readonly records: readonly Uint8Array[] }> {
  const { config } = session.definition;
  const width = config.hiddenSize;
  const records = new Map<EncodedText, Uint8Array>();
  // Like lengths together: less padding.
  const sorted = texts.toSorted((left, right) => left.ids.length - right.ids.length);
  for (let start = 0; start < sorted.length; start += batchSize) {
    const batch = sorted.slice(start, start + batchSize);
    const states = await session.hiddenStates(batch, batchSize, cut, parameters, signal);
    for (const [index, text] of batch.entries()) {
      const own = expectDefined(states[index], 'states');
      addNoise(own, width, noise);
      records.set(text, encodeStates(own, width, format));
    }
  }
  const told = texts.map((text) => {
    const person = people?.get(text.person);
    return { ...withoutWords(text), ...(person === undefined ? {} : { person }) };
  });
  const about = { width, format, isHeldOut, texts: told };
  return { about, records: texts.map((text) => expectDefined(records.get(text), 'record')) };
}

/** What the later layers are told of a text. */
export function withoutWords(text: EncodedText): CutText {
  const { ids, target, windows } = text;
  const answer = target.kind === 'completion' ? Array.from(ids).slice(target.start) : [];
  const several =
    target.kind === 'tokens' ? { tags: [...target.tags] } : target.kind === 'labels' && { labels: [...target.labels] };
  return { tokens: ids.length, label: classOf(text), answer, ...several, ...(windows && { windows: [...windows] }) };
}

/** Such texts as a model takes them: where there were words, there are zeros. @param sender Whose numbers their people have. */
export function textsBehindCut(texts: readonly CutText[], sender = ''): readonly EncodedText[] {
  return texts.map(({ tokens, label, labels, answer, tags, windows, person }) => {
    const words = Array.from({ length: tokens - answer.length }, () => 0);
    const target: Target = tags
      ? { kind: 'tokens', tags: Int16Array.from(tags) }
      : labels
        ? { kind: 'labels', labels }
        : label < 0
          ? { kind: 'completion', start: words.length }
          : classTarget(label);
    const whose = person === undefined ? {} : { person: `${sender} ${person}` };
    return { ids: [...words, ...answer], typeIds: [], target, ...(windows && { windows }), ...whose };
  });
}
