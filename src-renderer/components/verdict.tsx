// An inline verdict for a sentence or table cell: its icon, its name for screen readers and a description of what was judged.

import type { ReactElement, ReactNode } from 'react';
import { useTexts } from '../i18n/use-texts.ts';
import { VerdictShape, type VerdictKind } from './verdict-shape.tsx';

type VerdictProps = {
  readonly kind: VerdictKind;
  readonly children: ReactNode;
};

export function Verdict({ kind, children }: VerdictProps): ReactElement {
  const { t } = useTexts();
  const word = t(`components.verdict.${kind}`);
  return (
    <span className={`verdict verdict-${kind}`}>
      <VerdictShape kind={kind} isDecorative />
      <span>
        {children === word ? null : (
          <span className="visually-hidden">{t('components.verdict.spoken', { verdict: word })}</span>
        )}
        {children}
      </span>
    </span>
  );
}
