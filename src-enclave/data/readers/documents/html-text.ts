// Extracts the text that a browser would show for HTML (WHATWG HTML, "Rendering") in letters, cells and narratives. It also reads the HL7
// CDA narrative block, which is HTML with other element names. It makes one pass over the markup, runs no scripts and fetches nothing.

import { decodeHTML, decodeHTMLAttribute } from 'entities/decode';

import { StyleSheet, formatOfCss } from './css-format.ts';
import type { CssFormat, Names } from './css-format.ts';
import { blockTags, isHtmlTag, tagReader, voidTags } from './html-tags.ts';
import type { Tag } from './html-tags.ts';
import { all } from './name-entries.ts';
import { numberAs } from './list-labels.ts';
import { Page, checkBox, plainFormat } from './page.ts';
import type { TextFormat, ExtractedText } from './page.ts';
import { symbolFontOf } from './symbol-fonts.ts';

/** `xml` stands for XML of an unknown kind, in which each element is put on its own line. */
type Dialect = 'html' | 'cda' | 'xml';

type Element = {
  readonly name: string;
  readonly names: Names;
  /** The depth of the nearest ancestor with the same name, or -1. */
  readonly namesake: number;
  readonly attributes: Tag['attributes'];
  readonly format: CssFormat;
  readonly look: TextFormat;
  page: Page;
  /** For a list, the number of its latest item. For a MathML element, the number of its children so far. */
  count: number;
  end: (() => void) | null;
};

const cdaNames: ReadonlyMap<string, string> = new Map(
  Object.entries({ paragraph: 'p', list: 'ul', item: 'li', content: 'span', linkhtml: 'a', rendermultimedia: 'svg' }),
);
const presets: ReadonlyMap<string, CssFormat> = new Map([
  ...all<CssFormat>('del s strike', { isStruck: true }),
  // These elements collapse line breaks. Elsewhere they are kept, because plain text with a few tags relies on them.
  ...all<CssFormat>('body p li td th h1 h2 h3 h4 h5 h6', { keepsLines: false }),
  ...all<CssFormat>('pre textarea', { keepsLines: true }),
  ['sup', { shift: 'up' }],
  ['sub', { shift: 'down' }],
]);
/** Implied end tags. Opening an element closes the nearest open element in `ended`, unless one in `bounds` is nearer. */
const implied = new Map<string, readonly [ended: readonly string[], bounds: readonly string[]]>([
  ...[...blockTags]
    .filter((name) => name !== 'br' && name !== 'textarea')
    .map((name) => [name, [['p'], ['td', 'th', 'footnote']]] as const),
  ...all('td th', [['td', 'th'], ['table']] as const),
  ...all('dd dt', [['dd', 'dt'], ['dl']] as const),
  ['tr', [['tr'], ['table']]],
  ['li', [['li'], ['ol', 'ul']]],
  ['option', [['option'], ['select']]],
]);
const unshown = new Set(['script', 'style', 'template', 'datalist', 'xml']);
const maximumDepth = 256;

/** Decodes entities as a browser does, even without a semicolon, except in words that merely begin like one: "signs&parameters". */
export const decodeEntities = (text: string): string =>
  text.includes('&')
    ? decodeHTML(text.replaceAll(/&(?=(?:para|not|sect|reg|cent|macr|eth)[a-z]+\b(?!;))/g, '&amp;'))
    : text;

export function textOfHtml(markup: string, dialect: Dialect = 'html'): ExtractedText {
  return new HtmlReader(dialect).read(markup);
}

class HtmlReader {
  readonly #dialect: Dialect;
  readonly #sheet = new StyleSheet();
  readonly #root: Element;
  readonly #open: Element[] = [];
  readonly #depths = new Map<string, number>();
  #options: { readonly text: string; readonly isSelected: boolean }[] = [];

