// What taking people or datasets out does and cannot undo: counted before it is done, for the person who decides and for the
// certificate. Changes nothing.

import { hasCode } from '../base/failure.ts';
import { isFolderTaken } from '../base/folder-lock.ts';
import type { WithdrawalEffect } from '../protocol/datasets/data-view.ts';
import type { DatasetUse } from '../protocol/datasets/dataset.ts';
import type { Certificate } from '../protocol/datasets/records.ts';
import type { Vault } from '../storage/vault.ts';
import { rowsOf } from './card-facts.ts';
import type { DatasetRegistry, OpenUse } from './datasets.ts';
import { PeopleSearch } from './find-people.ts';
import { leftOutOf } from './left-out.ts';
import type { Records } from './records.ts';

export type WithdrawalRequest =
  /** Keys as the hospital writes them; `dataset` null: out of all datasets, those to come too. */
  | { readonly scope: 'person' | 'list'; readonly keys: readonly string[]; readonly dataset: string | null }
  | { readonly scope: 'dataset'; readonly dataset: string }
  | { readonly scope: 'hospital' };

type Effect = WithdrawalEffect & {
  /** All runs that did not end in order, those whose program was killed too: none of them goes on. */
  readonly runsBarred: readonly string[];
  /** What goes on the list of those who are left out; `dataset` null: of all. */
  readonly listed: readonly { readonly dataset: string | null; readonly hashes: readonly string[] }[];
};

type Registry = { readonly vault: Vault; readonly datasets: DatasetRegistry; readonly records: Records };

export function datasetsOf(request: WithdrawalRequest, datasets: DatasetRegistry): readonly string[] {
  if (request.scope === 'hospital' || request.dataset === null) return datasets.names();
  return [datasets.version(request.dataset, null).card.dataset];
}

/** @throws Failure option-invalid, dataset-missing, dataset-damaged. */
export async function effectOf(request: WithdrawalRequest, registry: Registry): Promise<Effect> {
  return 'keys' in request ? await effectOnPeople(request, registry) : await effectOnWhole(request, registry);
}

async function effectOnWhole(request: WithdrawalRequest, { datasets }: Registry): Promise<Effect> {
  const meant = datasetsOf(request, datasets);
  const newest = meant.map((name) => datasets.version(name, null)).filter(({ state }) => state !== 'removed');
  return {
    people: null,
    rows: newest.reduce((sum, { card }) => sum + rowsOf(card), 0),
    unmatched: [],
    foundAs: [],
    withoutKeys: [],
    listed: [],
    ...(await endedRuns(meant.flatMap((name) => datasets.underWay(name)))),
    notUndone: meant.flatMap((name) => datasets.usesOf(name).map(usedBy)),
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
  const stopped: OpenUse[] = [];
  const notUndone: Certificate['notUndone'] = [];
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
      if (found.rows > 0) newestRows = found.rows;
    }
    rows += newestRows;
    const uses = datasets.usesOf(name).filter(({ version }) => versions.has(version));
    notUndone.push(...uses.map(usedBy));
    const runs = new Set(uses.map(({ run }) => run));
    stopped.push(
      ...datasets.underWay(name).filter(({ run, study, kind }) => {
        if (!runs.has(run)) return false;
        // What trains on this computer alone is begun again without them; a study of several hospitals says what it wants.
        const record = records.find(study);
        return kind !== 'join' || record?.kind !== 'study' || record.onWithdrawal === 'stop';
      }),
    );
  }
  return {
    people: people.size,
    rows,
    ...search.outcome(),
    withoutKeys: [...withoutKeys],
    listed,
    ...(await endedRuns(stopped)),
    notUndone,
  };
}

async function endedRuns(uses: readonly OpenUse[]): Promise<Pick<Effect, 'runsStopped' | 'runsBarred'>> {
  const atWork: OpenUse[] = [];
  for (const use of uses) if (await isAtWork(use)) atWork.push(use);
  return { runsStopped: runsOf(atWork), runsBarred: runsOf(uses) };
}

/** A part in a study between hospitals goes on by itself whenever its program is there again. */
async function isAtWork({ kind, folder }: OpenUse): Promise<boolean> {
  if (kind === 'join' || folder === null) return true;
  return await isFolderTaken(folder).catch((error: unknown) => !hasCode(error, 'ENOENT', 'ENOTDIR'));
}

const runsOf = (uses: readonly OpenUse[]): string[] => [...new Set(uses.map(({ run }) => run))];

function usedBy({ run, study, firstRound, lastRound, models }: DatasetUse): Certificate['notUndone'][number] {
  return { run, study, firstRound, lastRound, models: models.map(({ sha256 }) => sha256) };
}
