// A figure or chart as a list of lines, dots and texts, so that it can be written as SVG and as shapes in a Word file. Lengths are CSS
// pixels (96 per inch), and the origin is at the top left.

import { escapeHtml } from './html-escape.ts';

export type Point = readonly [x: number, y: number];

type Paint = {
  readonly stroke: string;
  readonly fill?: string;
  readonly width?: number;
  /** The lengths of dashes and gaps in turn, as multiples of the line's width. */
  readonly dash?: readonly number[];
};

export type TextMark = {
  readonly kind: 'text';
  /** `y` is the middle of the line. */
  readonly at: Point;
  readonly text: string;
  readonly anchor: 'start' | 'middle' | 'end';
  readonly isBold?: boolean;
  /** Without a colour, the text has that of its figure or chart. */
  readonly colour?: string;
};

export type Mark =
  /** A path with a fill is closed. */
  | ({ readonly kind: 'path'; readonly points: readonly Point[] } & Paint)
  | ({ readonly kind: 'dot'; readonly at: Point; readonly radius: number } & Paint)
  | TextMark;

export type Drawing = { readonly width: number; readonly height: number; readonly marks: readonly Mark[] };

/**
 * The literal colours of a figure, which can be saved as a file of its own. Blue and vermilion are from the palette of Okabe and Ito, which
 * readers with a colour vision deficiency can tell apart.
 */
export const ink = { black: '#000000', white: '#FFFFFF', grey: '#767676', blue: '#0072B2', vermilion: '#D55E00' };

/** The colours of a chart, which follow the light or dark theme of its page. They mean nothing outside that page. */
export const pageInk = {
  text: 'var(--text)',
  quiet: 'var(--text-3)',
  surface: 'var(--surface)',
  sunken: 'var(--sunken)',
  accent: 'var(--accent)',
  rule: 'var(--border-strong)',
  grid: 'var(--chart-grid)',
  shared: 'var(--chart-global)',
  /** There are six colours of series and five textures, each numbered from 1. */
  series: (number: number): string => `var(--chart-${number})`,
  texture: (number: number): string => `url(#texture-${number})`,
};

export const [fontSize, lineHeight] = [12, 16];
/** The width of the text on an A4 page with margins of 25 mm. */
export const figureWidth = 600;
/** The width of a card that takes half of a page's row. */
export const chartWidth = 520;

export const text = (at: Point, said: string, anchor: TextMark['anchor'] = 'start', isBold = false): TextMark => ({
  kind: 'text',
  at,
  text: said,
  anchor,
  isBold,
});

export const line = (points: readonly Point[], paint: Partial<Paint> = {}): Mark => ({
  kind: 'path',
  points,
  stroke: ink.black,
  ...paint,
});

export const segment = (x1: number, y1: number, x2: number, y2: number, paint: Partial<Paint> = {}): Mark =>
  line(
    [
      [x1, y1],
      [x2, y2],
    ],
    paint,
  );

export const rectangle = ([x, y]: Point, width: number, height: number, paint: Partial<Paint> = {}): Mark =>
  line(
    [
      [x, y],
      [x + width, y],
      [x + width, y + height],
      [x, y + height],
    ],
    { fill: ink.white, ...paint },
  );

/** Draws a polygon whose corners are at equal angles and at the given distances. The first is at the top, plus `turn` of a full turn. */
export function polygon([x, y]: Point, radii: readonly number[], paint: Partial<Paint> = {}, turn = 0): Mark {
  const corners = radii.map((radius, corner): Point => {
    const angle = 2 * Math.PI * (turn + corner / radii.length);
    return [x + radius * Math.sin(angle), y - radius * Math.cos(angle)];
  });
  return line(corners, { fill: ink.white, ...paint });
}

const graphemes = new Intl.Segmenter('en');
const charactersOf = (said: string): string[] => Array.from(graphemes.segment(said), (part) => part.segment);

