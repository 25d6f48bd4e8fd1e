// Says how many texts a description's phrases find, and that nobody has measured how many of them are right.

import type { ReactElement } from 'react';
import { minFoundTexts, type SearchSummary } from '../../../src-main/contract/index.ts';
import { Note } from '../../components/note.tsx';
import { Tag } from '../../components/tag.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

export function SearchResult(props: { readonly summary: SearchSummary; readonly isDone: boolean }): ReactElement {
  const { t, format } = useTexts();
  const { searched, found, denied, phrases } = props.summary;
  const counts = { searched: format.count(searched), found: format.count(found), denied: format.count(denied) };
  return (
    <>
      <p className="sm">
        <Tag tone="caution">{t('labelling.search.unmeasured')}</Tag> {t('labelling.search.found', counts)}
      </p>
      <table className="phrase-counts sm" aria-label={t('labelling.search.phrases.title')}>
        <thead>
          <tr>
            {(['phrase', 'found', 'denied'] as const).map((column) => (
              <th key={column} scope="col">
                {t(`labelling.search.phrases.${column}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {phrases.map((one, at) => (
            <tr key={at}>
              <th scope="row">{one.phrase}</th>
              <td>{format.count(one.found)}</td>
              <td>{format.count(one.denied)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {props.isDone && found < minFoundTexts ? (
        <Note tone="caution">{t('labelling.search.tooLittle')}</Note>
      ) : (
        <p className="t2 sm">{t('labelling.search.unmeasuredHelp')}</p>
      )}
    </>
  );
}
