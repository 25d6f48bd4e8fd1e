// Writes one row for each patient instead of one for each letter, as a table or as a file for REDCap's Data Import Tool. The letters'
// values are first written line by line, so that a prediction can be resumed, and are merged when all are there.

import { createReadStream } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { Failure } from '../../../common/base/failure.ts';
import { findColumn } from '../../../data/readers/column-names.ts';
import type { Form } from '../../../common/schemas/tasks/fields/form.ts';
import { formMessages } from '../../../common/i18n/form-messages.ts';
import { noteOf, type DataNote } from '../../../common/i18n/note-messages.ts';
import { variableOf } from '../../../common/schemas/datasets/redcap-keys.ts';
import type { ResultLanguage } from '../../../common/i18n/result-numbers.ts';
import type { NewRow, Survey } from '../predict/new-rows.ts';
import type { Cell, TableWriter } from '../predict/table-formats.ts';
import { fieldCells, formHeads, type FilledValue } from './form-lines.ts';
import { placeOfField, redcapFile, redcapNotes } from './redcap-file.ts';

const ruleNames = ['first', 'last', 'highest', 'lowest'] as const;
type Rule = (typeof ruleNames)[number];

export type PatientOptions = {
  /** The rule for each field of the form. */
  readonly rules: readonly Rule[];
  /** The name of REDCap's record ID field, or null for an ordinary table. */
  readonly recordId: string | null;
  /** The form's fields as the REDCap project defines them, if its dictionary was given. */
  readonly project?: Form;
};

const invalid = (message: string): Failure => new Failure('option-invalid', message);

/** `problem` continues the sentence that begins with the field's name. */
const fieldFailure = (name: string, problem: string): Failure => invalid(`The field "${name}" ${problem}`);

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
      throw fieldFailure(name ?? '', `is not in this model’s form, whose fields are ${names.join(', ')}.`);
    given.set(field, rule);
  }
  return fields.map(({ name, type }) => {
    const rule = given.get(name) ?? given.get(null);
    const isOrdered = type !== 'category' && type !== 'text';
    if (rule !== undefined && (isOrdered || rule === 'first' || rule === 'last')) return rule;
    throw fieldFailure(
      name,
      `${rule ? `has no ${rule} value` : 'has no rule'}. Add ${name}=first or ${name}=last to --per-patient.`,
    );
  });
}

type Asked = {
  readonly perPatient: string | null;
  readonly redcap: boolean;
  readonly id: string | null;
  readonly isCsv: boolean;
  readonly project?: Form | undefined;
};

/** Returns null if each letter gets its own row. @throws Failure option-invalid. */
export function patientOptions(
  form: Form | undefined,
  { perPatient, redcap, id, isCsv, project }: Asked,
): PatientOptions | null {
  if (perPatient === null && !redcap) return null;
  if (form === undefined)
    throw invalid(
      '--per-patient and --redcap need a model for structured extraction (--task fields). Remove them. A classifier predicts one row for each --id if it was trained with --patient-level.',
    );
  if (id === null) throw invalid('One row for each patient needs the column with the patient’s ID. Add --id COLUMN.');
  if (perPatient === null)
    throw invalid(
      'REDCap takes one row for each record. Say which letter’s value counts, for example with --per-patient last.',
    );
  if (!redcap) return { rules: rulesOf(form, perPatient), recordId: null };
  if (!isCsv) throw invalid('REDCap imports CSV files. Give --out a name that ends in .csv.');
  const foreign = (project ?? form).fields.find(({ name }) => !/^[a-z][a-z\d_]*$/.test(name));
  if (foreign)
    throw fieldFailure(foreign.name, 'is not a REDCap variable name. Give the project’s data dictionary as --schema.');
  return { rules: rulesOf(form, perPatient), recordId: (project ?? form).recordId ?? id, ...(project && { project }) };
}

