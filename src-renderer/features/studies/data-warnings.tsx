// Shows the warnings of a hospital's part in a study. Those that qualify its results stay in view after the study has stopped.

import type { ReactElement } from 'react';
import type { PadBookRecord, StudyView } from '../../../src-main/contract/index.ts';
import { WarningNotes } from '../home/warning-notes.tsx';
import { booksOfStudy } from '../trust/pad-facts.ts';

/** `HospitalWarnings` derives these from the terms, so that they appear before the study's process has reported them. */
const shownFromTerms = new Set(['hospital-too-small', 'counts-outside-epsilon']);

const aboutResults = new Set([
  'labels-swapped',
  'test-people-known',
  'test-rows-repeated',
  'delta-large',
  'english-encoder',
  'consent-refused',
  'rows-restricted',
  'linear-stage-abandoned',
]);
/** These need an action while the study runs. */
const aboutConnection = new Set(['pad-book-small', 'pad-restored', 'flower-refused']);

type DataWarningsProps = { readonly study: StudyView; readonly padBooks: readonly PadBookRecord[] };

export function DataWarnings({ study, padBooks }: DataWarningsProps): ReactElement {
  const { state, progress } = study;
  const books = booksOfStudy(padBooks, study);
  const padBytes = books.reduce((total, { halfBytes }) => total + halfBytes, 0);
  const isSettled = ({ code, note }: (typeof progress.warnings)[number]): boolean => {
    if (code !== 'pad-book-small') return false;
    // Once the books are used up, the status line says so.
    if (progress.link.pad !== undefined) return true;
    return note?.code === code && books.length > 1 && padBytes >= Number(note.args['needed']);
  };
  const isUrgent = (code: string): boolean => state === 'running' && aboutConnection.has(code);
  return (
    <WarningNotes
      warnings={progress.warnings.filter((warning) => !shownFromTerms.has(warning.code) && !isSettled(warning))}
      isMinor={(code) => !aboutResults.has(code) && !isUrgent(code)}
    />
  );
}
