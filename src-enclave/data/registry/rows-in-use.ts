// Counts the rows of a dataset that are in use now. A card keeps the counts of the day on which its version was made, and so also counts
// rows that have since been withdrawn, retracted or removed. These counts are shown only on this computer.

import { computedOnce } from '../../common/base/computed-once.ts';
import type { DatasetCard, DatasetView } from '../../common/schemas/datasets/dataset.ts';
import { mayReadRows } from '../../security/confinement/row-guard.ts';
import type { Vault } from '../../security/storage/vault.ts';
import { ContentTally } from '../import/content-tally.ts';
import { rowsOf } from './card-facts.ts';
import { readableMarks } from './consent/known-patients.ts';
import type { RowGate } from './consent/row-gate.ts';
import type { DatasetRegistry, RegisteredVersion } from './datasets.ts';
import { GivenLabels } from './given-labels.ts';
import { nullIfUnreadable } from './row-marks.ts';

type Registry = { readonly vault: Pick<Vault, 'database'>; readonly datasets: DatasetRegistry };
type RemainingRows = Pick<DatasetView, 'withdrawn' | 'rowsLeft'>;

/** Returns a cache of one result for each version. A change to the register replaces the gates, which empties it. */
function cacheByVersion<Result>() {
  const caches = new WeakMap<RowGate, Map<number, Promise<Result>>>();
  return async ({ datasets }: Registry, card: DatasetCard, count: (gate: RowGate) => Promise<Result>) => {
    const gate = datasets.consent.gateOf(card.dataset);
    const known = caches.get(gate) ?? new Map<number, Promise<Result>>();
    caches.set(gate, known);
    return await computedOnce(known, card.version, async () => await count(gate));
  };
}

const cachedRows = cacheByVersion<RemainingRows>();
const cachedStatistics = cacheByVersion<DatasetCard['statistics']>();

/** Returns the number of people whose stored rows are left out, and the rows that remain. It reads row marks, never any text. */
export async function remainingRowsOf({ card, state }: RegisteredVersion, registry: Registry): Promise<RemainingRows> {
  if (state === 'removed') return { withdrawn: 0, rowsLeft: { train: 0, validation: 0, test: 0 } };
  return await cachedRows(registry, card, async (gate) => {
    // A damaged copy cannot be loaded anyway, and the damage is reported when it is used or verified.
    const marks = (gate.isEmpty ? null : await readableMarks(registry, card)) ?? [];
    const excluded = [...gate.excludedRows(card, marks)].flatMap((row) => marks[row] ?? []);
    const rowsLeft = { ...card.rows };
    for (const { part } of excluded) rowsLeft[part]--;
    return { withdrawn: gate.distinct(excluded.filter((mark) => !gate.permits(mark))).length, rowsLeft };
  });
}

export const countInUse = async (version: RegisteredVersion, registry: Registry): Promise<number> =>
  rowsOf({ rows: (await remainingRowsOf(version, registry)).rowsLeft });

const hasLostRows = async (version: RegisteredVersion, registry: Registry): Promise<boolean> =>
  (await countInUse(version, registry)) < rowsOf(version.card);

/** Returns the card's counts of labels, groups and patients, without the rows that are no longer in use. */
export async function statisticsInUse(version: RegisteredVersion, registry: Registry) {
  const { card, state } = version;
  if (state === 'removed') return { ...card.statistics, labels: [], groups: [], people: null };
  if (!mayReadRows() || !(await hasLostRows(version, registry))) return card.statistics;
  const recount = async () => {
    const tally = new ContentTally(card.task, card.labels);
    const people = new Set<string>();
    for await (const row of registry.datasets.rows(card)) {
      tally.add(row);
      if (row.person !== null) people.add(row.person);
    }
    return tally.describe(people.size, card.statistics.lengths, card.labels).statistics;
  };
  return (await cachedStatistics(registry, card, recount).catch(nullIfUnreadable)) ?? card.statistics;
}

/** Returns who has labelled how many of the rows in use, and how many have no label. @param source The version that was labelled. */
export async function labellingInUse(
  labelled: NonNullable<DatasetCard['labelled']>,
  source: RegisteredVersion,
  registry: Registry,
): Promise<typeof labelled> {
  if (!(await hasLostRows(source, registry))) return labelled;
  const excluded = source.state === 'removed' ? null : await registry.datasets.excludedRows(source.card);
  const given = [...new GivenLabels(registry.vault, source.card).all().values()].filter(
    ({ row, state }) => state === 'given' && !excluded?.has(row),
  );
  return {
    ...labelled,
    by: [...Map.groupBy(given, ({ by }) => by)].map(([name, own]) => ({ name, rows: own.length })),
    proposed: Math.min(labelled.proposed, given.filter(({ isProposed }) => isProposed).length),
    without: (await countInUse(source, registry)) - given.length,
  };
}

/** Returns how many of a version's reviewed forms are in use. */
export async function reviewedInUse(
  reviewed: NonNullable<DatasetCard['reviewed']>,
  version: RegisteredVersion,
  registry: Registry,
): Promise<typeof reviewed> {
  if (version.state === 'removed') return { ...reviewed, forms: 0 };
  if (!(await hasLostRows(version, registry))) return reviewed;
  const excluded = await registry.datasets.excludedRows(version.card);
  const rows = [...new GivenLabels(registry.vault, version.card).reviewers().keys()];
  // A review that confirmed a form after this version was made is marked too.
  return { ...reviewed, forms: Math.min(reviewed.forms, rows.filter((row) => !excluded.has(row)).length) };
}
