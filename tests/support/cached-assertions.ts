// The extractor's tests judge the same few sentences thousands of times. This cache lets the real assertion model read each of them once
// in a process.

import { afterAll, beforeAll } from 'vitest';
import { AssertionModel } from '../../src-enclave/ml/training/assertion/assertion-model.ts';

const logitsOfSentences = new Map<string, Float32Array>();

/** Call this at the top of a test file that uses only the shipped weights. */
export function cacheAssertions(): void {
  // oxlint-disable-next-line typescript/unbound-method -- It is called with the object that its replacement was called on.
  const { judge } = AssertionModel.prototype;
  beforeAll(() => {
    AssertionModel.prototype.judge = function (sentence, parameters) {
      return judge.call(this, sentence, parameters, logitsOfSentences);
    };
  });
  afterAll(() => {
    AssertionModel.prototype.judge = judge;
  });
}
