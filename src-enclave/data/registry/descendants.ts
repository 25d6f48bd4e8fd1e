// Finds the runs and studies that started from the adapter of a given run (`--from`), directly or through other adapters. Their models
// hold what that run has learned, whichever data they were trained on themselves.

import type { AuditChain } from '../../security/ledger/audit-chain.ts';
import type { AuditLog } from '../../security/ledger/audit-log.ts';
import type { DatasetUse } from '../../common/schemas/datasets/dataset.ts';
import type { Certificate } from '../../common/schemas/datasets/records.ts';
import type { DatasetRegistry } from './datasets.ts';
import { plannedParentHash } from '../../migrations/audit-log.ts';

type Affected = Certificate['notUndone'][number];
type Chain = Pick<AuditChain, 'history'>;
export type ReadableLog = Chain | AuditLog;

type Descent = { readonly id: string; readonly isStudy: boolean; readonly ancestor: string; readonly rounds: number };

/** Reads the audit log entries, written by `logAncestors`, that say which runs and studies started from an earlier run's adapter. */
async function loggedDescents(chain: Chain): Promise<readonly Descent[]> {
  const descents: Descent[] = [];
  for (const { event } of await chain.history()) {
    if (event.action !== 'adapter.continued') continue;
    const [{ object }, ancestor, rounds = 1] = [event, event.ids?.['ancestor'], event.counts?.['rounds']];
    if (object && ancestor) descents.push({ id: object.id, isStudy: object.kind === 'study', ancestor, rounds });
  }
  return descents;
}

export const affectedUse = ({ run, study, firstRound, lastRound, models }: DatasetUse): Affected => ({
  run,
  study,
  firstRound,
  lastRound,
  models: models.map(({ sha256 }) => sha256),
});

/**
 * Returns the runs and studies that started, directly or indirectly, from an adapter of a run in `affected`, so that a withdrawal
 * certificate can list them too. Each names the run that it builds on.
 */
export async function descendantsOf(
  affected: readonly Affected[],
  { datasets, log }: { readonly datasets: DatasetRegistry; readonly log: ReadableLog },
): Promise<readonly Affected[]> {
  if (affected.length === 0) return [];
  const descents = await ('use' in log ? log.use(loggedDescents) : loggedDescents(log));
  const uses = datasets.names().flatMap((name) => datasets.usesOf(name));
  const parentHashes = new Map<string, string | null>();
  for (const { run } of uses) parentHashes.set(run, await plannedParentHash(datasets.placeOf(run)?.folder ?? null));
  const all = [...affected];
  const add = (entry: Affected): void => {
    if (all.every(({ run }) => run !== entry.run)) all.push(entry);
  };
  // The loop also visits the entries that it adds.
  for (const { run: buildsOn, models } of all) {
    const logged = descents.filter(({ ancestor }) => ancestor === buildsOn);
    for (const use of uses) {
      const hash = parentHashes.get(use.run) ?? null;
      const isPlanned = hash !== null && models.some((model) => model.startsWith(hash));
      if (!isPlanned && !logged.some(({ id, isStudy }) => !isStudy && id === use.run)) continue;
      const hasEnded = datasets.placeOf(use.run)?.hasEnded === true;
      add({ ...affectedUse(use), buildsOn, ...(!hasEnded && { hasLaterModels: true }) });
    }
    // Add the runs and studies that only the audit log knows, without model hashes: runs on an unregistered file, and studies that this
    // computer created but did not train in.
    for (const { id, isStudy, rounds } of logged) {
      const [run, study] = isStudy ? [`study-${id}`, id] : [id, ''];
      add({ run, study, firstRound: 1, lastRound: Math.max(1, rounds), models: [], buildsOn });
    }
  }
  return all.slice(affected.length);
}
