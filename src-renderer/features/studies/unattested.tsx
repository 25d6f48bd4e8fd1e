// What the app shows for a real study whose server is not attested: a badge, and what the server's operator can see and do.

import type { ReactElement } from 'react';
import {
  allowsProbing,
  decodeTerms,
  isUnattested,
  renderMessage,
  unattestedCautions,
  type StudyTerms,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import { Note } from '../../components/note.tsx';
import { Tag } from '../../components/tag.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

export function UnattestedTag({ terms }: { readonly terms: StudyTerms | null }): ReactElement | null {
  const { t } = useTexts();
  if (terms === null || !isUnattested(terms)) return null;
  return (
    <Tag tone="caution" verdict="caution">
      {t('studies.unattested.tag')}
    </Tag>
  );
}

type NoteProps = { readonly study: Pick<StudyView, 'terms' | 'hidingEpsilon' | 'validates'> };

/** Summarises the terms' rows about the server, which `termRows` words in full. */
export function UnattestedNote({ study: { terms, hidingEpsilon, validates } }: NoteProps): ReactElement | null {
  const { t, language } = useTexts();
  if (!isUnattested(terms)) return null;
  const trainsWithDp = hidingEpsilon !== null && !validates;
  const cautions = unattestedCautions(terms).map((caution) => `${renderMessage(caution, language)}.`);
  return (
    <Note tone="caution" title={t('studies.unattested.title')}>
      {t('studies.unattested.text')}
      <ul className="sentences">
        {cautions.map((caution) => (
          <li key={caution}>{caution}</li>
        ))}
        {decodeTerms(terms).isSecure ? <li>{t('studies.unattested.sees')}</li> : null}
        <li>{t('studies.unattested.can')}</li>
        {allowsProbing(terms, trainsWithDp) && (
          <li>
            {t('studies.unattested.probes')} {trainsWithDp && t('studies.unattested.probesWithDp')}
          </li>
        )}
        <li>{t('studies.unattested.independent')}</li>
      </ul>
    </Note>
  );
}
