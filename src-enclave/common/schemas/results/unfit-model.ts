// Recognises the failures in which a run's model cannot be trained at all, so that resuming would fail again. It goes by their sentences,
// because scripts rely on their general codes.

import type { FailureRecord } from './run-record.ts';

type UnfitModel = 'encoder' | 'memory';

const bySentence = new Map<string, UnfitModel>([
  ['failures.encoderCannotGenerate', 'encoder'],
  ['failures.trainingMemory', 'memory'],
]);

/** The message that earlier releases stored. It must not follow the catalogue's wording. */
export const encoderRefusal =
  'This task needs a generative model, but the selected model is an encoder. Choose a generative model, such as SmolLM2-135M-Instruct.';

/** Decodes the failure of a run that an earlier release stored without a sentence. */
function ofEarlierRelease(detail: string): UnfitModel | null {
  if (detail === encoderRefusal) return 'encoder';
  return /^Training \S+ needs at least .{1,20} of memory/.test(detail) ? 'memory' : null;
}

export function unfitModelOf(failure: FailureRecord | null): UnfitModel | null {
  if (failure === null) return null;
  return failure.sentence ? (bySentence.get(failure.sentence.code) ?? null) : ofEarlierRelease(failure.detail);
}
