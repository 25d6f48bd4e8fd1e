// The counts of a study on the pages of its office and of a hospital, in states that are made up.

import { pooledFigures } from '../../../src-enclave/federation/counts/pooled-figures.ts';
import { feasibilityOf } from '../../../src-enclave/federation/counts/row-counts.ts';
import { testCounts } from '../../../src-enclave/federation/counts/test-counts.ts';
import { withConfusion } from '../../../src-enclave/common/schemas/results/case-figures.ts';
import type { Pooled } from '../../../src-enclave/common/schemas/study/counts.ts';
import type { CountView, OfficeRecord, StudyView } from '../../../src-main/contract/index.ts';
import { emptyState, type AppState, type Scenario } from './app-double.ts';
import { judged, madeUpRows } from '../counted-rows.ts';
import { officeRecord } from './office-scenarios.ts';
import { finishedStudy, invitedStudy, studyProgress, studyView } from './study-views.ts';
import { responseLimitsOf } from '../../../src-enclave/ml/recipe/response-limits.ts';
import { changedTerms } from '../federation/changed-terms.ts';

const hospitals = ['ash', 'birch', 'cedar'];
const { terms: usual, id, progress } = studyView();
const terms: StudyView['terms'] = {
  ...usual,
  hospitals,
  counts: { feasibility: true, results: 'by-hospital', alone: true, validators: ['dahlia'], hidesSmallCounts: true },
};
const added = {
  state: 'done',
  fewest: 3,
  awaited: [],
  deadline: null,
  hospitals,
  byHospital: [],
} satisfies Partial<CountView>;

function pooledOf(count: number, hasOthers: boolean): Pooled {
  const rows = madeUpRows(terms.recipe, count, count);
  const blurred = (by: number) =>
    judged(
      terms.recipe,
      rows.map(({ text, logits }, at) => ({
        text,
        logits: [0, (logits[1] ?? 0) - (logits[0] ?? 0) + by * Math.sin(at)],
      })),
    );
  const tested = { model: blurred(0), ...(hasOthers && { baseline: blurred(2), alone: blurred(3) }) };
  const counted = { ...terms.recipe, countsUnits: true };
  const counts = testCounts(
    counted,
    { texts: rows.map(({ text }) => text), lossRows: count, leakedRows: hasOthers ? 12 : undefined },
    tested,
  );
  return pooledFigures(counted, counts, hasOthers ? 3 : 1) ?? { model: { examples: 0 } };
}

const feasibility = (training: 'held' | 'begun'): CountView => ({
  ...added,
  topic: 'feasibility',
  training,
  feasibility: feasibilityOf(Uint32Array.of(1680, 1890, 1342, 548, 210, 149, 61)),
});
const results = (): CountView => ({ ...added, topic: 'results', pooled: pooledOf(210, true) });
const validation = (): CountView => ({
  ...added,
  topic: 'validation',
  hospitals: [],
  byHospital: [{ hospital: 'dahlia', pooled: pooledOf(340, false) }],
});

function withOffice(state: 'waiting' | 'finished', counts: CountView[]): AppState {
  const { study, view, ...record } = officeRecord({ state: state === 'finished' ? 'over' : 'connected' });
  const all = [...hospitals, 'dahlia'].map((hospital): NonNullable<OfficeRecord['view']>['hospitals'][number] => ({
    hospital,
    state: state === 'finished' ? 'away' : 'connected',
    isAwaited: false,
    lastHeard: null,
    progress: null,
    ...(hospital === 'dahlia' && { validates: true }),
  }));
  const completed = state === 'finished' ? (view?.completed ?? []) : [];
  const own = {
    study: study && { ...study, terms },
    view: view && {
      ...view,
      state,
      counts,
      completed,
      hospitals: all,
      refusals: [],
      ...(state === 'finished' && { fineTuning: 'discarded' as const }),
    },
  };
  return { ...emptyState(), offices: [{ ...record, ...own }] };
}

const withStudy = (study: StudyView): AppState => ({ ...emptyState(), studies: [{ ...study, terms }] });

/** A computer that is both the study office and a hospital, whose ten test rows give a poor local result. */
export function withBothRoles(): AppState {
  const state = withOffice('finished', [feasibility('begun'), results(), validation()]);
  const own = finishedStudy();
  const confusion = {
    labels: [...terms.recipe.labels],
    counts: [
      [4, 1],
      [3, 2],
    ],
  };
  const test = withConfusion({ examples: 10, loss: 0.7, accuracy: 0.6, auroc: 0.84 }, confusion);
  return {
    ...withStudy({ ...own, progress: { ...own.progress, test, confusion, counts: [results()] } }),
    offices: state.offices.map((one) => ({
      ...one,
      study: one.study && { ...one.study, study: terms.id, officeKey: own.officeKey },
    })),
  };
}

const [office, study] = ['#/studies/0123456789abcdef', `#/studies/${id}`];

export const countScenarios: readonly Scenario[] = [
  { name: 'office-feasibility', place: office, state: () => withOffice('waiting', [feasibility('held')]) },
  {
    name: 'office-figures',
    place: office,
    state: () => withOffice('finished', [feasibility('begun'), results(), validation()]),
  },
  {
    name: 'study-feasibility',
    place: study,
    state: () =>
      withStudy(
        studyView({
          progress: studyProgress({ link: progress.link, phase: 'waiting-round', counts: [feasibility('held')] }),
        }),
      ),
  },
  {
    name: 'study-pooled',
    place: study,
    state: () => withStudy({ ...finishedStudy(), progress: { ...finishedStudy().progress, counts: [results()] } }),
  },
  { name: 'study-pooled-at-office', place: study, state: withBothRoles },
  {
    name: 'study-limits',
    place: study,
    state: () => {
      const inSteps = changedTerms(terms, { steps: { passes: 3 } });
      return {
        ...emptyState(),
        studies: [{ ...invitedStudy(), terms: { ...inSteps, limits: responseLimitsOf(inSteps) } }],
      };
    },
  },
  {
    name: 'study-invited-to-validate',
    place: study,
    state: () => withStudy({ ...invitedStudy(), hospital: 'dahlia', validates: true }),
  },
];
