import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  estimateSeconds,
  fittingRounds,
  type RunCost,
  type RunWork,
} from '../../../src-enclave/workflows/runs/plan/round-budget.ts';
import { planSchema } from '../../../src-enclave/common/schemas/results/run-plan.ts';
import { writeSmallData } from '../../support/cli-data.ts';
import { runHere } from '../../support/cli-here.ts';
import { resultOf } from '../../support/cli-process.ts';
import { adapterDigest } from '../../support/cli-runs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

const work: RunWork = { roundSteps: 100, roundBatches: 20, steadyBatches: 200 };
const cost: RunCost = { step: 0.1, batch: 0.05, spent: 1 };

describe('the rounds that fit into a budget', () => {
  it('are as many as requested if there is enough time', () => {
    expect(fittingRounds(work, cost, 4, 1000)).toBe(4);
  });

  it('take no longer than the budget, and one more would', () => {
    const rounds = fittingRounds(work, cost, 20, 80);
    expect(rounds).toBeLessThan(20);
    expect(estimateSeconds(work, cost, rounds)).toBeLessThanOrEqual(80);
    expect(estimateSeconds(work, cost, rounds + 1)).toBeGreaterThan(80);
  });

  it.each([
    [9, 2],
    [2, 2],
    [1, 1],
  ])('of %i are never fewer than %i', (asked, fewest) => {
    expect(fittingRounds(work, cost, asked, 1)).toBe(fewest);
  });
});

it('a simulation with a time budget cuts its rounds, warns, keeps them on resume, and equals a run with that many', async () => {
  const folder = temporaryFolder();
  await writeTinyModel(join(folder, 'tiny'));
  const data = writeSmallData(folder, { train: 26, validation: 4, test: 20 });
  const settings = '--model tiny --hospitals 2 --partition iid --batch 8 --max-tokens 32 --no-local --threads 1';
  const run = ['simulate', ...data, ...settings.split(' ')];
  const budgeted = [...run, '--rounds', '200', '--budget', '1', '--out', 'short'];
  const stopped = await runHere(budgeted, folder, ({ kind }) => kind === 'round');
  expect(stopped.exitCode).toBe(130);
  expect(stopped.events).toContainEqual(expect.objectContaining({ kind: 'warning', code: 'rounds-shortened' }));
  const plan = planSchema.parse(JSON.parse(readFileSync(join(folder, 'short', 'plan.json'), 'utf8')));
  const rounds = plan.recipe.federation?.rounds ?? 0;
  expect(rounds).toBeGreaterThanOrEqual(2);
  expect(rounds).toBeLessThan(200);

  const continued = await runHere(['simulate', '--resume', 'short'], folder);
  const plain = await runHere([...run, '--rounds', String(rounds), '--out', 'plain'], folder);
  expect(resultOf(continued).federated).toEqual(resultOf(plain).federated);
  expect(adapterDigest(join(folder, 'short'))).toBe(adapterDigest(join(folder, 'plain')));
});