  constructor(dialect: Dialect) {
    this.#dialect = dialect;
    const format = { keepsLines: true };
    this.#root = {
      name: '',
      names: [],
      namesake: -1,
      attributes: new Map(),
      format,
      look: plainFormat,
      page: new Page(),
      count: 0,
      end: null,
    };
  }

  get #inner(): Element {
    return this.#open.at(-1) ?? this.#root;
  }

  read(markup: string): ExtractedText {
    const { page } = this.#root;
    const tagAt = tagReader(markup);
    const declaration = /<(?:!\[?[a-z]|\?[a-z])[^<>]*>/iy;
    /** Returns the start and end offsets of the next match of `mark`. */
    const until = (mark: RegExp, from: number): readonly [number, number] => {
      mark.lastIndex = from;
      const found = mark.exec(markup);
      if (found === null) page.remarks.add('text-cut');
      return found === null ? [markup.length, markup.length] : [found.index, mark.lastIndex];
    };
    let written = 0;
    for (let at = markup.indexOf('<'); at !== -1; at = markup.indexOf('<', Math.max(at + 1, written))) {
      const tag = tagAt(at);
      const isComment = markup.startsWith('<!--', at);
      const isData = markup.startsWith('<![CDATA[', at);
      declaration.lastIndex = at;
      if (tag === null && !isComment && !isData && !declaration.test(markup)) continue;
      this.#write(decodeEntities(markup.slice(written, at)));
      if (isComment) written = until(/-->/g, at + 2)[1];
      else if (isData) {
        const [end, after] = until(/\]\]>/g, at);
        this.#write(markup.slice(at + '<![CDATA['.length, end));
        written = after;
      } else if (tag === null) written = declaration.lastIndex;
      else if (tag.kind === 'open' && this.#isUnshown(tag.name)) {
        const [end, after] = until(new RegExp(`</${tag.name}\\s*>`, 'gi'), tag.end);
        if (tag.name === 'style' && !/print/.test(tag.attributes.get('media') ?? ''))
          this.#sheet.add(markup.slice(tag.end, end), page.remarks);
        written = after;
      } else {
        this.#takeTag(tag);
        written = tag.end;
      }
    }
    this.#write(decodeEntities(markup.slice(written)));
    this.#closeFrom(0);
    return page.shown();
  }

  #isUnshown(name: string): boolean {
    return unshown.has(name) || (name === 'title' && this.#dialect === 'html');
  }

  #write(text: string): void {
    if (text === '') return;
    const { page, look, format } = this.#inner;
    const spaced = text.replaceAll('\u00A0', ' ');
    if (format.keepsLines !== true || look.isHidden) return page.flow(spaced, look);
    for (const [index, line] of spaced.split(/\r\n?|\n/).entries()) {
      if (index > 0) page.block();
      page.flow(line, look);
    }
  }

  #takeTag(tag: Tag): void {
    const local = this.#dialect === 'cda' ? tag.name.slice(tag.name.indexOf(':') + 1) : tag.name;
    const name = (this.#dialect === 'cda' ? cdaNames.get(local) : undefined) ?? local;
    if (tag.kind === 'close') {
      const depth = this.#depthOf([name]);
      if (depth !== -1) this.#closeFrom(depth);
      else if (blockTags.has(name)) this.#inner.page.block();
      return;
    }
    const rule = implied.get(name);
    if (rule !== undefined && this.#depthOf(rule[0]) > this.#depthOf(rule[1])) this.#closeFrom(this.#depthOf(rule[0]));
    // Limits the nesting caused by unclosed tags, such as a <font> on every line.
    if (this.#open.length === maximumDepth) this.#closeFrom(maximumDepth - 1);
    const outer = this.#inner;
    const element = this.#elementOf(name, tag.attributes, outer);
    this.#depths.set(name, this.#open.push(element) - 1);
    if (element.format.isGone !== true) this.#begin(element, outer);
    if (tag.kind === 'empty' || voidTags.has(name)) this.#closeFrom(this.#open.length - 1);
  }

  #closeFrom(depth: number): void {
    while (this.#open.length > depth) {
      const { name, namesake, end } = this.#inner;
      this.#open.pop();
      this.#depths.set(name, namesake);
      end?.();
    }
  }

  /** Returns the depth of the nearest open element with one of these names, or -1 if there is none. */
  #depthOf(names: readonly string[]): number {
    return names.reduce((depth, name) => Math.max(depth, this.#depths.get(name) ?? -1), -1);
  }

  #elementOf(name: string, attributes: Tag['attributes'], outer: Element): Element {
    const names = [name];
    const own: CssFormat = { ...presets.get(name) };
    if (attributes.size > 0) {
      for (const one of attributes.get('class')?.toLowerCase().split(/\s+/, 16) ?? []) names.push(`.${one}`);
      if (attributes.has('id')) names.push(`#${attributes.get('id')?.toLowerCase()}`);
      if (attributes.has('face')) own.font = symbolFontOf(attributes.get('face') ?? '');
      if (attributes.has('hidden') || attributes.get('revised') === 'delete') own.isGone = true;
      if (/strike/i.test(attributes.get('stylecode') ?? '')) own.isStruck = true;
    }
    if (!this.#sheet.isEmpty) Object.assign(own, this.#sheet.formatOf(names, this.#open, outer.page.remarks));
    const style = attributes.get('style');
    if (style !== undefined) Object.assign(own, formatOfCss(decodeHTMLAttribute(style)));
    // In MathML, the second child is the superscript or subscript.
    if ((outer.name === 'msup' || outer.name === 'msub') && outer.count++ > 0)
      own.shift = outer.name === 'msup' ? 'up' : 'down';
    const isCell = name === 'td' || name === 'th' || name === 'tr';
    const around = outer.format;
    const format: Required<CssFormat> = {
      font: own.font === undefined ? (around.font ?? null) : own.font,
      // Some style sheets put <sup> on the baseline and raise it by other means, so the element's default still applies.
      shift: (isCell || blockTags.has(name) ? null : own.shift) ?? presets.get(name)?.shift ?? outer.look.shift,
      isGone: around.isGone === true || own.isGone === true,
      isStruck: around.isStruck === true || own.isStruck === true,
      isInvisible: own.isInvisible ?? around.isInvisible ?? false,
      isTiny: own.isTiny ?? around.isTiny ?? false,
      keepsLines: own.keepsLines ?? around.keepsLines ?? true,
      isBlock: own.isBlock ?? false,
    };
    const isHidden = format.isGone || format.isStruck || format.isInvisible || format.isTiny;
    const look = { font: format.font, shift: format.shift, isHidden };
    return {
      name,
      names,
      namesake: this.#depths.get(name) ?? -1,
      attributes,
      format,
      look,
      page: outer.page,
      count: 0,
      end: null,
    };
  }

  #begin(element: Element, outer: Element): void {
    const { name, attributes, page, format } = element;
    const divert = (end: (text: string) => void): void => {
      const part = (element.page = page.part());
      element.end = () => end(part.text());
    };
    const answer = (text: string): void => page.flow(` ${text} `, { ...element.look, font: null });
    if (outer.name === 'mfrac') page.flow(outer.count++ === 0 ? ' ' : '/');
    switch (name) {
      case 'tr':
        page.row();
        element.end = () => page.row();
        return;
      case 'td':
      case 'th':
        element.end = () => page.endCell();
        return;
      case 'footnote':
        return divert((text) => page.aside(text));
      // Phonetic guides and a formula's source code are dropped.
      case 'rt':
      case 'rp':
      case 'annotation':
        return divert(() => {});
      case 'input':
        return answer(inputShown(attributes));
      case 'option':
        return divert((text) => this.#options.push({ text, isSelected: attributes.has('selected') }));
      case 'select':
        this.#options = [];
        return divert(() => {
          const selected = this.#options.filter(({ isSelected }) => isSelected);
          const shown = selected.length > 0 || attributes.has('multiple') ? selected : this.#options.slice(0, 1);
          answer(shown.map(({ text }) => text).join(', '));
        });
      case 'img':
      case 'svg':
      case 'canvas':
        page.remarks.add('pictures');
        return page.flow(' ');
      case 'iframe':
      case 'frame':
      case 'object':
      case 'embed':
      case 'msqrt':
      case 'mroot':
      case 'msubsup':
        page.remarks.add('parts-left-out');
        return;
      case 'ol':
        element.count = (Number.parseInt(attributes.get('start') ?? '1', 10) || 0) - 1;
    }
    const isBlock = blockTags.has(name) || format.isBlock === true || name === 'text';
    if (!isBlock && (this.#dialect !== 'xml' || isHtmlTag(name))) return;
    page.block();
    if (name === 'li' && (outer.name === 'ol' || outer.attributes.get('listtype') === 'ordered')) {
      outer.count = Number.parseInt(attributes.get('value') ?? '', 10) || outer.count + 1;
      page.label(`${numberAs(outer.attributes.get('type') ?? '1', outer.count)}.`);
    }
    element.end = () => {
      page.block();
      if (name === 'li') page.label('');
    };
  }
}

function inputShown(attributes: Tag['attributes']): string {
  const type = attributes.get('type')?.toLowerCase() ?? 'text';
  if (type === 'checkbox' || type === 'radio') return checkBox(attributes.has('checked'));
  return /^(?:hidden|password|submit|reset|button|image|file)$/.test(type)
    ? ''
    : decodeHTMLAttribute(attributes.get('value') ?? '');
}
