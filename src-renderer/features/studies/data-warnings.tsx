// Shows the warnings of a hospital's part in a study. Those that qualify its results stay in view after the study has stopped.

import type { ReactElement } from 'react';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { WarningNotes } from '../home/warning-notes.tsx';

/** `HospitalWarnings` derives these from the terms, so that they appear before the study's process has reported them. */
const shownFromTerms = new Set(['hospital-too-small', 'counts-outside-epsilon']);

const aboutResults = new Set([
  'labels-swapped',
  'test-people-known',
  'test-rows-repeated',
  'delta-large',
  'consent-refused',
  'rows-restricted',
  'linear-stage-abandoned',
]);
/** These need an action while the study runs. */
const aboutConnection = new Set(['pad-book-small', 'pad-restored', 'flower-refused']);

export function DataWarnings({ study: { state, progress } }: { readonly study: StudyView }): ReactElement {
  const isUrgent = (code: string): boolean => state === 'running' && aboutConnection.has(code);
  return (
    <WarningNotes
      warnings={progress.warnings.filter(({ code }) => !shownFromTerms.has(code))}
      isMinor={(code) => !aboutResults.has(code) && !isUrgent(code)}
    />
  );
}
