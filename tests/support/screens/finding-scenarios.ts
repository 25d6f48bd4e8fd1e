// Runs and studies of a rare finding. Scores are invented and seeded; all figures are the product's own of them.

import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { expectedOf } from '../../../src-enclave/programs/desktop/runs/managed-run.ts';
import { RunFold } from '../../../src-enclave/programs/desktop/runs/run-fold.ts';
import { simulationChoiceSchema } from '../../../src-enclave/common/ipc/run-calls.ts';
import type { RunEvent, Metrics } from '../../../src-enclave/common/schemas/results/run-events.ts';
import { testRunEndOf } from '../../../src-enclave/common/schemas/results/test-run.ts';
import { meanMetrics } from '../../../src-enclave/workflows/simulation/mean-metrics.ts';
import { besideWords } from '../../../src-enclave/ml/training/evaluation/baseline.ts';
import { fitDecision } from '../../../src-enclave/ml/tasks/single-label/decision.ts';
import { besideShared } from '../../../src-enclave/ml/training/evaluation/paired.ts';
import { judgeLogits, singleLabelEvaluator } from '../../../src-enclave/ml/tasks/single-label/evaluator.ts';
import { writtenMetrics } from '../../../src-enclave/ml/training/evaluation/generation-metrics.ts';
import { multiLabelEvaluator } from '../../../src-enclave/ml/tasks/multi-label/evaluator.ts';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { emptyState, pictureNowMs, type AppState, type Scenario } from './app-double.ts';
import { simulateEvents } from '../run-events.ts';
import { scoredRows } from '../scored-rows.ts';
import { finishedStudy } from './study-views.ts';
import { labelledRun } from '../tried-models.ts';
import type { FineTuning } from '../../../src-enclave/common/schemas/results/kept-model.ts';
import { linearComparison } from '../../../src-enclave/workflows/runs/evaluation/linear-comparison.ts';
import { comparisonId } from './comparison-double.ts';
import { changedPlan } from '../federation/changed-terms.ts';

const labels = ['no', 'yes'];
const id = '2026-11-27-0928-3f2a';

function judged(apart: number, seed: number, cases = 36) {
  const rows = { cases, others: 264, apart };
  const heldOut = scoredRows({ ...rows, seed: 50 + seed });
  const { logits, texts: plain } = scoredRows({ ...rows, seed });
  const texts = plain.map((text, row) => ({ ...text, group: row % 2 === 0 ? 'female' : 'male' }));
  return { ...judgeLogits(logits, texts, labels, fitDecision(heldOut.logits, heldOut.truth, labels)), texts };
}

function saysNo(cases: number, others: number) {
  const { logits, texts } = scoredRows({ cases, others, apart: 0, seed: 1, logit: () => -3 });
  const { metrics, confusion } = judgeLogits(logits, texts, labels, null);
  return { metrics: { ...metrics, unread: 0.55 }, confusion };
}

/** A model that ranks a little better than chance, but whose threshold flags no row. */
function findsNothing(seed: number) {
  const { logits, texts } = scoredRows({ cases: 36, others: 264, apart: 0.5, seed });
  const lowered = logits.map((row) => [row[0] ?? 0, (row[1] ?? 0) - 12]);
  return judgeLogits(lowered, texts, labels, null);
}

/** A whole simulation of three rounds. @param hasIdleModels If true, the baseline and one local-only model flag no row. */
export function rareFindingEvents(hasIdleModels = false): readonly RunEvent[] {
  const shared = judged(3, 1);
  const federated = besideWords(shared, hasIdleModels ? findsNothing(2) : judged(2.2, 2), {
    test: shared.texts,
    evaluator: singleLabelEvaluator(labels),
  });
  const alone = [3, 4, 5, 6].map((seed) => {
    const { metrics, said } = hasIdleModels && seed === 3 ? findsNothing(seed) : judged(seed / 3, seed);
    return { ...metrics, ...besideShared({ said }, { ...shared, labels }) };
  });
  const left = [...alone];
  return simulateEvents({ dataName: 'letters.xlsx', stepsPerRound: 8, testRows: 300, heldOutRows: 300 }).map(
    (event) => {
      if (event.kind === 'result')
        return { ...event, federated, localOnly: meanMetrics(alone), centralised: judged(3.1, 7).metrics };
      if (event.kind !== 'evaluation') return event;
      if (event.setting === 'localOnly') return { ...event, metrics: expectDefined(left.shift(), 'hospital') };
      const { metrics, confusion } =
        event.split === 'test' ? { ...shared, metrics: federated } : judged(event.round ?? 0, 9);
      return { ...event, metrics, confusion };
    },
  );
}

