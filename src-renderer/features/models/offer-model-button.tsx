// Opens the form for adding a base model, filled in with a hub model. Nothing is downloaded until the user confirms there.

import type { ReactElement } from 'react';
import { Button } from '../../components/button.tsx';
import { go } from '../../app/places.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { hubRequests } from './hub-requests.ts';

export function OfferModelButton({ repo }: { readonly repo: string }): ReactElement {
  const { t } = useTexts();
  const offer = (): void => {
    hubRequests.propose(repo);
    go({ kind: 'add-model' });
  };
  return (
    <Button size="sm" onPress={offer}>
      {t('app.places.add-model')}
    </Button>
  );
}
