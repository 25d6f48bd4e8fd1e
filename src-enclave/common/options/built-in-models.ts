// Names the built-in encoders and chooses between them (docs/decisions/0028-the-clinical-encoder-is-a-lora.md).

import { hasFields, hasOffsets, hasPair, isGenerative, type Task } from '../schemas/tasks/index.ts';

export const generalModel = 'minilm-med';
/** The general model with a LoRA merged in, which separates affirmed findings from denied, hypothetical and relatives' findings. */
export const clinicalModel = 'minilm-clinical';

export const isBuiltInModel = (name: string): boolean => name === generalModel || name === clinicalModel;

/** The flags that decide whether other programs can use the result with the general encoder. */
type ScriptFlags = { readonly adapter?: unknown; readonly dora?: unknown; readonly flower?: unknown };

/**
 * Returns the base model of a new run or study whose user chose none. Only classifiers of single texts get the clinical encoder, because the
 * other tasks need denied findings too.
 * @param flags The flags of a command or library call, whose script may expect an adapter for the general encoder. The app passes none.
 */
export function defaultModel(task: Task, { adapter = 'lora', dora, flower }: ScriptFlags = {}): string {
  const isClassifier = !(isGenerative(task) || hasPair(task) || hasOffsets(task) || hasFields(task));
  const canFold = (adapter === 'lora' && dora !== true) || adapter === 'head';
  return isClassifier && canFold && flower === undefined ? clinicalModel : generalModel;
}

/** Returns true if a classifier is trained on the clinical encoder, which has defaults of its own. @param model A name or a path. */
export const isClinicalClassifier = (model: string, task: Task): boolean =>
  defaultModel(task) === clinicalModel && model.split(/[\\/]/).findLast((part) => part !== '') === clinicalModel;

/** Returns the model that a form shows after its task has changed. A model that the user added stays selected. */
export const modelForTask = (task: Task, selected: string): string =>
  isBuiltInModel(selected) ? defaultModel(task) : selected;
