// Relates the app's runs and studies to the questions on whose datasets they were trained.

import { useApp } from '../../app/use-app.ts';
import {
  type DatasetEntry,
  type DatasetModel,
  type TriedModel,
  hasTarget,
  isUnusable,
  mainMetrics,
} from '../../../src-main/contract/index.ts';
import { api } from '../../app/api.ts';
import { go } from '../../app/places.ts';
import { hasOwnAdapter } from '../models/tried-choice.ts';
import { isTakingPart } from '../../app/study-facts.ts';
import { runsToTry } from '../models/model-facts.ts';
import { succeeds } from '../../app/attempt.ts';

export const isSameModel = (one: TriedModel, other: TriedModel | undefined): boolean =>
  one.id === other?.id && one.from === other.from;

/** Returns undefined if no model is in use, or if it was deleted. */
export const numberInUse = ({ models, modelInUse }: DatasetEntry): number | undefined =>
  models?.find((model) => isSameModel(model, modelInUse))?.number;

/** Returns the question that a model belongs to. There is none for a sample, for a test run on a file, or while the stored data is locked. */
export function questionOf(registered: readonly DatasetEntry[] | null, tried: TriedModel): DatasetEntry | undefined {
  return registered?.find(
    ({ state, models }) => state === 'ready' && models?.some((model) => isSameModel(model, tried)),
  );
}

/** Returns the title of the question whose model in use this is. */
export const useQuestionUsing = (tried: TriedModel): string | undefined =>
  useApp(({ registered }) => registered?.find(({ modelInUse }) => isSameModel(tried, modelInUse))?.card.title);

/** Returns what a question knows about a run or a study that trains on it. */
export const useQuestionModel = (tried: TriedModel | null) =>
  useApp((state) => state.registered)
    ?.flatMap(({ models = [] }) => models)
    .find((model) => tried !== null && isSameModel(model, tried));

/** Returns the models that can predict the question's table, newest first. */
export function useUsableModels(entry: DatasetEntry | undefined): readonly DatasetModel[] {
  const runs = useApp((state) => state.runs) ?? [];
  const studies = useApp((state) => state.studies) ?? [];
  const usable = {
    run: runsToTry(runs).filter((run) => !isUnusable(mainMetrics(run))),
    study: studies.filter((study) => hasOwnAdapter(study) && !isTakingPart(study) && !isUnusable(study.progress.test)),
  };
  if (entry === undefined || !hasTarget(entry.card.task)) return [];
  return (
    entry.models?.filter(({ id, from, canBeScored }) => canBeScored && usable[from].some((one) => one.id === id)) ?? []
  );
}

/** Makes a model the one in use, which predicts the table, and opens the table. */
export async function putInUse({ id, from }: TriedModel, dataset: string): Promise<void> {
  if (await succeeds(api.models.predictRest({ id, from, dataset })))
    go({ kind: 'dataset', name: dataset, tab: 'letters' });
}
