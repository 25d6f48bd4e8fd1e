// Erases a dataset's rows without a withdrawal certificate. Its card and its usage history are kept.

import { rowsOf } from './card-facts.ts';
import { erasureOf, type Change } from './history/changes.ts';
import { recordChange } from './history/record-change.ts';
import type { HospitalData } from './hospital-data.ts';
import type { AuditChain } from '../../security/ledger/audit-chain.ts';
import type { UsePlace } from './datasets.ts';
import { datasetsWithAccount } from './privacy-account.ts';
import { deleteDueSecrets } from './run-secrets.ts';
import { hasStatesAtServer, voidStates } from './run-traces.ts';
import { keepMarks } from './same-people.ts';

/** Returns the change that erases these datasets. A privacy account outlives its dataset, so the marks that identify it are saved first. */
export async function prepareErasure(
  names: readonly string[],
  registry: Pick<HospitalData, 'vault' | 'datasets'>,
  log: Pick<AuditChain, 'history'>,
): Promise<Change> {
  const accounted = await datasetsWithAccount(log);
  for (const name of names) if (accounted.includes(name)) await keepMarks(name, registry);
  return { erased: names.map((name) => erasureOf(registry.vault, name, registry.datasets.versionsOf(name))) };
}

/**
 * Returns the split studies whose server may still hold hidden states of the rows.
 * @throws Failure dataset-missing, disk-full.
 */
export async function eraseDataset(data: HospitalData, name: string, atMs: number): Promise<readonly UsePlace[]> {
  const { vault, datasets } = data;
  const { card } = datasets.version(name, null);
  const atServer = datasets.placesOf(name).filter(hasStatesAtServer);
  await data.log.use(async (log) => {
    await recordChange(
      { vault, log },
      {
        action: 'dataset.removed',
        role: 'steward',
        outcome: 'done',
        object: { kind: 'dataset', id: name },
        counts: { rows: rowsOf(card) },
      },
      await prepareErasure([name], data, log),
    );
  });
  await deleteDueSecrets(data, atMs);
  await datasets.eraseRemoved();
  for (const use of atServer) await voidStates(use);
  return atServer;
}
