// Builds the summary of a dataset for lists: its newest version without withdrawn people, and where it was used.

import type { DatasetView } from '../../common/schemas/datasets/dataset.ts';
import type { Vault } from '../../security/storage/vault.ts';
import { rowsOf } from './card-facts.ts';
import type { DatasetRegistry, RegisteredVersion } from './datasets.ts';
import { misreadingsOf } from './misreadings.ts';
import { nullIfUnreadable } from './row-marks.ts';
import { withCheckedSplit } from './checked-split.ts';
import { consentCounts } from './consent/consent-counts.ts';
import { readableMarks } from './consent/known-patients.ts';

type Registry = { readonly vault: Pick<Vault, 'database'>; readonly datasets: DatasetRegistry };
type RemainingRows = Pick<DatasetView, 'withdrawn' | 'rowsLeft'>;

/** @throws Failure dataset-missing. */
export async function datasetView(dataset: string, registry: Registry): Promise<DatasetView> {
  const version = registry.datasets.version(dataset, null);
  const misread = version.state === 'removed' ? [] : misreadingsOf(version.card);
  const filled = version.state === 'removed' ? null : await filledFormsOf(version, registry);
  const consent = version.state === 'removed' ? null : await consentCounts(registry, version.card);
  const source = version.card.labelled && registry.datasets.find(dataset, version.card.labelled.of);
  return {
    ...version,
    card: await withCheckedSplit(version.card, registry.datasets),
    ...(await remainingRowsOf(version, registry)),
    ...(source && { rowsStored: rowsOf({ rows: (await remainingRowsOf(source, registry)).rowsLeft }) }),
    ...(consent && { consent }),
    ...(filled && { filled }),
    uses: [...registry.datasets.usesOf(dataset)],
    misread,
  };
}

const filledFormsOf = async ({ card }: RegisteredVersion, { datasets }: Registry) =>
  (card.form ?? ((card.toLabel ?? card.labelled) ? undefined : (card.addition ?? card.lettersOf))) &&
  (await datasets.filledForms.of(card, datasets.revision(card.dataset)).catch(nullIfUnreadable));

/** Returns the number of people whose stored rows are left out, and the rows that remain. */
async function remainingRowsOf({ card, state }: RegisteredVersion, registry: Registry): Promise<RemainingRows> {
  const gate = registry.datasets.consent.gateOf(card.dataset);
  // A damaged copy cannot be loaded anyway, and the damage is reported when it is used or verified.
  const marks = (gate.isEmpty || state === 'removed' ? null : await readableMarks(registry, card)) ?? [];
  const excluded = [...gate.excludedRows(card, marks)].flatMap((row) => marks[row] ?? []);
  const rowsLeft = { ...card.rows };
  for (const { part } of excluded) rowsLeft[part]--;
  return { withdrawn: gate.distinct(excluded.filter((mark) => !gate.permits(mark))).length, rowsLeft };
}
