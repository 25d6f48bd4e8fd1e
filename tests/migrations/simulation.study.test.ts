// Release 0.5.0 journalled these simulations without a study. Each was stopped in its second round, and the losses are from its whole run.

import { cpSync, globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventsOfFolder } from '../../src-enclave/security/storage/study-events.ts';
import { writeSmallData } from '../support/cli-data.ts';
import { runHere } from '../support/cli-here.ts';
import { resultOf } from '../support/cli-process.ts';
import { recordedEvents } from '../support/cli-runs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';

const stored = join(import.meta.dirname, '../fixtures/released/simulations-0.5.0');

it.each([
  // With differential privacy. One hospital has contributed, and the other is in the middle of its round.
  { run: 'rounds', next: { hospital: 'hospital-2', step: 26 }, steps: 72, roundLoss: 0, testLoss: 0.690203033 },
  {
    run: 'steps',
    next: { hospital: 'hospital-1', step: 45 },
    steps: 96,
    roundLoss: 0.683964231,
    testLoss: 0.694422714,
  },
  // With SPF, whose deltas the journal holds.
  { run: 'split', next: { hospital: null, step: 41 }, steps: 48, roundLoss: 0.690093403, testLoss: 0.693278126 },
])('continues the simulation $run from its checkpoint with the same numbers', async ({ run, next, ...whole }) => {
  const folder = temporaryFolder();
  writeSmallData(folder, { train: 48, validation: 8, test: 8 });
  await writeTinyModel(join(folder, 'tiny'));
  cpSync(join(stored, run), join(folder, run), { recursive: true });

  const end = await runHere(['simulate', '--resume', run], folder);
  expect(resultOf(end).federated?.loss).toBeCloseTo(whole.testLoss, 5);
  expect(end.events.find(({ kind }) => kind === 'step')).toMatchObject({ round: 2, ...next });
  expect(end.events.find((event) => event.kind === 'round')?.loss).toBeCloseTo(whole.roundLoss, 5);
  expect(recordedEvents(join(folder, run)).filter(({ kind }) => kind === 'step')).toHaveLength(whole.steps);
  expect(globSync('**/noise-key', { cwd: folder })).toEqual([]);
  // Repeated steps would not be reported again, but the hospitals would have stored them.
  const ofHospitals = await Promise.all(
    ['hospital-1', 'hospital-2'].map((name) => eventsOfFolder(join(folder, run, 'federation', name))),
  );
  const trained = ofHospitals.flat().filter(({ event }) => event.kind === 'step');
  expect(trained).toHaveLength(end.events.filter((event) => event.kind === 'step' && event.hospital !== null).length);
});
