// The setup of every test file. It fixes the seed of property tests and the arithmetic, so that a failure can be reproduced.

import fc from 'fast-check';
import { fixArithmetic } from './fixed-arithmetic.ts';

fc.configureGlobal({ seed: 1 });
fixArithmetic();
