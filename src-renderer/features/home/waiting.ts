// A pure function that lists everything that is waiting for this user, for the top of the home page.

import { unfitModelOf, type RunSummary } from '../../../src-main/contract/index.ts';
import type { AppState } from '../../app/app-state.ts';
import { canResume, liveRun } from '../../app/run-facts.ts';
import { allStudies, listedTitle } from '../../app/study-roles.ts';
import { finishedAtMs, nextSteps, type StudyStep } from '../study-page/next-steps.ts';

export type WaitingItem =
  /** `id` identifies the study, the import or the dataset. */
  | {
      readonly kind: StudyStep['kind'] | 'result' | 'import' | 'signImport' | 'signDataset' | 'label' | 'labelMore';
      readonly id: string;
      readonly title: string;
    }
  | { readonly kind: 'run' | 'runResult'; readonly id: string; readonly run: RunSummary };

export type WaitingState = Pick<AppState, 'studies' | 'offices' | 'runs' | 'imports' | 'registered' | 'info'>;

/** A result that the user has not opened is listed for this long. */
const resultListedMs = 7 * 86_400_000;
const maxRuns = 3;

const canContinue = ({ state, failure }: RunSummary): boolean => canResume(state) && unfitModelOf(failure) === null;

/**
 * Returns the items in order of urgency: first those that other hospitals may be waiting for, then new results, then the user's own work.
 * @param seen The IDs of the finished studies and runs that the user has opened.
 */
export function waitingItems(state: WaitingState, seen: readonly string[], nowMs: number): readonly WaitingItem[] {
  const studies = allStudies(state.studies, state.offices);
  const steps = studies
    .flatMap((roles) =>
      nextSteps(roles, nowMs).map((step) => ({
        ...step,
        title: step.id === roles.id ? listedTitle(roles, state.studies) : roles.title,
      })),
    )
    // An office that joined as two hospitals appears in two entries.
    .filter(({ id }, at, all) => all.findIndex((other) => other.id === id) === at);
  const results = studies.flatMap((roles): WaitingItem[] => {
    const atMs = finishedAtMs(roles);
    const isNew = atMs !== null && nowMs - atMs < resultListedMs && !seen.includes(roles.id);
    return isNew ? [{ kind: 'result', id: roles.id, title: listedTitle(roles, state.studies) }] : [];
  });
  const runs = state.runs ?? [];
  // Only one run can be active at a time.
  const resumable = liveRun(runs) === null ? runs.filter(canContinue).slice(0, maxRuns) : [];
  return [
    ...steps,
    ...results,
    ...runResults(state, seen),
    ...dataItems(state),
    ...resumable.map((run): WaitingItem => ({ kind: 'run', id: run.id, run })),
  ];
}

/** Lists the newest run if it has finished since the app was launched, while the user was on another page. */
function runResults({ runs, info }: WaitingState, seen: readonly string[]): readonly WaitingItem[] {
  const [run] = runs ?? [];
  if (run?.state !== 'finished' || info === null || seen.includes(run.id)) return [];
  return (run.finishedAtMs ?? 0) >= info.startedAtMs ? [{ kind: 'runResult', id: run.id, run }] : [];
}

function dataItems({ imports, registered }: WaitingState): readonly WaitingItem[] {
  return [
    ...(imports ?? []).flatMap(({ id, state, answers, fileName }): WaitingItem[] =>
      state === 'waiting' || state === 'ready-to-sign'
        ? [{ kind: state === 'waiting' ? 'import' : 'signImport', id, title: answers.task?.title ?? fileName }]
        : [],
    ),
    ...(registered ?? []).flatMap(
      ({ state, hasNewLabels, card: { dataset: id, title, toLabel, labelled, form }, modelInUse }): WaitingItem[] => {
        if (state === 'awaiting-signature') return [{ kind: 'signDataset', id, title }];
        if (state !== 'ready') return [];
        // Values that were entered while reviewing predictions or imported labels are not unfinished work.
        if (hasNewLabels === true && !modelInUse && (toLabel ?? labelled ?? form))
          return [{ kind: 'labelMore', id, title }];
        return toLabel === undefined ? [] : [{ kind: 'label', id, title }];
      },
    ),
  ];
}
