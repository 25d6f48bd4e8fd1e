// Works out what withdrawing people or datasets would do and what it cannot undo, for the user's decision and for the certificate. It does
// not withdraw anything.

import type { WithdrawalEffect } from '../../common/schemas/datasets/data-view.ts';
import type { DatasetUse } from '../../common/schemas/datasets/dataset.ts';
import type { Certificate } from '../../common/schemas/datasets/records.ts';
import type { Vault } from '../../security/storage/vault.ts';
import { rowsOf } from './card-facts.ts';
import type { DatasetRegistry, UsePlace } from './datasets.ts';
import { affectedUse, descendantsOf, type ReadableLog } from './descendants.ts';
import { PeopleSearch } from './find-people.ts';
import { leftOutOf } from './left-out.ts';
import type { Records } from './records.ts';
import { nullIfUnreadable } from './row-marks.ts';
import { catchUp, hasStatesAtServer, hasUnattestedServer, isRunActive } from './run-traces.ts';
import { lostRuns } from './history/lost-runs.ts';
import { historyUnknownSince } from './history/stored-history.ts';

export type WithdrawalRequest =
  /** `keys` are person keys as the hospital writes them. A null `dataset` means all datasets, including future ones. */
  | { readonly scope: 'person' | 'list'; readonly keys: readonly string[]; readonly dataset: string | null }
  | { readonly scope: 'dataset'; readonly dataset: string }
  | { readonly scope: 'hospital' };

type Effect = WithdrawalEffect & {
  /** The runs that may not continue. Unlike `runsStopped`, this includes unfinished runs whose process was killed. */
  readonly runsBarred: readonly string[];
  /** Every run that used the affected rows. */
  readonly touched: readonly UsePlace[];
  /** The split studies whose server may hold hidden states of the affected rows. */
  readonly statesOut: readonly string[];
  /** The hashes to add to the exclusion list. A null `dataset` means all datasets. */
  readonly listed: readonly { readonly dataset: string | null; readonly hashes: readonly string[] }[];
};

type Registry = {
  readonly vault: Vault;
  readonly datasets: DatasetRegistry;
  readonly records: Records;
  readonly log: ReadableLog;
};

export function datasetsOf(request: WithdrawalRequest, datasets: DatasetRegistry): readonly string[] {
  if (request.scope === 'hospital' || request.dataset === null) return datasets.names();
  return [datasets.version(request.dataset, null).card.dataset];
}

/** @throws Failure option-invalid, dataset-missing, dataset-damaged. */
export async function effectOf(request: WithdrawalRequest, registry: Registry): Promise<Effect> {
  const effect = 'keys' in request ? await effectOnPeople(request, registry) : await effectOnWhole(request, registry);
  const used = [...effect.notUndone, ...onlyLogged(request, registry)];
  const historyUnknownSinceMs = historyUnknownSince(registry.vault);
  return {
    ...effect,
    notUndone: [...used, ...(await descendantsOf(used, registry))],
    ...(historyUnknownSinceMs !== null && { historyUnknownSinceMs }),
  };
}

/** The rows of a run that only the log knows cannot be searched, so every such run on the requested datasets is listed. */
function onlyLogged(request: WithdrawalRequest, registry: Registry): Certificate['notUndone'] {
  return lostRuns(registry)
    .filter(({ dataset }) => request.scope === 'hospital' || (request.dataset ?? dataset) === dataset)
    .map(({ run, study }) => ({ run, study, firstRound: 1, lastRound: 1, models: [], isOnlyLogged: true }));
}

async function effectOnWhole(request: WithdrawalRequest, { datasets }: Registry): Promise<Effect> {
  const meant = datasetsOf(request, datasets);
  const newest = meant.map((name) => datasets.version(name, null)).filter(({ state }) => state !== 'removed');
  return {
    people: null,
    rows: newest.reduce((sum, { card }) => sum + rowsOf(card) + (card.labelled?.without ?? 0), 0),
    unmatched: [],
    foundAs: [],
    withoutKeys: [],
    listed: [],
    ...(await effectOnRuns(
      meant.map((dataset) => ({ dataset, hasRows: () => true })),
      datasets,
      () => true,
    )),
  };
}

