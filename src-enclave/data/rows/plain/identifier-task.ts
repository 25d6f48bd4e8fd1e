// Decides whether the task of a plain file is to find identifiers, which a model cannot learn from redacted texts. Both the labels and the
// marked words must show it, because a label such as DRUG_NAME must not turn redaction off.

import { basename } from 'node:path';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { specOf } from '../../../common/schemas/tasks/index.ts';
import { findIdentifiers } from '../../identifiers/find-identifiers.ts';
import { areIdentifierLabels } from '../../../common/schemas/datasets/identifier-labels.ts';
import { distinctLabels } from '../check-labels.ts';
import type { DatasetOptions } from '../task-data.ts';
import { readRows, type Watching } from '../task-rows.ts';

const examinedRows = 200;

/** @throws Failure option-invalid if the labels and the marked words disagree, and those of `readRows`. */
export async function marksIdentifiers(options: DatasetOptions, { signal }: Watching): Promise<boolean> {
  const { path, reading = {}, task, labels, text, label } = options;
  // Loading the file reports the missing column.
  if (label === undefined) return false;
  const { raws } = await readRows(
    { path, reading, task, labels, seed: 0, mostRows: examinedRows },
    { first: text, second: null, outcome: label, person: null },
    null,
    { signal },
  );
  const { target } = specOf(task);
  const areFound = raws.flatMap(({ first, outcome }) => {
    const findings = findIdentifiers(first);
    const { annotations = [] } = target.numbered(outcome, () => 0);
    return annotations.map(({ start = 0, end = 0 }) => findings.some((one) => one.start < end && start < one.end));
  });
  const marksFindings = 2 * areFound.filter(Boolean).length > areFound.length;
  if (marksFindings === areIdentifierLabels(distinctLabels(raws, target))) return marksFindings;
  throw failureFor('option-invalid', 'mayMarkIdentifiers', { name: basename(path) });
}
