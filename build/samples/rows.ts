// A sample's rows as a data file and a split file.

export type Part = 'train' | 'val' | 'test';
export type Row = { readonly part: Part; readonly cells: Readonly<Record<string, string>> };

const quoted = (cell: string): string => (/[",\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);

export function asCsv(rows: readonly Pick<Row, 'cells'>[]): string {
  const lines = [Object.keys(rows[0]?.cells ?? {}), ...rows.map(({ cells }) => Object.values(cells))];
  return lines.map((cells) => `${cells.map(quoted).join(',')}\n`).join('');
}

export function asJsonLines(rows: readonly Row[]): string {
  return rows.map(({ cells }) => `${JSON.stringify(cells)}\n`).join('');
}

/** Where rows name their hospital, the partition `hospital` gives each its own training rows, in the order of their names. */
export function asSplit(rows: readonly Row[]): string {
  const placesOf = (part: Part, hospital?: string): number[] =>
    rows.flatMap((row, at) => (row.part === part && (!hospital || row.cells['hospital'] === hospital) ? [at] : []));
  const names = [...new Set(rows.flatMap(({ cells }) => cells['hospital'] ?? []))].toSorted();
  const hospitals = names.length === 0 ? undefined : { hospital: names.map((name) => placesOf('train', name)) };
  return `${JSON.stringify({ train: placesOf('train'), val: placesOf('val'), test: placesOf('test'), hospitals })}\n`;
}
