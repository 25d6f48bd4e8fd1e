// Interprets the CSS that changes the meaning of a text: hiding, strikethrough, superscripts and subscripts, and symbol fonts. Element,
// class and ID selectors are supported, including nested ones. A rule that hides content with any other selector, or that adds text, causes
// a remark.

import type { Remark } from './page.ts';
import { shiftBy } from './raised-text.ts';
import type { Shift } from './raised-text.ts';
import { symbolFontOf } from './symbol-fonts.ts';
import type { SymbolFont } from './symbol-fonts.ts';

/** An absent property is inherited or takes the element's default. */
export type CssFormat = {
  font?: SymbolFont | null;
  shift?: Shift | null;
  isGone?: boolean;
  isInvisible?: boolean;
  isTiny?: boolean;
  isStruck?: boolean;
  isBlock?: boolean;
  keepsLines?: boolean;
};

const mayMatter = /display|mso-|opacity|font|visibility|decoration|vertical|white-space/i;

export function formatOfCss(declarations: string): CssFormat {
  const format: CssFormat = {};
  if (!mayMatter.test(declarations)) return format;
  for (const declaration of declarations.toLowerCase().split(';')) {
    const colon = declaration.indexOf(':');
    const value = declaration
      .slice(colon + 1)
      .replace('!important', '')
      .trim();
    const length = Number.parseFloat(value);
    const property = declaration.slice(0, colon).trim();
    switch (property) {
      case 'display':
        format.isGone = value === 'none';
        format.isBlock = /^(?:block|flex|grid|list-item|table|table-row|table-cell)$/.test(value);
        break;
      case 'mso-hide':
      case 'opacity':
        if (value === 'all' || length === 0) format.isGone = true;
        break;
      case 'font-size':
        format.isTiny = length === 0;
        break;
      case 'visibility':
        format.isInvisible = value === 'hidden' || value === 'collapse';
        break;
      case 'text-decoration':
      case 'text-decoration-line':
        format.isStruck = value.includes('line-through');
        break;
      case 'vertical-align':
        format.shift = value === 'super' ? 'up' : value === 'sub' ? 'down' : shiftOf(value);
        break;
      // Word uses this property for text that was raised manually.
      case 'mso-text-raise':
        format.shift = shiftOf(value);
        break;
      case 'font-family':
        format.font = symbolFontOf(value);
        break;
      case 'font':
        format.font = symbolFontOf(/\d[a-z%]{0,4} ([^\d].{0,80})$/.exec(value)?.[1] ?? '');
        break;
      case 'white-space':
        format.keepsLines = value.startsWith('pre') || value === 'break-spaces';
    }
  }
  return format;
}

const shiftOf = (distance: string): Shift | null =>
  shiftBy(Number.parseFloat(distance) * (/e[mx]$/.test(distance) ? 10 : distance.endsWith('%') ? 0.1 : 1));

/** The names by which selectors can match an element: `p`, `.note`, `#hint`. */
export type Names = readonly string[];
type Rule = { readonly path: readonly Names[]; readonly format: CssFormat; readonly weight: number };

/** The maximum number of comparisons between selectors and elements. Without a limit, a crafted file could take arbitrarily long. */
const maxSteps = 20_000_000;

export class StyleSheet {
  readonly #rules = new Map<string, Rule[]>();
  #count = 0;
  #steps = 0;

  get isEmpty(): boolean {
    return this.#rules.size === 0;
  }

  add(css: string, remarks: Set<Remark>): void {
    const heads: string[] = [];
    /** The number of enclosing at-rules that do not apply to every screen, such as those for print, fonts or pages. */
    let others = 0;
    const isOther = (head: string): boolean => head.startsWith('@') && !/^@media (?:only )?(?:screen|all)$/.test(head);
    const pieces = css.replaceAll(/\/\*[^]*?(?:\*\/|$)|<!--|-->/g, '').split(/([{}])/);
    for (let at = 0; at + 1 < pieces.length; at += 2) {
      const text = pieces[at] ?? '';
      if (pieces[at + 1] === '{') {
        const head = text
          .slice(text.lastIndexOf(';') + 1)
          .trim()
          .toLowerCase();
        others += Number(isOther(head));
        heads.push(head);
        continue;
      }
      const head = heads.pop() ?? '@';
      if (others === 0 && !head.startsWith('@')) this.#addRule(head, text, remarks);
      others = Math.max(0, others - Number(isOther(head)));
    }
  }

  /**
   * Returns the combined format of the rules that match an element.
   * @param outer The element's ancestors, outermost first.
   */
  formatOf(names: Names, outer: readonly { readonly names: Names }[], remarks: Set<Remark>): CssFormat {
    if (this.#steps > maxSteps) {
      remarks.add('parts-left-out');
      return {};
    }
    const isOf = (wanted: Names = [], has: Names): boolean => wanted.every((name) => has.includes(name));
    const fits = ({ path }: Rule): boolean => {
      this.#steps += path.length === 1 ? 1 : outer.length + 1;
      if (!isOf(path.at(-1), names)) return false;
      let step = 0;
      for (const element of outer) if (step < path.length - 1 && isOf(path[step], element.names)) step++;
      return step === path.length - 1;
    };
    const rules = names.flatMap((name) => this.#rules.get(name) ?? []).filter(fits);
    const format: CssFormat = {};
    for (const rule of rules.sort((left, right) => left.weight - right.weight)) Object.assign(format, rule.format);
    return format;
  }

  #addRule(selectors: string, declarations: string, remarks: Set<Remark>): void {
    if (/(?:^|[\s;])content\s*:\s*["'][^"'\s]/.test(declarations)) remarks.add('parts-left-out');
    const format = formatOfCss(declarations);
    if (Object.keys(format).length === 0) return;
    const doesHide = format.isGone === true || format.isInvisible === true || format.isStruck === true;
    for (const selector of selectors.split(',')) {
      const path = selector
        .trim()
        .split(/[\s>]+/, 8)
        .map((step) => step.split(/(?=[.#])/, 8));
      const key = path.at(-1)?.at(-1) ?? '';
      const rules = this.#rules.get(key) ?? [];
      if (!/^[\w\s>.#-]+$/.test(selector)) {
        if (doesHide && !/::?(?:before|after|-)/.test(selector)) remarks.add('parts-left-out');
        continue;
      }
      const specificity = path
        .flat()
        .reduce((sum, name) => sum + (name[0] === '#' ? 1e4 : name[0] === '.' ? 100 : 1), 0);
      rules.push({ path, format, weight: specificity * 1e7 + this.#count++ });
      this.#rules.set(key, rules);
    }
  }
}
