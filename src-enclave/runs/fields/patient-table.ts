// Writes one row for each patient instead of one for each letter, as a table or as a file for REDCap's Data Import Tool. The letters'
// values are first written line by line, so that a prediction can be resumed, and are merged when all are there.

import { createReadStream } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { Failure } from '../../base/failure.ts';
import { findColumn } from '../../data/readers/column-names.ts';
import { fieldFailure, type Field, type FieldValue, type Form } from '../../protocol/tasks/fields/form.ts';
import { formWords } from '../../protocol/words/form-words.ts';
import type { ResultLanguage } from '../../protocol/words/result-numbers.ts';
import type { NewRow } from '../predict/new-rows.ts';
import { tableWriter, type Cell, type TableWriter } from '../predict/table-formats.ts';
import { fieldCells, formHeads, type FilledValue } from './form-lines.ts';

const ruleNames = ['first', 'last', 'highest', 'lowest'] as const;
type Rule = (typeof ruleNames)[number];

export type PatientOptions = {
  /** The rule for each field of the form. */
  readonly rules: readonly Rule[];
  /** The name of REDCap's record ID field, or null for an ordinary table. */
  readonly recordId: string | null;
};

const invalid = (message: string): Failure => new Failure('option-invalid', message);

function rulesOf({ fields }: Form, written: string): readonly Rule[] {
  const names = fields.map(({ name }) => name);
  const given = new Map<string | null, Rule>();
  for (const part of written.split(',')) {
    const [word, name] = part
      .split(/=(?=[^=]*$)/)
      .map((side) => side.trim())
      .toReversed();
    const rule = ruleNames.find((one) => one === word);
    if (rule === undefined)
      throw invalid(`--per-patient must be ${ruleNames.join(', ')}, or a list such as last,${names[0]}=first.`);
    const field = name === undefined ? null : findColumn(names, name);
    if (field === undefined)
      throw fieldFailure(
        name ?? '',
        `is not in this model’s form, whose fields are ${names.join(', ')}.`,
        'option-invalid',
      );
    given.set(field, rule);
  }
  return fields.map(({ name, type }) => {
    const rule = given.get(name) ?? given.get(null);
    const isOrdered = type !== 'category' && type !== 'text';
    if (rule !== undefined && (isOrdered || rule === 'first' || rule === 'last')) return rule;
    throw fieldFailure(
      name,
      `${rule ? `has no ${rule} value` : 'has no rule'}. Add ${name}=first or ${name}=last to --per-patient.`,
      'option-invalid',
    );
  });
}

type Asked = {
  readonly perPatient: string | null;
  readonly redcap: boolean;
  readonly id: string | null;
  readonly isWorkbook: boolean;
};

/** Returns null if each letter gets its own row. @throws Failure option-invalid. */
export function patientOptions(
  form: Form | undefined,
  { perPatient, redcap, id, isWorkbook }: Asked,
): PatientOptions | null {
  if (perPatient === null && !redcap) return null;
  if (form === undefined)
    throw invalid('--per-patient and --redcap need a model for structured extraction (--task fields). Remove them.');
  if (id === null) throw invalid('One row for each patient needs the column with the patient’s ID. Add --id COLUMN.');
  if (perPatient === null)
    throw invalid(
      'REDCap takes one row for each record. Say which letter’s value counts, for example with --per-patient last.',
    );
  if (!redcap) return { rules: rulesOf(form, perPatient), recordId: null };
  if (isWorkbook) throw invalid('REDCap imports CSV files. Give --out a name that ends in .csv.');
  const foreign = form.fields.find(({ name }) => !/^[a-z][a-z\d_]*$/.test(name));
  if (foreign)
    throw fieldFailure(
      foreign.name,
      'is not a REDCap variable name. Train with the project’s data dictionary as --schema.',
      'option-invalid',
    );
  return { rules: rulesOf(form, perPatient), recordId: form.recordId ?? id };
}

type Letter = { readonly row: number; readonly id: string; readonly values: readonly FilledValue[] };
type Kept = FilledValue & { readonly row: number };

