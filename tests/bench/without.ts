// Switches off heuristics of the recipe, to measure what each contributes (docs/decisions/0048-one-fine-tuning-policy.md). It changes the table of constants in
// the processes of a benchmark, so the product needs no switches of its own.
// Usage: WITHOUT=restarts,key-passages CLOISTER_CONFINEMENT=off NODE_OPTIONS=--import=$PWD/tests/bench/without.ts node tests/bench/recipe.ts …
// The threads of a confined process could not read this file, so use it only with public data.

import { currentTuningPolicy, policyOf, tuningConstants } from '../../src-enclave/common/options/tuning-policy.ts';

const policy = policyOf({ tuningPolicy: currentTuningPolicy });

/** Each heuristic has the table that it is in, and the values that switch it off. */
const heuristics: Readonly<Record<string, readonly [table: object, values: object]>> = {
  'higher-rate': [tuningConstants.rateFactors, { lora: 1, prefix: 1 }],
  'server-rate': [tuningConstants, { maxServerRate: 1 }],
  // Texts are then read whole, for one epoch.
  'key-passages': [policy, { readsKeyPassages: false }],
  'best-checkpoint': [policy, { keepsBest: [] }],
  skipping: [policy, { skipsIfSolved: [] }],
  restarts: [policy, { restarts: [] }],
  'adaptive-length': [policy, { adaptsLength: [] }],
  unsolved: [policy, { unsolvedLossShare: Infinity }],
  'short-notes': [tuningConstants.longTexts, { windowsPerText: 0 }],
};

for (const name of process.env['WITHOUT']?.split(',') ?? []) {
  const heuristic = heuristics[name];
  if (!heuristic) throw new Error(`WITHOUT takes ${Object.keys(heuristics).join(', ')}, but not ${name}.`);
  Object.assign(...heuristic);
}
