// Styles chart series with a colour from the page's chart tokens plus a dash pattern, marker and texture. The first six series differ in
// all of these; later ones repeat a colour with a different dash and marker.

import {
  symbol,
  symbolCircle,
  symbolDiamond,
  symbolSquare,
  symbolStar,
  symbolTimes,
  symbolTriangle,
  type SymbolType,
} from 'd3-shape';
import { html, type Html } from '../render/html-escape.ts';

export type SeriesStyle = {
  /** The CSS class that sets the colour. */
  readonly className: string;
  readonly dash: string | null;
  readonly marker: SymbolType;
  /** The index of the texture drawn over filled areas; 0 means none. */
  readonly texture: number;
};

const colours = 6;
const dashes = [null, '7 4', '2 3', '11 4', '8 3 2 3', '4 3'];
const markers = [symbolCircle, symbolTriangle, symbolSquare, symbolDiamond, symbolTimes, symbolStar];
const markerArea = 36;

/** Returns the style of a chart's series by its zero-based index. */
export function seriesStyle(index: number): SeriesStyle {
  const colour = index % colours;
  const shifted = (index + Math.floor(index / colours)) % colours;
  return {
    className: `series-${colour + 1}`,
    dash: dashes[shifted] ?? null,
    marker: markers[shifted] ?? symbolCircle,
    texture: shifted,
  };
}

/** The style of the shared model: a solid line in the text colour. */
export const sharedStyle: SeriesStyle = {
  className: 'series-all',
  dash: null,
  marker: symbolCircle,
  texture: 0,
};

/** The style for time or bytes that belong to no hospital. */
export const restStyle: SeriesStyle = { ...sharedStyle, className: 'series-quiet' };

export function round1(value: number): number {
  return Math.round(value * 10) / 10;
}

export function markerAt(style: SeriesStyle, x: number, y: number): Html {
  const outline = symbol(style.marker, markerArea)() ?? '';
  const kind = style.className === sharedStyle.className ? 'marker marker-solid' : 'marker';
  return html`<path
    class="${kind} ${style.className}"
    transform="translate(${round1(x)} ${round1(y)})"
    d="${rounded(outline)}"
  />`;
}

/** Rounds the numbers in path data to one decimal place, which halves its size with no visible difference. */
export function rounded(pathData: string): string {
  return pathData.replaceAll(/-?\d+\.\d+(?:e-?\d+)?/gu, (number) => String(round1(Number(number))));
}

/** Draws a series' line and marker for tables and legends. It is decorative, so it is hidden from screen readers. */
export function lineSwatch(style: SeriesStyle): Html {
  return html`<svg class="swatch" width="26" height="12" viewBox="0 0 26 12" aria-hidden="true">
    <path class="line ${style.className}" d="M1 6H25" ${dashAttribute(style)} />
    ${markerAt(style, 13, 6)}
  </svg>`;
}

export function areaSwatch(style: SeriesStyle): Html {
  return html`<svg class="swatch" width="14" height="12" viewBox="0 0 14 12" aria-hidden="true">
    ${filledBar(style, 0, 0, 14, 12)}
  </svg>`;
}

export function dashAttribute(style: SeriesStyle): Html | null {
  return style.dash === null ? null : html` stroke-dasharray="${style.dash}"`;
}

/** Draws a bar in the series' colour, overlaid with its texture. */
export function filledBar(style: SeriesStyle, x: number, y: number, width: number, height: number): Html {
  const place = html`x="${round1(x)}" y="${round1(y)}" width="${round1(Math.max(width, 0))}" height="${round1(height)}"
  rx="1.5"`;
  const texture = style.texture === 0 ? null : html`<rect ${place} fill="url(#texture-${style.texture})" />`;
  return html`<rect class="fill ${style.className}" ${place} />${texture}`;
}

/** Defines the textures that the charts refer to. Include it once in a page. */
export function textureDefinitions(): Html {
  const strokes = [
    'M0 6L6 0M-1 1L1 -1M5 7L7 5',
    'M0 1.5H6M0 4.5H6',
    'M0 0L6 6M-1 5L1 7M5 -1L7 1',
    'M1.5 0V6M4.5 0V6',
    'M0 0L6 6M0 6L6 0',
  ];
  const patterns = strokes.map(
    (path, index) =>
      html`<pattern id="texture-${index + 1}" width="6" height="6" patternUnits="userSpaceOnUse"
        ><path class="texture" d="${path}"
      /></pattern>`,
  );
  return html`<svg class="definitions" width="0" height="0" aria-hidden="true"><defs>${patterns}</defs></svg>`;
}
