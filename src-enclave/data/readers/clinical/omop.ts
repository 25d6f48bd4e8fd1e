// Reads OMOP CDM 5.4 from a folder of CSV or Parquet tables. Each NOTE becomes a record, joined with its PERSON, its VISIT_OCCURRENCE and
// the person's CONDITION_OCCURRENCE rows. Concept IDs are not resolved to names.

import type { Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { JoinIndex } from './join-index.ts';
import { KnownIds, repeatedId } from '../known-ids.ts';
import type { ProbedFile } from '../probe-file.ts';
import type { ReadContext, Records } from '../read-context.ts';
import { readProbed } from '../read-probed.ts';
import { invalid } from '../source-failure.ts';

const joined = ['person', 'visit_occurrence', 'condition_occurrence'] as const;
type Joined = (typeof joined)[number];
export type ReadTable = 'note' | Joined;
/** One file of a table, with the columns that its partition folders supply (year=2024). */
export type Part = ProbedFile & { readonly divided: readonly (readonly [string, string])[] };
export type OmopSource = {
  readonly note: readonly Part[];
  readonly tables: ReadonlyMap<Joined, readonly Part[]>;
};

// Known CDM table names, used to tell an OMOP export from a folder in which one table happens to have such a name.
export const cdmTables = new Set([
  'note',
  'person',
  'visit_occurrence',
  'condition_occurrence',
  'observation_period',
  'drug_exposure',
  'measurement',
  'procedure_occurrence',
  'death',
  'concept',
  'cdm_source',
  'note_nlp',
  'observation',
  'visit_detail',
  'provider',
  'care_site',
  'location',
  'vocabulary',
]);

/**
 * Returns the CDM table that a file holds if its path leaves no doubt: `NOTE.csv`, `note.csv.gz`, `note/part-0001.parquet`. Null for any
 * other file. omop-files.ts finds the other parts of the tables.
 */
export function tableOf(path: string): string | null {
  const [, folder, base] = /^(?:(?:.*\/)?([^/]+)\/)?([^/]+?)\.(?:csv|tsv|txt|parquet)(?:\.gz)?$/i.exec(path) ?? [];
  const names = [base, /^part-/i.test(base ?? '') ? folder : undefined].map((name) => name?.toLowerCase() ?? '');
  return names.find((name) => cdmTables.has(name)) ?? null;
}

export const isJoined = (table: string): table is Joined =>
  table === 'person' || table === 'visit_occurrence' || table === 'condition_occurrence';

/** The columns that each table must have. The first is its key. */
export const requiredColumns = {
  note: ['person_id', 'note_text'],
  person: ['person_id'],
  visit_occurrence: ['visit_occurrence_id'],
  condition_occurrence: ['person_id'],
} as const;

const wanted: Readonly<Record<Joined, readonly string[]>> = {
  person: ['gender_concept_id', 'year_of_birth', 'race_concept_id', 'ethnicity_concept_id'],
  visit_occurrence: ['visit_concept_id', 'visit_start_date'],
  condition_occurrence: ['condition_concept_id'],
};

/**
 * Yields a record for each note. Rows without note_text are counted and skipped.
 * @throws Failure data-invalid if a required column is missing.
 */
export async function* readOmop(source: OmopSource, context: ReadContext): Records {
  const people = await indexTable(source, 'person', context);
  const visits = await indexTable(source, 'visit_occurrence', context);
  const conditions = await indexTable(source, 'condition_occurrence', context);
  const known = new KnownIds(context.log);
  for (const part of source.note) {
    const fieldsOf = fieldReader('note', part);
    for await (const { file, line, fields: written } of readProbed(part, { ...context, options: {} })) {
      const fields = fieldsOf(written);
      const [id, person] = [fields.get('note_id') ?? '', fields.get('person_id') ?? ''];
      if (known.isRepeated(id)) {
        context.log.reject(file, line, 'repeated-id', repeatedId);
        continue;
      }
      if ((fields.get('note_text') ?? '').trim() === '') {
        context.log.note('without-text');
        continue;
      }
      if (source.tables.has('person') && !people.has(person)) context.log.note('without-person');
      addFacts(fields, 'person', people.of(person)[0]);
      addFacts(fields, 'visit_occurrence', visits.of(fields.get('visit_occurrence_id') ?? '')[0]);
      fields.set('conditions', conditions.of(person).join('; '));
      yield { file, line, fields };
    }
  }
}

/** Returns a function that puts a row's column names in lower case and adds the partition columns. It checks the first row's columns. */
function fieldReader(
  table: ReadTable,
  { file, divided }: Part,
): (written: ReadonlyMap<string, string>) => Map<string, string> {
  let isFirst = true;
  return (written) => {
    const fields = new Map<string, string>();
    for (const [name, value] of written) fields.set(name.toLowerCase(), value);
    for (const [name, value] of divided) if (!fields.has(name.toLowerCase())) fields.set(name.toLowerCase(), value);
    if (isFirst) requireColumns(file.name, table, [...fields.keys()]);
    isFirst = false;
    return fields;
  };
}

async function indexTable(source: OmopSource, table: Joined, context: ReadContext): Promise<JoinIndex> {
  const index = new JoinIndex(table.toUpperCase());
  const names = wanted[table];
  const [key] = requiredColumns[table];
  for (const part of source.tables.get(table) ?? []) {
    const fieldsOf = fieldReader(table, part);
    for await (const { file, line, fields: written } of readProbed(part, { ...context, options: {} })) {
      const fields = fieldsOf(written);
      context.log.countJoinedRow();
      const id = fields.get(key) ?? '';
      if (id === '') continue;
      if (table === 'condition_occurrence') {
        const condition = [fields.get('condition_concept_id'), fields.get('condition_source_value')].find(
          (value) => value !== undefined && value !== '' && value !== '0',
        );
        if (condition !== undefined) index.add(id, condition);
      } else if (index.has(id)) context.log.reject(file, line, 'repeated-id', repeatedId);
      else index.add(id, names.map((name) => fields.get(name) ?? '').join('\n'));
    }
  }
  return index;
}

function addFacts(fields: Map<string, string>, table: Joined, facts: string | undefined): void {
  const values = facts?.split('\n') ?? [];
  for (const [index, name] of wanted[table].entries()) fields.set(name, values[index] ?? '');
}

/** @throws Failure data-invalid if a required column is missing. */
export function requireColumns(file: string, table: ReadTable, columns: readonly string[]): void {
  const missing = requiredColumns[table].find((name) => !columns.some((column) => column.toLowerCase() === name));
  if (missing !== undefined) throw invalid('omopColumn', { name: file, column: missing, table: table.toUpperCase() });
}

export function withoutNotes(name: string, tables: readonly string[]): Failure {
  const held = [...new Set(tables)]
    .slice(0, 6)
    .map((table) => table.toUpperCase())
    .join(', ');
  return failureFor('data-missing', 'omopWithoutNotes', { name, held });
}
