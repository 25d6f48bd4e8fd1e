// Follows this computer's refusals for the commands and runs that read a plain file. A run asks at every step, so the register is read
// again only after a change. While the stored data is closed, only the audit log can show a change.

import { protectionOf } from '../../security/storage/vault-key.ts';
import { pathsIn, vaultFolder } from '../../security/storage/vault-paths.ts';
import type { ReadRefusals, StoredRefusals } from './known-refusals.ts';
import { mayHoldRefusals, watchForRefusals } from './locked-refusals.ts';
import type { Stores } from './stores.ts';

type StoredData = {
  /** Returns null while the stored data is closed. */
  readonly opened: () => Pick<Stores, 'vault' | 'datasets'> | null;
  /** Opens the stored data, or leaves it closed if it is locked. */
  readonly tryOpening: () => Promise<unknown>;
};

export const storedProtection = async (dataRoot: string) => await protectionOf(pathsIn(vaultFolder(dataRoot)).key);

export function currentRefusals(dataRoot: string, { opened, tryOpening }: StoredData): ReadRefusals {
  let closed: { readonly refusals: StoredRefusals; readonly hasChanged: () => Promise<boolean> } | undefined;
  let read: { readonly register: unknown; readonly names: string; readonly refusals: StoredRefusals } | undefined;
  return async () => {
    if (opened() === null && (closed === undefined || (await closed.hasChanged()))) {
      const hasChanged = await watchForRefusals(dataRoot);
      const exists = (await storedProtection(dataRoot)) !== null;
      if (exists) await tryOpening();
      const isLocked = exists && opened() === null && (await mayHoldRefusals(dataRoot));
      closed = { refusals: isLocked ? 'locked' : null, hasChanged };
    }
    const data = opened();
    if (data === null) {
      read = undefined;
      return closed === undefined ? 'locked' : closed.refusals;
    }
    closed = undefined;
    const { register } = data.datasets.consent;
    // An import records its decisions before its dataset, whose letters and data periods count too.
    const names = data.datasets.names().join();
    if (read?.register !== register || read.names !== names)
      read = { register, names, refusals: await (await import('./known-refusals.ts')).knownRefusals(data) };
    return read.refusals;
  };
}
