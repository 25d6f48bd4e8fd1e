// Checks an exact sum against those of other studies over the same patients, and records it. Both happen under the audit log's lock, so of
// two studies that ask at once, the second sees the first.

import { conflictBetween, shareLetters, type SumConflict } from '../../common/schemas/study/exact-sums.ts';
import type { AuditEvent } from '../../common/schemas/datasets/audit-event.ts';
import { recordChange } from './history/record-change.ts';
import { hasSum, storedSums, type StoredSum } from './history/stored-sums.ts';
import type { HospitalData } from './hospital-data.ts';
import type { Related } from './same-people.ts';

type Registry = Pick<HospitalData, 'vault' | 'log'> & { readonly related: Related };

const datasetsOf = (sums: readonly StoredSum[]): string[] => [...new Set(sums.map(({ dataset }) => dataset))];

async function conflictOf(sum: StoredSum, { vault, related }: Registry): Promise<SumConflict | null> {
  const all = storedSums(vault);
  const datasets = new Set([sum.dataset, ...(await related(sum.dataset, datasetsOf(all)))]);
  for (const earlier of all) {
    const isOwn = earlier.run === sum.run && earlier.termsHash === sum.termsHash;
    // After a restore, the stored data may lack the earlier dataset, so that only the letters show the same patients.
    const hasSamePatients = datasets.has(earlier.dataset) || shareLetters(earlier.rows, sum.rows);
    const conflict = !isOwn && earlier.scope === sum.scope && hasSamePatients && conflictBetween(earlier, sum);
    if (conflict) return { ...conflict, study: earlier.study };
  }
  return null;
}

/**
 * Returns null once the sum is on record, or the conflict if the hospital must not add exact values to it.
 * @param project The study's name in the permission records.
 * @throws Failure disk-full, no-permission, dataset-damaged.
 */
export async function recordSum(sum: StoredSum, project: string, registry: Registry): Promise<SumConflict | null> {
  const { vault, log, related } = registry;
  // Comparing datasets can take a while, so it is done before the log is locked. `related` remembers the results.
  await related(sum.dataset, datasetsOf(storedSums(vault)));
  return await log.use(async (chain) => {
    if (hasSum(vault, sum)) return null;
    const conflict = await conflictOf(sum, registry);
    const event: AuditEvent = {
      action: 'sum.recorded',
      role: 'system',
      outcome: conflict === null ? 'done' : 'refused',
      study: project,
      object: { kind: 'run', id: sum.run },
      ids: { dataset: sum.dataset, scope: sum.scope },
      counts: { hospitals: sum.others.length + 1 },
    };
    await (conflict === null ? recordChange({ vault, log: chain }, event, { sums: [sum] }) : chain.append(event));
    return conflict;
  });
}
