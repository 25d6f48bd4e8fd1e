// Builds the summary of a dataset for lists: its newest version with the counts of the rows in use, and where it was used.

import type { DatasetEntry } from '../../common/schemas/datasets/data-view.ts';
import type { DatasetView } from '../../common/schemas/datasets/dataset.ts';
import type { Vault } from '../../security/storage/vault.ts';
import type { DatasetRegistry, RegisteredVersion } from './datasets.ts';
import { misreadingsOf } from '../../migrations/dataset-readers.ts';
import { nullIfUnreadable } from './row-marks.ts';
import { withCheckedSplit } from '../../migrations/dataset-split.ts';
import { consentCounts } from './consent/consent-counts.ts';
import { countInUse, labellingInUse, remainingRowsOf, reviewedInUse, statisticsInUse } from './rows-in-use.ts';

type Registry = { readonly vault: Pick<Vault, 'database'>; readonly datasets: DatasetRegistry };

/** @throws Failure dataset-missing. */
export async function datasetView(dataset: string, registry: Registry): Promise<DatasetView> {
  const version = registry.datasets.version(dataset, null);
  const misread = version.state === 'removed' ? [] : misreadingsOf(version.card);
  const filled = version.state === 'removed' ? null : await filledFormsOf(version, registry);
  const consent = version.state === 'removed' ? null : await consentCounts(registry, version.card);
  const { labelled, reviewed } = version.card;
  const source = labelled && registry.datasets.find(dataset, labelled.of);
  return {
    ...version,
    card: {
      ...(await withCheckedSplit(version.card, registry.datasets)),
      statistics: await statisticsInUse(version, registry),
      ...(source && { labelled: await labellingInUse(labelled, source, registry) }),
      ...(reviewed && { reviewed: await reviewedInUse(reviewed, version, registry) }),
    },
    ...(await remainingRowsOf(version, registry)),
    ...(source && { rowsStored: await countInUse(source, registry) }),
    ...(consent && { consent }),
    ...(filled && { filled }),
    uses: [...registry.datasets.usesOf(dataset)],
    misread,
  };
}

const filledFormsOf = async ({ card }: RegisteredVersion, { datasets }: Registry) =>
  (card.form ?? ((card.toLabel ?? card.labelled) ? undefined : (card.addition ?? card.lettersOf))) &&
  (await datasets.filledForms.of(card, datasets.revision(card.dataset)).catch(nullIfUnreadable));

/** A dataset that grows every night has hundreds of versions, and each withdrawal requires a new count of every one. */
const maxCountedVersions = 10;

/** Lists a dataset's versions, oldest first. The newest ones have the number of their rows that are in use. */
export async function versionViews(dataset: string, registry: Registry): Promise<DatasetEntry['versions']> {
  const versions = registry.datasets.versionsOf(dataset);
  const views: DatasetEntry['versions'] = [];
  for (const [at, one] of versions.entries()) {
    const { version, createdAtMs } = one.card;
    const isCounted = at >= versions.length - maxCountedVersions;
    views.push({ version, state: one.state, createdAtMs, rows: isCounted ? await countInUse(one, registry) : null });
  }
  return views;
}
