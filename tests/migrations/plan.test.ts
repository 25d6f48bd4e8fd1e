import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { shownRecipe } from '../../src-enclave/common/schemas/results/run-plan.ts';
import { migratePlan } from '../../src-enclave/migrations/plan.ts';
import { readEvents } from '../../src-enclave/reports/read-events.ts';
import { readRunPlan } from '../../src-enclave/workflows/runs/folder/read-plan.ts';
import { planIn } from '../support/run-events.ts';

const folderOf = (mode: string): string => join(import.meta.dirname, '../fixtures/released/simulations-0.5.0', mode);

it.each(['rounds', 'steps', 'split'])('gathers the recipe of a simulation of release 0.5.0: %s', async (mode) => {
  const stored: unknown = JSON.parse(readFileSync(join(folderOf(mode), 'plan.json'), 'utf8'));
  const plan = await readRunPlan(folderOf(mode));
  const { recipe, adapter } = plan;
  expect(recipe.federation?.mode).toBe(mode);
  expect(stored).toMatchObject({
    schema: 1,
    seed: recipe.seed,
    data: { task: recipe.task, labels: recipe.labels, maxTokens: recipe.maxTokens },
    adapter: { kind: recipe.adapter, targets: adapter.modules },
    training: { epochs: recipe.epochs, batchSize: recipe.batch, warmupFraction: recipe.warmupFraction },
    federation: { rounds: recipe.federation?.rounds, aggregation: recipe.federation?.aggregation },
  });
  expect(migratePlan(JSON.parse(JSON.stringify(plan)))).toStrictEqual(plan);
});

it('describes a run from its events alone as from its folder', async () => {
  const ofEvents = planIn(await readEvents(join(folderOf('steps'), 'metrics.jsonl')));
  expect(shownRecipe(await readRunPlan(folderOf('steps')))).toMatchObject(shownRecipe(ofEvents));
});

it('takes from the options what the plan did not record', () => {
  const stored: unknown = JSON.parse(readFileSync(join(folderOf('rounds'), 'plan.json'), 'utf8'));
  const dpSgd = { sampleRate: 0.25, steps: 120, clipNorm: 1 };
  const options = { targets: ['q'], readsMean: true, pooling: 'first', dpSgd };
  expect(migratePlan(stored, options).recipe).toMatchObject(options);
});
