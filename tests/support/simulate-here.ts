// Runs a simulation whose server and hospitals are in the test's process.

import { roundsInMemory } from '../../src-enclave/programs/simulation/memory-placement.ts';
import { simulate } from '../../src-enclave/workflows/simulation/simulate.ts';
import type { SimulationParts } from '../../src-enclave/workflows/simulation/simulation-parts.ts';
import type { SimulateOptions } from '../../src-enclave/common/options/run-options.ts';

export const simulateHere = (options: SimulateOptions, signal: AbortSignal, parts: Partial<SimulationParts> = {}) =>
  simulate(options, signal, { runRounds: roundsInMemory, ...parts });
