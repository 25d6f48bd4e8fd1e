// Warns, from the start of a run, that its test set has too few cases of the rare label.

import type { ReactElement } from 'react';
import { renderNote, type RunRecord } from '../../../src-main/contract/index.ts';
import { Note } from '../../components/note.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

export function FewCasesNote({ warnings }: Pick<RunRecord, 'warnings'>): ReactElement | null {
  const { language } = useTexts();
  const note = warnings.find(({ code }) => code === 'cases-few')?.note;
  return note === undefined ? null : <Note tone="caution">{renderNote(note, language)}</Note>;
}
