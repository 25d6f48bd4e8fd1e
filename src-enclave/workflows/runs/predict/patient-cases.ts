// Joins the new notes of each patient for a patient-level model, as they were joined in training.

import { expectDefined } from '../../../common/base/expect.ts';
import { joinNotes, notesOfParts } from '../../../common/schemas/datasets/patient-notes.ts';
import { expectAgreement, rowsByPatient } from '../../../data/rows/patient-rows.ts';
import { RowStore } from '../../../security/storage/row-store.ts';
import type { NewCase } from './predict-texts.ts';

/** `row` is counted from 1. */
type Note = NewCase & { readonly row: number; readonly id: string | null; readonly truth: string | null };

/**
 * Yields one case for each ID, under the number of its first row. The notes may be anywhere in the file, so all are read first.
 * @param truthKey Returns the same value for true labels that differ only in their spelling.
 * @throws Failure data-invalid if a note has no ID, or a patient has different true labels.
 */
export async function* patientCases(
  notes: AsyncIterable<Note>,
  name: string,
  truthKey: (truth: string) => string,
): AsyncGenerator<Note & { readonly partRows: readonly number[] }, void, void> {
  const store = new RowStore<Note>(['text', 'own']);
  const all: { row: number; person: string; note: Note }[] = [];
  for await (const note of notes) {
    const person = note.id?.trim() ?? '';
    if (person !== '' || note.text.trim() !== '') all.push({ row: note.row - 1, person, note: store.keep(note) });
  }
  for (const rows of rowsByPatient(all, name)) {
    const labelled = rows.filter(({ note }) => truthKey(note.truth ?? '') !== '');
    expectAgreement(labelled, ({ note }) => truthKey(note.truth ?? ''), 'patientLabelsDiffer', name);
    const noteAt = (index: number): Note => expectDefined(rows[index], 'note').note;
    const texts = rows.map(({ note }) => note.text);
    yield {
      ...noteAt(0),
      text: joinNotes(texts),
      own: rows.flatMap(({ note }) => note.own ?? []),
      truth: (labelled[0]?.note ?? noteAt(0)).truth,
      partRows: notesOfParts(texts).map((index) => noteAt(index).row),
    };
  }
}
