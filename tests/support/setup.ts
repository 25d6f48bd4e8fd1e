// The setup of every test file. It fixes the seed of property tests and the arithmetic, so that a failure can be reproduced.

import { setFlagsFromString } from 'node:v8';
import fc from 'fast-check';
import { fixArithmetic } from './fixed-arithmetic.ts';

fc.configureGlobal({ seed: 1 });
fixArithmetic();

// A command in an earlier file may have traded speed for memory (`keepHeapFlat`), which would last for the rest of this process.
setFlagsFromString('--semi-space-growth-factor=2');
setFlagsFromString('--heap-growing-percent=0');
