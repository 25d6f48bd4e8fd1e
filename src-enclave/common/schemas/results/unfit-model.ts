// Recognises the failures in which a run's model cannot be trained at all, so that resuming would fail again. It matches their messages,
// because scripts rely on their general codes, and runs of earlier releases have stored nothing else.

import type { FailureRecord } from './run-record.ts';

export const encoderRefusal =
  'This task needs a generative model, but the selected model is an encoder. Choose a generative model, such as SmolLM2-135M-Instruct.';

export function unfitModelOf(failure: FailureRecord | null): 'encoder' | 'memory' | null {
  if (failure?.detail === encoderRefusal) return 'encoder';
  return /^Training \S+ needs at least .{1,20} of memory/.test(failure?.detail ?? '') ? 'memory' : null;
}
