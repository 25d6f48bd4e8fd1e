// Summarises the training texts in a few aggregate numbers, and detects whether new texts differ from them (covariate shift). Each text's
// set of tokens is randomly projected to a unit vector (Achlioptas 2003), and only the mean vector and the typical length are stored.
// The profile contains no tokens or texts. It is not differentially private, so a DP-SGD run does not store one.

import { rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { writeFileAtomically } from '../../base/atomic-file.ts';
import { orFail } from '../../base/failure.ts';
import { readTextIfThere } from '../../base/read-if-exists.ts';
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

/** The minimum number of texts for a profile. The mean of fewer would reveal too much about each text. */
const minProfiled = 50;
const maxProfiled = 2000;
/** The minimum number of new texts for a comparison. The mean of fewer is too uncertain to base a warning on. */
const minCompared = 20;
/** The cosine similarity of the two means below which the wording counts as different. docs/predict.md lists typical values. */
const minSimilarity = 0.9;
/** The lengths count as different if the typical new text is longer or shorter by more than this factor. */
const maxLengthRatio = 2;

/** Running sums over texts. They are plain data so that they can be journalled. */
type TextSums = { texts: number; logTokens: number; readonly words: number[] };

export const noTexts = (): TextSums => ({
  texts: 0,
  logTokens: 0,
  words: Array.from({ length: profileDimensions }, () => 0),
});

/** The finaliser of MurmurHash3. Stored profiles depend on it, so it must not change. */
function mixed(value: number): number {
  const first = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
  return second ^ (second >>> 16);
}

/** Adds a text to the sums. For a prompt with a response, only the prompt is counted. */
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

const typicalTokens = ({ texts, logTokens }: TextSums): number => Math.round(Math.exp(logTokens / texts));

/** Returns the profile of the training texts. Returns null if there are too few texts or if training used DP-SGD. */
export function profileOf(texts: readonly EncodedText[], isPrivate: boolean): TextProfile | null {
  if (isPrivate || texts.length < minProfiled) return null;
  const sums = noTexts();
  for (const text of evenlySpread(texts, maxProfiled)) addText(sums, text);
  return {
    texts: sums.texts,
    tokens: typicalTokens(sums),
    words: sums.words.map((sum) => Math.round((1000 * sum) / sums.texts)),
  };
}

/** Estimates the squared norm of the population mean from the mean of `count` unit vectors, whose norm is biased upwards. */
const squaredLength = (mean: readonly number[], count: number): number =>
  Math.max(1e-3, (count * dot(mean, mean) - 1) / (count - 1));

/** Compares new texts with the profile. Returns null if there is no profile or there are too few new texts. */
export function shiftFrom(profile: TextProfile | null, sums: TextSums): Shift | null {
  if (profile === null || sums.texts < minCompared) return null;
  const trained = profile.words.map((thousandths) => thousandths / 1000);
  const fresh = sums.words.map((sum) => sum / sums.texts);
  const cosine =
    dot(trained, fresh) / Math.sqrt(squaredLength(trained, profile.texts) * squaredLength(fresh, sums.texts));
  const similarity = Math.round(100 * Math.min(1, Math.max(0, cosine))) / 100;
  const tokens = typicalTokens(sums);
  return {
    similarity,
    tokens,
    trainedTokens: profile.tokens,
    hasOtherWords: similarity < minSimilarity,
    hasOtherLength: Math.max(tokens / profile.tokens, profile.tokens / tokens) > maxLengthRatio,
  };
}

/** The name of the profile's file, which is stored next to the adapter's weights. */
export const profileFileName = 'text-profile.json';

/**
 * Writes the profile. If it is null, any profile left by an earlier adapter in this folder is removed.
 * @throws Failure disk-full, no-permission.
 */
export async function writeProfile(folder: string, profile: TextProfile | null): Promise<void> {
  const path = join(folder, profileFileName);
  await (profile === null ? rm(path, { force: true }) : writeFileAtomically(path, `${JSON.stringify(profile)}\n`));
}

/** Returns the adapter's profile, or null if it has none. @throws Failure adapter-invalid. */
export async function readProfile(folder: string): Promise<TextProfile | null> {
  const text = await readTextIfThere(join(folder, profileFileName));
  if (text === null) return null;
  const damaged = `${profileFileName} in ${basename(folder)} is damaged. Export the adapter again, or delete that file.`;
  return orFail('adapter-invalid', damaged, () => textProfileSchema.parse(JSON.parse(text)));
}
