// Summarises the training texts in a few aggregate numbers, and detects whether new texts differ from them (covariate shift). Each text's
// set of tokens is randomly projected to a unit vector (Achlioptas 2003), and only means and standard deviations over texts are stored.
// The profile contains no tokens or texts. It is not differentially private, so a DP-SGD run does not store one.

import { rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { writeFileAtomically } from '../../../common/base/atomic-file.ts';
import { Failure, orFail } from '../../../common/base/failure.ts';
import { readTextIfThere } from '../../../common/base/read-if-exists.ts';
import { dot, meanOf } from '../../../common/base/sums.ts';
import { failureMessage } from '../../../common/i18n/failure-messages.ts';
import {
  profileDimensions,
  textProfileSchema,
  type Shift,
  type TextProfile,
} from '../../../common/schemas/results/predictions.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import { evenlySpread } from '../../../ml/training/evaluation/evaluation.ts';
import { writesProse, type Decoder } from '../../../ml/training/generation/summary-decoding.ts';
import { restatesInput } from '../../../ml/training/grounding/restating.ts';
import { completionStart } from '../../../ml/model/objectives/next-token.ts';
import type { Unlikeness } from '../../../common/schemas/results/tried-models.ts';

/** The minimum number of texts for a profile. The mean of fewer would reveal too much about each text. */
const minProfiled = 50;
const maxProfiled = 2000;
/** The minimum number of new texts for a comparison. The mean of fewer is too uncertain to base a warning on. */
const minCompared = 20;
/** The cosine similarity of the two means below which the wording counts as different. */
const minSimilarity = 0.9;
/** The lengths count as different if the typical new text is longer or shorter by more than this factor. */
const maxLengthRatio = 2;
/** A single text is unlike the training texts beyond this many standard deviations, or this factor in length. */
const maxDeviation = 3;
const maxSingleLengthRatio = 8;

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

/** Measures one text. For a prompt with a response, only the prompt is counted. */
function measure(text: EncodedText) {
  const read = Array.from(text.ids).slice(0, completionStart(text) || undefined);
  const vector = new Float64Array(profileDimensions);
  const distinct = new Set(read);
  for (const id of distinct)
    for (let start = 0; start < profileDimensions; start += 32) {
      const signs = mixed((id + 1) * profileDimensions + start);
      for (let bit = 0; bit < 32; bit++) vector[start + bit] = (vector[start + bit] ?? 0) + ((signs >>> bit) & 1) - 0.5;
    }
  const norm = Math.hypot(...vector) || 1;
  const characters = text.source?.join(' ').replaceAll(/\s+/g, ' ').length;
  return {
    vector: Array.from(vector, (value) => value / norm),
    length: Math.log(Math.max(1, read.length)),
    // Tokenizers number their tokens roughly by frequency, so technical terms have high IDs.
    rarity: Math.log(meanOf([1, ...distinct])),
    // A tokenizer cuts a foreign language into shorter pieces.
    tokenSize: characters ? Math.log(characters / (read.length + (text.unread ?? 0))) : 0,
  };
}

export function addText(sums: TextSums, text: EncodedText): void {
  add(sums, measure(text));
}

function add(sums: TextSums, { vector, length }: ReturnType<typeof measure>): void {
  for (const [index, value] of vector.entries()) sums.words[index] = (sums.words[index] ?? 0) + value;
  sums.texts += 1;
  sums.logTokens += length;
}

const typicalTokens = ({ texts, logTokens }: TextSums): number => Math.round(Math.exp(logTokens / texts));

/** @param minSd Keeps texts that follow one template from making every small difference an outlier. */
function spreadOf(values: readonly number[], minSd: number) {
  const mean = meanOf(values);
  const sd = Math.max(minSd, Math.sqrt(meanOf(values.map((value) => (value - mean) ** 2))));
  return { mean: Number(mean.toFixed(3)), sd: Number(sd.toFixed(3)) };
}

/** Returns the profile of the training texts. Returns null if there are too few texts or if training used DP-SGD. */
export function profileOf(texts: readonly EncodedText[], isPrivate: boolean, tokenizer: Decoder): TextProfile | null {
  if (isPrivate || texts.length < minProfiled) return null;
  const sums = noTexts();
  const sample = evenlySpread(texts, maxProfiled);
  const measured = sample.map(measure);
  for (const one of measured) add(sums, one);
  const all = (name: 'length' | 'rarity' | 'tokenSize'): number[] => measured.map((one) => one[name]);
  // Each text is compared with the mean of the others, as a new text will be.
  const similarities = measured.map(({ vector }) => (dot(vector, sums.words) - 1) / (sums.texts - 1));
  const isRestated = restatesInput(sample);
  return {
    ...(isRestated !== undefined && { restatesInput: isRestated, writesProse: writesProse(sample, tokenizer) }),
    texts: sums.texts,
    tokens: typicalTokens(sums),
    words: sums.words.map((sum) => Math.round((1000 * sum) / sums.texts)),
    spread: {
      length: spreadOf(all('length'), Math.log(maxLengthRatio) / maxDeviation),
      similarity: spreadOf(similarities, Math.max(0.01, meanOf(similarities) / 10)),
      rarity: spreadOf(all('rarity'), 0.05),
      tokenSize: spreadOf(all('tokenSize'), 0.05),
    },
  };
}

/** Returns how one text differs from the training texts, or undefined if it does not or there is no profile. */
export function unlikenessOf(profile: TextProfile | null, text: EncodedText): Unlikeness | undefined {
  if (profile === null) return undefined;
  const [{ spread }, own] = [profile, measure(text)];
  const longer = own.length - Math.log(profile.tokens);
  if (Math.abs(longer) > Math.min(Math.log(maxSingleLengthRatio), maxDeviation * (spread?.length.sd ?? Infinity)))
    return longer > 0 ? 'longer' : 'shorter';
  if (spread === undefined) return undefined;
  const values = { ...own, similarity: dot(own.vector, profile.words) / 1000 };
  const below = (name: keyof typeof spread): number => (spread[name].mean - values[name]) / spread[name].sd;
  const [words, kind] = [below('similarity'), Math.max(below('rarity'), below('tokenSize'))];
  return Math.max(words, kind, (words + kind) / Math.SQRT2) > maxDeviation ? 'wording' : undefined;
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
  const damaged = failureMessage('profileDamaged', { file: profileFileName, folder: basename(folder) });
  return orFail('adapter-invalid', damaged, () => textProfileSchema.parse(JSON.parse(text)));
}

/** Works like `readProfile` for a caller that can do without the profile, so a damaged one only gives a warning. */
export async function profileOrWarning(folder: string, warn: (message: string) => void): Promise<TextProfile | null> {
  try {
    return await readProfile(folder);
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    warn(error.message);
    return null;
  }
}
