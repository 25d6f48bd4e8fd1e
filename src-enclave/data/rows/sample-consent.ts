// Applies the made-up patients' decisions to the sample letters, of which each patient has one. The letters are in two files, because
// stored runs resume only while the first keeps its hash. The table of decisions alone determines which letters of either file are used.

import { expectDefined } from '../../common/base/expect.ts';
import { samples } from '../../common/schemas/datasets/samples.ts';
import { consentReaderFor } from '../readers/consent/consent-columns.ts';
import { readRecords } from '../readers/read-records.ts';
import { mapParts, type Example, type TaskDataset } from './task-data.ts';

const consentColumn = 'research_consent';

type Cells = ReadonlyMap<string, string>;

const cellOf = (cells: Cells | undefined, column: string): string => expectDefined(cells?.get(column), column);

async function readTable(path: string): Promise<Cells[]> {
  const rows: Cells[] = [];
  for await (const { fields } of readRecords(path)) rows.push(fields);
  return rows;
}

async function consentingPatients(path: string): Promise<ReadonlySet<string>> {
  const decisionOf = expectDefined(consentReaderFor(consentColumn), 'consent reader');
  const agreed = (await readTable(path)).filter((cells) => decisionOf(cellOf(cells, consentColumn)) === 'consented');
  return new Set(agreed.map((cells) => cellOf(cells, 'id')));
}

/**
 * Adds the further letters to the training set, and leaves out every patient who has not consented.
 * @param path The file from which `sample` was loaded. The other two files lie beside it.
 */
export async function withSampleConsent(sample: TaskDataset, path: string): Promise<TaskDataset> {
  const beside = (part: string): string => path.replace(/\.csv$/, `.${part}.csv`);
  const first = await readTable(path);
  const further = await readTable(beside('further'));
  const consenting = await consentingPatients(beside('consent'));
  const letters = [...first, ...further];
  const { text, label } = samples.letters.columns;
  const added = further.map((cells, at): Example => ({
    row: first.length + at,
    first: cellOf(cells, text),
    second: null,
    label: sample.labels.indexOf(cellOf(cells, label)),
    answer: null,
  }));
  const examples = mapParts({ ...sample.examples, train: [...sample.examples.train, ...added] }, (part) =>
    part.filter(({ row }) => consenting.has(cellOf(letters[row], 'id'))),
  );
  const hospitals = examples.train.map(({ row }) => cellOf(letters[row], 'hospital'));
  const byHospital = [...new Set(hospitals)]
    .toSorted()
    .map((name) => hospitals.flatMap((hospital, at) => (hospital === name ? at : [])));
  return {
    ...sample,
    examples,
    partitions: new Map([['hospital', byHospital]]),
    sampleConsent: { isRecorded: true, usable: Object.values(examples).flat().length, patients: letters.length },
  };
}
