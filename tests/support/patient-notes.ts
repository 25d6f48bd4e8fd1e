// Made-up notes with one label for each patient, in the columns patient, note and ward. Only a patient's second note tells the ward.

import { joinNotes } from '../../src-enclave/common/schemas/datasets/patient-notes.ts';

const words = 'pain fever cough rash nausea chest head back knee skin sleep weight throat'.split(' ');

/** Returns a table with one row for each note, ordered by day, and the same notes with one row for each patient. */
export function patientTables(patients: number): { readonly notes: string; readonly joined: string } {
  let state = 1;
  const word = (): string => words[(state = (state * 48_271) % 2_147_483_647) % words.length] ?? '';
  const sentence = (): string => `${Array.from({ length: 8 }, word).join(' ')}.`;
  const all = Array.from({ length: patients }, (_, at) => ({
    id: `p${at}`,
    ward: at % 2 === 0 ? 'south' : 'north',
    notes: [sentence(), `${at % 2 === 0 ? 'lung' : 'heart'} ${sentence()}`, sentence()],
  }));
  const table = (lines: readonly string[]): string => ['patient,note,ward', ...lines, ''].join('\n');
  return {
    notes: table([0, 1, 2].flatMap((day) => all.map(({ id, notes, ward }) => `${id},${notes[day]},${ward}`))),
    joined: table(all.map(({ id, notes, ward }) => `${id},"${joinNotes(notes)}",${ward}`)),
  };
}
