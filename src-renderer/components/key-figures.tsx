// The strip of key figures at the top of a page. Each has a label and a value, and should have a detail line that says what the value is
// based on.

import type { ReactElement, ReactNode } from 'react';
import '../styles/card.css';
import { classNames } from './class-names.ts';
import { Meaning } from './meaning.tsx';

export type KeyFigure = {
  readonly id: string;
  readonly label: string;
  /** An explanation of the label, shown on request in a popover. */
  readonly meaning?: string;
  readonly figure: string;
  /** Small text after the value, such as "of 8". */
  readonly unit?: string;
  readonly detail?: ReactNode;
  readonly tone?: 'plain' | 'caution' | 'danger';
};

type KeyFiguresProps = { readonly label: string; readonly figures: readonly (KeyFigure | false)[] };

/** Designed for three to six figures, which wrap in a narrow window. */
export function KeyFigures({ label, figures }: KeyFiguresProps): ReactElement {
  return (
    <section className="card" aria-label={label}>
      <dl className="key-figures">
        {figures
          .filter((figure) => figure !== false)
          .map(({ id, label: name, meaning, figure, unit, detail, tone = 'plain' }) => (
            <div key={id}>
              <dt>
                {name}
                {meaning === undefined ? null : <Meaning of={name} text={meaning} />}
              </dt>
              <dd className={classNames('figure', tone !== 'plain' && tone)}>
                {figure}
                {unit === undefined ? null : <span className="unit"> {unit}</span>}
              </dd>
              {detail === undefined ? null : <dd className="detail">{detail}</dd>}
            </div>
          ))}
      </dl>
    </section>
  );
}
