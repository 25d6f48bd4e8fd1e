// A description list of terms and values, used for details, records and hashes.

import type { ReactElement, ReactNode } from 'react';
import '../styles/card.css';
import { Meaning } from './meaning.tsx';

export type KeyValue = {
  readonly term: string;
  /** An explanation of the term, shown on request in a popover. */
  readonly meaning?: string;
  readonly value: ReactNode;
  readonly isMono?: boolean;
};

/** A list of entries in which `false` is skipped, so that entries can be conditional. */
export type KeyValueList = readonly (KeyValue | false)[];

export function KeyValues({ items }: { readonly items: KeyValueList }): ReactElement {
  return (
    <dl className="key-values">
      {items
        .filter((item) => item !== false)
        .map(({ term, meaning, value, isMono = false }, place) => (
          <div key={`${place} ${term}`} className="pair">
            <dt>
              {term}
              {meaning === undefined ? null : <Meaning of={term} text={meaning} />}
            </dt>
            <dd>{isMono ? <span className="mono">{value}</span> : value}</dd>
          </div>
        ))}
    </dl>
  );
}
