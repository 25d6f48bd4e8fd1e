// Finds the withdrawals whose letters have all been erased since, one by one or with their dataset. It reads only the register.

import { type Certified, letterHash, unpackHashes } from '../consent/register-content.ts';
import { itemId } from '../consent/register-store.ts';
import type { Stores } from '../stores.ts';
import { finishedErasures } from './finish-erasures.ts';

/** Returns the IDs of their certificates. */
export function erasedWithdrawals({ vault, datasets }: Pick<Stores, 'vault' | 'datasets'>): string[] {
  const { items } = datasets.consent.register;
  const finished = finishedErasures(vault);
  // The layout of an import's table is the number of its first version (`layoutOf`).
  const erased = new Map<string, Set<number>>();
  for (const item of items) {
    if (item.kind !== 'removal' || item.erased === undefined || !finished.has(itemId(item))) continue;
    const table = `${item.dataset} ${item.layout}`;
    const hashes = erased.get(table) ?? new Set<number>();
    for (const letter of item.erased) hashes.add(letterHash(letter));
    erased.set(table, hashes);
  }
  const isErased = ({ dataset, version, letters }: Certified): boolean => {
    if (datasets.find(dataset, version)?.state === 'removed') return true;
    const hashes = erased.get(`${dataset} ${version}`);
    return hashes !== undefined && unpackHashes(letters).every((hash) => hashes.has(hash));
  };
  const certified = items.filter((item) => item.kind === 'certified');
  const byCertificate = Map.groupBy(certified, ({ certificate }) => certificate);
  return [...byCertificate].flatMap(([certificate, own]) => (own.every(isErased) ? certificate : []));
}
