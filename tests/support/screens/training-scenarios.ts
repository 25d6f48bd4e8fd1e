// Training in one place, as the app shows it: before, while it reads and trains, and after.

import { expectedOf } from '../../../src-enclave/programs/desktop/runs/managed-run.ts';
import { RunFold } from '../../../src-enclave/programs/desktop/runs/run-fold.ts';
import { trainingChoiceSchema } from '../../../src-enclave/common/ipc/run-calls.ts';
import type { RunEvent } from '../../../src-enclave/common/schemas/results/run-events.ts';
import { languageWarnings } from '../../../src-enclave/workflows/runs/plan/language-warning.ts';
import { emptyState, pictureNowMs, type AppState, type Scenario } from './app-double.ts';
import { trainEvents } from '../run-events.ts';

const id = '2026-11-27-0928-3f2a';
const eventMs = 400;

function after(events: readonly RunEvent[], state: 'running' | 'finished'): AppState {
  const createdAtMs = pictureNowMs - events.length * eventMs;
  const fold = new RunFold(expectedOf(trainingChoiceSchema.parse({ kind: 'train' })), createdAtMs);
  for (const [index, event] of events.entries()) fold.apply(event, createdAtMs + (index + 1) * eventMs);
  const finishedAtMs = state === 'finished' ? pictureNowMs : null;
  const summary = { ...fold.facts, id, name: null, state, createdAtMs, finishedAtMs, failure: null, trial: null };
  return { ...emptyState(), runs: [fold.record(summary, state === 'running' ? fold.now : null)] };
}

function inSpanish(event: RunEvent): readonly RunEvent[] {
  if (event.kind !== 'started') return [event];
  const training = { model: 'minilm-notes', recipe: event.plan.recipe, languages: ['es'], isStudy: false };
  return [event, ...languageWarnings(training).map((warning) => ({ kind: 'warning', ...warning }) as const)];
}

export const trainingScenarios: readonly Scenario[] = [
  { name: 'live-training', place: `#/runs/${id}/live`, state: () => after(trainEvents().slice(0, 150), 'running') },
  { name: 'run-trained-here', place: `#/runs/${id}`, state: () => after(trainEvents(), 'finished') },
  { name: 'run-in-spanish', place: `#/runs/${id}`, state: () => after(trainEvents().flatMap(inSpanish), 'finished') },
];