function withRun(events: readonly RunEvent[], state: 'stopped' | 'finished'): AppState {
  const fold = new RunFold(expectedOf(simulationChoiceSchema.parse({})), pictureNowMs, events);
  const times = { createdAtMs: pictureNowMs - 90_000, finishedAtMs: state === 'finished' ? pictureNowMs : null };
  const summary = { ...fold.facts, ...times, id, name: null, state, failure: null, trial: null };
  return { ...emptyState(), runs: [fold.record(summary, null)] };
}

function withTestRun(): AppState {
  const state = withRun(rareFindingEvents(), 'finished');
  const trial = { endsAtMs: testRunEndOf(pictureNowMs), dataset: 'letters@2' };
  return {
    ...state,
    runs: state.runs.map((run) => ({
      ...run,
      summary: { ...run.summary, id: labelledRun, kind: 'train', test: run.summary.federated, trial },
    })),
  };
}

function stoppedEarly(): readonly RunEvent[] {
  const events = rareFindingEvents();
  const end = events.findIndex((event) => event.kind === 'evaluation' && event.round === 1);
  const note = { code: 'cases-few', args: { count: 12, all: 36, label: 'yes' } } as const;
  return [
    ...events.slice(0, end),
    { kind: 'warning', code: note.code, message: 'Too few cases.', note },
    { kind: 'evaluation', setting: 'federated', hospital: null, round: 1, split: 'validation', ...saysNo(12, 87) },
  ];
}

function studyThatSaysNo(): AppState {
  const study = finishedStudy();
  const { metrics, confusion } = saysNo(3, 27);
  const rounds = study.progress.rounds.map((round) => ({ ...round, own: metrics, shared: metrics }));
  return {
    ...emptyState(),
    studies: [{ ...study, progress: { ...study.progress, rounds, test: metrics, confusion } }],
  };
}

/** A simulation of a model that writes JSON. */
function writingEvents(): readonly RunEvent[] {
  const answer = (drug: string, dose: number): string => JSON.stringify({ drug, dose: `${dose} mg` });
  const rows = Array.from({ length: 50 }, (_, row) => ({
    input: `We started metformin, ${100 + row} mg.`,
    wanted: answer('metformin', 100 + row),
    written: answer('metformin', row % 9 === 0 ? 500 : 100 + row),
    trivial: { copy: `We started metformin, ${100 + row} mg.`, commonest: null },
  }));
  const before = rows.map((row) => ({ ...row, written: 'Metformin is taken with 2 meals.' }));
  const besideUntrained = { trained: 1.6, untrained: 9.4 };
  const ofRound = { examples: 60, loss: 0.47, perplexity: 1.6 };
  const federated = { ...ofRound, besideUntrained, ...writtenMetrics(rows, before) };
  return simulateEvents({ dataName: 'chats.jsonl', stepsPerRound: 8 }).flatMap((event): RunEvent[] => {
    if (event.kind === 'started') return [{ ...event, plan: changedPlan(event.plan, { task: 'chat', labels: [] }) }];
    if (event.kind === 'result')
      return [{ ...event, task: 'chat', federated, localOnly: undefined, centralised: undefined }];
    if (event.kind !== 'evaluation') return [event];
    const metrics = event.split === 'test' ? federated : ofRound;
    return event.setting === 'federated' ? [{ ...event, metrics, confusion: null }] : [];
  });
}

