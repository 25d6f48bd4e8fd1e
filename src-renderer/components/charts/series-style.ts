// Assigns each series a colour, dash pattern and marker. Up to six hospitals differ in all three, so the chart is readable without colour.
// With more than six, only the global line is highlighted and the rest are grey.

export type ChartSeries = {
  readonly id: string;
  readonly label: string;
  /** One value per x, or null where there is none. */
  readonly values: readonly (number | null)[];
  /** True if the line continues across missing values, for a quantity that is measured less often. */
  readonly spansGaps?: boolean;
  /** True for the series of all hospitals together, which is drawn thick, in the neutral ink colour and on top. */
  readonly isGlobal?: boolean;
  /** A style from 0 to 5 that keeps a hospital's appearance the same on every chart. The default is its position among the hospitals. */
  readonly styleIndex?: number;
};

export type Marker = 'circle' | 'triangle' | 'square' | 'diamond' | 'cross' | 'ring';

/** A colour role, which chart-theme.ts resolves to an actual colour. */
export type SeriesHue = 'global' | 'grey' | 0 | 1 | 2 | 3 | 4 | 5;

export type SeriesStyle = {
  readonly hue: SeriesHue;
  /** Alternating dash and gap lengths in CSS pixels. An empty array is a solid line. */
  readonly dash: readonly number[];
  readonly marker: Marker | 'dot' | null;
  readonly width: number;
  readonly hasLabel: boolean;
};

export const maxStyledSeries = 6;

type Look = { readonly hue: 0 | 1 | 2 | 3 | 4 | 5; readonly dash: readonly number[]; readonly marker: Marker };

// tokens.css lists the same six styles next to --chart-1 … --chart-6.
const looks: readonly [Look, ...Look[]] = [
  { hue: 0, dash: [], marker: 'circle' },
  { hue: 1, dash: [7, 4], marker: 'triangle' },
  { hue: 2, dash: [1.5, 4], marker: 'square' },
  { hue: 3, dash: [12, 4], marker: 'diamond' },
  { hue: 4, dash: [9, 3, 2, 3], marker: 'cross' },
  { hue: 5, dash: [4, 3], marker: 'ring' },
];

export const globalStyle: SeriesStyle = { hue: 'global', dash: [], marker: 'dot', width: 3, hasLabel: true };
const greyStyle: SeriesStyle = { hue: 'grey', dash: [], marker: null, width: 1, hasLabel: false };

export function seriesLook(styleIndex: number): SeriesStyle {
  const look = looks[((styleIndex % looks.length) + looks.length) % looks.length] ?? looks[0];
  return { ...look, width: 1.8, hasLabel: true };
}

export function chooseStyles(series: readonly ChartSeries[]): readonly SeriesStyle[] {
  const hospitalCount = series.filter(({ isGlobal }) => isGlobal !== true).length;
  const isCrowded = hospitalCount > maxStyledSeries;
  let place = -1;
  return series.map(({ isGlobal, styleIndex }) => {
    if (isGlobal === true) return globalStyle;
    place += 1;
    return isCrowded ? greyStyle : seriesLook(styleIndex ?? place);
  });
}

/** Returns the series indices in drawing order: grey lines first, then the hospitals, and the global line on top. */
export function drawingOrder(styles: readonly SeriesStyle[]): readonly number[] {
  const rank = ({ hue }: SeriesStyle): number => (hue === 'grey' ? 0 : hue === 'global' ? 2 : 1);
  return styles
    .map((style, index) => ({ index, rank: rank(style) }))
    .sort((left, right) => left.rank - right.rank || left.index - right.index)
    .map(({ index }) => index);
}
