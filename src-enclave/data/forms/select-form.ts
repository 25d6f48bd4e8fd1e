// Selects the fields of a form from those that a schema declares, and notes each field that is left out.

import { englishOr, failureFor } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { checkedForm, maxFields, type Field, type Form } from '../../common/schemas/tasks/fields/form.ts';
import { type NoteCode, noteOf, type DataNote } from '../../common/i18n/note-messages.ts';
import { findColumn } from '../readers/column-names.ts';
import type { Declared, Entry } from './declared.ts';
import { columnsOfFields } from './field-columns.ts';

/** The decimal places of a number field for which neither the schema nor any data gives them. */
export const usualDecimals = 2;

type Selection = {
  /** The fields to take, by their names or their columns. By default these are all that need no confirmation. */
  readonly asked?: readonly string[] | undefined;
  /** The columns of the table, and those of them that have another use. */
  readonly heads?: readonly string[];
  readonly others?: readonly string[];
  /** The columns that the user has chosen as fields, which confirms them. */
  readonly confirmed?: readonly string[] | undefined;
  /** If true, a dictionary's fields that have no column are left out. */
  readonly needsColumns?: boolean;
  readonly omitsCheckboxes?: boolean;
  /** True if no model learns the form, so that identifiers need no confirmation. */
  readonly isUntrained?: boolean | undefined;
};

type SchemaForm = {
  /** The form as the schema alone defines it. */
  readonly form: Form;
  /** The names of the number fields whose decimal places the schema leaves open. */
  readonly open: readonly string[];
  /** The column of each declared field that has one. */
  readonly columns: ReadonlyMap<string, string>;
  readonly notes: readonly DataNote[];
};

const maxNames = 30;

function noteOn(code: NoteCode, entries: readonly Entry[], more = ''): readonly DataNote[] {
  const all = entries.map(({ name }) => name);
  const names = [...all.slice(0, maxNames), ...(all.length > maxNames ? [`… (+${all.length - maxNames})`] : [])];
  return all.length === 0 ? [] : [noteOf(code, { names: names.join(', ') }, more)];
}

/** Returns a function that gives the fields that a typed name or a heading stands for. A checkbox field's name stands for all its boxes. */
function finder({ entries }: Declared, columns: ReadonlyMap<string, string>): (typed: string) => readonly Entry[] {
  return (typed) => {
    const exact = entries.filter(({ name, checkbox }) => [name, checkbox, columns.get(name)].includes(typed));
    if (exact.length > 0) return exact;
    const similar = columnsOfFields(entries, [typed]);
    return entries.filter(({ name }) => similar.has(name));
  };
}

/** Groups a schema's fields by the reason for which they are left out. The group of null holds those that are taken. */
function byReason(declared: Declared, columns: ReadonlyMap<string, string>, selection: Selection) {
  const { heads = [], others = [], confirmed = [], needsColumns, omitsCheckboxes, isUntrained } = selection;
  const find = finder(declared, columns);
  const taken = new Set(others.flatMap((name) => find(findColumn(heads, name) ?? name)));
  const [all, wanted] = [declared.entries.filter((entry) => !taken.has(entry)), new Set(confirmed.flatMap(find))];
  const hasAnyColumn = all.some(({ name, field }) => typeof field !== 'string' && columns.has(name));
  const reasonOf = (entry: Entry) => {
    const { name, field, onRequest } = entry;
    if (declared.recordId === undefined) return null;
    if (typeof field === 'string') return 'skipped';
    if (needsColumns === true && hasAnyColumn && !columns.has(name)) return 'without-column';
    return wanted.has(entry) || (onRequest === 'identifier' && isUntrained === true) ? null : (onRequest ?? null);
  };
  const hasRoom = omitsCheckboxes !== true && all.filter((entry) => reasonOf(entry) === null).length <= maxFields;
  return Map.groupBy(all, (entry) => reasonOf(entry) ?? (entry.checkbox === undefined || hasRoom ? null : 'checkbox'));
}

/** @throws Failure option-invalid, which names the field. */
export function selectForm(declared: Declared, selection: Selection = {}): SchemaForm {
  const [{ file, recordId, entries }, { asked, heads = [], isUntrained }] = [declared, selection];
  const columns = columnsOfFields(entries, heads);
  const find = finder(declared, columns);
  const groups = asked === undefined ? byReason(declared, columns, selection) : undefined;
  const chosen: readonly Entry[] =
    asked?.flatMap((name) => (find(name).length > 0 ? find(name) : { name, field: `is not in ${file}` })) ??
    groups?.get(null) ??
    [];
  const open: string[] = [];
  const fields = chosen.map(({ name, field }): Field => {
    if (typeof field === 'string')
      throw failureFor('option-invalid', 'fieldDefinition', {
        field: name,
        problem: englishOr(field, sentence('failures.unusableField')),
      });
    if (field.type !== 'number') return field;
    if (field.decimals !== undefined) return { ...field, decimals: field.decimals };
    open.push(name);
    return { ...field, decimals: usualDecimals, hasFreeDecimals: true };
  });
  const leftOut = [...(groups ?? [])].flatMap(([reason, own]) => {
    const canBeNamed = reason !== 'skipped' && reason !== 'without-column';
    const advice = canBeNamed ? 'Choose the fields with --label, or with --labels in a study.' : '';
    return reason === null ? [] : noteOn(`fields-${reason}`, own, advice);
  });
  const identifiers = chosen.filter(({ onRequest }) => onRequest === 'identifier' && isUntrained !== true);
  const numbered = chosen.filter(({ isNumbered }) => isNumbered);
  return {
    form: checkedForm({ fields, ...(recordId !== undefined && { recordId }) }),
    open,
    columns,
    notes: [
      ...declared.notes,
      ...leftOut,
      ...noteOn('identifiers-learned', identifiers),
      ...noteOn('choices-numbered', numbered),
    ],
  };
}

/**
 * Returns the columns of a table that are fields of the schema and need no confirmation, apart from those in `others`.
 * @throws Failure option-invalid if the schema gives no valid form for them, or for a table that has none of them.
 */
export function columnsInSchema(declared: Declared, heads: readonly string[], others: readonly string[]): string[] {
  const columns = columnsOfFields(declared.entries, heads);
  const usable = byReason(declared, columns, { heads, others, needsColumns: true }).get(null) ?? [];
  const found = heads.filter((head) => usable.some(({ name }) => columns.get(name) === head));
  selectForm(declared, { asked: found.length > 0 ? found : undefined, heads, others, confirmed: heads });
  return found;
}
