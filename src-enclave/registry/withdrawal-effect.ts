// What taking people or datasets out does and cannot undo: counted before it is done, for the person who decides and for the
// certificate. Takes nothing out.

import type { WithdrawalEffect } from '../protocol/datasets/data-view.ts';
import type { DatasetUse } from '../protocol/datasets/dataset.ts';
import type { Certificate } from '../protocol/datasets/records.ts';
import type { Vault } from '../storage/vault.ts';
import { rowsOf } from './card-facts.ts';
import type { DatasetRegistry, UsePlace } from './datasets.ts';
import { affectedUse, descendantsOf, type ReadableLog } from './descendants.ts';
import { PeopleSearch } from './find-people.ts';
import { leftOutOf } from './left-out.ts';
import type { Records } from './records.ts';
import { catchUp, hasStatesAtServer, isAtWork } from './run-traces.ts';

export type WithdrawalRequest =
  /** Keys as the hospital writes them; `dataset` null: out of all datasets, those to come too. */
  | { readonly scope: 'person' | 'list'; readonly keys: readonly string[]; readonly dataset: string | null }
  | { readonly scope: 'dataset'; readonly dataset: string }
  | { readonly scope: 'hospital' };

type Effect = WithdrawalEffect & {
  /** All runs that did not end in order, those whose program was killed too: none of them goes on. */
  readonly runsBarred: readonly string[];
  /** Every use of the rows. */
  readonly touched: readonly UsePlace[];
  /** Split studies whose server has hidden states of them. */
  readonly statesOut: readonly string[];
  /** What goes on the list of those who are left out; `dataset` null: of all. */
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
  return { ...effect, notUndone: [...effect.notUndone, ...(await descendantsOf(effect.notUndone, registry))] };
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
  const meant: Meant[] = [];
  let rows = 0;
  for (const name of datasetsOf(request, datasets)) {
    const before = leftOutOf(vault, name);
    /** Of the newest version that has some: older ones can be loaded too. */
    let newestRows = 0;
    /** Versions with rows that were in loads until now: whatever used another has not learned from these people. */
    const versions = new Set<number>();
    for (const { card, state } of datasets.versionsOf(name)) {
      if (state === 'removed') continue;
      const known = await datasets.peopleOf(card, before);
      if (known.rows.size === 0) withoutKeys.add(name);
      const found = search.findIn(card, known);
      listed.push({ dataset: name, hashes: found.hashes });
      if (found.rows > 0) versions.add(card.version);
      for (const place of found.places) people.add(place);
      // A labelled version has some of the rows of an earlier one.
      if (found.rows > 0 && card.labelled === undefined) newestRows = found.rows;
    }
    rows += newestRows;
    meant.push({ dataset: name, hasRows: (version) => versions.has(version) });
  }
  // What trains on this computer alone is begun again without them; a study of several hospitals says what it wants.
  const stops = ({ study, kind }: UsePlace): boolean => {
    const record = records.find(study);
    return kind !== 'join' || record?.kind !== 'study' || record.onWithdrawal === 'stop';
  };
  return {
    people: people.size,
    rows,
    ...search.outcome(),
    withoutKeys: [...withoutKeys],
    listed,
    ...(await effectOnRuns(meant, datasets, stops)),
  };
}

type Meant = { readonly dataset: string; readonly hasRows: (version: number) => boolean };

async function effectOnRuns(
  meant: readonly Meant[],
  datasets: DatasetRegistry,
  stops: (use: UsePlace) => boolean,
): Promise<Pick<Effect, 'runsStopped' | 'runsBarred' | 'notUndone' | 'touched' | 'statesOut'>> {
  const [stopped, barred, statesOut, unfinished] = [
    new Set<string>(),
    new Set<string>(),
    new Set<string>(),
    new Set<string>(),
  ];
  const touched: UsePlace[] = [];
  const notUndone: Certificate['notUndone'] = [];
  for (const { dataset, hasRows } of meant) {
    const uses = (): readonly DatasetUse[] => datasets.usesOf(dataset).filter(({ version }) => hasRows(version));
    const runs = new Set(uses().map(({ run }) => run));
    for (const use of datasets.placesOf(dataset).filter(({ run }) => runs.has(run))) {
      touched.push(use);
      if (await catchUp(use, datasets)) unfinished.add(use.run);
      const isOut = hasStatesAtServer(use);
      if (isOut) statesOut.add(use.run);
      if (!stops(use) || (use.hasEnded && !isOut)) continue;
      barred.add(use.run);
      if (isOut || (await isAtWork(use))) stopped.add(use.run);
    }
    for (const use of uses())
      notUndone.push({ ...affectedUse(use), ...(unfinished.has(use.run) && { hasLaterModels: true }) });
  }
  return { runsStopped: [...stopped], runsBarred: [...barred], notUndone, touched, statesOut: [...statesOut] };
}
