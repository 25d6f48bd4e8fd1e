// A file without answers cannot be tried: it goes into an import whose rows are labelled here.

import type { ReactElement } from 'react';
import { Button } from '../../components/button.tsx';
import { Note } from '../../components/note.tsx';
import { go } from '../../app/places.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { useTrial, type ToBeLabelled } from './trial-store.ts';

export function LabelOffer({ hasAnswer, ...chosen }: ToBeLabelled & { readonly hasAnswer: boolean }): ReactElement {
  const { t } = useTexts();
  const button = (
    <Button
      size="sm"
      variant={hasAnswer ? 'quiet' : 'primary'}
      onPress={() => {
        useTrial.setState({ toBeLabelled: chosen });
        go({ kind: 'import', id: null, page: null });
      }}
    >
      {t('labelling.offer.button')}
    </Button>
  );
  // A ward or a sex may have been taken for the answer.
  if (hasAnswer) return <div>{button}</div>;
  return (
    <Note tone="info" action={button}>
      {t('labelling.offer.text')}
    </Note>
  );
}
