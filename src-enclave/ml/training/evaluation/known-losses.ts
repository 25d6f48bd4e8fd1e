// Remembers a generative model's losses on the texts that it has been evaluated on. A run evaluates the same texts with the same parameters
// for its metrics, for the comparison with the untrained model, and for the memorisation test. The texts of a batch do not affect each
// other, so a remembered loss equals a recomputed one.

import { createHash } from 'node:crypto';
import { expectDefined } from '../../../common/base/expect.ts';
import { markUsed } from '../../../common/base/recently-used.ts';
import type { EncodedText } from '../batching/encode.ts';

/** Enough for the untrained parameters to outlast the epochs of most runs. */
const maxParameterSets = 8;

/** Returns the loss of each labelled token, for each text. */
type Losses = (texts: readonly EncodedText[]) => Promise<readonly Float32Array[]>;

export class KnownLosses {
  readonly #byParameters = new Map<string, WeakMap<EncodedText, Float32Array>>();

  /**
   * Returns a function that gives the losses of texts with these parameters, and calls `compute` for those that are not known yet. The
   * parameters are hashed now, because a trainer changes its array in place.
   */
  at(parameters: Float32Array): (texts: readonly EncodedText[], compute: Losses) => ReturnType<Losses> {
    const hash = createHash('sha256');
    // Node hashes less than 2 GiB in one call.
    for (let start = 0; start < parameters.length; start += 2 ** 28)
      hash.update(parameters.subarray(start, start + 2 ** 28));
    const key = hash.digest('hex');
    const known = this.#byParameters.get(key) ?? new WeakMap<EncodedText, Float32Array>();
    markUsed(this.#byParameters, key, known, maxParameterSets);
    return async (texts, compute) => {
      const missing = texts.filter((text) => !known.has(text));
      const computed = missing.length === 0 ? [] : await compute(missing);
      for (const [index, text] of missing.entries()) known.set(text, expectDefined(computed[index], 'losses'));
      return texts.map((text) => expectDefined(known.get(text), 'losses'));
    };
  }
}
