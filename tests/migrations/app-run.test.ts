import { expect, it } from 'vitest';
import { sampleSimulation } from '../../src-enclave/common/ipc/run-calls.ts';
import { expectedOf, managedRun, newRun, restoreFacts } from '../../src-enclave/programs/desktop/runs/managed-run.ts';
import { RunFold } from '../../src-enclave/programs/desktop/runs/run-fold.ts';
import { simulateEvents } from '../support/run-events.ts';

const events = simulateEvents({ rounds: 1, stepsPerRound: 2 });
const { facts } = new RunFold(expectedOf(sampleSimulation), 0, events);

it('rebuilds the facts of a finished run that lack its stages', async () => {
  const { participation, ...last } = facts;
  const run = managedRun('a', { ...newRun(sampleSimulation, 0), starts: 1, last });
  await restoreFacts(run, { events: () => Promise.resolve(events) }, 0);
  expect(participation).toBeDefined();
  expect(run.stored.last).toEqual(facts);
});

it('keeps today’s facts without reading the events', async () => {
  const run = managedRun('a', { ...newRun(sampleSimulation, 0), starts: 1, last: facts });
  await restoreFacts(run, { events: () => Promise.resolve(events) }, 0);
  expect(run.stored.last).toBe(facts);
});
