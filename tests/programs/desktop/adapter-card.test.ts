// What the card beside an exported adapter says of it.

import { expect, it } from 'vitest';
import { runCardContent } from '../../../src-enclave/programs/desktop/runs/adapter-card.ts';
import type { Metrics } from '../../../src-enclave/common/schemas/results/run-events.ts';
import { summary } from '../../renderer/records.ts';
import { cardOf, training } from '../../support/model-cards.ts';
import { planIn, simulateEvents } from '../../support/run-events.ts';
import { changedPlan, type RecipeChange } from '../../support/federation/changed-terms.ts';

const plan = planIn(simulateEvents());
const card = (metrics: Metrics, change: RecipeChange = {}): string =>
  cardOf(
    runCardContent({
      summary: summary({ state: 'finished' }),
      plan: changedPlan(plan, {}, change),
      round: 3,
      metrics,
    }),
    [training()],
  );

it('emphasises the verdict unless enough test rows show that it learned something', () => {
  const measured = (right: number, examples: number) =>
    card({ examples, loss: 0.5, accuracy: right / examples, commonest: 0.6 });
  expect(measured(180, 200)).not.toMatch(/\*\*(?:Too few|It is unclear)/);
  expect(measured(18, 20)).toContain('**Too few test rows');
  expect(measured(124, 200)).toContain('**It is unclear whether the model learned anything');
});

it('names the aggregation method', () => {
  const metrics = { examples: 200, loss: 0.5, accuracy: 0.9, commonest: 0.6 };
  expect(card(metrics)).toContain('- Aggregation: FedAvg, weighted by number of examples\n');
  expect(card(metrics, { steps: {} })).toContain('- Aggregation: synchronous training (FedSGD)');
});

it('gives no result, hash or count of rows for a run with differential privacy', () => {
  const metrics = { examples: 200, loss: 0.5, accuracy: 0.9, commonest: 0.6 };
  const content = runCardContent({ summary: summary({ state: 'finished' }), plan, round: 3, metrics });
  const fromRows = ['180 of 200', `SHA-256 \`${plan.data.sha256}\`; ${plan.data.train} training`, plan.data.name];
  const withNoise = cardOf(content, [training({ privacy: { epsilon: 1, delta: 1e-5 } })]);
  expect(withNoise).toContain('(ε 1, δ 0.00001)');
  expect(fromRows.filter((figure) => withNoise.includes(figure))).toEqual([]);
  expect(fromRows.filter((figure) => cardOf(content, [training()]).includes(figure))).toEqual(fromRows);
});
