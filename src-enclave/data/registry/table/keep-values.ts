// Saves what people have entered in a dataset's table as its next version, which training then uses.

import { ContentTally } from '../../import/content-tally.ts';
import {
  type DatasetCard,
  type DatasetRow,
  importedVersionOf,
  tableVersionOf,
} from '../../../common/schemas/datasets/dataset.ts';
import { GivenLabels, hasNewLabels, labelsSha256 } from '../given-labels.ts';
import type { HospitalData } from '../hospital-data.ts';
import { cardToReview } from '../label-list.ts';
import { changeMark } from '../versions/earlier-imports.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { keepForms } from '../reviewed-forms.ts';
import { keepLabels, registerVersion } from '../labelled-versions.ts';
import { writeEditedContent } from './edited-content.ts';
import { creationAt } from '../card-facts.ts';

/** Saves the corrections of a dataset that came with its labels, spans or responses. Every row keeps its position. */
async function keepCorrections(data: HospitalData, dataset: string, atMs: number): Promise<DatasetCard> {
  const { vault, datasets } = data;
  const [source, mark] = [cardToReview(data, dataset, atMs), changeMark(data, dataset)];
  if (!hasNewLabels(vault, source)) return source;
  const store = new GivenLabels(vault, source);
  const [outcomes, given] = [store.outcomesIn(source), store.all()];
  const [edits, tally] = [new Map<number, DatasetRow>(), new ContentTally(source.task, source.labels)];
  for await (const { row, ...stored } of datasets.allRows(source)) {
    const outcome = outcomes.get(row) ?? stored.outcome;
    if (outcome !== stored.outcome) edits.set(row, { ...stored, outcome });
    tally.add({ ...stored, outcome });
  }
  const { people, lengths } = source.statistics;
  const card: DatasetCard = {
    ...source,
    ...tally.describe(people ?? 0, lengths, source.labels),
    ...(await writeEditedContent(vault.content, source, edits)),
    version: datasets.nextVersion(dataset),
    ...creationAt(atMs),
    table: tableVersionOf(source),
    reviewed: { of: importedVersionOf(source), forms: given.size, sha256: labelsSha256(given, store.outcomes()) },
  };
  await registerVersion(data, card, { counts: { reviewed: given.size } }, () => {
    if (changeMark(data, dataset) !== mark)
      throw failureFor('not-permitted', 'datasetChanged', { title: source.title });
  });
  return card;
}

/** Returns the newest version if it already has all values. @throws Failure not-permitted, data-empty, disk-full. */
export async function keepValues(data: HospitalData, dataset: string, atMs: number): Promise<DatasetCard> {
  const { form, toLabel, labelled } = data.datasets.version(dataset, null).card;
  const keep = form ? keepForms : (toLabel ?? labelled) ? keepLabels : keepCorrections;
  return await keep(data, dataset, atMs);
}
