// Reads the stored values of a registered dataset as those of another form, such as a study's. The dataset may have more fields, and its
// numbers may be in other units.

import { englishOr, failureFor } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { cellReader } from '../../common/schemas/tasks/fields/cells.ts';
import type { Field, FieldValue, Form } from '../../common/schemas/tasks/fields/form.ts';
import { findColumn } from '../readers/column-names.ts';
import { withFields } from '../../security/storage/row-store.ts';
import type { Example, TaskDataset } from '../rows/task-data.ts';
import { plainLabel } from './redcap-dictionary.ts';

/** Writes a value as a table would. Yes and no become 1 and 0, which a form may also use as codes or numbers. */
export function cellOf(own: Field, wanted: Field, value: FieldValue): string {
  if (typeof value !== 'number') return typeof value === 'boolean' ? String(Number(value)) : (value ?? '');
  const hasUnit = own.type === 'number' && own.unit !== undefined && wanted.type === 'number';
  return hasUnit ? `${value} ${own.unit}` : String(value);
}

/**
 * Returns the dataset with the fields of `form`, in that order. A dataset of another task is returned unchanged.
 * @throws Failure data-invalid if the dataset lacks a field, or if a value does not fit its field.
 */
export function inForm(dataset: TaskDataset, form: Form | undefined = dataset.form): TaskDataset {
  const { name, labels, examples, form: stored } = dataset;
  if (stored === undefined || form === undefined) return dataset;
  const all = [...examples.train, ...examples.validation, ...examples.test];
  const readers = form.fields.map((field) => {
    const ownName = findColumn(
      stored.fields.map((one) => one.name),
      field.name,
    );
    const own = stored.fields.find((one) => one.name === ownName);
    if (own === undefined) throw failureFor('data-invalid', 'fieldNotInDataset', { field: field.name, name });
    const label = labels.indexOf(own.name);
    const cellIn = ({ annotations }: Example): string =>
      cellOf(own, field, annotations?.find((one) => one.label === label)?.value ?? null);
    const read = cellReader(
      field,
      all.map(cellIn).filter((cell) => cell !== ''),
    );
    // A stored category is already a label. It must not be decoded again, because a label such as "2" may be another option's code.
    const known = new Set(
      own.type === 'category' && field.type === 'category' ? field.options.map((one) => one.label) : [],
    );
    return (example: Example): FieldValue => {
      const written = cellIn(example);
      // A stored label may still have the HTML entities and embedded fields of its dictionary.
      const option = [written, plainLabel(written)].find((one) => known.has(one));
      if (option !== undefined) return option;
      // A value from a long list of options is a quotation, which the import may have replaced by a placeholder.
      if (written !== '' && own.type === 'text' && own.options && field.type === 'text') return written;
      const cell = read(written);
      if ('problem' in cell)
        throw failureFor('data-invalid', 'fieldInDataset', {
          field: field.name,
          name,
          problem: englishOr(cell.problem, sentence('failures.unfitValue')),
        });
      return cell.value;
    };
  });
  const converted = (part: readonly Example[]): readonly Example[] =>
    part.map((example) =>
      withFields(example, {
        annotations: readers
          .map((read, label) => ({ label, value: read(example) }))
          .filter(({ value }) => value !== null),
      }),
    );
  return {
    ...dataset,
    form,
    labels: form.fields.map((field) => field.name),
    examples: {
      train: converted(examples.train),
      validation: converted(examples.validation),
      test: converted(examples.test),
    },
  };
}
