// Pure functions that build the network traffic table: one row per traffic class (including unused ones), their total, and a CSV export.

import { trafficClasses, type Egress } from '../../../src-main/contract/index.ts';
import { toCsv } from '../../components/charts/csv.ts';

type TrafficKind = (typeof trafficClasses)[number];
export type TrafficRow = {
  /** The traffic class, or null for the totals row. */
  readonly kind: TrafficKind | null;
  readonly connections: number;
  readonly bytesOut: number;
  readonly bytesIn: number;
};

export function trafficRows({ sinceLaunch }: Egress): readonly TrafficRow[] {
  return trafficClasses.map((kind) => {
    const { connections, bytesOut, bytesIn } = sumOf(sinceLaunch.filter((row) => row.kind === kind));
    return { kind, connections, bytesOut, bytesIn };
  });
}

export function sumOf(rows: readonly Omit<TrafficRow, 'kind'>[]): TrafficRow {
  const sum = (value: (row: Omit<TrafficRow, 'kind'>) => number): number =>
    rows.reduce((total, row) => total + value(row), 0);
  return {
    kind: null,
    connections: sum(({ connections }) => connections),
    bytesOut: sum(({ bytesOut }) => bytesOut),
    bytesIn: sum(({ bytesIn }) => bytesIn),
  };
}

/** Formats the rows as CSV with exact byte counts, giving each class both its identifier and its display name. */
export function trafficCsv(rows: readonly TrafficRow[], nameOf: (row: TrafficRow) => string): string {
  return toCsv([
    ['kind', 'name', 'connections', 'bytes_out', 'bytes_in'],
    ...rows.map((row) => [row.kind ?? 'all', nameOf(row), row.connections, row.bytesOut, row.bytesIn]),
  ]);
}
