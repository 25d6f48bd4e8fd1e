// Names the built-in encoders and chooses between them (docs/design.md#models-in-other-programs).

import { type Task, classifiesOneText } from '../schemas/tasks/index.ts';

export const generalModel = 'minilm-med';
/** This encoder was taught on short sentences. It is no default, but stored adapters need it. */
export const clinicalModel = 'minilm-clinical';
/** This encoder was taught on the statements of clinical notes, and reads a text one statement at a time. */
export const notesModel = 'minilm-notes';
export const builtInLicence = 'Apache-2.0';

/** Each of these is the general model with a LoRA merged in, which separates affirmed findings from those that are only mentioned. */
const distilledModels = [clinicalModel, notesModel] as const;
export type DistilledModel = (typeof distilledModels)[number];

/** Returns the distilled encoder that a name or a path ends with. */
export function distilledModelOf(model: string): DistilledModel | undefined {
  const name = model.split(/[\\/]/).findLast((part) => part !== '');
  return distilledModels.find((one) => one === name);
}

export const isDistilledModel = (name: unknown): name is DistilledModel => distilledModels.some((one) => one === name);
export const isBuiltInModel = (name: string): boolean => name === generalModel || isDistilledModel(name);

/** The flags that decide whether other programs can use the result with the general encoder. */
type ScriptFlags = { readonly adapter?: unknown; readonly dora?: unknown; readonly flower?: unknown };

/**
 * Returns the base model of a new run or study whose user chose none. Only classifiers of single texts get a distilled encoder, because the
 * other tasks need denied findings too.
 * @param flags The flags of a command or library call, whose script may expect an adapter for the general encoder. The app passes none.
 */
export function defaultModel(task: Task, { adapter = 'lora', dora, flower }: ScriptFlags = {}): string {
  // One PEFT adapter cannot hold both a LoRA and a prefix or prompt, and DoRA rescales the weights. Python hospitals in a Flower study hold
  // the general encoder and check its hash.
  const canFold = (adapter === 'lora' && dora !== true) || adapter === 'head';
  return classifiesOneText(task) && canFold && flower === undefined ? notesModel : generalModel;
}

/** Returns true if a classifier is trained on a distilled encoder, which has defaults of its own. @param model A name or a path. */
export const isClinicalClassifier = (model: string, task: Task): boolean =>
  defaultModel(task) !== generalModel && distilledModelOf(model) !== undefined;

/** Returns the model that a form shows after its task has changed. A model that the user added stays selected. */
export const modelForTask = (task: Task, selected: string): string =>
  isBuiltInModel(selected) ? defaultModel(task) : selected;
