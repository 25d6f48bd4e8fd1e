// Turns the events that any release wrote to a run's metrics.jsonl into today's form.

import { z } from 'zod';
import { policyOf } from '../common/options/tuning-policy.ts';
import { withConfusion } from '../common/schemas/results/case-figures.ts';
import type { Confusion, Metrics, RunEvent } from '../common/schemas/results/run-events.ts';
import type { RunPlan } from '../common/schemas/results/run-plan.ts';
import { supports } from '../common/schemas/tasks/index.ts';
import { macroF1OfOccurring } from '../ml/training/evaluation/confusion.ts';
import { migratePlan } from './plan.ts';

const startedSchema = z.looseObject({ kind: z.literal('started'), plan: z.unknown() });

/** Gives a stored event the form that today's schema parses. @throws ZodError if it has an invalid plan. */
export function withCurrentPlan(stored: unknown): unknown {
  const started = startedSchema.safeParse(stored).data;
  return started ? { ...started, plan: migratePlan(started.plan) } : stored;
}

/** Up to release 0.4.0, the `passes` of a step of an entity or generative model counted words or tokens instead of rows. */
const passesCountRows = ({ recipe }: RunPlan): boolean =>
  supports(recipe.task, 'head-first') || policyOf(recipe).treatsModesAlike === true;

/** The first release stored a macro-F1 that counted 0 for a label without any row. */
function migrateMetrics(metrics: Metrics, confusion: Confusion | null): Metrics {
  const counts = confusion?.counts ?? [];
  const isMiscounted = metrics.mostGiven === undefined && counts.some((row) => row.every((count) => count === 0));
  return withConfusion(isMiscounted ? { ...metrics, macroF1: macroF1OfOccurring(counts) } : metrics, confusion);
}

/**
 * Returns a function that migrates the events of one run, in their order. The first releases stored only a confusion matrix with an
 * evaluation, and none with the result. The metrics that follow from those matrices are added to both.
 */
export function eventMigration(): (event: RunEvent) => RunEvent {
  let ofMain: Confusion | null = null;
  let ofCentralised: Confusion | null = null;
  let hasRowPasses = true;
  return (event) => {
    if (event.kind === 'started') hasRowPasses = passesCountRows(event.plan);
    if (event.kind === 'step' && !hasRowPasses) {
      const { passes: _passes, ...step } = event;
      return step;
    }
    if (event.kind === 'evaluation') {
      const { setting, hospital, split, metrics, confusion } = event;
      if ((setting === 'federated' || setting === 'train') && hospital === null && split === 'test') ofMain = confusion;
      if (setting === 'centralised') ofCentralised = confusion;
      return { ...event, metrics: migrateMetrics(metrics, confusion) };
    }
    if (event.kind !== 'result') return event;
    const { federated, test, centralised } = event;
    return {
      ...event,
      ...(federated && { federated: migrateMetrics(federated, ofMain) }),
      ...(test && { test: migrateMetrics(test, ofMain) }),
      ...(centralised && { centralised: migrateMetrics(centralised, ofCentralised) }),
    };
  };
}
