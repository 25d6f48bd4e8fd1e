// What the training texts were like, in a few aggregate numbers, and whether new texts differ from them (covariate shift). Each text
// is the set of its tokens, projected at random to a unit vector (Achlioptas 2003); kept are the mean of those vectors and the usual
// length. No token and no text can be read from it. It is not differentially private: a training with DP-SGD keeps none.

import { rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { writeFileAtomically } from '../../base/atomic-file.ts';
import { orFail } from '../../base/failure.ts';
import { readTextIfThere } from '../../base/read-if-there.ts';
import { dot } from '../../base/sums.ts';
import {
  profileDimensions,
  textProfileSchema,
  type Shift,
  type TextProfile,
} from '../../protocol/results/predictions.ts';
import type { EncodedText } from '../../training/batching/encode.ts';
import { evenlySpread } from '../../training/evaluation/evaluation.ts';
import { completionStart } from '../../model/objectives/next-token.ts';

/** A mean of fewer would say too much of each. */
const leastProfiled = 50;
const mostProfiled = 2000;
/** Of fewer new texts the mean is too uncertain to warn by. */
const leastCompared = 20;
/** Cosine of the two means. docs/predict.md has what sets of one kind and of different kinds give. */
const leastSimilarity = 0.9;
/** The usual new text is so many times as long, or as short. */
const mostLengthRatio = 2;

/** Running sums over texts; plain data, so that it can be journalled. */
type TextSums = { texts: number; logTokens: number; readonly words: number[] };

export const noTexts = (): TextSums => ({
  texts: 0,
  logTokens: 0,
  words: Array.from({ length: profileDimensions }, () => 0),
});

/** MurmurHash3's finaliser. Stored profiles depend on it. */
function mixed(value: number): number {
  const first = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
  return second ^ (second >>> 16);
}

/** Of a question with its answer, only the question counts. */
export function addText(sums: TextSums, text: EncodedText): void {
  const read = Array.from(text.ids).slice(0, completionStart(text) || undefined);
  const vector = new Float64Array(profileDimensions);
  for (const id of new Set(read))
    for (let start = 0; start < profileDimensions; start += 32) {
      const signs = mixed((id + 1) * profileDimensions + start);
      for (let bit = 0; bit < 32; bit++) vector[start + bit] = (vector[start + bit] ?? 0) + ((signs >>> bit) & 1) - 0.5;
    }
  const length = Math.hypot(...vector) || 1;
  for (const [index, value] of vector.entries()) sums.words[index] = (sums.words[index] ?? 0) + value / length;
  sums.texts += 1;
  sums.logTokens += Math.log(Math.max(1, read.length));
}

const usualTokens = ({ texts, logTokens }: TextSums): number => Math.round(Math.exp(logTokens / texts));

/** Null for too few texts, and for a training with DP-SGD. */
export function profileOf(texts: readonly EncodedText[], isPrivate: boolean): TextProfile | null {
  if (isPrivate || texts.length < leastProfiled) return null;
  const sums = noTexts();
  for (const text of evenlySpread(texts, mostProfiled)) addText(sums, text);
  return {
    texts: sums.texts,
    tokens: usualTokens(sums),
    words: sums.words.map((sum) => Math.round((1000 * sum) / sums.texts)),
  };
}

/** Of the mean of all texts of a kind, from that of `count` of them, which is longer by chance. */
const squaredLength = (mean: readonly number[], count: number): number =>
  Math.max(1e-3, (count * dot(mean, mean) - 1) / (count - 1));

/** Null where nothing can be said. */
export function shiftFrom(profile: TextProfile | null, sums: TextSums): Shift | null {
  if (profile === null || sums.texts < leastCompared) return null;
  const trained = profile.words.map((thousandths) => thousandths / 1000);
  const fresh = sums.words.map((sum) => sum / sums.texts);
  const cosine =
    dot(trained, fresh) / Math.sqrt(squaredLength(trained, profile.texts) * squaredLength(fresh, sums.texts));
  const similarity = Math.round(100 * Math.min(1, Math.max(0, cosine))) / 100;
  const tokens = usualTokens(sums);
  return {
    similarity,
    tokens,
    trainedTokens: profile.tokens,
    hasOtherWords: similarity < leastSimilarity,
    hasOtherLength: Math.max(tokens / profile.tokens, profile.tokens / tokens) > mostLengthRatio,
  };
}

/** Beside the adapter's weights. */
export const profileFileName = 'text-profile.json';

/** Null removes what an earlier adapter in this folder has left. @throws Failure disk-full, no-permission. */
export async function writeProfile(folder: string, profile: TextProfile | null): Promise<void> {
  const path = join(folder, profileFileName);
  await (profile === null ? rm(path, { force: true }) : writeFileAtomically(path, `${JSON.stringify(profile)}\n`));
}

/** Null where the adapter has none. @throws Failure adapter-invalid. */
export async function readProfile(folder: string): Promise<TextProfile | null> {
  const text = await readTextIfThere(join(folder, profileFileName));
  if (text === null) return null;
  const damaged = `${profileFileName} in ${basename(folder)} is damaged. Export the adapter again, or delete that file.`;
  return orFail('adapter-invalid', damaged, () => textProfileSchema.parse(JSON.parse(text)));
}
