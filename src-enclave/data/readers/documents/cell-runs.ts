// Assembles the text of a workbook cell from individually formatted runs (ECMA-376 part 1, 18.4.4; spans in OpenDocument).

import { plainFormat } from './page.ts';
import type { TextFormat } from './page.ts';
import { raisedText } from './raised-text.ts';
import { inFont, symbolFontOf } from './symbol-fonts.ts';
import type { Attributes } from './xml-parts.ts';

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');

export class CellRuns {
  look = plainFormat;
  #runs: { text: string; readonly look: TextFormat }[] = [];

  /** Handles an opening element within Excel rich text. */
  open(name: string, attributes: Attributes): void {
    if (name === 'r') this.look = plainFormat;
    if (name !== 'rFont' && name !== 'vertAlign' && name !== 'strike') return;
    const { val: value = '' } = attributes();
    if (name === 'rFont') this.look = { ...this.look, font: symbolFontOf(value) };
    else if (name === 'strike') this.look = { ...this.look, isHidden: value !== '0' && value !== 'false' };
    else this.look = { ...this.look, shift: value === 'superscript' ? 'up' : value === 'subscript' ? 'down' : null };
  }

  add(text: string): void {
    const last = this.#runs.at(-1);
    if (last?.look === this.look) last.text += text;
    else this.#runs.push({ text, look: this.look });
  }

  /**
   * Returns the cell's text and resets for the next cell. Text with struck-out words is returned as HTML, so that ../shown-text.ts omits
   * them and counts the omission.
   */
  take(): string {
    const runs = this.#runs;
    [this.#runs, this.look] = [[], plainFormat];
    const isHtml = runs.some(({ look }) => look.isHidden);
    let [whole, before] = ['', ''];
    for (const { text, look } of runs) {
      const signs = look.font === null ? text : inFont(text, look.font);
      before = look.shift === null ? signs : raisedText(signs, look.shift, before);
      whole += look.isHidden ? `<del>${escaped(before)}</del>` : isHtml ? escaped(before) : before;
    }
    return whole;
  }
}
