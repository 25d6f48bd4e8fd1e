// Decides which of this computer's models can be trained for a task, and which one a form preselects.

import {
  hasFields,
  isLinearExtractor,
  modelForTask,
  defaultModel,
  type ModelRecord,
  type StudyForm,
  specOf,
} from '../../../src-main/contract/index.ts';

type Task = StudyForm['task'];
type Model = Pick<ModelRecord, 'name' | 'isGenerative'>;

/** Returns what the task needs and the model is not, or undefined if the model fits. */
export function misfitOf(task: Task, model: Model): 'needsGenerative' | 'needsEncoder' | undefined {
  const { needs } = specOf(task);
  if (model.isGenerative) return needs === 'encoder' ? 'needsEncoder' : undefined;
  return needs === 'decoder' || (hasFields(task) && !isLinearExtractor({ task, model: model.name }))
    ? 'needsGenerative'
    : undefined;
}

/** Keeps a model that the user added if it fits. Otherwise it returns the task's default, or else the first model that fits. */
export function fittingModel(task: Task, selected: string, models: readonly Model[]): string {
  const fitting = models.filter((model) => misfitOf(task, model) === undefined).map(({ name }) => name);
  const usual = defaultModel(task);
  return [modelForTask(task, selected), usual].find((name) => fitting.includes(name)) ?? fitting[0] ?? usual;
}
