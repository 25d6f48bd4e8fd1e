// The setup of every test file. It fixes the seed of property tests and the arithmetic, so that a failure can be reproduced.

import { setFlagsFromString } from 'node:v8';
import fc from 'fast-check';
import { expect } from 'vitest';
import { workerPool } from '../../src-enclave/common/base/parallel/worker-pool.ts';
import { fixArithmetic } from './fixed-arithmetic.ts';
import { reuseEngineThreads } from './reused-threads.ts';

fc.configureGlobal({ seed: 1 });
fixArithmetic();

// Other test files keep every core busy, so row workers would only cost their start-up. `withWorkers` tests them.
workerPool.threads = 1;
// The tests of the engines start and stop real threads.
// oxlint-disable-next-line vitest/no-standalone-expect -- This reads the file's path, and asserts nothing.
if (!expect.getState().testPath?.includes('/tests/ml/engine/')) reuseEngineThreads();

// A command in an earlier file may have traded speed for memory (`keepHeapFlat`), which would last for the rest of this process.
setFlagsFromString('--semi-space-growth-factor=2');
setFlagsFromString('--heap-growing-percent=0');
