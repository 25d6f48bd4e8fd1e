// Lists the models that the user can try: those of runs with an adapter, and of studies whose adapter is on this computer.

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
  /** The model's metrics on its test set. */
  readonly test: Metrics | null;
};

/** Returns true if the study's model stays on its server and must be queried there. */
export const isHostedOnServer = ({ terms }: StudyView): boolean => terms.recipe.split?.keepsModel === true;

/** Returns true if the study's adapter is on this computer. */
export function hasOwnAdapter(study: StudyView): boolean {
  return roundsDone(study) > 0 && !isHostedOnServer(study);
}

/** Returns the models that can be tried. Studies come before runs, because they are the results that users wait for. */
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
