// The events of a small simulation, valid by the schema of common/schemas/results/run-events.ts.

import type { Metrics, RunEvent, RunResult } from '../../../../src-enclave/common/schemas/results/run-events.ts';
import type { RunPlan } from '../../../../src-enclave/common/schemas/results/run-plan.ts';
import { planIn, simulateEvents } from '../../../support/run-events.ts';
import { changedPlan } from '../../../support/federation/changed-terms.ts';

type StepEvent = Extract<RunEvent, { kind: 'step' }>;

const plan = planIn(simulateEvents());

export const samplePlan: RunPlan = {
  ...changedPlan(plan, {}, { rounds: 2 }),
  data: { ...plan.data, train: 800, validation: 200, test: 600 },
  federation: {
    hospitals: [
      { id: 'north', examples: 32, labelCounts: [16, 16] },
      { id: 'south', examples: 64, labelCounts: [32, 32] },
    ],
    partition: 'dirichlet:0.5',
    compare: false,
  },
};

export const startedEvent: RunEvent = {
  kind: 'started',
  startedAt: '2026-01-14T09:30:00Z',
  resumed: false,
  plan: samplePlan,
};

export function stepEvent(fields: Partial<StepEvent>): StepEvent {
  return {
    kind: 'step',
    setting: 'federated',
    hospital: 'north',
    round: 1,
    step: 1,
    steps: 4,
    loss: 0.5,
    learningRate: 0.002,
    gradientNorm: 1,
    tokens: 500,
    seconds: 0.2,
    ...fields,
  };
}

export function sampleMetrics(accuracy: number): Metrics {
  return { examples: 600, loss: 0.25, accuracy, macroF1: accuracy - 0.01 };
}

export const evaluationEvent: RunEvent = {
  kind: 'evaluation',
  setting: 'federated',
  hospital: null,
  round: 1,
  split: 'test',
  metrics: sampleMetrics(0.9),
  confusion: null,
};

export const roundEvent: RunEvent = { kind: 'round', round: 1, rounds: 2, hospitals: 2, loss: 0.4, seconds: 6.2 };

export const resultEvent: RunResult = {
  kind: 'result',
  command: 'simulate',
  task: 'pair',
  federated: sampleMetrics(0.962),
  localOnly: sampleMetrics(0.63),
  seconds: 84,
  out: 'runs/one',
  peakMemoryBytes: 812_000_000,
  environment: {
    machine: 'test',
    cores: 2,
    threads: 2,
    platform: 'linux-x64',
    node: '24',
    engine: 'onnx',
    cloister: '0.1.0',
  },
};