function emsOf(character: string): number {
  if (/^[\sijlft.,:;!'’()|]/u.test(character)) return 0.3;
  if (/^[mwMW%@]/u.test(character)) return 0.92;
  if (/^[\p{Lu}&]/u.test(character)) return 0.74;
  return /^[ -\u052F\u2010-\u2027]/u.test(character) ? 0.58 : 1.25;
}

/** Estimates the width of a text in Arial, erring on the wide side, because no font is at hand to measure it. */
export const widthOf = (said: string, isBold = false): number =>
  (isBold ? 1.08 : 1) * fontSize * charactersOf(said).reduce((sum, character) => sum + emsOf(character), 0);

/** Breaks a text into lines that fit a width. A word is broken only if it is wider than a whole line. */
export function wrapped(said: string, width: number, isBold = false): string[] {
  const lines: string[] = [];
  let current = '';
  const add = (piece: string, gap: string): void => {
    if (current !== '' && widthOf(current + gap + piece, isBold) > width) {
      lines.push(current);
      current = '';
    }
    current += (current === '' ? '' : gap) + piece;
  };
  for (const word of said.split(/[ \t\r\n]+/u)) {
    if (widthOf(word, isBold) <= width) add(word, ' ');
    else for (const [index, character] of charactersOf(word).entries()) add(character, index === 0 ? ' ' : '');
  }
  return [...lines, current];
}

const figureDecimals = 3;
const rounded = (value: number, decimals: number): number => Number(value.toFixed(decimals));

export function pathData({ points, fill }: Extract<Mark, { kind: 'path' }>, decimals = figureDecimals): string {
  const written = points.map((point) => point.map((value) => rounded(value, decimals)).join(' '));
  return `M ${written.join(' L ')}${fill === undefined ? '' : ' Z'}`;
}

/** Returns the SVG element of a mark, with its text escaped and its coordinates rounded to a number of decimal places. */
export function svgElementOf(mark: Mark, decimals: number): string {
  const short = (value: number): number => rounded(value, decimals);
  if (mark.kind === 'text') {
    const x = short(mark.at[0]);
    const baseline = short(mark.at[1] + 0.35 * fontSize);
    const weight = mark.isBold ? ' font-weight="bold"' : '';
    const colour = mark.colour === undefined ? '' : ` fill="${mark.colour}"`;
    return `<text x="${x}" y="${baseline}" text-anchor="${mark.anchor}"${weight}${colour}>${escapeHtml(mark.text)}</text>`;
  }
  const { stroke, fill = 'none', width = 1, dash = [] } = mark;
  const dashes = dash.length === 0 ? '' : ` stroke-dasharray="${dash.map((part) => short(part * width)).join(' ')}"`;
  const paint = `fill="${fill}" stroke="${stroke}" stroke-width="${width}"${dashes}`;
  return mark.kind === 'path'
    ? `<path d="${pathData(mark, decimals)}" ${paint}/>`
    : `<circle cx="${short(mark.at[0])}" cy="${short(mark.at[1])}" r="${short(mark.radius)}" ${paint}/>`;
}

/** Returns a standalone SVG image with its printed size in millimetres. It uses no style sheet, script or external font. */
export function svgOf({ width, height, marks }: Drawing, title: string): string {
  const millimetres = (pixels: number): string => `${((pixels * 25.4) / 96).toFixed(1)}mm`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${millimetres(width)}" height="${millimetres(height)}" viewBox="0 0 ${width} ${height}" role="img" font-family="Arial, Helvetica, sans-serif" font-size="${fontSize}" fill="${ink.black}" stroke-linejoin="round">`,
    `<title>${escapeHtml(title)}</title>`,
    `<rect width="${width}" height="${height}" fill="${ink.white}"/>`,
    ...marks.map((mark) => svgElementOf(mark, figureDecimals)),
    '</svg>\n',
  ].join('\n');
}
