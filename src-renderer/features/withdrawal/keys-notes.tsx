// Reports how a withdrawal's person keys were matched, both before and after it is carried out. A key that matches nobody is probably a
// typo, so it is shown as a warning with similar keys.

import type { ReactElement } from 'react';
import type { KeysFound } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Note } from '../../components/note.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { useNames } from './use-names.ts';

const maxListed = 20;

type KeysNotesProps = {
  readonly found: KeysFound;
  /** Replaces a mistyped key with a suggestion. It is omitted once the withdrawal has been carried out. */
  readonly onReplaceKey?: (key: string, by: string) => void;
};

export function KeysNotes({ found, onReplaceKey }: KeysNotesProps): ReactElement {
  const { t, format } = useTexts();
  const { unmatched, foundAs, withoutKeys, stillIn = [], unmatchedInFile = 0, listEncoding } = found;
  const some = (words: readonly string[]): string => {
    const more = words.length - maxListed;
    const rest = more > 0 ? [t('withdrawal.more', { keys: format.count(more) })] : [];
    return format.list([...words.slice(0, maxListed), ...rest]);
  };
  const slips = unmatched.filter(({ near }) => near.length > 0).slice(0, maxListed);
  const titleOf = useNames().dataset;
  return (
    <>
      {unmatched.length === 0 ? null : (
        <Note
          tone="caution"
          title={t('withdrawal.nobody.title', { count: unmatched.length, keys: some(unmatched.map(({ key }) => key)) })}
          isAlert
        >
          {slips.length === 0 ? t('withdrawal.nobody.none') : null}
          {slips.map(({ key, near }) => (
            <span className="row wrap" key={key}>
              {t('withdrawal.nobody.near', { key, near: format.list(near) })}
              {onReplaceKey === undefined
                ? null
                : near.map((one) => (
                    <Button key={one} size="sm" onPress={() => onReplaceKey(key, one)}>
                      {t('withdrawal.nobody.take', { key: one })}
                    </Button>
                  ))}
            </span>
          ))}
        </Note>
      )}
      {listEncoding && <Note tone="info">{t('decisions.listEncoding', { encoding: listEncoding })}</Note>}
      {unmatchedInFile > 0 && (
        <Note tone="info">{t('decisions.unmatchedInFile', { ids: format.count(unmatchedInFile) })}</Note>
      )}
      {withoutKeys.length === 0 ? null : (
        <Note tone="caution" title={t('withdrawal.notSearched', { datasets: some(withoutKeys.map(titleOf)) })}>
          {t('withdrawal.notSearchedText')}
        </Note>
      )}
      {stillIn.length === 0 ? null : (
        <Note tone="caution" title={t('withdrawal.stillIn', { datasets: some(stillIn.map(titleOf)) })}>
          {t('withdrawal.stillInText')}
        </Note>
      )}
      {foundAs.length === 0 ? null : (
        <Note tone="info" title={t('withdrawal.foundAs')}>
          {some(foundAs.map(({ key, as }) => t('withdrawal.keyAs', { key, as })))}
        </Note>
      )}
    </>
  );
}
