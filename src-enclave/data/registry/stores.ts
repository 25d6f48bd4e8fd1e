// The stores of a hospital's data. Imports depend on this type instead of `HospitalData`, which includes them.

import type { Vault } from '../../security/storage/vault.ts';
import type { DatasetRegistry } from './datasets.ts';
import type { ReconciledLog } from './history/reconciled-log.ts';
import type { Records } from './records.ts';

export type Stores = {
  readonly vault: Vault;
  readonly datasets: DatasetRegistry;
  readonly records: Records;
  readonly log: ReconciledLog;
};
