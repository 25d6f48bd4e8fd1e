// A legend swatch for tables and tooltips, with the same colour, dash pattern and marker as the series has on the chart.

import type { ReactElement } from 'react';
import '../../styles/chart.css';
import { markerPath } from './markers.ts';
import { globalStyle, seriesLook, type SeriesHue, type SeriesStyle } from './series-style.ts';

type SeriesSwatchProps =
  | { readonly styleIndex: number; readonly isGlobal?: false }
  | { readonly isGlobal: true; readonly styleIndex?: undefined };

/** The swatch is hidden from screen readers, because the series' name is next to it. */
function SeriesSwatch(props: SeriesSwatchProps): ReactElement {
  return <StyleSwatch style={props.isGlobal === true ? globalStyle : seriesLook(props.styleIndex)} />;
}

type SeriesNameProps = {
  /** The hospital's style index, or null for the global model. */
  readonly styleIndex: number | null;
  readonly name: string;
};

export function SeriesName({ styleIndex, name }: SeriesNameProps): ReactElement {
  return (
    <span className="row">
      {styleIndex === null ? <SeriesSwatch isGlobal /> : <SeriesSwatch styleIndex={styleIndex} />}
      <span className="med">{name}</span>
    </span>
  );
}

export function StyleSwatch({ style }: { readonly style: SeriesStyle }): ReactElement {
  const colour = hueToken(style.hue);
  const isGlobal = style.hue === 'global';
  return (
    <svg className="swatch" viewBox="0 0 22 10" aria-hidden="true">
      <path d="M0 5h22" fill="none" stroke={colour} strokeWidth={style.width} strokeDasharray={style.dash.join(' ')} />
      {style.marker === null || isGlobal ? null : (
        <path
          d={markerPath(style.marker)}
          transform="translate(11 5)"
          fill="var(--surface)"
          stroke={colour}
          strokeWidth="1.7"
        />
      )}
    </svg>
  );
}

function hueToken(hue: SeriesHue): string {
  if (hue === 'global') return 'var(--chart-global)';
  if (hue === 'grey') return 'var(--border-strong)';
  return `var(--chart-${hue + 1})`;
}
