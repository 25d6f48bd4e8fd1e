// A small badge next to a title or in a table cell. Its text must convey the same meaning as its colour.

import type { ReactElement, ReactNode } from 'react';
import '../styles/tag.css';
import { classNames } from './class-names.ts';
import { VerdictShape, type VerdictKind } from './verdict-shape.tsx';
import { useTexts } from '../i18n/use-texts.ts';

export type TagTone = 'neutral' | 'accent' | 'proved' | 'caution' | 'danger' | 'simulated';

type TagProps = {
  readonly children: ReactNode;
  readonly tone?: TagTone;
  readonly verdict?: VerdictKind | undefined;
};

export function Tag({ children, tone = 'neutral', verdict }: TagProps): ReactElement {
  return (
    <span className={classNames('tag', tone !== 'neutral' && tone)}>
      {verdict === undefined ? null : <VerdictShape kind={verdict} size={13} isDecorative />}
      <span>{children}</span>
    </span>
  );
}

/** The badge shown next to the name of something simulated. */
export function SimulatedTag(): ReactElement {
  const { t } = useTexts();
  return (
    <Tag tone="simulated" verdict="simulated">
      {t('common.simulated')}
    </Tag>
  );
}
