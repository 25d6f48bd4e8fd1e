// A list of short statements, each with a verdict icon, a bold title and optional text.

import type { ReactElement, ReactNode } from 'react';
import '../styles/checks.css';
import { VerdictShape, type VerdictKind } from './verdict-shape.tsx';

export type Fact = {
  readonly kind: VerdictKind;
  readonly title: string;
  readonly text?: ReactNode;
};

type FactListProps = {
  readonly facts: readonly Fact[];
  /** Puts each text on its own line below the title, which suits longer explanations. */
  readonly isStacked?: boolean;
};

export function FactList({ facts, isStacked = false }: FactListProps): ReactElement {
  return (
    <ul className={isStacked ? 'fact-list stacked' : 'fact-list'}>
      {facts.map(({ kind, title, text }) => (
        <li key={title}>
          <VerdictShape kind={kind} size={18} />
          <span>
            <b>{title}</b> {text === undefined ? null : <span className="text">{text}</span>}
          </span>
        </li>
      ))}
    </ul>
  );
}
