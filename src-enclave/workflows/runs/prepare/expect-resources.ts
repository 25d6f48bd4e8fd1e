// Refuses a run for which this computer lacks the memory or the disk space.

import type { DataNote } from '../../../common/i18n/note-messages.ts';
import type { Computing } from '../../../ml/engine/choose-engine.ts';
import { engineThreads } from '../../../ml/engine/engine-threads.ts';
import { usesServerEvaluation } from '../../../ml/recipe/split.ts';
import { expectMemory } from '../plan/memory-check.ts';
import { holdingOfRun } from '../plan/memory-need.ts';
import { expectRowSpace, sizesOf } from '../plan/row-space.ts';
import type { BuiltModel } from './build-model.ts';
import type { EncodedData } from './encode-data.ts';
import type { RunRequest } from './run-request.ts';

/** Returns the notes on rows that will be kept on disk. @throws Failure out-of-memory, disk-full. */
export async function expectResources(
  { options, checkpoint }: RunRequest,
  { texts }: EncodedData,
  { recipe, definition }: BuiltModel,
  { arithmetic }: Computing,
): Promise<readonly DataNote[]> {
  const { config } = checkpoint;
  const all = Object.values(texts).flat();
  const space = await expectRowSpace(
    sizesOf(all),
    recipe.headFirst && { ...recipe.headFirst, width: config.hiddenSize },
  );
  expectMemory(checkpoint, definition, all, arithmetic, {
    rowBytes: space.memoryBytes,
    holding: holdingOfRun(checkpoint, options, recipe.split, usesServerEvaluation(recipe, texts.validation.length)),
    threads: engineThreads(options, config),
    hasEngineFlags: options.shielding === null,
  });
  return space.notes;
}
