// Records which rows of its version a run never read. The register cannot tell that afterwards, because patients can consent again.

import { z } from 'zod';
import type { DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import type { Store } from '../versions/earlier-imports.ts';
import { Register } from './register.ts';
import { RowGate } from './row-gate.ts';
import { storedEntries } from '../history/stored-history.ts';

type Version = Pick<DatasetCard, 'dataset' | 'version'>;

const ofUse = 'where run = ? and dataset = ? and version = ?';
const useSchema = z.object({
  startedAtMs: z.number(),
  skipped: z
    .string()
    .transform((text) => z.array(z.int()).parse(JSON.parse(text)))
    .nullable(),
});

/** `skipped` is null if the run's rows were not recorded. */
export function storedUse({ database }: Store['vault'], run: string, { dataset, version }: Version) {
  const sql = `select started_at_ms as startedAtMs, skipped_rows as skipped from dataset_use ${ofUse}`;
  return database.one(sql, [run, dataset, version], useSchema);
}

/** Only the first record counts, because a run never gets a row that it lacked at its start. */
export function recordSkippedRows(vault: Store['vault'], run: string, card: Version, rows: readonly number[]): void {
  const sql = `update dataset_use set skipped_rows = coalesce(skipped_rows, ?) ${ofUse}`;
  vault.database.run(sql, [JSON.stringify(rows), run, card.dataset, card.version]);
}

/** Returns the positions of the rows that a run never read, or null if the run is unknown. */
export async function skippedRows(
  { vault, datasets }: Store,
  run: string,
  card: DatasetCard,
): Promise<ReadonlySet<number> | null> {
  const use = storedUse(vault, run, card);
  if (use?.skipped) return new Set(use.skipped);
  // Rows that were not recorded, as for a run that only the log knows, follow from the decisions before its start.
  const startedAtMs =
    use?.startedAtMs ?? storedEntries(vault, 'run.started').find(({ event }) => event.object?.id === run)?.atMs;
  if (startedAtMs === undefined) return null;
  const earlier = datasets.consent.register.entries.filter(({ recordedAtMs }) => recordedAtMs < startedAtMs);
  if (earlier.length === 0) return new Set();
  const gate = new RowGate(new Register(earlier), card.dataset, startedAtMs);
  return gate.excludedRows(card, [...(await datasets.marks.of(card))]);
}

export const isSubset = (rows: ReadonlySet<number>, of: ReadonlySet<number>): boolean =>
  [...rows].every((row) => of.has(row));
