// Works out what withdrawing whole datasets would do and what it cannot undo, for the user's decision and for the certificate. It does
// not withdraw anything.

import type { WithdrawalEffect } from '../../common/schemas/datasets/data-view.ts';
import { effectOnRuns, type Registry } from './affected-runs.ts';
import { rowsOf } from './card-facts.ts';

export type WithdrawalRequest =
  | { readonly scope: 'dataset'; readonly dataset: string }
  | { readonly scope: 'hospital' };

/** @throws Failure dataset-missing. */
export async function planErasure(request: WithdrawalRequest, registry: Registry) {
  const { datasets } = registry;
  const names = request.scope === 'hospital' ? datasets.names() : [request.dataset];
  const newest = names.map((name) => datasets.version(name, null)).filter(({ state }) => state !== 'removed');
  const runs = new Map(names.map((name) => [name, datasets.usesOf(name).map(({ run }) => run)]));
  const isMeant = (dataset: string): boolean => request.scope === 'hospital' || dataset === request.dataset;
  const { duties, ...onRuns } = await effectOnRuns(registry, runs, { isMeant, stops: () => true });
  const effect: WithdrawalEffect = {
    people: null,
    rows: newest.reduce((sum, { card }) => sum + rowsOf(card) + (card.labelled?.without ?? 0), 0),
    unmatched: [],
    foundAs: [],
    withoutKeys: [],
    ...onRuns,
  };
  return { names, effect, duties };
}
