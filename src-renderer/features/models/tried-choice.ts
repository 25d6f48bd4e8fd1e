// Lists the models that the user can try: those of runs with an adapter, and of studies whose adapter is on this computer.

import {
  decodeTerms,
  mainMetrics,
  type Metrics,
  type OfficeRecord,
  type RunSummary,
  type StudyView,
  type TriedModel,
} from '../../../src-main/contract/index.ts';
import { useRunMessages } from '../../app/run-messages.ts';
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
  /** The office's id, if only the study office on this computer has the model. */
  readonly office?: string;
};

/** Returns true if the study's model stays on its server and must be queried there. */
export const isHostedOnServer = ({ terms }: StudyView): boolean => decodeTerms(terms).keepsModel;

/** Returns true if the study's adapter is on this computer. */
export function hasOwnAdapter(study: StudyView): boolean {
  return roundsDone(study) > 0 && !isHostedOnServer(study);
}

/** Returns the model of a study that has ended, from its office's results. Returns null if the office has none. */
export function modelOfOffice({ id, state, study, view }: OfficeRecord): TriedChoice | null {
  if (state !== 'over' || study === null || view?.completed.some(({ hasAdapter }) => hasAdapter) !== true) return null;
  const { title: label, isSimulated, terms } = study;
  const tried = { id: study.study, from: 'study' } as const;
  return { tried, label, task: terms.recipe.task, dataset: null, isSimulated, test: null, office: id };
}

/** Returns the models that can be tried. Studies come before runs, because they are the results that users wait for. */
export function useTriedChoices(runs: readonly RunSummary[]): readonly TriedChoice[] {
  const { t } = useTexts();
  const words = useRunMessages();
  const studies = useApp((state) => state.studies) ?? [];
  const samples = useApp((state) => state.datasets) ?? [];
  const offices = useApp((state) => state.offices) ?? [];
  const own = studies.filter(hasOwnAdapter);
  return [
    ...own.map(({ id, terms, agreement, progress }): TriedChoice => ({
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
    ...offices
      .flatMap((office) => modelOfOffice(office) ?? [])
      .filter(({ tried }) => own.every(({ id }) => id !== tried.id)),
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
