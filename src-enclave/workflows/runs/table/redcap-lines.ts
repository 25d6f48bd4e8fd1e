// Writes a dataset's table for REDCap's Data Import Tool. The record ID is the first column, the headers are variable names, and a blank cell
// leaves REDCap's value unchanged by default (https://ccts-bsc.netlify.app/redcap/data-import-tool/ and
// https://bdeveer.github.io/REDCap_KB_RAG/RC-IMP-04_Record-Data-CSV-Import/). The file has no place for a status, so it leaves out the
// predictions that need review and those of a test run.

import type { Failure, Phrase } from '../../../common/base/failure.ts';
import { failureFor, phrase } from '../../../common/i18n/failure-messages.ts';
import { redactedValue, type DatasetTable, type JoinedRow } from '../../../data/registry/table/dataset-table.ts';
import { csvCell, redcapCell } from '../fields/redcap-file.ts';

const refuse = (why: Phrase): Failure => failureFor('option-invalid', 'notForRedcap', { why });

const variableOf = (name: string): string =>
  name
    .toLowerCase()
    .replaceAll('ß', 'ss')
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .replaceAll(/\W+/g, ' ')
    .trim()
    .replaceAll(' ', '_');

/**
 * Returns the header, and a function that gives a row's line, which is empty if the row has no value to import.
 * @param values The positions of the values that may be exported.
 * @throws Failure option-invalid, also from that function.
 */
export function redcapLines(table: DatasetTable, values: readonly number[]) {
  const { form, recordId, title, columns, toLabel, labels } = table.card;
  if (recordId === undefined) throw refuse(phrase('redcapNeedsIds', { title }));
  const [only, another] = columns.filter(({ use }) => use === 'answer');
  const single = only === undefined || another !== undefined ? 'label' : only.name;
  const names = [form?.recordId ?? recordId, ...values.map((at) => form?.fields[at]?.name ?? single)];
  const heads = names.map(variableOf);
  const unfit = heads.findIndex((head, at) => !/^[a-z]/.test(head) || heads.indexOf(head) < at);
  if (unfit >= 0) throw refuse(phrase('redcapVariable', { column: names[unfit] }));
  const isYesNo = /^(?:no,yes|ja,nein)$/i.test((toLabel?.labels ?? labels).toSorted().join());
  const isTestRun = table.model()?.isTestRun === true;
  const seen = new Map<string, number>();
  const lineOf = ({ id, row, sourceRow, human, predicted, isSkipped }: JoinedRow): string => {
    const accepted =
      human ?? predicted?.map(({ value, isReliable }) => (isReliable && !isTestRun && !isSkipped ? value : null));
    const cells = values.map((at) => {
      const [value, field] = [accepted?.[at] ?? null, form?.fields[at]];
      if (field !== undefined) return redcapCell(field, value === redactedValue ? null : value);
      return csvCell(isYesNo && value !== null ? Number(/^[yj]/i.test(String(value))) : String(value ?? ''));
    });
    if (cells.every((cell) => cell === '')) return '';
    const number = sourceRow ?? row + 1;
    if (id === null) throw refuse(phrase('redcapRowWithoutId', { row: String(number) }));
    if (seen.has(id)) throw refuse(phrase('redcapSameId', { first: String(seen.get(id)), second: String(number) }));
    seen.set(id, number);
    return `${[csvCell(id), ...cells].join(',')}\r\n`;
  };
  return { header: `${heads.join(',')}\r\n`, lineOf };
}
