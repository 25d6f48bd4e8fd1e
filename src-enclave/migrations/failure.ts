// Reads the failures that earlier releases stored with a run as English text only. These texts must not follow the catalogue's wording.

import type { FailureRecord } from '../common/schemas/results/run-record.ts';

const encoderRefusal =
  'This task needs a generative model, but the selected model is an encoder. Choose a generative model, such as SmolLM2-135M-Instruct.';

export function unfitModelIn(detail: string): 'encoder' | 'memory' | null {
  if (detail === encoderRefusal) return 'encoder';
  return /^Training \S+ needs at least .{1,20} of memory/.test(detail) ? 'memory' : null;
}

/** Adds the certificate of the withdrawal that ended a run, if only the message names it. */
export function withWithdrawal(failure: FailureRecord): FailureRecord {
  const [, withdrawal] = /^This ended here: people were taken out of .* \((WC-\d+)\)/.exec(failure.detail) ?? [];
  return withdrawal === undefined ? failure : { ...failure, withdrawal };
}
