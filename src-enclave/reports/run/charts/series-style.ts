// Styles chart series with a colour from the page's theme plus a dash pattern, marker and texture. The first six series differ in all of
// these; later ones repeat a colour with a different dash and marker.

import { line, pageInk, polygon, rectangle, type Drawing, type Mark, type Point } from '../../render/drawing.ts';

/** A marker is a polygon, given by the distance of each corner from its centre. Without corners it is a circle. */
type Marker = { readonly radii: readonly number[]; readonly turn?: number };

export type SeriesStyle = {
  readonly colour: string;
  readonly dash: readonly number[];
  readonly marker: Marker;
  /** The number of the texture drawn over filled areas; 0 means none. */
  readonly texture: number;
};

const repeated = (radii: readonly number[], times: number): number[] =>
  Array.from({ length: times }, () => radii).flat();

const circle: Marker = { radii: [] };
const triangle: Marker = { radii: repeated([5.3], 3) };
const square: Marker = { radii: repeated([4.2], 4), turn: 1 / 8 };
const diamond: Marker = { radii: repeated([5.6, 3.2], 2) };
const cross: Marker = { radii: repeated([4.2, 0], 4), turn: 1 / 8 };
const star: Marker = { radii: repeated([5.7, 2.2], 5) };

const markers = [circle, triangle, square, diamond, cross, star];
const dashes = [[], [4, 2.25], [1, 1.75], [6.25, 2.25], [4.5, 1.75, 1, 1.75], [2.25, 1.75]];
const colours = 6;

/** Returns the style of a chart's series by its zero-based index. */
export function seriesStyle(index: number): SeriesStyle {
  const shifted = (index + Math.floor(index / colours)) % colours;
  return {
    colour: pageInk.series((index % colours) + 1),
    dash: dashes[shifted] ?? [],
    marker: markers[shifted] ?? circle,
    texture: shifted,
  };
}

/** The style of the shared model: a solid line in the text colour. */
export const sharedStyle: SeriesStyle = { colour: pageInk.shared, dash: [], marker: circle, texture: 0 };

/** The style for time or bytes that belong to no hospital. */
export const restStyle: SeriesStyle = { ...sharedStyle, colour: pageInk.rule };

export const seriesLine = ({ colour, dash }: SeriesStyle, points: readonly Point[], width = 1.75): Mark =>
  line(points, { stroke: colour, width, dash });

/** The shared model's marker is solid, and all others are hollow. */
export function markerAt(style: SeriesStyle, at: Point): Mark {
  const { colour, marker } = style;
  const paint =
    style === sharedStyle
      ? { fill: colour, stroke: pageInk.surface, width: 1.2 }
      : { fill: pageInk.surface, stroke: colour, width: 1.6 };
  return marker === circle ? { kind: 'dot', at, radius: 3.4, ...paint } : polygon(at, marker.radii, paint, marker.turn);
}

/** Draws a piece of a series' line that is centred on a point, with its marker if it has any. */
export function lineSample(style: SeriesStyle, [x, y]: Point, length: number, hasMarker: boolean): Mark[] {
  const ends = [-1, 1].map((side): Point => [x + (side * length) / 2, y]);
  return [seriesLine(style, ends), ...(hasMarker ? [markerAt(style, [x, y])] : [])];
}

/** Draws a bar in the series' colour, overlaid with its texture. */
export function filledBar({ colour, texture }: SeriesStyle, at: Point, width: number, height: number): Mark[] {
  const fills = texture === 0 ? [colour] : [colour, pageInk.texture(texture)];
  return fills.map((fill) => rectangle(at, width, height, { fill, stroke: 'none' }));
}

export const lineSwatch = (style: SeriesStyle): Drawing => ({
  width: 26,
  height: 12,
  marks: lineSample(style, [13, 6], 24, true),
});

export const areaSwatch = (style: SeriesStyle): Drawing => ({
  width: 14,
  height: 12,
  marks: filledBar(style, [0, 0], 14, 12),
});
