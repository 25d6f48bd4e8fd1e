// Builds the record of a made-up run for the app's scenarios. The numbers are invented and fixed; the product's own code folds the events.

import { simulationChoiceSchema } from '../../../src-main/contract/index.ts';
import { expectedOf } from '../../../src-enclave/programs/desktop/runs/managed-run.ts';
import { RunFold } from '../../../src-enclave/programs/desktop/runs/run-fold.ts';
import type { RunEvent } from '../../../src-enclave/common/schemas/results/run-events.ts';
import type { RunRecord, RunState, RunSummary } from '../../../src-enclave/common/schemas/results/run-record.ts';
import { pictureNowMs } from './app-double.ts';
import { simulateEvents } from '../run-events.ts';

const hospitals = ['hospital-1', 'hospital-2', 'hospital-3', 'hospital-4'];
const rounds = 4;
/** The 800 rows to learn from, unlike in number and in answers. */
const parties = hospitals.map((id, index) => {
  const [no, yes] = index % 2 === 0 ? [150 + 25 * index, 30] : [20, 205 - 15 * index];
  return { id, examples: no + yes, labelCounts: [no, yes] };
});
const sampleFields = { text: 'chq', pair: 'faq', label: 'entails' };

type RunOptions = {
  readonly id: string;
  readonly state: RunState;
  /** Events are taken up to the first that this holds for. */
  readonly until?: (event: RunEvent) => boolean;
  readonly together?: number;
  readonly alone?: number;
  readonly agoMs?: number;
  readonly failure?: RunSummary['failure'];
};

/** A run's events with a glance at validation rows after each hospital's training, as the simulation emits them. */
function eventsOf({ together = 0.971, alone = 0.633 }: RunOptions): readonly RunEvent[] {
  return simulateEvents({
    hospitals,
    rounds,
    stepsPerRound: 16,
    togetherAccuracy: together,
    aloneAccuracy: alone,
    isCompared: true,
    dataName: 'sample-pairs.csv',
    heldOutRows: 200,
    testRows: 600,
  }).flatMap((event): readonly RunEvent[] => {
    if (event.kind === 'started') {
      const data = { ...event.plan.data, fields: sampleFields, train: 800, validation: 200, test: 600 };
      const federation = event.plan.federation && { ...event.plan.federation, hospitals: parties };
      return [{ ...event, plan: { ...event.plan, data, federation } }];
    }
    if (event.kind !== 'contribution') return [event];
    const index = hospitals.indexOf(event.hospital);
    const about = together - 0.07 - 0.05 * index - 0.3 * Math.exp(-1.1 * event.round);
    const accuracy = Math.round(about * 64) / 64;
    return [
      {
        kind: 'evaluation',
        setting: 'federated',
        hospital: event.hospital,
        round: event.round,
        split: 'validation',
        metrics: { examples: 64, loss: 1.05 - accuracy, accuracy },
        confusion: null,
      },
      { ...event, examples: parties[index]?.examples ?? 0 },
    ];
  });
}

export function scenarioRun(options: RunOptions): RunRecord {
  const all = eventsOf(options);
  const end = options.until === undefined ? -1 : all.findIndex(options.until);
  const events = end === -1 ? all : all.slice(0, end + 1);
  const stepMs = 290;
  const endMs = pictureNowMs - (options.agoMs ?? 0);
  const startMs = endMs - events.length * stepMs;
  const fold = new RunFold(expectedOf(simulationChoiceSchema.parse({ rounds })), startMs);
  for (const [index, event] of events.entries()) fold.apply(event, startMs + (index + 1) * stepMs);
  const isLive = ['preparing', 'running', 'pausing', 'paused'].includes(options.state);
  const summary: RunSummary = {
    ...fold.facts,
    id: options.id,
    name: null,
    state: options.state,
    createdAtMs: startMs,
    finishedAtMs: options.state === 'finished' ? endMs : null,
    seconds: fold.facts.seconds ?? (events.length * stepMs) / 1000,
    failure: options.failure ?? null,
    trial: null,
  };
  return fold.record(summary, isLive ? fold.now : null);
}
