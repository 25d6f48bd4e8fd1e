// A horizontal sequence of numbered checks, in the order in which they run. The connecting line breaks after a failed check, because later
// ones were not run.

import type { ReactElement, ReactNode } from 'react';
import '../styles/checks.css';
import { VerdictShape, type VerdictKind } from './verdict-shape.tsx';

export type CheckStep = {
  readonly id: string;
  readonly title: string;
  readonly detail?: ReactNode;
  readonly verdict: VerdictKind;
};

type CheckStripProps = { readonly label: string; readonly steps: readonly CheckStep[] };

export function CheckStrip({ label, steps }: CheckStripProps): ReactElement {
  return (
    <ol className="check-strip" aria-label={label}>
      {steps.map(({ id, title, detail, verdict }, index) => (
        <li key={id} className={verdict}>
          <VerdictShape kind={verdict} size={18} />
          <b>
            {index + 1} {title}
          </b>
          {detail === undefined ? null : <span className="detail">{detail}</span>}
        </li>
      ))}
    </ol>
  );
}