/** Returns the notes on how the letters are merged. */
export function patientNotes(
  form: Form,
  { rules, recordId, project }: PatientOptions,
  origins: Survey['origins'],
  idColumn: string | null = null,
): readonly DataNote[] {
  const isRenamed = recordId !== null && idColumn !== null && variableOf(idColumn) !== variableOf(recordId);
  const [first] = origins.values();
  const isByName = first?.file !== undefined && rules.some((rule) => rule === 'first' || rule === 'last');
  return [
    ...(isRenamed ? [noteOf('redcap-id-renamed', { kept: idColumn, wanted: recordId })] : []),
    ...(isByName ? [noteOf('letters-ordered')] : []),
    ...(recordId === null ? [] : redcapNotes(project ?? form, [...(first?.place.keys() ?? [])])),
  ];
}

type Letter = { readonly row: number; readonly id: string; readonly values: readonly FilledValue[] };
type Kept = FilledValue & { readonly row: number };

/** Returns a letter's line, in the form that the writer of `patientWriter` takes. `values` is empty if the letter has no prediction. */
export const letterLine = ({ row, id }: NewRow, values: readonly FilledValue[]): readonly Cell[] => [
  JSON.stringify({ row, id: id?.trim() ?? '', values } satisfies Letter),
];

const byNumbers = new Intl.Collator('en', { numeric: true });

/** A stated value always replaces "not stated". If no letter states one, the least certain "not stated" is kept. */
function replaces(rule: Rule | undefined, next: Kept, kept: Kept, origins: Survey['origins']): boolean {
  if (next.value === null) return kept.value === null && next.confidence < kept.confidence;
  if (kept.value === null) return true;
  if (rule === 'highest' || rule === 'lowest')
    return rule === 'highest' ? next.value > kept.value : next.value < kept.value;
  // Without its extension, "letter.txt" precedes "letter (2).txt".
  const [one = '', other = ''] = [next, kept].map(({ row }) => origins.get(row)?.file?.replace(/\.\w+$/, ''));
  const isLater = byNumbers.compare(one, other) >= 0;
  return isLater === (rule === 'last');
}

type Patient = {
  readonly id: string;
  readonly place: readonly string[];
  letters: number;
  readonly kept: (Kept | undefined)[];
};

/** For REDCap, a patient has one row for each event and instance. */
async function patientsIn(
  lines: string,
  form: Form,
  { rules, recordId, project = form }: PatientOptions,
  origins: Survey['origins'],
) {
  const patients = new Map<string, Patient>();
  for await (const line of createInterface({ input: createReadStream(lines), crlfDelay: Infinity })) {
    if (line === '') continue;
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- `letterLine` wrote this line
    const { row, id, values } = JSON.parse(line) as Letter;
    for (const [at, field] of project.fields.entries()) {
      const place = recordId === null ? [] : placeOfField(field, origins.get(row)?.place);
      const key = JSON.stringify([id, ...place]);
      const patient = patients.get(key) ?? { id, place, letters: 0, kept: rules.map(() => undefined) };
      patients.set(key, patient);
      const [value, kept] = [values[at], patient.kept[at]];
      if (value === undefined) continue;
      if (at === 0) patient.letters++;
      const next = { ...value, row };
      if (kept === undefined || replaces(rules[at], next, kept, origins)) patient.kept[at] = next;
    }
  }
  return [...patients.values()];
}

/** Returns a writer that takes the lines of `letterLine` and merges them into the final file. */
export function patientWriter(
  form: Form,
  options: PatientOptions,
  origins: Survey['origins'],
  table: TableWriter,
  language: ResultLanguage,
): TableWriter {
  const pack = async (lines: string, file: string): Promise<void> => {
    const [{ recordId, project }, patients] = [options, await patientsIn(lines, form, options, origins)];
    const write = async (path: string, text: readonly string[]) =>
      await writeFile(path, text, { mode: 0o600, flush: true });
    if (recordId !== null) {
      const [first] = origins.values();
      return await write(
        file,
        redcapFile(form, { ...(project ?? form), recordId }, [...(first?.place.keys() ?? [])], patients),
      );
    }
    const words = formMessages[language].table;
    const heads = [
      'id',
      words.letters,
      ...formHeads(form, language).flatMap((own) => [...own, `${own[0]} (${words.row})`]),
    ];
    const rows = patients.map(({ id, letters, kept }) => [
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
