// Whole runs with the recipe under noise: the steps that were really taken have the ε that is printed.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { planNoise } from '../../../src-enclave/security/privacy/plan-noise.ts';
import { planSchema } from '../../../src-enclave/common/schemas/results/run-plan.ts';
import { termsSchema } from '../../../src-enclave/common/schemas/study/study.ts';
import { writeSmallData } from '../../support/cli-data.ts';
import { cliHere, runHere } from '../../support/cli-here.ts';
import { resultOf } from '../../support/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/**
 * Noise multipliers by ε, for 120 steps that draw one in four, δ 0.00001. PLDAccountant of dp-accounting 0.6.0 gives them ε 7.99888,
 * 2.99958 and 0.99986.
 */
const reference = { 8: 1.84093, 3: 3.97096, 1: 10.35376 } as const;
const schedule = { sampleRate: 0.25, steps: 120 };
const together = 'simulate --hospitals 3 --partition iid --no-local';

it.each([
  ['train', 1],
  [`${together} --together rounds --no-secure-aggregation`, 8],
  [`${together} --together steps`, 3],
  [`${together} --method split`, 8],
] as const)('%s takes the steps of the recipe at ε %i, also when it is stopped and resumed', async (words, epsilon) => {
  const folder = temporaryFolder();
  const data = writeSmallData(folder, { train: 48, validation: 0, test: 4 });
  const command = [...`${words} --epsilon ${epsilon} --max-tokens 16 --threads 1 --out run`.split(' '), ...data];
  const stopped = await runHere(command, folder, (event) => event.kind === 'step' && event.step === 50);
  const end = await runHere([...command, '--resume'], folder);
  expect([stopped.exitCode, resultOf(end).hiding?.epsilon]).toEqual([130, epsilon]);
  const { recipe, privacy } = planSchema.parse(JSON.parse(readFileSync(join(folder, 'run/plan.json'), 'utf8')));
  expect([recipe.adapter, recipe.headLearningRate, privacy?.mostLength]).toEqual(['head', 1 / 16, 1]);
  const parties = Object.values(privacy?.parties ?? {});
  for (const party of parties)
    expect(party).toMatchObject({ ...schedule, noiseMultiplier: expect.closeTo(reference[epsilon], 4) });
  const events = [...stopped.events, ...end.events];
  // A step that is taken again has the same draw and the same noise.
  const taken = events.flatMap((event) => (event.kind === 'step' ? [`${event.hospital} ${event.step}`] : []));
  // A split study's server does not wait for its hospitals to hear of a step, so the last steps before a stop may go unreported.
  const steps = recipe.split ? events.findLast((event) => event.kind === 'step')?.step : new Set(taken).size;
  expect(steps).toBe(120 * parties.length);
  expect(events).toContainEqual(expect.objectContaining({ kind: 'warning', code: 'people-few' }));
  expect(events).toContainEqual(expect.objectContaining({ kind: 'warning', code: 'positives-few' }));
});

it.each(['', ' --together rounds', ' --cut 3'])('a study has the same recipe with --epsilon 8%s', async (flags) => {
  const folder = temporaryFolder();
  const words = `study pilot --title T --office O --purpose P --hospitals ash,birch,cedar --simulated --epsilon 8${flags}`;
  expect((await cliHere(words.split(' '), folder, join(folder, 'store'))).exitCode).toBe(0);
  const { recipe } = termsSchema.parse(JSON.parse(readFileSync(join(folder, 'pilot', 'study.json'), 'utf8')));
  expect(recipe).toMatchObject({ adapter: 'head', headLearningRate: 1 / 16, dpSgd: { ...schedule, clipNorm: 1 } });
  expect(planNoise(schedule, 8, recipe.privacy?.delta ?? 0).noiseMultiplier).toBeCloseTo(reference[8], 4);
});
