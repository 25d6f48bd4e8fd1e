// The sentences that more than one surface says (terminal, app, report), in English. sentence.ts has the syntax.

import { aggregation } from './aggregation.ts';
import { noise } from './noise.ts';
import { adapters, options, values } from './options.ts';
import { importProblems } from './import-problems.ts';
import { networkChecks } from './network-checks.ts';
import { notes } from './notes.ts';
import { terms } from './terms.ts';

export const en = {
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
export type Catalogue = typeof en;