async function effectOnPeople(
  request: Extract<WithdrawalRequest, { keys: readonly string[] }>,
  { vault, datasets, records }: Registry,
): Promise<Effect> {
  const search = new PeopleSearch(vault, request.keys);
  const listed = [{ dataset: request.dataset, hashes: search.hashes }];
  const people = new Set<number>();
  const withoutKeys = new Set<string>();
  const meant: AffectedDataset[] = [];
  const foundIn: string[] = [];
  let rows = 0;
  for (const name of datasetsOf(request, datasets)) {
    const before = leftOutOf(vault, name);
    /**
     * The number of matching rows in the newest version that has any. This need not be the latest version, because older ones can still be
     * loaded.
     */
    let newestRows = 0;
    /** The versions from which these people's rows were loaded until now. Runs on other versions did not train on them. */
    const versions = new Set<number>();
    for (const { card, state } of datasets.versionsOf(name)) {
      if (state === 'removed') continue;
      const known = await datasets.peopleOf(card, before);
      if (known.rows.size === 0) withoutKeys.add(name);
      const found = search.findIn(card, known);
      listed.push({ dataset: name, hashes: found.hashes });
      if (found.rows > 0) versions.add(card.version);
      for (const place of found.places) people.add(place);
      // Labelled versions are not counted, because they hold a subset of an earlier version's rows.
      if (found.rows > 0 && card.labelled === undefined) newestRows = found.rows;
    }
    rows += newestRows;
    if (newestRows > 0) foundIn.push(name);
    meant.push({ dataset: name, hasRows: (version) => versions.has(version) });
  }
  // A withdrawal always stops a local run, which has to be started again without these people. A federated study stops unless
  // `onWithdrawal` in its governance record says otherwise.
  const stops = ({ study, kind }: UsePlace): boolean => {
    const record = records.find(study);
    return kind !== 'join' || record?.kind !== 'study' || record.onWithdrawal === 'stop';
  };
  return {
    people: people.size,
    rows,
    ...search.outcome(),
    withoutKeys: [...withoutKeys],
    foundIn,
    stillIn:
      request.dataset === null ? [] : await otherDatasetsWith(request.keys, request.dataset, { vault, datasets }),
    listed,
    ...(await effectOnRuns(meant, datasets, stops)),
  };
}

/** Returns the other datasets that use rows under these keys. A damaged one must not prevent the withdrawal. */
async function otherDatasetsWith(
  keys: readonly string[],
  dataset: string,
  { vault, datasets }: Pick<Registry, 'vault' | 'datasets'>,
): Promise<string[]> {
  const search = new PeopleSearch(vault, keys);
  const found = new Set<string>();
  for (const { card, state } of datasets
    .names()
    .flatMap((name) => (name === dataset ? [] : datasets.versionsOf(name)))) {
    if (state === 'removed' || found.has(card.dataset)) continue;
    const known = await datasets.peopleOf(card, leftOutOf(vault, card.dataset)).catch(nullIfUnreadable);
    if (known !== null && search.findIn(card, known).rows > 0) found.add(card.dataset);
  }
  return [...found];
}

type AffectedDataset = { readonly dataset: string; readonly hasRows: (version: number) => boolean };

async function effectOnRuns(
  meant: readonly AffectedDataset[],
  datasets: DatasetRegistry,
  stops: (use: UsePlace) => boolean,
): Promise<Pick<Effect, 'runsStopped' | 'runsBarred' | 'notUndone' | 'touched' | 'statesOut'>> {
  const [stopped, barred, statesOut, unfinished] = [
    new Set<string>(),
    new Set<string>(),
    new Set<string>(),
    new Set<string>(),
  ];
  const unattested = new Set<string>();
  const touched: UsePlace[] = [];
  const notUndone: Certificate['notUndone'] = [];
  for (const { dataset, hasRows } of meant) {
    const uses = (): readonly DatasetUse[] => datasets.usesOf(dataset).filter(({ version }) => hasRows(version));
    const runs = new Set(uses().map(({ run }) => run));
    for (const use of datasets.placesOf(dataset).filter(({ run }) => runs.has(run))) {
      touched.push(use);
      if (await catchUp(use, datasets)) unfinished.add(use.run);
      if (await hasUnattestedServer(use)) unattested.add(use.run);
      const isOut = hasStatesAtServer(use);
      if (isOut) statesOut.add(use.run);
      if (!stops(use) || (use.hasEnded && !isOut)) continue;
      barred.add(use.run);
      if (isOut || (await isRunActive(use))) stopped.add(use.run);
    }
    for (const use of uses())
      notUndone.push({
        ...affectedUse(use),
        ...(unfinished.has(use.run) && { hasLaterModels: true }),
        ...(unattested.has(use.run) && { hasUnattestedServer: true }),
      });
  }
  return { runsStopped: [...stopped], runsBarred: [...barred], notUndone, touched, statesOut: [...statesOut] };
}
