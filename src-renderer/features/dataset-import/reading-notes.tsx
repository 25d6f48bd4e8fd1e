// Reports the rows that could not be read, and what the file reader repaired or left out.

import type { ReactElement } from 'react';
import { isDoubt, type ReadingFacts } from '../../../src-main/contract/index.ts';
import { Note } from '../../components/note.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { useNoteMessages, useRowErrorMessages } from './problem-messages.ts';

export function ReadingNotes({ reading }: { readonly reading: ReadingFacts }): ReactElement {
  const { t, format } = useTexts();
  const errorWords = useRowErrorMessages();
  const noteWords = useNoteMessages();
  // Unreadable rows get their own note, with line numbers, and so do doubts about the reading.
  const notes = reading.notes.filter((note) => note.code !== 'row-errors' && !isDoubt(note));
  const firstErrors = reading.firstRowErrors.slice(0, 5);
  return (
    <>
      {reading.rowErrors === 0 ? null : (
        <Note tone="caution" title={t('importing.identifiers.setAside', { count: reading.rowErrors })}>
          {t('importing.identifiers.lines', {
            count: firstErrors.length,
            lines: format.list(firstErrors.map(({ line }) => format.count(line))),
            why: errorWords(firstErrors[0]),
          })}
        </Note>
      )}
      {notes.length === 0 ? null : <Note>{notes.map(noteWords).join(' ')}</Note>}
    </>
  );
}
