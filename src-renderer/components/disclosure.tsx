// A collapsible section for rarely needed content. The content stays mounted, so collapsing it loses no input.

import type { ReactElement, ReactNode } from 'react';
import '../styles/card.css';
import { Icon } from './icon.tsx';

type DisclosureProps = {
  readonly title: string;
  /** Muted text after the title that summarises the content or the current choice. */
  readonly help?: string;
  /** True if the section starts expanded. */
  readonly isOpen?: boolean;
  readonly children: ReactNode;
};

export function Disclosure({ title, help, isOpen = false, children }: DisclosureProps): ReactElement {
  return (
    <details className="disclosure" open={isOpen}>
      <summary>
        <Icon name="chev" />
        <span className="med">{title}</span>
        {help === undefined ? null : <span className="t2 sm">{help}</span>}
      </summary>
      <div className="stack loose">{children}</div>
    </details>
  );
}
