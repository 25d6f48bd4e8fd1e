// The result model: what happened in a run or a study, as far as this computer has recorded it. Screens, reports and model cards take
// these facts from here, and only settings from the plan or the terms.

import { fallbackDelta } from '../dp/dp-plan.ts';
import { linearForm } from '../../options/reading.ts';
import type { OfficeView } from '../study/office.ts';
import type { StudyProgress, StudyRecord } from '../study/study-record.ts';
import { decodeTerms, type DecodedTerms, type StudyTerms } from '../study/study.ts';
import type { Aggregation } from '../../wire/aggregation-rule.ts';
import type { LinearTerms } from '../../wire/linear-sums.ts';
import { withHospitalNames } from '../../i18n/hospital-names.ts';
import { withConfusion } from './case-figures.ts';
import type { FineTuning } from './kept-model.ts';
import type { Metrics } from './run-events.ts';
import { modeOf, type RunPlan } from './run-plan.ts';
import { mainMetrics } from './run-finding.ts';
import type { RunSummary } from './run-record.ts';
import { participationIn, trainersIn, type Participation } from './stage-record.ts';
import { unrecordedContributors } from '../../../migrations/office-view.ts';
import { linearStageOf } from '../recipe.ts';

export type ResultModel = {
  readonly mode: 'central' | DecodedTerms['mode'];
  readonly rounds: { readonly done: number; readonly planned: number };
  /** The stages that ran. It is `unknown` if a model was trained without a record, and null while there is nothing to report. */
  readonly participation: Participation | 'unknown' | null;
  /** The number of hospitals whose training rows were used, or 0 at a single site. Without a record it is a lower bound. */
  readonly hospitals: number;
  /** Their names, which only a study office knows. */
  readonly contributors: readonly string[] | null;
  /** The training rows of all hospitals, if a study office knows their exact number and the study has no differential privacy. */
  readonly trainingRows?: number;
  /** The settings of the linear stage. Null if there was none, or if it was abandoned. */
  readonly linear: Pick<LinearTerms, 'words' | 'isFinal' | 'revision' | 'hasIntercepts'> | null;
  /** The number of rows beyond which a hospital gave the linear stage a sample. Undefined if no limit was set. */
  readonly maxRows: number | undefined;
  /** True if gradient steps change only the classification head. */
  readonly isHeadOnly: boolean;
  /** Which model was kept. */
  readonly fineTuning: FineTuning | undefined;
  readonly keptRound?: number | undefined;
  /** `isOwn` is true if only this hospital required differential privacy. */
  readonly privacy: { readonly epsilon: number; readonly delta: number; readonly isOwn: boolean } | null;
  /** The rows on this computer, which a study office does not have. A count is null if it is withheld or was not recorded. */
  readonly rows: { readonly train: number | null; readonly validation: number | null; readonly test: number } | null;
  /** The results of the kept model and of local-only training on this computer's test set. */
  readonly test: Metrics | null;
  readonly localOnly: Metrics | null;
};

/**
 * Removes what a document that states ε must not show: the counts of the training rows, their overlap with the test rows, and the simpler
 * models that were fitted on them without noise. The test results remain, and the documents say that ε does not cover them.
 */
export function besideEpsilon(result: ResultModel): ResultModel {
  const { rows, test } = result;
  const covered = ({ baseline: _baseline, linearStage: _linear, leakage: _leakage, ...metrics }: Metrics): Metrics =>
    metrics;
  return { ...result, rows: rows && { ...rows, train: null, validation: null }, test: test && covered(test) };
}

/** Returns the settings of the linear stage that a run planned for its main model. */
export const plannedLinear = (plan: RunPlan): ResultModel['linear'] => linearStageOf(plan.recipe) ?? null;

const maxRowsIn = (aggregation: Aggregation = 'fedavg'): number | undefined =>
  aggregation === 'fedavg' ? undefined : aggregation.mostRows;

type RunOutcome = Pick<RunSummary, 'roundsDone' | 'participation' | 'localOnly'> & Parameters<typeof mainMetrics>[0];

export function resultOfRun(plan: RunPlan, run: RunOutcome): ResultModel {
  const { recipe, federation, privacy, data } = plan;
  const [{ participation = null }, test] = [run, mainMetrics(run)];
  return {
    mode: modeOf(plan),
    rounds: { done: run.roundsDone, planned: recipe.federation?.rounds ?? 0 },
    participation,
    hospitals: participation?.hospitals ?? federation?.hospitals.length ?? 0,
    contributors: null,
    linear: participation?.abandoned || linearForm(recipe) ? null : plannedLinear(plan),
    maxRows: maxRowsIn(recipe.federation?.aggregation),
    isHeadOnly: recipe.adapter === 'head' && recipe.sparse === undefined,
    fineTuning: test?.fineTuning,
    keptRound: test?.keptRound,
    privacy: privacy ? { epsilon: privacy.epsilon, delta: privacy.delta, isOwn: false } : null,
    rows: { train: data.train, validation: data.validation, test: data.test },
    test,
    localOnly: run.localOnly,
  };
}

