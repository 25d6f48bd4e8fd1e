import { expect, it } from 'vitest';
import { engineThreads } from '../../../src-enclave/ml/engine/engine-threads.ts';
import { parseTrainOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';

it.each([
  { cores: 2, hiddenSize: 384, memory: 8e9, threads: 2 },
  { cores: 64, hiddenSize: 32, memory: 256e9, threads: 4 },
  { cores: 64, hiddenSize: 384, memory: 256e9, threads: 8 },
  { cores: 64, hiddenSize: 4096, memory: 256e9, threads: 64 },
  { cores: 64, hiddenSize: 768, memory: 2e9, threads: 9 },
  { cores: 64, hiddenSize: 384, memory: 1e8, threads: 1 },
])(
  'uses $threads of $cores cores for the width $hiddenSize in $memory bytes',
  ({ cores, hiddenSize, memory, threads }) => {
    expect(engineThreads(parseTrainOptions({}, { cores, storeRoot: '' }), { hiddenSize }, memory)).toBe(threads);
  },
);

it('uses as many threads as the user chose', () => {
  const options = parseTrainOptions({ threads: '48' }, { cores: 64, storeRoot: '' });
  expect(engineThreads(options, { hiddenSize: 384 }, 2e9)).toBe(48);
});
