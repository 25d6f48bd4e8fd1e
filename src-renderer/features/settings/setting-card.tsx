// A card on the Settings page, which briefly shows "Saved" after a change.

import type { ReactElement, ReactNode } from 'react';
import { Card } from '../../components/card.tsx';
import { Icon } from '../../components/icon.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

type SettingCardProps = {
  readonly title: string;
  readonly help?: string;
  readonly isSaved: boolean;
  readonly children: ReactNode;
};

export function SettingCard({ title, help, isSaved, children }: SettingCardProps): ReactElement {
  const { t } = useTexts();
  return (
    <Card
      title={title}
      help={help}
      end={
        isSaved ? (
          // This is hidden from screen readers, because `useSaver` announces it.
          <span className="setting-saved" aria-hidden="true">
            <Icon name="check" size={14} />
            {t('settings.saved')}
          </span>
        ) : undefined
      }
    >
      <div className="stack loose">{children}</div>
    </Card>
  );
}
