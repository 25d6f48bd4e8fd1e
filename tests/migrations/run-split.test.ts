import { expect, it } from 'vitest';
import { resemblesRunSplit } from '../../src-enclave/migrations/run-split.ts';

const run = { sizes: { train: 80, test: 10 }, options: { data: 'letters.csv', seed: 1, label: 'finding' } };

it.each([
  ['the same options', {}, {}, true],
  ['an option that the run did not record', {}, { person: 'id' }, true],
  ['another seed', {}, { seed: 2 }, false],
  ['another label column', {}, { label: 'other' }, false],
  ['another size', { test: 11 }, {}, false],
  ['a registered dataset, whose split is stored', {}, { data: null, seed: 2 }, true],
])('recognises a split without a fingerprint: %s', (_, sizes, options, isSame) => {
  const drawn = { sizes: { ...run.sizes, ...sizes }, options: { ...run.options, ...options } };
  expect(resemblesRunSplit(run, drawn, ['seed', 'person'])).toBe(isSame);
});
