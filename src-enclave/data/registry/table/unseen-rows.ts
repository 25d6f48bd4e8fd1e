// Tells which of a table's rows a model has not seen, so that it is scored only on those. A model has seen the patients and texts of the
// training and validation sets of every version that it, or a model that it continues, was trained on.

import { type DatasetCard, type DatasetRow, importedVersionOf } from '../../../common/schemas/datasets/dataset.ts';
import type { HospitalData } from '../hospital-data.ts';
import { patientColumnOf } from '../versions/earlier-imports.ts';
import { shortHash } from '../../../security/storage/person-key.ts';
import { textMark } from '../row-marks.ts';

export type IsUnseen = (row: DatasetRow) => boolean;

/** False if neither patients nor redacted texts can be recognised between two imports. */
export const canCompareRows = (one: DatasetCard, other: DatasetCard): boolean =>
  importedVersionOf(one) === importedVersionOf(other) ||
  (patientColumnOf(one) !== undefined && patientColumnOf(one) === patientColumnOf(other));

/** Returns the versions that these runs have trained on, in any dataset that has not been erased. */
export function versionsTrainedBy(
  { datasets }: Pick<HospitalData, 'datasets'>,
  runs: readonly string[],
): readonly DatasetCard[] {
  return datasets.names().flatMap((dataset) =>
    datasets
      .usesOf(dataset)
      .filter(({ run }) => runs.includes(run))
      .map(({ version }) => datasets.version(dataset, version))
      .flatMap(({ card, state }) => (state === 'removed' ? [] : card)),
  );
}

/** @throws Failure dataset-damaged. */
export async function unseenBy(
  { datasets }: Pick<HospitalData, 'datasets'>,
  trainedOn: readonly DatasetCard[],
): Promise<IsUnseen> {
  const [people, texts] = [new Set<number | null>(), new Set<number>()];
  for (const card of trainedOn)
    for (const { part, person, text, isUnlabelled } of await datasets.marks.of(card)) {
      if (part === 'test' || isUnlabelled) continue;
      people.add(person);
      texts.add(text);
    }
  return (row) => !texts.has(textMark(row)) && (row.person === null || !people.has(shortHash(row.person)));
}
