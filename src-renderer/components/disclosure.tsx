// What few need, behind a click. Its content stays mounted, so that closing it loses no input.

import type { ReactElement, ReactNode } from 'react';
import '../styles/card.css';
import { Icon } from './icon.tsx';

type DisclosureProps = {
  readonly title: string;
  /** A quiet line after the title: what is inside, or what is chosen there. */
  readonly help?: string;
  readonly children: ReactNode;
};

export function Disclosure({ title, help, children }: DisclosureProps): ReactElement {
  return (
    <details className="disclosure">
      <summary>
        <Icon name="chev" />
        <span className="med">{title}</span>
        {help === undefined ? null : <span className="t2 sm">{help}</span>}
      </summary>
      <div className="stack loose">{children}</div>
    </details>
  );
}
