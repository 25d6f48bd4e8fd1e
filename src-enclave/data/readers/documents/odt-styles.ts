// Reads the styles of an OpenDocument text that affect its content (ISO/IEC 26300, OpenDocument 1.3 part 3, 16 and 20). Named styles are in
// styles.xml; direct formatting is stored as automatic styles at the start of content.xml.

import { numberAs, meaningfulLabel } from './list-labels.ts';
import type { TextFormat } from './page.ts';
import type { Shift } from './raised-text.ts';
import { inFont, symbolFontOf } from './symbol-fonts.ts';
import type { SymbolFont } from './symbol-fonts.ts';
import { attribute, elementsBy, readElement } from './xml-parts.ts';
import type { Attributes } from './xml-parts.ts';

/** An absent property is inherited. */
export type Format = {
  parent?: string;
  font?: SymbolFont | null;
  shift?: Shift | null;
  isUnseen?: boolean;
  isStruck?: boolean;
};
type Level = Format &
  Readonly<Record<'bullet' | 'format' | 'prefix' | 'suffix', string> & Record<'start' | 'shown', number>>;

export const lookOf = ({ font = null, shift = null, isUnseen = false, isStruck = false }: Format): TextFormat => ({
  font,
  shift,
  isHidden: isUnseen || isStruck,
});

const maxStyleDepth = 20;

export class OdtStyles {
  /** True if a header or footer contains text. */
  readonly hasPageHeads: boolean;
  readonly #file: string;
  readonly #named: Readonly<Record<'style' | 'list', (name: string) => string>>;
  readonly #formats = new Map<string, Format>();
  readonly #lists = new Map<string, Level[]>();
  #format: Format = {};
  #levels: Level[] = [];

  constructor(file: string, xml: string) {
    this.#file = file;
    this.#named = { style: elementsBy(xml, 'style', 'style:name'), list: elementsBy(xml, 'list-style', 'style:name') };
    const masters = xml.indexOf(':master-styles');
    this.hasPageHeads = masters !== -1 && />\s*[^<\s]/.test(xml.slice(masters));
  }

  /** Handles an element of a style definition. */
  readonly take = (name: string, attributes: Attributes): void => {
    const said = (key: string): string | undefined => attribute(attributes, key);
    if (name === 'style') {
      const parent = said('parent-style-name');
      this.#formats.set(said('name') ?? '', (this.#format = parent === undefined ? {} : { parent }));
    } else if (name === 'list-style') this.#lists.set(said('name') ?? '', (this.#levels = []));
    else if (name.startsWith('list-level-style-')) {
      const level: Level = {
        bullet: said('bullet-char')?.slice(0, 2) ?? '',
        format: said('num-format') ?? '',
        prefix: said('num-prefix')?.slice(0, 100) ?? '',
        suffix: said('num-suffix')?.slice(0, 100) ?? '',
        start: Number(said('start-value') ?? 1),
        shown: Number(said('display-levels') ?? 1),
      };
      this.#format = this.#levels[Math.min(10, Number(said('level') ?? 1)) - 1] = level;
    } else if (name.endsWith('-style')) this.#format = {};
    else if (name === 'text-properties') takeProperties(this.#format, said);
  };

  /** Returns `outer` overlaid with the named style and its ancestors. */
  over(outer: Format, name: string | undefined, depth = 0): Format {
    if (name === undefined || depth > maxStyleDepth) return outer;
    if (!this.#formats.has(name)) {
      this.#formats.set(name, {});
      this.#read(this.#named.style(name));
    }
    const own = this.#formats.get(name) ?? {};
    return { ...this.over(outer, own.parent, depth + 1), ...own };
  }

  /**
   * Returns the label of a list item.
   * @param counts The item's number at each level, outermost first.
   */
  labelOf(list: string, counts: readonly number[]): string {
    const levels = this.levelsOf(list);
    const level = levels[counts.length - 1];
    if (level === undefined) return '';
    const { bullet, font = null, prefix, suffix, shown } = level;
    if (level.format === '') return meaningfulLabel(font === null ? bullet : inFont(bullet, font));
    const numbers = counts.map((count, depth) => numberAs(levels[depth]?.format ?? '1', count));
    return prefix + numbers.slice(-shown).join('.') + suffix;
  }

  levelsOf(list: string): readonly Level[] {
    if (!this.#lists.has(list)) {
      this.#lists.set(list, []);
      this.#read(this.#named.list(list));
    }
    return this.#lists.get(list) ?? [];
  }

  #read(xml: string): void {
    if (xml !== '') readElement(this.#file, xml, this.take);
  }
}

function takeProperties(format: Format, said: (key: string) => string | undefined): void {
  // A font that is declared twice gets a digit appended (Symbol1), which is removed. "Wingdings 2" is a different font and keeps its digit.
  const font = said('font-family') ?? said('font-name')?.replace(/(?<=[a-z]| \d)\d$/, '');
  if (font !== undefined) format.font = symbolFontOf(font);
  const position = said('text-position');
  if (position !== undefined) {
    const percent = position.startsWith('su') ? (position.startsWith('sub') ? -33 : 33) : Number.parseFloat(position);
    const least = /\s100%/.test(position) ? 15 : 1;
    format.shift = percent >= least ? 'up' : percent <= -least ? 'down' : null;
  }
  const line = said('text-line-through-style') ?? said('text-line-through-type');
  if (line !== undefined) format.isStruck = line !== 'none';
  const display = said('display');
  if (display !== undefined) format.isUnseen = display === 'none';
}
