// Whose model can be tried: that of each run with an adapter, and of each study that has combined a round.

import {
  mainMetrics,
  type Metrics,
  type RunSummary,
  type StudyView,
  type TriedModel,
} from '../../../src-main/contract/index.ts';
import { useRunWords } from '../../app/run-words.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { roundsDone } from '../studies/study-numbers.ts';
import { runsToTry } from './model-facts.ts';

export type TriedChoice = Pick<RunSummary, 'task' | 'dataset'> & {
  readonly tried: TriedModel;
  readonly label: string;
  readonly isSimulated: boolean;
  /** On its test rows. */
  readonly test: Metrics | null;
};

/** Its server keeps the model, which is asked there. */
export const isKept = ({ terms }: StudyView): boolean => terms.recipe.split?.keepsModel === true;

/** Its adapter is on this computer. */
export function hasOwnAdapter(study: StudyView): boolean {
  return roundsDone(study) > 0 && !isKept(study);
}

/** Newest first; studies before runs, as they are what people wait for. */
export function useTriedChoices(runs: readonly RunSummary[]): readonly TriedChoice[] {
  const { t } = useTexts();
  const words = useRunWords();
  const studies = useApp((state) => state.studies) ?? [];
  const samples = useApp((state) => state.datasets) ?? [];
  return [
    ...studies.filter(hasOwnAdapter).map(({ id, terms, agreement, progress }): TriedChoice => ({
      tried: { id, from: 'study' },
      label: terms.title,
      task: terms.recipe.task,
      dataset:
        agreement?.registered === null && agreement.fileName === null
          ? (samples.find(({ task }) => task === terms.recipe.task)?.id ?? null)
          : null,
      isSimulated: terms.isSimulated,
      test: progress.test,
    })),
    ...runsToTry(runs).map((run): TriedChoice => ({
      tried: { id: run.id, from: 'run' },
      label: t('models.trying.runOption', {
        run: words.name(run),
        adapter: words.adapter(run, null),
        model: run.model ?? '',
      }),
      task: run.task,
      dataset: run.dataset,
      isSimulated: run.kind === 'simulate',
      test: mainMetrics(run),
    })),
  ];
}
