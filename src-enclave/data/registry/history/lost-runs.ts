// Finds the runs that only the audit log knows: those on a version that was lost in a restore, and those without a readable attachment.

import type { Stores } from '../stores.ts';
import { storedEntries } from './stored-history.ts';

type LostRun = {
  readonly run: string;
  readonly study: string;
  readonly dataset: string;
  /** The stored version that has the same rows as the run had, or null if there is none. */
  readonly version: number | null;
  readonly isStudy: boolean;
};

export function lostRuns({ vault, datasets }: Pick<Stores, 'vault' | 'datasets'>): readonly LostRun[] {
  const lost = new Map<string, LostRun>();
  for (const { event } of storedEntries(vault, 'run.started')) {
    const { object, ids, hashes, study = '' } = event;
    const dataset = ids?.['dataset'];
    if (object === undefined || dataset === undefined || datasets.rowsUsedBy(object.id, dataset) !== null) continue;
    const same = datasets.versionsOf(dataset).findLast(({ card }) => card.contentSha256 === hashes?.['content']);
    const version = same?.card.version ?? null;
    lost.set(`${object.id} ${dataset}`, { run: object.id, study, dataset, version, isStudy: ids?.['kind'] === 'join' });
  }
  return [...lost.values()];
}
