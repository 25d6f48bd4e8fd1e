// Reads the styles and numbering of a Word document (ECMA-376 part 1, 17.7 and 17.9). They affect the text because a style alone can hide
// it, raise it or set it in Symbol, and list numbers are not stored in the paragraphs.

import { numberAs, meaningfulLabel } from './list-labels.ts';
import { shiftBy } from './raised-text.ts';
import type { Shift } from './raised-text.ts';
import { inFont, symbolFontOf } from './symbol-fonts.ts';
import type { SymbolFont } from './symbol-fonts.ts';
import { attribute, elementsBy, readElement } from './xml-parts.ts';
import type { Attributes } from './xml-parts.ts';

/** An absent property is inherited. `ascii` is the font for character codes below 128, and `hAnsi` for the others. */
export type Format = {
  style?: string;
  ascii?: SymbolFont | null;
  hAnsi?: SymbolFont | null;
  vertAlign?: Shift | null;
  position?: Shift | null;
  vanish?: boolean;
  strike?: boolean;
  dstrike?: boolean;
  numId?: string;
  ilvl?: string;
};

export const isOn = (attributes: Attributes): boolean => !/^(?:0|false|off)$/.test(attribute(attributes, 'val') ?? '');

/** Applies a child element of `rPr` or `pPr` to `format`. */
export function takeFormat(format: Format, name: string, attributes: Attributes): void {
  const value = (): string => attribute(attributes, 'val') ?? '';
  switch (name) {
    case 'rStyle':
    case 'pStyle':
    case 'basedOn':
      format.style = value();
      return;
    case 'rFonts':
      for (const range of ['ascii', 'hAnsi'] as const) {
        const font = attribute(attributes, `${range}Theme`) ?? attribute(attributes, range);
        if (font !== undefined) format[range] = symbolFontOf(font);
      }
      return;
    case 'vertAlign':
      format.vertAlign = value() === 'superscript' ? 'up' : value() === 'subscript' ? 'down' : null;
      return;
    case 'position':
      format.position = shiftBy(Number.parseFloat(value()) / (value().endsWith('pt') ? 1 : 2));
      return;
    case 'vanish':
    case 'strike':
    case 'dstrike':
      format[name] = isOn(attributes);
      return;
    case 'numId':
    case 'ilvl':
      format[name] = value();
  }
}

type Level = Format & { start: number; numFmt: string; lvlText: string };
type List = { readonly levels: readonly Level[]; readonly counts: number[]; readonly restarts: Map<number, number> };

const numberFormats: Readonly<Record<string, string>> = {
  lowerLetter: 'a',
  upperLetter: 'A',
  lowerRoman: 'i',
  upperRoman: 'I',
};
const maxStyleDepth = 20;

export class WordStyles {
  readonly #file: string;
  readonly #style: (id: string) => string;
  readonly #num: (id: string) => string;
  readonly #abstractNum: (id: string) => string;
  readonly #formats = new Map<string, Format>();
  readonly #lists = new Map<string, List>();
  /** The item counters by abstract numbering definition. Lists that share a definition continue each other's numbers. */
  readonly #counts = new Map<string, number[]>();

  constructor(file: string, styles: string, numbering: string) {
    this.#file = file;
    this.#style = elementsBy(styles, 'style', 'styleId');
    this.#num = elementsBy(numbering, 'num', 'numId');
    this.#abstractNum = elementsBy(numbering, 'abstractNum', 'abstractNumId');
  }

  /** Returns `own` merged over its style and the styles that this style is based on. */
  resolved(own: Format, depth = 0): Format {
    const { style } = own;
    if (style === undefined || depth > maxStyleDepth) return own;
    let format = this.#formats.get(style);
    if (format === undefined) {
      const said: Format = {};
      let isPast = false;
      this.#read(this.#style(style), (name, attributes) => {
        isPast ||= name === 'rPrChange';
        if (!isPast) takeFormat(said, name, attributes);
      });
      format = this.resolved(said, depth + 1);
      this.#formats.set(style, format);
    }
    return { ...format, ...own };
  }

  /** Advances the list counter for a paragraph and returns its label. */
  nextLabel({ numId = '0', ilvl = '0' }: Format): string {
    if (numId === '0') return '';
    const { levels, counts, restarts } = this.#listOf(numId);
    const depth = Number(ilvl);
    const level = levels[depth];
    if (level === undefined) return '';
    counts[depth] = restarts.get(depth) ?? (counts[depth] ?? level.start - 1) + 1;
    counts.length = depth + 1;
    restarts.delete(depth);
    const font = level.ascii ?? level.hAnsi ?? null;
    if (level.numFmt === 'bullet') return meaningfulLabel(font === null ? level.lvlText : inFont(level.lvlText, font));
    return level.lvlText.replaceAll(/%([1-9])/g, (_, place: string) => {
      const { numFmt = 'none', start = 1 } = levels[Number(place) - 1] ?? {};
      return numFmt === 'none' ? '' : numberAs(numberFormats[numFmt] ?? '1', counts[Number(place) - 1] ?? start);
    });
  }

  #listOf(id: string): List {
    const known = this.#lists.get(id);
    if (known !== undefined) return known;
    const own = this.#num(id);
    const definition = /abstractNumId\s[^<>]*?val=["'](\d+)/.exec(own)?.[1] ?? '';
    const levels: Level[] = [];
    const restarts = new Map<number, number>();
    let depth = 0;
    for (const xml of [this.#abstractNum(definition), own])
      this.#read(xml, (name, attributes) => {
        const value = (): string => (attribute(attributes, 'val') ?? '').slice(0, 100);
        if (name === 'lvl' || name === 'lvlOverride') depth = Math.min(8, Number(attribute(attributes, 'ilvl')) || 0);
        if (name === 'lvl') levels[depth] = { start: 0, numFmt: 'decimal', lvlText: '' };
        const level = levels[depth];
        if (level === undefined) return;
        if (name === 'start') level.start = Number(value()) || 0;
        else if (name === 'startOverride') restarts.set(depth, Number(value()) || 0);
        else if (name === 'numFmt' || name === 'lvlText') level[name] = value();
        else takeFormat(level, name, attributes);
      });
    const list = { levels, restarts, counts: this.#counts.get(definition) ?? [] };
    this.#counts.set(definition, list.counts);
    this.#lists.set(id, list);
    return list;
  }

  #read(xml: string, open: Parameters<typeof readElement>[2]): void {
    if (xml !== '') readElement(this.#file, xml, open);
  }
}
