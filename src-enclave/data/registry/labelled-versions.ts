// Creates an ordinary dataset version from an unlabelled version and the labels that users assigned. It holds only the labelled rows, each
// in the split that the import gave it. Training, studies and privacy accounts therefore never see an unlabelled row.

import { createHash } from 'node:crypto';
import { englishOr, failureFor } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { ContentWriter, wholeContent } from '../import/build-content.ts';
import type { DatasetCard, DatasetRow } from '../../common/schemas/datasets/dataset.ts';
import type { ToLabel } from '../../common/schemas/datasets/labelling.ts';
import { rowsOf, creationAt } from './card-facts.ts';
import { GivenLabels, hasNewLabels, labelsSha256, type GivenLabel, outcomeOfLabels } from './given-labels.ts';
import type { Stores } from './stores.ts';
import { requireLocalUse } from './permission.ts';
import type { PooledRow } from './stored-rows.ts';
import type { AuditEvent } from '../../common/schemas/datasets/audit-event.ts';

type Registry = Pick<Stores, 'vault' | 'datasets' | 'records'>;
export type UnlabelledCard = DatasetCard & { readonly toLabel: ToLabel };
export type { PooledRow };

/**
 * Returns the version whose rows are being labelled, if that is permitted.
 * @throws Failure dataset-missing, option-invalid, not-permitted.
 */
export function cardToLabel(
  { datasets, records }: Registry,
  dataset: string,
  atMs: number,
  { isSigning = false } = {},
): UnlabelledCard {
  const newest = datasets.version(dataset, null).card;
  const { card, state } = datasets.version(dataset, newest.labelled?.of ?? newest.version);
  const { toLabel } = card;
  if (toLabel === undefined) throw failureFor('option-invalid', 'importedWithLabels', { title: card.title });
  if (state !== 'ready')
    throw failureFor('not-permitted', 'cannotLabel', {
      title: card.title,
      state: englishOr(state, sentence(`failures.state-${state}`)),
    });
  // A consent may name a labelled version and also covers later ones, so the newest version is the one to check.
  // The time limit for an unsigned dataset must not prevent the signature that lifts it.
  requireLocalUse(isSigning ? { ...newest, signByMs: undefined } : newest, { records }, atMs);
  return { ...card, toLabel };
}

/** Returns the random number from 0 to 1 by which rows are ordered for labelling, and in a labelled version. */
export const lotOf = ({ contentSha256 }: DatasetCard, row: number): number =>
  createHash('sha256').update(`${contentSha256} ${row}`).digest().readUInt32BE() / 2 ** 32;

/** The approximate number of unlabelled rows that the pool holds in addition to the labelled ones. */
const unlabelledPoolSize = 5000;

/**
 * Returns the rows to label in a reproducible random order, excluding withdrawn people. `pool` has every row that was already handled and
 * the first few thousand others, and `rows` is the total number available.
 * @throws Failure dataset-damaged.
 */
export async function poolOf(registry: Registry, card: DatasetCard, answered: ReadonlyMap<number, unknown>) {
  const share = (unlabelledPoolSize + answered.size) / rowsOf(card);
  const drawn: { readonly lot: number; readonly row: PooledRow }[] = [];
  let rows = 0;
  for await (const stored of registry.datasets.rows(card)) {
    const { row } = stored;
    rows++;
    const lot = lotOf(card, row);
    if (lot < share || answered.has(row)) drawn.push({ lot, row: stored });
  }
  return { rows, pool: drawn.toSorted((a, b) => a.lot - b.lot).map((one) => one.row) };
}

/** Returns true if the training rows have at least two different label sets and at least one test row is labelled. */
export function hasEnoughLabels(given: readonly Pick<GivenLabel & DatasetRow, 'labels' | 'part'>[]): boolean {
  const kinds = new Set(given.filter(({ part }) => part === 'train').map(({ labels }) => labels.join()));
  return kinds.size >= 2 && given.some(({ part }) => part === 'test');
}

/**
 * Returns the version that contains all assigned labels, creating a new one unless the newest already has them.
 * @throws Failure data-empty if there are too few labels, disk-full, and the failures of `cardToLabel`.
 */
export async function keepLabels(data: Stores, dataset: string, atMs: number): Promise<DatasetCard> {
  const { vault, datasets } = data;
  const { toLabel, ...source } = cardToLabel(data, dataset, atMs);
  const newest = datasets.version(dataset, null).card;
  if (newest.labelled !== undefined && !hasNewLabels(vault, newest)) return newest;
  const answered = new GivenLabels(vault, source).all();
  const { pool } = await poolOf(data, source, answered);
  const given = pool.flatMap((row) => {
    const label = answered.get(row.row);
    return label?.state === 'given' ? [{ ...row, ...label }] : [];
  });
  if (!hasEnoughLabels(given)) throw failureFor('data-empty', 'twoLabelsNeeded', { title: source.title });
  const writer = await ContentWriter.create(vault.content, source.task, toLabel.labels);
  const rows = { train: 0, validation: 0, test: 0 };
  const { sealed, labels, statistics } = await writer.whole(async () => {
    for (const { row: _row, state: _state, isProposed: _isProposed, labels: places, ...kept } of given) {
      await writer.add({ ...kept, outcome: outcomeOfLabels(source.task, toLabel.labels, places) });
      rows[kept.part]++;
    }
    return { people: new Set(given.flatMap(({ person }) => person ?? [])).size, lengths: source.statistics.lengths };
  });
  const isChosen = pool.some(({ row, part }) => part === 'train' && (answered.get(row)?.state ?? 'open') === 'open');
  const labelled = {
    of: source.version,
    sha256: labelsSha256(answered),
    by: [...Map.groupBy(given, ({ by }) => by)].map(([name, own]) => ({ name, rows: own.length })),
    proposed: isChosen ? given.filter(({ isProposed }) => isProposed).length : 0,
    skipped: [...answered.values()].filter(({ state }) => state === 'skipped').length,
    without: rowsOf(source) - given.length,
  };
  const version = datasets.nextVersion(dataset);

  const card = {
    ...source,
    ...wholeContent(sealed),
    version,
    ...creationAt(atMs),
    labels: [...labels],
    rows,
    statistics,
    labelled,
  };
  const counts = { proposed: labelled.proposed, labellers: labelled.by.length };
  await registerVersion(data, card, { counts }, () => void cardToLabel(data, dataset, atMs));
  return card;
}

/**
 * Logs and registers a version whose content has been written. The content is removed if that fails.
 * @param expectCurrent Repeats the caller's checks, because the dataset may have been erased in the meantime.
 * @param onRegistered Runs in the transaction that registers the version.
 */
export async function registerVersion(
  { vault, datasets, log }: Stores,
  card: DatasetCard,
  { action = 'dataset.labelled', role = 'steward', counts }: Partial<Pick<AuditEvent, 'action' | 'role' | 'counts'>>,
  expectCurrent: () => void,
  onRegistered?: () => void,
): Promise<void> {
  const { dataset, version, rows, contentSha256 } = card;
  try {
    await log.append({
      action,
      role,
      outcome: 'done',
      object: { kind: 'dataset', id: dataset },
      counts: { version, ...rows, ...counts },
      hashes: { content: contentSha256 },
    });
    expectCurrent();
    vault.database.transaction(() => {
      datasets.register(card, 'ready');
      onRegistered?.();
    });
  } catch (error) {
    await datasets.eraseRemoved(card);
    throw error;
  }
  // This writes the marks of the files that have none yet.
  await datasets.marks.of(card);
}
