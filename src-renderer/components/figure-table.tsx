// A table of figures that are already formatted. The first cell of each row is its heading.

import type { ReactElement } from 'react';
import { SimpleTable } from './simple-table.tsx';

type Row = readonly string[];
type FigureTableProps = { readonly title: string; readonly heads: Row; readonly rows: readonly Row[] };

export function FigureTable({ title, heads, rows }: FigureTableProps): ReactElement {
  return (
    <SimpleTable
      label={title}
      density="compact"
      rows={rows}
      rowKey={(row) => row.join(' ')}
      columns={heads.map((header, at) => ({
        id: header,
        header,
        ...(at === 0 ? { isRowHeader: true } : { align: 'end' }),
        cell: (row: Row) => (at === 0 ? row[at] : <span className="num">{row[at]}</span>),
      }))}
    />
  );
}
