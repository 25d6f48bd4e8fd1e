// Shows the table columns that do not fit as a muted line below the row's header cell, so that nothing is cut off at any width.

import type { ReactElement, ReactNode } from 'react';
import type { DataColumn } from './table-rows.ts';

type RowDetailProps<Row> = {
  readonly row: Row;
  readonly columns: readonly DataColumn<Row>[];
  readonly children: ReactNode;
};

/** Renders the row's header content with the dropped columns below it. Empty cells are omitted. */
export function RowDetail<Row>({ row, columns, children }: RowDetailProps<Row>): ReactElement {
  if (columns.length === 0) return <>{children}</>;
  return (
    <>
      {children}
      <dl className="row-detail">
        {columns
          .map(({ id, header, cell }) => ({ id, header, content: cell(row) }))
          .filter(({ content }) => content !== '' && content !== null)
          .map(({ id, header, content }) => (
            <div key={id}>
              <dt>{header}</dt>
              <dd>{content}</dd>
            </div>
          ))}
      </dl>
    </>
  );
}
