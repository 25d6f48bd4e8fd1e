// States the app's form for a run, and the terms of a study that a hospital joins, as choices that the table of combinations can check.

import type { ChosenRun, SimulationChoice } from '../../ipc/run-calls.ts';
import { linearForm } from '../reading.ts';
import { decodeTerms, type StudyTerms } from '../../schemas/study/study.ts';
import { linearModel } from '../../schemas/tasks/fields/options.ts';
import type { Task } from '../../schemas/tasks/index.ts';
import { defaultAggregation } from '../../wire/aggregation-rule.ts';
import type { Choices } from './settings.ts';

export const secureAggregation = { ...defaultAggregation, secure: true } as const;

/** True if the app's simulation uses synchronous training with secure aggregation. */
export const simulatesSecurely = ({ method }: Pick<SimulationChoice, 'method'>): boolean =>
  method.kind !== 'split' && method.isMasked === true;

/** True for a stored shielded choice that does not say whether it uses secure aggregation. It keeps training in rounds, as `--method shielded` does. */
export const isShieldedInRounds = (method: SimulationChoice['method']): boolean =>
  method.kind === 'shielded' && method.isMasked === undefined;

export function choicesOfRun(run: ChosenRun, task: Task): Choices {
  const shared = { command: run.kind, task, model: run.model, adapter: run.adapter, epsilon: run.epsilon };
  if (run.kind === 'train') return shared;
  const { kind: method, ...ofMethod } = run.method;
  return {
    ...shared,
    ...ofMethod,
    method,
    hospitals: run.hospitals,
    ...(simulatesSecurely(run) && { together: 'steps', aggregate: secureAggregation }),
  };
}

/** @param own What the hospital decides for itself. Of the terms, only the settings that limit those decisions are included. */
export const choicesOfHospital = (
  terms: StudyTerms,
  own: Pick<Choices, 'shielded' | 'weights' | 'hours'>,
): Choices => ({
  command: 'join',
  ...(linearForm(terms.recipe) && { task: terms.recipe.task, model: linearModel }),
  method: decodeTerms(terms).split && 'split',
  spf: terms.recipe.sparse?.ratio,
  ...own,
});
