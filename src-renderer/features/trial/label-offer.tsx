// Offers to import a file and label its rows in the app, because a test run needs labels.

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
  // The offer remains even if a label column was found, because a column such as ward or sex may have been mistaken for it.
  if (hasAnswer) return <div>{button}</div>;
  return (
    <Note tone="info" action={button}>
      {t('labelling.offer.text')}
    </Note>
  );
}
