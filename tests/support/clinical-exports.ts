// Exports as clinical systems write them, made up: a FHIR R4 Bulk Data export and an OMOP CDM 5.4 extract. Seeded: the same
// seed gives the same bytes. Most notes name nobody, as after de-identification at the source; one in ten is a letter with
// identifiers in it.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createRandom, type Random } from '../../src-enclave/common/base/random.ts';
import { syntheticLetters } from './made-up-letters/letters.ts';

type Note = { readonly kind: string; readonly text: string; readonly date: string };
type Person = {
  readonly key: string;
  readonly sex: 'female' | 'male';
  readonly born: number;
  readonly notes: readonly Note[];
};

const findings: Readonly<Record<string, readonly string[]>> = {
  cardiology: [
    'chest pain on exertion',
    'an irregular pulse',
    'swollen ankles',
    'a systolic murmur',
    'raised troponin',
  ],
  neurology: ['weakness of the left arm', 'slurred speech', 'a tremor at rest', 'a first seizure', 'double vision'],
  oncology: ['a firm lump', 'weight loss', 'enlarged lymph nodes', 'a positive biopsy', 'night sweats'],
};
const courses = ['since last week', 'for three days', 'after a fall', 'again', 'without fever', 'on both sides'];
const plans = [
  'Bloods were taken.',
  'Imaging is arranged.',
  'Treatment was started.',
  'Review in clinic.',
  'No change today.',
];

const pick = <T>(random: Random, values: readonly T[]): T => {
  const value = values[random.integer(values.length)];
  if (value === undefined) throw new TypeError('nothing to choose from');
  return value;
};

function* people(seed: number, count: number): Generator<Person, void, undefined> {
  const random = createRandom(seed, 'clinical-export');
  for (let person = 0; person < count; person++) {
    const notes = Array.from({ length: 1 + random.integer(4) }, (): Note => {
      const kind = pick(random, Object.keys(findings));
      const told = findings[kind] ?? [];
      const letter = random.integer(10) === 0 ? ` ${syntheticLetters(random, 1)[0]?.text ?? ''}` : '';
      const text = `Seen with ${pick(random, told)} ${pick(random, courses)} and ${pick(random, told)} ${pick(random, courses)}. ${pick(random, plans)} ${pick(random, plans)}${letter}`;
      const two = (value: number): string => String(1 + value).padStart(2, '0');
      return { kind, text, date: `${2015 + random.integer(10)}-${two(random.integer(12))}-${two(random.integer(28))}` };
    });
    const sex = pick(random, ['female', 'male'] as const);
    yield { key: `p${String(person).padStart(5, '0')}`, sex, born: 1930 + random.integer(70), notes };
  }
}

const linesOf = (resources: readonly object[]): string =>
  resources.map((resource) => `${JSON.stringify(resource)}\n`).join('');

/** Patient, Condition, DocumentReference (text inside as base64) and DiagnosticReport as NDJSON. Returns the folder. */
export function writeFhirExport(folder: string, { seed, patients }: { seed: number; patients: number }): string {
  const all = [...people(seed, patients)];
  const subject = (key: string) => ({ reference: `Patient/${key}` });
  const documents = all.flatMap(({ key, notes }) => notes.map((note, index) => ({ key, note, id: `${key}-${index}` })));
  mkdirSync(folder, { recursive: true });
  const files = {
    Patient: all.map(({ key, sex, born }) => ({
      resourceType: 'Patient',
      id: key,
      gender: sex,
      birthDate: `${born}-01-01`,
    })),
    Condition: all.map(({ key, notes }) => ({
      resourceType: 'Condition',
      id: `c-${key}`,
      subject: subject(key),
      code: { text: notes[0]?.kind },
    })),
    DocumentReference: documents
      .filter((_, index) => index % 3 !== 0)
      .map(({ key, note, id }) => ({
        resourceType: 'DocumentReference',
        id,
        status: 'current',
        type: { text: note.kind },
        subject: subject(key),
        date: `${note.date}T09:30:00Z`,
        content: [
          { attachment: { contentType: 'text/plain; charset=utf-8', data: Buffer.from(note.text).toString('base64') } },
        ],
      })),
    DiagnosticReport: documents
      .filter((_, index) => index % 3 === 0)
      .map(({ key, note, id }) => ({
        resourceType: 'DiagnosticReport',
        id,
        status: 'final',
        code: { text: note.kind },
        subject: subject(key),
        effectiveDateTime: note.date,
        conclusion: note.text,
      })),
  };
  for (const [name, resources] of Object.entries(files))
    writeFileSync(join(folder, `${name}.ndjson`), linesOf(resources));
  return folder;
}

const cell = (value: string | number): string => `"${String(value).replaceAll('"', '""')}"`;
const table = (names: readonly string[], rows: readonly (readonly (string | number)[])[]): string =>
  [names.join(','), ...rows.map((row) => row.map(cell).join(',')), ''].join('\n');

/** PERSON, VISIT_OCCURRENCE, CONDITION_OCCURRENCE and NOTE as CSV. Returns the folder. */
export function writeOmopExtract(folder: string, { seed, patients }: { seed: number; patients: number }): string {
  const all = [...people(seed, patients)].map((person, index) => ({ ...person, id: index + 1 }));
  const notes = all.flatMap(({ id, notes: own }) => own.map((note) => ({ id, note })));
  mkdirSync(folder, { recursive: true });
  const write = (name: string, names: readonly string[], rows: readonly (readonly (string | number)[])[]): void =>
    writeFileSync(join(folder, `${name}.csv`), table(names, rows));
  write(
    'PERSON',
    [
      'person_id',
      'gender_concept_id',
      'year_of_birth',
      'race_concept_id',
      'ethnicity_concept_id',
      'person_source_value',
    ],
    all.map(({ id, sex, born, key }) => [id, sex === 'female' ? 8532 : 8507, born, 0, 0, key]),
  );
  write(
    'VISIT_OCCURRENCE',
    ['visit_occurrence_id', 'person_id', 'visit_concept_id', 'visit_start_date', 'visit_end_date'],
    notes.map(({ id, note }, index) => [index + 1, id, 9202, note.date, note.date]),
  );
  write(
    'CONDITION_OCCURRENCE',
    ['condition_occurrence_id', 'person_id', 'condition_concept_id', 'condition_start_date', 'condition_source_value'],
    notes.map(({ id, note }, index) => [index + 1, id, 0, note.date, note.kind]),
  );
  write(
    'NOTE',
    [
      'note_id',
      'person_id',
      'note_date',
      'note_type_concept_id',
      'note_class_concept_id',
      'note_title',
      'note_text',
      'visit_occurrence_id',
    ],
    notes.map(({ id, note }, index) => [index + 1, id, note.date, 32831, 0, note.kind, note.text, index + 1]),
  );
  return folder;
}