/** Returns a letter's line, in the form that the writer of `patientWriter` takes. `values` is empty if the letter has no prediction. */
export const letterLine = ({ row, id }: NewRow, values: readonly FilledValue[]): readonly Cell[] => [
  JSON.stringify({ row, id: id?.trim() ?? '', values } satisfies Letter),
];

/** A stated value always replaces "not stated". If no letter states one, the least certain "not stated" is kept. */
function replaces(rule: Rule | undefined, next: FilledValue, kept: FilledValue): boolean {
  if (next.value === null) return kept.value === null && next.confidence < kept.confidence;
  if (kept.value === null || rule === 'last') return true;
  return rule === 'highest' ? next.value > kept.value : rule === 'lowest' && next.value < kept.value;
}

async function patientsIn(lines: string, rules: readonly Rule[]) {
  const patients = new Map<string, { letters: number; readonly kept: (Kept | undefined)[] }>();
  for await (const line of createInterface({ input: createReadStream(lines), crlfDelay: Infinity })) {
    if (line === '') continue;
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- `letterLine` wrote this line
    const { row, id, values } = JSON.parse(line) as Letter;
    const patient = patients.get(id) ?? { letters: 0, kept: rules.map(() => undefined) };
    patients.set(id, patient);
    if (values.length > 0) patient.letters++;
    for (const [at, value] of values.entries()) {
      const kept = patient.kept[at];
      if (kept === undefined || replaces(rules[at], value, kept)) patient.kept[at] = { ...value, row };
    }
  }
  return [...patients];
}

/** Returns a value as REDCap's Data Import Tool expects it: an option's code, 1 or 0 for yes or no, and a date as YYYY-MM-DD. */
export function redcapCell(field: Field, value: FieldValue): string {
  if (field.type === 'number' && typeof value === 'number') {
    const written = value.toFixed(field.decimals);
    return field.hasDecimalComma ? `"${written.replace('.', ',')}"` : written;
  }
  const code = field.type === 'category' ? field.options.find(({ label }) => label === value)?.code : undefined;
  return csvCell(code ?? (typeof value === 'boolean' ? Number(value) : (value ?? '')));
}

export const csvCell = (cell: Cell): string => tableWriter('csv', 'en').line([cell]).trimEnd();

/** Returns a writer that takes the lines of `letterLine` and merges them into the final file. */
export function patientWriter(
  form: Form,
  { rules, recordId }: PatientOptions,
  table: TableWriter,
  language: ResultLanguage,
): TableWriter {
  const pack = async (lines: string, file: string): Promise<void> => {
    const patients = await patientsIn(lines, rules);
    const write = async (path: string, text: readonly string[]) =>
      await writeFile(path, text, { mode: 0o600, flush: true });
    if (recordId !== null) {
      // REDCap has no place for a doubt, so a value that is marked for review is left empty.
      const rows = patients.map(([id, { kept }]) => [
        csvCell(id),
        ...form.fields.map((field, at) => redcapCell(field, kept[at]?.review === null ? kept[at].value : null)),
      ]);
      const heads = [recordId, ...form.fields.map(({ name }) => name)].map(csvCell);
      return await write(
        file,
        [heads, ...rows].map((cells) => `${cells.join(',')}\r\n`),
      );
    }
    const words = formWords[language].table;
    const heads = [
      'id',
      words.letters,
      ...formHeads(form, language).flatMap((own) => [...own, `${own[0]} (${words.row})`]),
    ];
    const rows = patients.map(([id, { letters, kept }]) => [
      id,
      letters,
      ...kept.flatMap((one) => [...fieldCells(one, language), one?.row ?? '']),
    ]);
    const merged = table.pack === null ? file : `${file}.lines`;
    await write(merged, [table.start, ...[heads, ...rows].map(table.line)]);
    await table.pack?.(merged, file);
  };
  return { linesFile: 'letters.jsonl', maxLines: table.maxLines, start: '', line: ([line = '']) => `${line}\n`, pack };
}
