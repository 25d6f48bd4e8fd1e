// Made-up letters that were imported for labelling and have been labelled.

import { join } from 'node:path';
import type { DatasetCard } from '../../src-enclave/common/schemas/datasets/dataset.ts';
import { GivenLabels } from '../../src-enclave/data/registry/given-labels.ts';
import type { HospitalData } from '../../src-enclave/data/registry/hospital-data.ts';
import { importFile, openStewardData } from './steward.ts';
import { hasDelirium, labellingAnswers, writeUnlabelledLetters } from './unlabelled-letters.ts';

export const firstAnnotator = 'Dr Quillfeather';

export const trueLabels = (letter: string): number[] => [hasDelirium(letter) ? 0 : 1];

/** Labels every row of a version. */
export async function labelAll(
  { vault, datasets }: HospitalData,
  card: DatasetCard,
  labelsOf: (letter: string, row: number) => number[] = trueLabels,
): Promise<void> {
  const rows: { readonly labels: number[]; readonly person: string | null }[] = [];
  for await (const { first, person } of datasets.rows(card))
    rows.push({ labels: labelsOf(first, rows.length), person });
  const store = new GivenLabels(vault, card);
  vault.database.transaction(() => {
    for (const [row, { labels, person }] of rows.entries())
      store.put({ row, state: 'given', labels, by: firstAnnotator, isProposed: false }, person, 0);
  });
}

/** Fills a new data folder with the dataset `letters`, labelled correctly. */
export async function prepareLabelledLetters(home: string, letters: number): Promise<void> {
  const path = join(home, 'letters.csv');
  writeUnlabelledLetters(path, letters);
  const data = await openStewardData(home);
  await labelAll(data, await importFile(data, path, labellingAnswers()));
  data.close();
}
