// Warns that an older version of Cloister may have misread a dataset's file, and explains how to fix that.

import type { ReactElement } from 'react';
import { renderNote, type DatasetEntry } from '../../../src-main/contract/index.ts';
import { Note } from '../../components/note.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

export function MisreadNote({ entry: { card, misread } }: { readonly entry: DatasetEntry }): ReactElement | null {
  const { t, language } = useTexts();
  if (misread.length === 0) return null;
  return (
    <Note tone="caution" title={t('data.card.misread')}>
      <ul className="misread-list">
        {misread.map((note) => (
          <li key={note.code}>{renderNote(note, language) ?? note.message}</li>
        ))}
      </ul>
      {t('data.card.misreadRemedy', { file: card.source.fileName })}
    </Note>
  );
}
