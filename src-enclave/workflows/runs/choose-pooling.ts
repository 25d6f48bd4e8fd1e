// Chooses the pooling of a new classifier once, when a run or a study is created. The choice is recorded, because the hash of a model
// covers only its weights: another copy of it may lack the files that declare the pooling.

import { readSidecar } from '../../ml/model/adapters/adapter-files.ts';
import { adapterFolder } from '../../ml/model/adapters/adapter-folder.ts';
import type { Checkpoint } from '../../ml/model/checkpoint.ts';
import { declaredPooling } from '../../ml/model/heads/declared-pooling.ts';
import { defaultPooling } from '../../ml/model/heads/published-classifier.ts';
import { sentencePoolingSchema, type SentencePooling } from '../../common/options/pooling.ts';
import { noteOf, type DataNote } from '../../common/i18n/note-words.ts';
import type { TrainOptions } from '../../common/options/run-options.ts';

/**
 * Returns the pooling that the model declares, or null if the default pooling applies.
 * @param from The earlier adapter that training continues from. Its pooling takes precedence, because its head was trained on it.
 */
export function choosePooling(checkpoint: Checkpoint, from: string | null): SentencePooling | null {
  const pooling =
    from === null
      ? declaredPooling(checkpoint).pooling
      : (sentencePoolingSchema.safeParse(readSidecar(adapterFolder(from))?.pooling).data ?? null);
  return pooling === defaultPooling(checkpoint, true) ? null : pooling;
}

/** Returns the options with `auto` replaced by the pooling that it stands for. */
export function withPooling<Options extends Pick<TrainOptions, 'pooling' | 'from'>>(
  checkpoint: Checkpoint,
  options: Options,
): Options {
  return options.pooling === 'auto' ? { ...options, pooling: choosePooling(checkpoint, options.from) } : options;
}

/** Returns a warning that names the parts of the model's declaration that are ignored, or null if there are none. */
export function poolingNote(checkpoint: Checkpoint): DataNote | null {
  const { ignored } = declaredPooling(checkpoint);
  return ignored.length === 0 ? null : noteOf('pooling-ignored', { parts: ignored.join(', ') });
}
