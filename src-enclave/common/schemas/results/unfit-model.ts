// Recognises the failures in which a run's model cannot be trained at all, so that resuming would fail again. It goes by their sentences,
// because scripts rely on their general codes.

import type { FailureRecord } from './run-record.ts';
import { unfitModelIn } from '../../../migrations/failure.ts';

type UnfitModel = 'encoder' | 'memory';

const bySentence = new Map<string, UnfitModel>([
  ['failures.encoderCannotGenerate', 'encoder'],
  ['failures.trainingMemory', 'memory'],
]);

export function unfitModelOf(failure: FailureRecord | null): UnfitModel | null {
  if (failure === null) return null;
  return failure.sentence ? (bySentence.get(failure.sentence.code) ?? null) : unfitModelIn(failure.detail);
}
