// The vertical list of checks on the Trust page, in the order in which they ran, each with its verdict and evidence.

import type { ReactElement, ReactNode } from 'react';
import '../styles/checks.css';
import { VerdictShape, type VerdictKind } from './verdict-shape.tsx';

type ChainStep = {
  readonly id: string;
  readonly title: string;
  readonly text: ReactNode;
  /** A short value shown in monospace, such as "policy 0x30000". */
  readonly evidence?: ReactNode;
  readonly verdict: VerdictKind;
};

type CheckChainProps = {
  readonly label: string;
  readonly steps: readonly ChainStep[];
};

export function CheckChain({ label, steps }: CheckChainProps): ReactElement {
  return (
    <ol className="check-chain" aria-label={label}>
      {steps.map(({ id, title, text, evidence, verdict }, index) => (
        <li key={id} className={verdict}>
          <VerdictShape kind={verdict} size={18} />
          <b>
            {index + 1} {title}
          </b>
          <span className="text">{text}</span>
          {evidence === undefined ? null : <span className="evidence mono">{evidence}</span>}
        </li>
      ))}
    </ol>
  );
}
