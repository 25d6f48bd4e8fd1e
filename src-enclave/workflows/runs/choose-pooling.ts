// Chooses the pooling of a new classifier once, when a run or a study is created. The choice is recorded, because the hash of a model
// covers only its weights: another copy of it may lack the files that declare the pooling.

import { readSidecar } from '../../ml/model/adapters/adapter-files.ts';
import { adapterFolder } from '../../ml/model/adapters/adapter-folder.ts';
import type { Checkpoint } from '../../ml/model/checkpoint.ts';
import { defaultPooling } from '../../ml/model/heads/published-classifier.ts';
import { choosePooling, declaredPooling } from '../../ml/model/heads/declared-pooling.ts';
import { sentencePoolingSchema } from '../../common/options/pooling.ts';
import { noteOf, type DataNote } from '../../common/i18n/note-messages.ts';
import type { TrainOptions } from '../../common/options/run-options.ts';

/**
 * Returns the options with `auto` replaced by the pooling that it stands for. The pooling of an earlier adapter (`from`) takes precedence
 * over the model's, because its head was trained on it. The default pooling becomes null, so that equal runs have equal recipes.
 */
export function withPooling<Options extends Pick<TrainOptions, 'pooling' | 'readsMean' | 'from'>>(
  checkpoint: Checkpoint,
  options: Options,
): Options {
  if (options.pooling === defaultPooling(checkpoint, options.readsMean)) return { ...options, pooling: null };
  if (options.pooling !== 'auto') return options;
  if (options.from === null) return { ...options, pooling: choosePooling(checkpoint) };
  const earlier = sentencePoolingSchema.safeParse(readSidecar(adapterFolder(options.from))?.pooling).data ?? null;
  return { ...options, pooling: choosePooling(checkpoint, earlier) };
}

/** Returns a warning that names the parts of the model's declaration that are ignored, or null if there are none. */
export function poolingNote(checkpoint: Checkpoint): DataNote | null {
  const { ignored } = declaredPooling(checkpoint);
  return ignored.length === 0 ? null : noteOf('pooling-ignored', { parts: ignored.join(', ') });
}
