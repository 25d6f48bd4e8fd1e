// What the card beside an exported adapter says of it.

import { expect, it } from 'vitest';
import { adapterCard } from '../../src-enclave/client/runs/adapter-card.ts';
import type { Metrics } from '../../src-enclave/protocol/results/run-events.ts';
import { summary } from '../renderer/records.ts';
import { planIn, simulateEvents } from '../support/run-events.ts';

const plan = planIn(simulateEvents());
const card = (metrics: Metrics, together: { readonly together?: 'steps' } = {}): string =>
  adapterCard({
    summary: summary({ state: 'finished' }),
    words: null,
    plan: { ...plan, federation: plan.federation && { ...plan.federation, ...together } },
    round: 3,
    metrics,
  });

it('calls an adapter fit only where enough test rows show that it learned something', () => {
  const measured = (right: number, examples: number) =>
    card({ examples, loss: 0.5, accuracy: right / examples, commonest: 0.6 });
  expect(measured(180, 200)).not.toContain('Not fit');
  expect(measured(18, 20)).toContain('**Not fit for use.** Too few test rows');
  expect(measured(124, 200)).toContain('**Not fit for use.** It is not clear that it learned anything');
});

it('says how hospitals became one adapter', () => {
  const metrics = { examples: 200, loss: 0.5, accuracy: 0.9, commonest: 0.6 };
  expect(card(metrics)).toContain('- Aggregation: FedAvg, weighted by examples\n');
  expect(card(metrics, { together: 'steps' })).toContain('- Aggregation: gradients of all hospitals at each step');
});
