// Finds the runs that read certain rows, the runs that build on them, and those that a withdrawal of the rows must stop.

import type { WithdrawalEffect } from '../../common/schemas/datasets/data-view.ts';
import type { DatasetCard } from '../../common/schemas/datasets/dataset.ts';
import type { Certificate } from '../../common/schemas/datasets/records.ts';
import { readableMarks } from './consent/known-patients.ts';
import { skippedRows } from './consent/run-rows.ts';
import type { UsePlace } from './datasets.ts';
import { affectedUse, descendantsOf, type ReadableLog } from './descendants.ts';
import { lostRuns } from './history/lost-runs.ts';
import { historyUnknownSince } from './history/stored-history.ts';
import type { Stores } from './stores.ts';
import type { RowMark } from './row-marks.ts';
import { catchUp, hasStatesAtServer, hasUnattestedServer, isRunActive } from './run-traces.ts';

export type Registry = Pick<Stores, 'vault' | 'datasets' | 'records'> & { readonly log: ReadableLog };

/** What a withdrawal has to do about runs. It names folders, so it stays in this process. */
export type RunDuties = {
  /** The runs that may not continue. Unlike `runsStopped`, this includes unfinished runs whose process was killed. */
  readonly barred: readonly string[];
  /** Every run that used the affected rows. */
  readonly touched: readonly UsePlace[];
  /** The split studies whose server may hold hidden states of the affected rows. */
  readonly statesOut: readonly string[];
};

type RunEffect = Pick<WithdrawalEffect, 'runsStopped' | 'notUndone' | 'historyUnknownSinceMs'> & {
  readonly duties: RunDuties;
};

/** Returns the runs that read any of the positions that `rowsIn` picks from their version. A run on a damaged version may have. */
export async function runsThatRead(
  registry: Pick<Registry, 'vault' | 'datasets'>,
  dataset: string,
  rowsIn: (card: DatasetCard, marks: readonly RowMark[]) => readonly number[],
): Promise<readonly string[]> {
  const runs: string[] = [];
  for (const [version, uses] of Map.groupBy(registry.datasets.usesOf(dataset), (use) => use.version)) {
    const { card, state } = registry.datasets.version(dataset, version);
    if (state === 'removed') continue;
    const marks = await readableMarks(registry, card);
    const rows = marks && rowsIn(card, marks);
    for (const { run } of uses) {
      const skipped = rows && (await skippedRows(registry, run, card));
      if (rows === null || rows.some((row) => !skipped?.has(row))) runs.push(run);
    }
  }
  return runs;
}

/**
 * @param runs The affected runs, by dataset.
 * @param isMeant Selects the datasets whose lost runs are listed. The rows of a run that only the log knows cannot be searched.
 */
export async function effectOnRuns(
  registry: Registry,
  runs: ReadonlyMap<string, readonly string[]>,
  { isMeant, stops }: { readonly isMeant: (dataset: string) => boolean; readonly stops: (use: UsePlace) => boolean },
): Promise<RunEffect> {
  const { datasets, vault } = registry;
  const stopped = new Set<string>();
  const barred = new Set<string>();
  const statesOut = new Set<string>();
  const unfinished = new Set<string>();
  const unattested = new Set<string>();
  const touched: UsePlace[] = [];
  const used: Certificate['notUndone'] = [];
  for (const [dataset, names] of runs) {
    for (const use of datasets.placesOf(dataset).filter(({ run }) => names.includes(run))) {
      touched.push(use);
      if (await catchUp(use, datasets)) unfinished.add(use.run);
      if (await hasUnattestedServer(use)) unattested.add(use.run);
      const isOut = hasStatesAtServer(use);
      if (isOut) statesOut.add(use.run);
      if (!stops(use) || (use.hasEnded && !isOut)) continue;
      barred.add(use.run);
      if (isOut || (await isRunActive(use))) stopped.add(use.run);
    }
    for (const use of datasets.usesOf(dataset).filter(({ run }) => names.includes(run)))
      used.push({
        ...affectedUse(use),
        ...(unfinished.has(use.run) && { hasLaterModels: true }),
        ...(unattested.has(use.run) && { hasUnattestedServer: true }),
      });
  }
  for (const { run, study, dataset } of lostRuns(registry))
    if (isMeant(dataset)) used.push({ run, study, firstRound: 1, lastRound: 1, models: [], isOnlyLogged: true });
  const historyUnknownSinceMs = historyUnknownSince(vault);
  return {
    runsStopped: [...stopped],
    notUndone: [...used, ...(await descendantsOf(used, registry))],
    ...(historyUnknownSinceMs !== null && { historyUnknownSinceMs }),
    duties: { barred: [...barred], touched, statesOut: [...statesOut] },
  };
}
