// A finished study with invented rows, whose results the product pools as its server would, for the report for a journal.

import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { pooledFigures } from '../../../src-enclave/federation/counts/pooled-figures.ts';
import { feasibilityOf } from '../../../src-enclave/federation/counts/row-counts.ts';
import { testCounts, testCountsLength } from '../../../src-enclave/federation/counts/test-counts.ts';
import type { CountView, Pooled } from '../../../src-enclave/common/schemas/study/counts.ts';
import type { StudyTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import type { OfficeSource } from '../../../src-enclave/reports/journal/facts-of-study.ts';
import { addTo } from '../../../src-enclave/security/secagg/masks.ts';
import { judged, madeUpRows } from '../counted-rows.ts';
import { officeRecord } from './office-scenarios.ts';
import { studyView } from './study-views.ts';

type Rows = ReturnType<typeof madeUpRows>;

/** Pools the test rows of several hospitals, each of which groups its scores. The baseline's scores are the model's with an error. */
export function pooledOf(counted: StudyTerms['recipe'], hospitals: readonly Rows[]): Pooled {
  const sum = new Uint32Array(testCountsLength(counted));
  for (const rows of hospitals) {
    const blurred = rows.map(({ text, logits }, at) => ({
      text,
      logits: logits.map((logit, label) => logit + 2 * Math.sin(at + 2 * label)),
    }));
    const tested = { model: judged(counted, rows), baseline: judged(counted, blurred) };
    const texts = rows.map(({ text }) => text);
    addTo(
      sum,
      testCounts(counted, { texts, lossRows: rows.length }, tested, { groupsScores: true, hidden: new Set() }),
    );
  }
  return expectDefined(pooledFigures(counted, sum, hospitals.length) ?? undefined, 'pooled figures');
}

type Choices = {
  readonly recipe?: Partial<StudyTerms['recipe']>;
  readonly results?: 'pooled' | 'by-hospital';
  /** The names of the training hospitals, with their numbers of test rows. */
  readonly sizes?: Readonly<Record<string, number>>;
};

export function officeSource({ recipe: changes, results = 'by-hospital', sizes }: Choices = {}): OfficeSource {
  const usual = studyView().terms;
  const recipe = { ...usual.recipe, labels: ['no', 'yes'], ...changes };
  const own = Object.entries(sizes ?? { ash: 60, birch: 45, cedar: 105 }).map(([hospital, size]) => ({
    hospital,
    rows: madeUpRows(recipe, size, size),
  }));
  const hospitals = own.map(({ hospital }) => hospital);
  const named = ({ hospital, rows }: (typeof own)[number]) => ({ hospital, pooled: pooledOf(recipe, [rows]) });
  const done = { state: 'done' as const, fewest: 3, awaited: [], deadline: null, hospitals, byHospital: [] };
  const all = own.map(({ rows }) => rows);
  const counts: CountView[] = [
    { ...done, topic: 'feasibility', feasibility: feasibilityOf(Uint32Array.of(1680, 1890, 1342, 548, 210, 149, 61)) },
    {
      ...done,
      topic: 'results',
      pooled: pooledOf(recipe, all),
      byHospital: results === 'pooled' ? [] : own.map(named),
    },
    {
      ...done,
      topic: 'validation',
      hospitals: [],
      byHospital: [named({ hospital: 'dahlia', rows: madeUpRows(recipe, 340, 340) })],
    },
  ];
  const view = expectDefined(officeRecord({ state: 'over' }).view ?? undefined, 'view');
  const joined = [...hospitals, 'dahlia', 'elm'].map((hospital): (typeof view.hospitals)[number] => ({
    hospital,
    state: hospital === 'elm' ? 'invited' : 'away',
    isAwaited: false,
    lastHeard: null,
    progress: null,
    ...(hospital === 'dahlia' && { validates: true }),
  }));
  return {
    terms: {
      ...usual,
      recipe,
      hospitals: ['ash', 'birch', 'cedar', 'elm'],
      counts: { feasibility: true, results, validators: ['dahlia'], hidesSmallCounts: true },
    },
    view: { ...view, state: 'finished', counts, hospitals: joined },
    threshold: { label: 'yes', probability: 0.5 },
  };
}
