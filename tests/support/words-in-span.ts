// Works out which words were in texts from what was learned of them (DAGER, Petrov et al. 2024, arXiv 2405.15586). The gradient of a matrix
// that the model's states go through, such as LoRA's A, is a mix of those states. In the first layer a state is a word at its place and
// nothing else, so each word of the vocabulary can be asked: does its state lie in the span of the gradient's rows?

import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import type { ParameterLayout } from '../../src-enclave/ml/engine/parameter-layout.ts';
import type { EncodedText } from '../../src-enclave/ml/training/batching/encode.ts';
import { binaryAuroc } from '../../src-enclave/ml/training/evaluation/metrics.ts';
import type { ModelSession } from '../../src-enclave/ml/training/model-session.ts';
import { classTarget } from '../../src-enclave/ml/model/objectives/objective.ts';

/** What of a row is left of rounding is no direction. */
const rounding = 1e-4;

/** The matrices that the states in front of the first layer go into, in the families of BERT and of Llama. */
const readsStates = /\.layers?\.0\.(attention\.self\.(query|key|value)|self_attn\.[qkv]_proj)\.lora_A\.weight$/;

type Rows = { readonly width: number; readonly values: Float32Array };

function rowsOf({ entries }: ParameterLayout, seen: Float32Array): readonly Rows[] {
  return entries.flatMap(({ name, shape, offset }) => {
    const [rows = 0, width = 0] = shape;
    return readsStates.test(name) ? [{ width, values: seen.subarray(offset, offset + rows * width) }] : [];
  });
}

const dot = (a: Float64Array | Float32Array, b: Float64Array | Float32Array): number => {
  let sum = 0;
  for (let i = 0; i < a.length; i++) sum += (a[i] ?? 0) * (b[i] ?? 0);
  return sum;
};

/** Directions at right angles, of length 1, that the rows are made of: the longest row left comes next. */
function spanOf(matrices: readonly Rows[]): readonly Float64Array[] {
  const found: Float64Array[] = [];
  for (const { width, values } of matrices) {
    const left = Array.from({ length: values.length / width }, (_, row) =>
      Float64Array.from(values.subarray(row * width, (row + 1) * width)),
    );
    const longest = Math.sqrt(Math.max(...left.map((row) => dot(row, row))));
    const takeOff = (row: Float64Array, direction: Float64Array): void => {
      const share = dot(row, direction);
      for (let i = 0; i < width; i++) row[i] = (row[i] ?? 0) - share * (direction[i] ?? 0);
    };
    for (const row of left) for (const direction of found) takeOff(row, direction);
    while (left.length > 0) {
      const lengths = left.map((row) => Math.sqrt(dot(row, row)));
      const length = Math.max(...lengths);
      if (!(length > rounding * longest)) break;
      const [row] = left.splice(lengths.indexOf(length), 1);
      // Twice: what the first time leaves of earlier directions is rounding of a long row.
      const direction = expectDefined(row, 'row');
      for (const earlier of found) takeOff(direction, earlier);
      const unit = Math.sqrt(dot(direction, direction));
      for (let i = 0; i < width; i++) direction[i] = (direction[i] ?? 0) / unit;
      found.push(direction);
      for (const other of left) takeOff(other, direction);
    }
  }
  return found;
}

/** How likely it is that each word was in the texts, by its id. */
type Scores = ReadonlyMap<number, number>;

export class WordFinder {
  readonly #session: ModelSession;
  /** Of each word at each place, one after the other. */
  readonly #states: ReadonlyMap<number, Float32Array>;

  private constructor(session: ModelSession, states: ReadonlyMap<number, Float32Array>) {
    this.#session = session;
    this.#states = states;
  }

  /**
   * @param words Those that are asked about.
   * @param places How long the texts may be; 1 for models that learn of a word's place behind these matrices only.
   * @param norm What a norm in front of the first layer multiplies the states by.
   */
  static async of(
    session: ModelSession,
    words: readonly number[],
    places: number,
    norm: Float32Array | null = null,
  ): Promise<WordFinder> {
    const states = new Map<number, Float32Array>();
    const nothing = new Float32Array(session.definition.layout.length);
    const together = 64;
    const typeIds = Array.from({ length: places }, () => 0);
    for (let first = 0; first < words.length; first += together) {
      const asked = words.slice(first, first + together);
      const texts = asked.map((word) => ({ ids: typeIds.map(() => word), typeIds, target: classTarget(0) }));
      for (const [index, ofWord] of (await session.hiddenStates(texts, together, 0, nothing)).entries())
        states.set(
          expectDefined(asked[index], 'word'),
          norm === null ? ofWord : ofWord.map((value, place) => value * (norm[place % norm.length] ?? 0)),
        );
    }
    return new WordFinder(session, states);
  }

  /** How much of each word's state lies in the span of what was seen, from 0 to 1: at its best place. @param seen As parameters lie. */
  scores(seen: Float32Array): Scores {
    const { layout, config } = this.#session.definition;
    const span = spanOf(rowsOf(layout, seen));
    const scoreOf = (places: Float32Array): number => {
      let best = 0;
      for (let start = 0; start < places.length; start += config.hiddenSize) {
        const state = places.subarray(start, start + config.hiddenSize);
        const inside = span.reduce((sum, direction) => sum + dot(direction, state) ** 2, 0);
        best = Math.max(best, inside / dot(state, state));
      }
      return best;
    };
    return new Map([...this.#states].map(([word, places]) => [word, scoreOf(places)]));
  }
}

const wordsOf = (texts: readonly EncodedText[]): ReadonlySet<number> => new Set(texts.flatMap(({ ids }) => [...ids]));

export type FoundWords = {
  /** Of all words of the texts, how many are among the likeliest, as many as there are. */
  readonly found: number;
  /** How often a word of the texts is told from one of somebody else's, where a coin is right half of the times. */
  readonly right: number;
  /** Standard error of `right`. */
  readonly error: number;
};

/**
 * Everybody's texts are once those that were learned from and once somebody else's, so that words which are likely in any text help nobody.
 * @param scores Of what was seen of each group of texts.
 */
export function judgeWords(groups: readonly (readonly EncodedText[])[], scores: readonly Scores[]): FoundWords {
  const words = groups.map(wordsOf);
  const of = (index: number): ReadonlySet<number> => expectDefined(words[index % words.length], 'words');
  const each = scores.map((score, index) => {
    const [own, others] = [of(index), of(index + 1)];
    const asked = [...own, ...others].filter((word) => !(own.has(word) && others.has(word)));
    const likeliest = [...score].toSorted(([, a], [, b]) => b - a).slice(0, own.size);
    return {
      found: likeliest.filter(([word]) => own.has(word)).length / own.size,
      right:
        binaryAuroc(
          asked.map((word) => expectDefined(score.get(word), 'score')),
          asked.map((word) => own.has(word)),
        ) ?? 0.5,
    };
  });
  const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
  const right = mean(each.map((one) => one.right));
  const spread = mean(each.map((one) => (one.right - right) ** 2));
  return { found: mean(each.map((one) => one.found)), right, error: Math.sqrt(spread / each.length) };
}
