// Small records for tests of the renderer's logic; every field can be replaced.

import type {
  EnclaveStatus,
  Metrics,
  PadBookRecord,
  RunNow,
  RunPatch,
  RunPlan,
  RunPoint,
  RunRecord,
  RunSummary,
} from '../../src-main/contract/index.ts';
import { sampleTerms } from '../support/federation/sample-terms.ts';

export const startMs = Date.UTC(2026, 10, 27, 9, 30);

export function metrics(accuracy: number, examples = 600): Metrics {
  return { examples, loss: 1 - accuracy, accuracy };
}

export function summary(change: Partial<RunSummary> = {}): RunSummary {
  return {
    id: 'run-1',
    name: null,
    kind: 'simulate',
    state: 'running',
    createdAtMs: startMs,
    seconds: null,
    finishedAtMs: null,
    model: 'minilm-med',
    dataset: 'sample-pairs.csv',
    rows: 1600,
    task: 'pair',
    adapter: 'lora',
    rank: 8,
    method: 'federated',
    hospitals: 4,
    rounds: 4,
    roundsDone: 0,
    federated: null,
    localOnly: null,
    centralised: null,
    test: null,
    guessing: null,
    exchangedBytes: 0,
    hiding: null,
    isResumed: false,
    failure: null,
    trial: null,
    ...change,
  };
}

export function runNow(change: Partial<RunNow> = {}): RunNow {
  return {
    phase: 'round',
    round: 2,
    phaseStartedAtMs: startMs,
    roundStartedAtMs: startMs,
    lastReportAtMs: startMs + 5000,
    stepSeconds: 0.4,
    hospital: 'hospital-3',
    step: 31,
    steps: 48,
    states: null,
    hospitals: [1, 2, 3, 4].map((number) => ({
      id: `hospital-${number}`,
      state: number < 3 ? ('sent' as const) : number === 3 ? ('training' as const) : ('waiting' as const),
      step: number === 3 ? 31 : 0,
      steps: number === 3 ? 48 : 0,
      loss: null,
      startedAtMs: null,
      sentAtMs: null,
    })),
    ...change,
  };
}

export function enclave(change: Partial<EnclaveStatus> = {}): EnclaveStatus {
  return { state: 'ready', processId: 1, restarts: 0, sinceMs: startMs, memoryBytes: null, lastExit: null, ...change };
}

export function point(
  round: number,
  hospital: string | null,
  accuracy: number,
  change: Partial<RunPoint> = {},
): RunPoint {
  return { setting: 'federated', hospital, round, split: 'validation', metrics: metrics(accuracy, 200), ...change };
}

export function plan(change: Partial<RunPlan> = {}): RunPlan {
  return {
    schema: 2,
    command: 'simulate',
    model: { name: 'minilm-med', sha256: 'a'.repeat(64), modelType: 'bert', weights: 'int8 rows', parameters: 1 },
    data: {
      name: 'sample-pairs.csv',
      sha256: 'b'.repeat(64),
      fields: {},
      train: 800,
      validation: 200,
      test: 600,
      truncated: 0,
    },
    recipe: sampleTerms({ rounds: 4, recipe: { targets: 'all' } }).recipe,
    adapter: { modules: ['all-linear'], trainableParameters: 1000 },
    maxGradientNorm: 1,
    federation: {
      hospitals: [{ id: 'hospital-1', examples: 400, labelCounts: [200, 200] }],
      partition: 'dirichlet:0.5',
      compare: false,
    },
    ...change,
  };
}

export function record(change: Partial<RunRecord> = {}): RunRecord {
  return {
    summary: summary(),
    plan: null,
    now: null,
    points: [],
    roundRows: [],
    confusion: null,
    warnings: [],
    environment: null,
    peakMemoryBytes: null,
    version: 0,
    ...change,
  };
}

export function patch(change: Partial<RunPatch> = {}): RunPatch {
  return {
    id: 'run-1',
    fromVersion: 0,
    version: 1,
    summary: summary(),
    now: null,
    points: [point(1, null, 0.7)],
    roundRows: [],
    warnings: [],
    ...change,
  };
}

export function padBook(change: Partial<PadBookRecord> = {}): PadBookRecord {
  return {
    id: '3f9c01ab'.repeat(4),
    name: 'study-a',
    side: 'a',
    createdAt: '2026-11-02T08:00:00Z',
    source: null,
    halfBytes: 32e9,
    leftToSend: 20.6e9,
    leftToReceive: 20.7e9,
    state: 'ready',
    canForget: true,
    ...change,
  };
}