/** A simulation with several labels for each text, the last of them rare. */
function labelSetEvents(): readonly RunEvent[] {
  const codes = ['I10', 'E11.9', 'N18.3', 'J44.9', 'Q90.9'];
  const evaluator = multiLabelEvaluator(codes);
  const judge = (apart: number) => {
    const random = createRandom(1, 'codes');
    const truth = Array.from({ length: 300 }, () =>
      [...codes.keys()].filter((code) => random.integer(2 + code ** 3) === 0),
    );
    const logits = truth.map((own) => codes.map((_, code) => random.normal() + (own.includes(code) ? apart : 0)));
    const texts = truth.map((own) => ({ ids: [1], typeIds: [], target: { kind: 'labels', labels: own } as const }));
    return { ...evaluator.judge(logits, texts, evaluator.fitDecision(logits, texts)), texts };
  };
  const shared = judge(2.5);
  const federated = besideWords(shared, judge(2), { test: shared.texts, evaluator });
  const own = judge(1.5);
  const alone = {
    ...own.metrics,
    ...besideShared(own, { ...shared, labels: codes }),
  };
  return simulateEvents({ dataName: 'notes.csv', stepsPerRound: 8, testRows: 300 }).map((event): RunEvent => {
    if (event.kind === 'started')
      return { ...event, plan: changedPlan(event.plan, { task: 'multi-label', labels: codes }) };
    if (event.kind === 'result')
      return { ...event, task: 'multi-label', federated, localOnly: meanMetrics([alone]), centralised: undefined };
    if (event.kind !== 'evaluation') return event;
    const ofShared = event.split === 'test' ? federated : judge(0.8 * (event.round ?? 0)).metrics;
    return { ...event, metrics: event.setting === 'localOnly' ? alone : ofShared, confusion: null };
  });
}

/** The test metrics of a training that had a linear stage. */
function keptMetrics(fineTuning: FineTuning): Metrics {
  const [model, linear] = [judged(3, 1), fineTuning === 'kept' ? judged(2.6, 8) : undefined];
  const rows = { test: model.texts, evaluator: singleLabelEvaluator(labels) };
  return { ...besideWords(model, judged(2.2, 2), rows), ...linearComparison(model, linear, fineTuning, rows) };
}

export function keptEvents(fineTuning: FineTuning): readonly RunEvent[] {
  const metrics = keptMetrics(fineTuning);
  return rareFindingEvents().map((event) => {
    if (event.kind === 'result') return { ...event, federated: metrics };
    return event.kind === 'evaluation' && event.metrics.baseline ? { ...event, metrics } : event;
  });
}

function studyThatDiscarded(): AppState {
  const study = finishedStudy();
  return { ...emptyState(), studies: [{ ...study, progress: { ...study.progress, test: keptMetrics('discarded') } }] };
}

export const findingScenarios: readonly Scenario[] = [
  {
    name: 'run-writes',
    place: `#/runs/${id}`,
    state: () => withRun(writingEvents(), 'finished'),
  },
  {
    name: 'run-writes-metrics',
    place: `#/runs/${id}`,
    press: 'Metrics',
    state: () => withRun(writingEvents(), 'finished'),
  },
  { name: 'study-like-run', place: `#/new-study/run/${id}`, state: () => withRun(rareFindingEvents(), 'finished') },
  { name: 'run-several-labels', place: `#/runs/${id}`, state: () => withRun(labelSetEvents(), 'finished') },
  { name: 'run-by-auroc', place: `#/runs/${id}`, state: () => withRun(rareFindingEvents(true), 'finished') },
  { name: 'run-rare-finding', place: `#/runs/${id}`, state: () => withRun(rareFindingEvents(), 'finished') },
  ...Object.entries({ mistakes: 'Errors', figures: 'Metrics', training: 'Training', record: 'Run details' }).map(
    ([tab, press]) => ({
      name: `run-${tab}`,
      place: `#/runs/${id}`,
      press,
      state: () => withRun(rareFindingEvents(), 'finished'),
    }),
  ),
  {
    name: 'run-export',
    place: `#/runs/${id}`,
    press: 'Export model…',
    state: () => withRun(rareFindingEvents(), 'finished'),
  },
  { name: 'comparison', place: `#/comparison/${comparisonId}`, state: emptyState },
  { name: 'comparison-plan', place: '#/new-simulation', press: 'Compare methods', state: emptyState },
  { name: 'run-fine-tuned', place: `#/runs/${id}`, state: () => withRun(keptEvents('kept'), 'finished') },
  { name: 'study-linear-stage', place: `#/studies/${finishedStudy().id}`, state: studyThatDiscarded },
  { name: 'use-test-run', place: `#/try/${labelledRun}`, state: withTestRun },
  { name: 'use-several-labels', place: `#/try/${id}`, state: () => withRun(labelSetEvents(), 'finished') },
  { name: 'run-says-no-so-far', place: `#/runs/${id}`, state: () => withRun(stoppedEarly(), 'stopped') },
  { name: 'study-says-no', place: `#/studies/${finishedStudy().id}`, state: studyThatSaysNo },
];
