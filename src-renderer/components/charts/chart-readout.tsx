// The tooltip that lists each series' value, highest first, at the round selected by the pointer or the arrow keys. Greyed-out series are
// omitted.

import type { ReactElement } from 'react';
import type { SeriesStyle, ChartSeries } from './series-style.ts';
import { StyleSwatch } from './series-swatch.tsx';

type ReadoutRow = {
  readonly id: string;
  readonly label: string;
  readonly style: SeriesStyle;
  readonly value: number | null;
};

/** Returns the tooltip's rows for an index into x, highest value first. */
export function readoutRows(
  series: readonly ChartSeries[],
  styles: readonly SeriesStyle[],
  index: number,
): readonly ReadoutRow[] {
  return series
    .flatMap(({ id, label, values }, at) => {
      const style = styles[at];
      return style === undefined || style.hue === 'grey' ? [] : [{ id, label, style, value: values[index] ?? null }];
    })
    .sort((left, right) => (right.value ?? Number.NEGATIVE_INFINITY) - (left.value ?? Number.NEGATIVE_INFINITY));
}

type ChartReadoutProps = {
  readonly at: string;
  readonly rows: readonly ReadoutRow[];
  readonly yFormat: (value: number) => string;
  readonly noValue: string;
  /** The distance from the chart's left edge, in CSS pixels. */
  readonly left: number;
  readonly isAfter: boolean;
};

/** The tooltip is hidden from screen readers, which get the same values from a live region. */
export function ChartReadout({ at, rows, yFormat, noValue, left, isAfter }: ChartReadoutProps): ReactElement {
  return (
    <div
      className="chart-readout"
      aria-hidden="true"
      style={{ transform: `translateX(${left}px) translateX(${isAfter ? '12px' : 'calc(-100% - 12px)'})` }}
    >
      <div className="at">{at}</div>
      <ul>
        {rows.map(({ id, label, style, value }) => (
          <li key={id}>
            <StyleSwatch style={style} />
            {label}
            <b>{value === null ? noValue : yFormat(value)}</b>
          </li>
        ))}
      </ul>
    </div>
  );
}