function resultOfStudy(
  terms: StudyTerms,
  done: number,
  participation: Participation | undefined,
  completed: readonly { readonly hospitals: number | null }[],
): ResultModel {
  const { mode, recipe, linear, rounds, counts, aggregation, privacy } = decodeTerms(terms);
  return {
    mode,
    rounds: { done, planned: rounds },
    participation: counts?.given ? null : (participation ?? (done > 0 ? 'unknown' : null)),
    hospitals: participation?.hospitals ?? completed.reduce((most, one) => Math.max(most, one.hospitals ?? 0), 0),
    contributors: null,
    linear: participation?.abandoned || linearForm(recipe) ? null : (linear ?? null),
    maxRows: maxRowsIn(aggregation),
    isHeadOnly: recipe.adapter === 'head' && recipe.sparse === undefined,
    fineTuning: undefined,
    privacy: privacy ? { ...privacy, isOwn: false } : null,
    rows: null,
    test: null,
    localOnly: null,
  };
}

/** Returns the number of training rows from a round to which all hospitals contributed, or 0 if there is none. */
function trainingRowsIn(terms: StudyTerms, view: OfficeView, participation: Participation | undefined): number {
  const { mode, isSecure, privacy, linear, isLinearOnly, rounds } = decodeTerms(terms);
  if (privacy || participation === undefined) return 0;
  const { completed } = withExactCounts(terms, view);
  // Without secure aggregation, a round of steps counts what those steps read. Only the linear stage's own round then has the total.
  const hasLinearRound = linear && !participation.abandoned && (isLinearOnly || rounds > 1);
  const usable =
    mode === 'steps' && !isSecure ? completed.filter(({ round }) => hasLinearRound && round === 1) : completed;
  return Math.max(
    0,
    ...usable.map(({ hospitals, examples }) => (hospitals === participation.hospitals ? examples : 0)),
  );
}

/** Describes the model of the last round in `view.completed`. */
export function resultOfOffice(terms: StudyTerms, view: OfficeView): ResultModel {
  const { completed, fineTuning, keptRound } = view;
  const round = completed.at(-1)?.round ?? 0;
  const participation = view.record && withHospitalNames(terms, participationIn(view.record, round));
  const { hospitals } = withHospitalNames(terms, { hospitals: unrecordedContributors(view) });
  const trainingRows = trainingRowsIn(terms, view, participation);
  return {
    ...resultOfStudy(terms, round, participation, completed),
    ...(trainingRows > 0 && { trainingRows }),
    contributors: participation ? trainersIn(participation) : hospitals.length > 0 ? hospitals.toSorted() : null,
    fineTuning,
    keptRound,
  };
}

export function resultOfHospital(
  { terms, agreement, validates, hidingEpsilon }: StudyRecord,
  progress: StudyProgress,
): ResultModel {
  const { phase, rounds, participation, test, confusion, compared, warnings } = progress;
  const done = phase === 'finished' ? progress.round : (rounds.findLast((one) => one.hospitals !== null)?.round ?? 0);
  const result = resultOfStudy(terms, done, participation, rounds);
  const own =
    hidingEpsilon === null || validates ? null : { epsilon: hidingEpsilon, delta: fallbackDelta, isOwn: true };
  return {
    ...result,
    // A hospital is warned of this even by a server that sends no record.
    ...(warnings.some(({ code }) => code === 'linear-stage-abandoned') && { linear: null }),
    fineTuning: test?.fineTuning,
    keptRound: test?.keptRound,
    privacy: result.privacy ?? own,
    rows: agreement && { train: agreement.trainRows, validation: null, test: agreement.testRows },
    test: test && withConfusion(test, confusion),
    localOnly: compared?.alone ?? null,
  };
}

/**
 * Sets a round's total of training rows to 0, which means unknown, unless it is exact. In synchronous training with secure aggregation,
 * hospitals randomise their counts after an abandoned linear stage, and for any set of hospitals but the one in the terms
 * (federation/participants/secure-fedsgd-participant.ts). With a limit on a hospital's weight, they count at most that many rows.
 */
export function withExactCounts(terms: StudyTerms, view: OfficeView): OfficeView {
  const { mode, linear, isSecure, aggregation, hospitals: named } = decodeTerms(terms);
  if (mode !== 'steps' || !isSecure) return view;
  const hasOthers = view.hospitals.some(({ hospital, validates }) => !validates && !named.includes(hospital));
  const isExact = (hospitals: number): boolean =>
    maxRowsIn(aggregation) === undefined &&
    (linear ? view.record !== undefined && !view.record.abandoned : hospitals === named.length && !hasOthers);
  return { ...view, completed: view.completed.map((one) => (isExact(one.hospitals) ? one : { ...one, examples: 0 })) };
}
