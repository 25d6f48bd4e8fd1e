// Shows a letter with the passages that a form's values were read from.

import type { ReactElement } from 'react';
import type { FilledForm } from '../../../src-main/contract/index.ts';
import { markedParts } from '../review/text-selection.ts';
import './forms.css';

export function MarkedLetter({ label, filled }: { readonly label: string; readonly filled: FilledForm }): ReactElement {
  const quotes = filled.values.flatMap(({ field, quote }) => (quote === null ? [] : { ...quote, name: field.name }));
  return (
    <div className="marked-letter" role="document" aria-label={label} tabIndex={0}>
      {markedParts(filled.text, quotes).map(({ start, text, marks }) =>
        marks.length === 0 ? (
          text
        ) : (
          <mark key={start} title={marks.map(({ name }) => name).join(', ')}>
            {text}
          </mark>
        ),
      )}
    </div>
  );
}
