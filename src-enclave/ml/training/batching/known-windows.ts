// Computes each distinct window once. Clinical reports repeat their statements, and a window's result depends only on its tokens and the
// parameters. Results are found by a hash of the tokens and live only in this process's memory, so a withdrawal has nothing to erase here.

import { hash } from 'node:crypto';
import { expectDefined } from '../../../common/base/expect.ts';
import { sumBy } from '../../../common/base/sums.ts';
import type { EncodedText } from './encode.ts';
import { joined, overWindows, type ComputeWindows } from './window-steps.ts';
import { windowsOf } from './windows.ts';
import { bytesOf } from '../../model/weights/float-buffer.ts';

/** The limits of one memory. A few thousand statements make up nearly all repeats, and the values take at most 32 MB. */
const maxWindows = 2 ** 13;
const maxValues = 2 ** 23;

export const keyOf = ({ ids, typeIds }: EncodedText): string =>
  hash('sha256', `${Array.from(ids).join()} ${Array.from(typeIds).join('')}`, 'base64');

/** Results differ in length if they are hidden states, so the values are counted too. */
function forgetOldest(known: Map<string, Float32Array>): void {
  let values = sumBy([...known.values()], ({ length }) => length);
  for (const [key, { length }] of known) {
    if (known.size <= maxWindows && values <= maxValues) return;
    known.delete(key);
    values -= length;
  }
}

/**
 * Works like `overWindows`, but calls `compute` only once for windows with the same tokens.
 * @param known The results of earlier calls with the same parameters. This call's results are added, and displace the least recently used.
 */
export async function overDistinctWindows(
  texts: readonly EncodedText[],
  compute: ComputeWindows,
  known = new Map<string, Float32Array>(),
): Promise<readonly Float32Array[]> {
  const keyed = texts.map((text) => windowsOf(text).map((window) => [keyOf(window), window] as const));
  const distinct = new Map(keyed.flat());
  const results = new Map([...distinct.keys()].map((key) => [key, known.get(key)]));
  const missing = [...distinct].filter(([key]) => results.get(key) === undefined);
  const computed = await overWindows(
    missing.map(([, window]) => window),
    compute,
  );
  for (const [at, [key]] of missing.entries()) results.set(key, computed[at]);
  const resultOf = (key: string): Float32Array => expectDefined(results.get(key), 'window');
  for (const key of results.keys()) {
    known.delete(key);
    known.set(key, resultOf(key));
  }
  forgetOldest(known);
  return keyed.map((windows) => joined(windows.map(([key]) => resultOf(key))));
}

/** Holds the results of one output of a model for as long as its parameters keep their values. */
export class KnownWindows {
  #parameters = new Float32Array();
  #results = new Map<string, Float32Array>();

  /** Returns the memory for `overDistinctWindows`. The parameters are compared with a copy, because a trainer changes its array in place. */
  at(parameters: Float32Array): Map<string, Float32Array> {
    if (Buffer.compare(bytesOf(parameters), bytesOf(this.#parameters)) !== 0) {
      this.#parameters = parameters.slice();
      this.#results = new Map();
    }
    return this.#results;
  }
}
