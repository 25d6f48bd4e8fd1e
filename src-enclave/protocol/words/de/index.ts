// The catalogue in German: the compiler names what it lacks of the English one.

import type { Catalogue } from '../en/index.ts';
import { aggregation } from './aggregation.ts';
import { noise } from './noise.ts';
import { adapters, options, values } from './options.ts';
import { importProblems } from './import-problems.ts';
import { networkChecks } from './network-checks.ts';
import { notes } from './notes.ts';
import { terms } from './terms.ts';

export const de: Catalogue = {
  adapters,
  aggregation,
  importProblems,
  networkChecks,
  noise,
  notes,
  options,
  terms,
  values,
};
