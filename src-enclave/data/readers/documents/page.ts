// What the readers of documents write on, so that all formats say the same thing in the same way: a line for a paragraph or a row,
// a tab between cells, text boxes and footnotes on lines of their own, raised figures as raised figures.

import { raisedText } from './raised-text.ts';
import type { Shift } from './raised-text.ts';
import { inFont } from './symbol-fonts.ts';
import type { SymbolFont } from './symbol-fonts.ts';

/** What a document holds and its text does not, or that it was one. Each is told, with the number of texts (remark-notes.ts). */
export type Remark =
  'hidden-text' | 'unknown-signs' | 'parts-left-out' | 'pictures' | 'page-heads' | 'text-cut' | 'marked-up';
export type Shown = { readonly text: string; readonly remarks: ReadonlySet<Remark> };

/** Of all formatting, what changes the meaning. Hidden is also what is deleted or struck out. */
export type Look = { readonly font: SymbolFont | null; readonly shift: Shift | null; readonly isHidden: boolean };
export const plainLook: Look = { font: null, shift: null, isHidden: false };

export const checkBox = (isChecked: boolean): string => (isChecked ? '☒' : '☐');

/** Control characters and the private use area: their meaning is in a font only. */
// oxlint-disable-next-line no-control-regex
const unknownSigns = /[\0-\x08\x0E-\x1F\x7F-\x9F\uE000-\uF8FF\uFFFD]/g;

/** The text of a part is gone over once for each part around it. */
const deepestPart = 8;

export class Page {
  remarks = new Set<Remark>();
  #depth = 0;
  readonly #pieces: string[] = [];
  /** Waiting for the end of the line that they are anchored in. */
  #asides: string[] = [];
  // What stands before the next word. The end of a cell takes back that of its last paragraph, but not that of a row.
  #rowEnds = 0;
  #lineEnds = 0;
  #tabs = 0;
  #label = '';
  #isAfterSpace = true;
  #shifted = '';
  #shift: Shift = 'up';

  /** A page for a text box, a footnote or the like, whose text is then put onto this one. */
  part(): Page {
    const part = new Page();
    part.remarks = this.remarks;
    part.#depth = this.#depth + 1;
    return part;
  }

  /** Grows with whatever is written. */
  get size(): number {
    return this.#pieces.length + this.#asides.length + this.#shifted.length;
  }

  write(text: string, { font, shift, isHidden }: Look = plainLook): void {
    if (text === '') return;
    if (isHidden) {
      if (text.trim() !== '') this.remarks.add('hidden-text');
      return;
    }
    const shown = font === null ? text : inFont(text, font);
    if (shift !== this.#shift) this.#settle();
    if (shift === null) this.#put(shown);
    else {
      // One exponent may come in several runs.
      this.#shift = shift;
      this.#shifted += shown;
    }
    this.#isAfterSpace = shown.endsWith(' ');
  }

  /** As HTML and OpenDocument write: any white space is one space, and none at the start of a line. */
  flow(text: string, look: Look = plainLook): void {
    const spaced = text.replaceAll(/[ \t\r\n\f]{2,}|[\t\r\n\f]/g, ' ');
    this.write(this.#isAfterSpace && spaced.startsWith(' ') ? spaced.slice(1) : spaced, look);
  }

  /** The number or box before an item of a list; it comes with the first word. */
  label(text: string): void {
    this.#settle();
    this.#label = text === '' ? '' : `${text} `;
  }

  /** Two of them leave an empty line. */
  endLine(): void {
    this.#stop();
    if (this.#tabs === 0) this.#lineEnds++;
  }

  /** What follows begins a line, unless it begins a cell. */
  block(): void {
    this.#stop();
    if (this.#tabs + this.#rowEnds + this.#lineEnds === 0) this.#lineEnds = 1;
  }

  endCell(): void {
    this.#stop();
    if (this.#pieces.at(-1)?.endsWith(' ') === true) this.#pieces.push(this.#pieces.pop()?.trimEnd() ?? '');
    this.#lineEnds = 0;
    this.#tabs++;
  }

  /** At the start of a row and at its end. */
  row(): void {
    this.#stop();
    this.#rowEnds = Math.max(1, this.#rowEnds + this.#lineEnds);
    this.#lineEnds = this.#tabs = 0;
  }

  aside(text: string): void {
    if (text !== '') this.#asides.push(text);
  }

  /** Gives a function that takes back the words from here on. */
  mark(): () => void {
    this.#settle();
    const before = [this.#pieces.length, this.#rowEnds, this.#lineEnds, this.#tabs] as const;
    const asides = [...this.#asides];
    return () => {
      this.#settle();
      if (this.#pieces.length > before[0]) this.remarks.add('hidden-text');
      [this.#pieces.length, this.#rowEnds, this.#lineEnds, this.#tabs] = before;
      this.#asides = asides;
    };
  }

  text(): string {
    this.#settle();
    if (this.#depth > deepestPart) {
      this.remarks.add('parts-left-out');
      return '';
    }
    const whole = [this.#pieces.join(''), ...this.#asides].join('\n').replaceAll('\u00AD', '');
    const known = whole.replaceAll(unknownSigns, '\uFFFD');
    if (known.includes('\uFFFD')) this.remarks.add('unknown-signs');
    return known
      .split('\n')
      .map((line) => line.trimEnd())
      .join('\n')
      .replaceAll(/\n{3,}/g, '\n\n')
      .trim();
  }

  shown(): Shown {
    return { text: this.text(), remarks: this.remarks };
  }

  #stop(): void {
    this.#settle();
    this.#isAfterSpace = true;
  }

  #settle(): void {
    if (this.#shifted === '') return;
    const text = this.#shifted;
    this.#shifted = '';
    this.#put(raisedText(text, this.#shift, this.#pieces.at(-1) ?? ''));
  }

  #put(text: string): void {
    const ends = Math.min(2, this.#rowEnds + this.#lineEnds);
    if (ends + this.#tabs > 0) {
      const asides = ends > 0 ? this.#asides.splice(0).map((aside) => `\n${aside}`) : [];
      this.#pieces.push(asides.join('') + '\n'.repeat(ends) + '\t'.repeat(this.#tabs));
      this.#rowEnds = this.#lineEnds = this.#tabs = 0;
    }
    this.#pieces.push(this.#label + text);
    this.#label = '';
  }
}
