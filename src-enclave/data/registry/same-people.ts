// Detects which datasets are about the same people, whatever their names, so that data imported again does not get a fresh privacy account.
// It compares the hashes of person keys and, if none match, the hashes of the texts.

import { z } from 'zod';
import type { Vault } from '../../security/storage/vault.ts';
import type { DatasetRegistry } from './datasets.ts';

/**
 * The number of identical texts from which two datasets count as being about the same people, unless one has fewer texts in all. A smaller
 * overlap may be a coincidence, because "No findings." appears in many files.
 */
const minSharedTexts = 10;
/** The number of person hashes, and of text hashes, that are kept after the rows are erased. */
const marksKept = 256;

type Registry = { readonly vault: Pick<Vault, 'database'>; readonly datasets: DatasetRegistry };
/** The hashes of a dataset's people and texts, shortened to 52 bits each. */
type Marks = { readonly person: Set<number>; readonly text: Set<number> };

/** Returns those of `others` that share people with the dataset, directly or through other datasets. */
export type Related = (dataset: string, others: readonly string[]) => Promise<readonly string[]>;

/** Returns a `Related` function that caches the comparison of each pair of datasets. */
export function relatedIn(registry: Registry): Related {
  const compared = new Map<string, boolean>();
  return async (dataset, others) => {
    const group = new Set([dataset]);
    for (const member of group) {
      let own: Marks | null = null;
      for (const other of others) {
        if (group.has(other)) continue;
        const pair = [member, other].toSorted().join(' ');
        if (!compared.has(pair)) {
          own ??= await marksOf(member, registry);
          compared.set(pair, overlap(own, await marksOf(other, registry)));
        }
        if (compared.get(pair) === true) group.add(other);
      }
    }
    return [...group].slice(1);
  };
}

/**
 * Saves a sample of a dataset's person and text hashes before its rows are erased, so that the same data is recognised if it is imported
 * again.
 */
export async function keepMarks(dataset: string, registry: Registry): Promise<void> {
  const marks = await marksOf(dataset, registry);
  const { database } = registry.vault;
  database.transaction(() => {
    for (const kind of ['person', 'text'] as const)
      for (const mark of Float64Array.from(marks[kind]).toSorted().subarray(0, marksKept))
        database.run('insert into erased_mark values (?, ?, ?) on conflict do nothing', [dataset, kind, mark]);
  });
}

function overlap(one: Marks, other: Marks): boolean {
  const inBoth = (kind: keyof Marks): number => [...one[kind]].filter((mark) => other[kind].has(mark)).length;
  if (inBoth('person') > 0) return true;
  const same = inBoth('text');
  return same > 0 && same >= Math.min(minSharedTexts, one.text.size, other.text.size);
}

async function marksOf(dataset: string, { vault, datasets }: Registry): Promise<Marks> {
  const marks: Marks = { person: new Set(), text: new Set() };
  const row = z.object({ kind: z.enum(['person', 'text']), mark: z.number() });
  for (const { kind, mark } of vault.database.all(
    'select kind, mark from erased_mark where dataset = ?',
    [dataset],
    row,
  ))
    marks[kind].add(mark);
  for (const { card, state } of datasets.versionsOf(dataset)) {
    if (state === 'removed' || state === 'damaged') continue;
    for (const { person, text } of await datasets.marks.of(card)) {
      if (person !== null) marks.person.add(person);
      marks.text.add(text);
    }
  }
  return marks;
}
