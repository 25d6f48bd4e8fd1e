// A head that starts from descriptions needs the vectors of the same made-up sentences in every run. This cache lets the real encoder read
// them once in a test file.

import { afterAll, beforeAll } from 'vitest';
import { ModelSession } from '../../src-enclave/ml/training/model-session.ts';

/** Call this at the top of a test file. */
export function cacheVectors(): void {
  const known = new Map<string, readonly Float32Array[]>();
  // oxlint-disable-next-line typescript/unbound-method -- It is called with the object that its replacement was called on.
  const { vectors } = ModelSession.prototype;
  beforeAll(() => {
    ModelSession.prototype.vectors = async function (texts, parameters, signal) {
      // The first text is always read, because its vector tells models, adapters and arithmetics apart.
      const key = JSON.stringify([texts, await vectors.call(this, texts.slice(0, 1), parameters, signal)]);
      const found = known.get(key) ?? (await vectors.call(this, texts, parameters, signal));
      known.set(key, found);
      return found.map((vector) => vector.slice());
    };
  });
  afterAll(() => {
    ModelSession.prototype.vectors = vectors;
  });
}
