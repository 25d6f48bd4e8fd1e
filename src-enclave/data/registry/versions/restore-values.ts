// Copies the labels and forms of a dataset's earlier imports to the same records in its newest import. Every import ends with this step, and
// it can be repeated at any time. It never replaces what a person entered in the newest import, and never changes an earlier version.

import { Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import type { EarlierValues, LeftReason } from '../../../common/schemas/datasets/earlier-values.ts';
import type { HospitalData } from '../hospital-data.ts';
import { cardToReview } from '../label-list.ts';
import { nullIfUnreadable } from '../row-marks.ts';
import { enteredRows, tableVersions, changeMark } from './earlier-imports.ts';
import { formTransfers, savedBy } from './form-transfers.ts';
import { labelTransfers } from './label-transfers.ts';
import { matchRows, type Transfer } from './match-rows.ts';
import { keepValues } from '../table/keep-values.ts';

type Planned = Transfer & { readonly version: number; readonly target?: number; readonly isMoved?: boolean };

/** Returns the earlier imports in which people entered something, newest first. @throws Failure dataset-missing. */
function sourcesOf(data: HospitalData, dataset: string): DatasetCard[] {
  data.datasets.version(dataset, null);
  return tableVersions(data, dataset)
    .slice(1)
    .filter((card) => enteredRows(data, card).size > 0);
}

/** @param settled The records and target rows for which a later import has a value, which supersedes older ones. This call adds its own. */
async function planImport(
  data: HospitalData,
  earlier: DatasetCard,
  newest: DatasetCard,
  settled: Set<string | number>,
): Promise<Planned[]> {
  const { version } = earlier;
  const transfer = await (earlier.form === undefined ? labelTransfers : formTransfers)(data, earlier, newest);
  const saved = savedBy(data, earlier);
  const superseded = new Set(settled);
  const planned: Planned[] = [];
  for (const { from, to } of await matchRows(data, earlier, newest, enteredRows(data, earlier))) {
    const key = typeof to === 'string' ? `${from.content} ${from.id}` : to.row;
    if (superseded.has(key)) continue;
    const one: Planned =
      typeof to === 'string'
        ? { version, left: to }
        : { version, ...transfer(from, to), target: to.row, isMoved: from.part !== to.part };
    // Neither a half-filled form nor a label for another question supersedes an older value.
    if (saved.has(from.row) && (earlier.form !== undefined || one.left !== 'redefined')) settled.add(key);
    planned.push(one);
  }
  return planned.toSorted((a, b) => (a.order ?? 0) - (b.order ?? 0));
}

/** Returns the transfers, those of the oldest import first. */
async function planTransfers(data: HospitalData, dataset: string, atMs: number): Promise<Planned[]> {
  const settled = new Set<string | number>();
  const imports: Planned[][] = [];
  for (const earlier of sourcesOf(data, dataset)) {
    const planned = await planImport(data, earlier, cardToReview(data, dataset, atMs), settled).catch(nullIfUnreadable);
    imports.unshift(
      planned ?? Array.from(enteredRows(data, earlier), () => ({ version: earlier.version, left: 'damaged' })),
    );
    // The unreadable import may have corrected the values of older ones.
    if (planned === null) break;
  }
  return imports.flat();
}

function reportOf(planned: readonly Planned[]): EarlierValues {
  const copied = new Map(
    planned.filter(({ write }) => write !== undefined).map(({ target, isMoved }) => [target, isMoved]),
  );
  const left = [...Map.groupBy(planned, ({ version }) => version)].flatMap(([version, own]) =>
    [...Map.groupBy(own, (one): LeftReason | undefined => one.left)].flatMap(([reason, { length }]) =>
      reason === undefined ? [] : { version, reason, rows: length },
    ),
  );
  return { copied: copied.size, moved: [...copied.values()].filter(Boolean).length, left };
}

/** Reports what `restoreValues` would do, and changes nothing. @throws Failure dataset-missing, not-permitted. */
export async function earlierValues(data: HospitalData, dataset: string, atMs: number): Promise<EarlierValues> {
  return reportOf(await planTransfers(data, dataset, atMs));
}

/**
 * Copies the values in one transaction, and saves them as the dataset's next version, so that training uses them.
 * @throws Failure dataset-missing, not-permitted, disk-full.
 */
export async function restoreValues(data: HospitalData, dataset: string, atMs: number): Promise<EarlierValues> {
  const before = changeMark(data, dataset);
  const planned = await planTransfers(data, dataset, atMs);
  const report = reportOf(planned);
  if (report.copied === 0) return report;
  const { version, title } = cardToReview(data, dataset, atMs);
  await data.log.append({
    action: 'dataset.labelled',
    role: 'system',
    outcome: 'done',
    object: { kind: 'dataset', id: dataset },
    counts: { version, rows: report.copied },
  });
  data.vault.database.transaction(() => {
    if (changeMark(data, dataset) !== before) throw failureFor('not-permitted', 'datasetChanged', { title });
    for (const { write } of planned) write?.();
  });
  try {
    await keepValues(data, dataset, atMs);
  } catch (error) {
    // Labels that are too few for a version stay in the table until there are more.
    if (!(error instanceof Failure && error.code === 'data-empty')) throw error;
  }
  return report;
}

/** Returns a failure instead of throwing it, because the import has succeeded and the values can be restored later. */
export async function restoreAfterImport(
  data: HospitalData,
  dataset: string,
  atMs: number,
): Promise<EarlierValues | Failure> {
  try {
    return await restoreValues(data, dataset, atMs);
  } catch (error) {
    if (error instanceof Failure) return error;
    throw error;
  }
}
