// Writes the made-up letters of `growing-dataset.ts` as a FHIR export.

import { write } from '../data/readers/reading.ts';
import { letter } from './growing-dataset.ts';
import { temporaryFolder } from './temporary-folder.ts';

export const fhirFields = { columns: { person: 'person', text: 'text', category: 'answer' }, recordId: 'id' } as const;

/** Letter `at` belongs to the patient `p` + `at`. */
export function fhirLetter(at: number, change: object = {}): object {
  const { note = '', ward } = letter(at);
  return {
    resourceType: 'DocumentReference',
    id: `n${at}`,
    category: [{ text: ward }],
    subject: { reference: `Patient/p${at}` },
    content: [{ attachment: { contentType: 'text/plain', data: Buffer.from(note).toString('base64') } }],
    ...change,
  };
}

export const fhirLetters = (count: number): object[] => Array.from({ length: count }, (_, at) => fhirLetter(at));

export const jsonLinesFile = (rows: readonly object[]): string =>
  write(temporaryFolder(), 'export.ndjson', rows.map((row) => `${JSON.stringify(row)}\n`).join(''));
