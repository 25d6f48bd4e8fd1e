// Renders Word fields, in both .docx and RTF (ECMA-376 part 1, 17.16). Most fields store the text that they last showed; this file handles
// those whose text must be derived from their instruction or form data.

import { checkBox } from './page.ts';
import type { TextFormat, Page } from './page.ts';
import { symbolFontOf } from './symbol-fonts.ts';

export type Field = {
  instruction: string;
  form: 'box' | 'list' | null;
  /** 1 for a checked box, or the index of the selected list entry. Null if `preset` applies. */
  chosen: number | null;
  preset: number;
  readonly entries: string[];
  /** The value of `page.size` when the field began. */
  readonly begun: number;
};

export const newField = (page: Page): Field => ({
  instruction: '',
  form: null,
  chosen: null,
  preset: 0,
  entries: [],
  begun: page.size,
});

/** Writes the text that the field shows, unless the field has already produced some. */
export function endField(field: Field, page: Page, look: TextFormat): void {
  if (page.size !== field.begun) return;
  const plain = { ...look, font: null };
  const chosen = field.chosen ?? field.preset;
  if (field.form !== null) {
    page.write(field.form === 'box' ? checkBox(chosen === 1) : (field.entries[chosen] ?? ''), plain);
    return;
  }
  const [kind = '', first = '', ...rest] = field.instruction.trim().split(/\s+/, 200);
  switch (kind.toUpperCase()) {
    case 'SYMBOL': {
      const name = /\\f\s*(?:"([^"]*)"|(\S+))/.exec(rest.join(' '));
      const font = name === null ? look.font : symbolFontOf(name[1] ?? name[2] ?? '');
      return page.write(String.fromCharCode(Number(first) || 0xfffd), { ...look, font });
    }
    case 'MACROBUTTON':
    case 'GOTOBUTTON':
      return page.write(rest.join(' '), look);
    case 'EQ':
    case 'INCLUDETEXT':
    case 'LINK':
    case 'FORMCHECKBOX':
    case 'FORMDROPDOWN':
      if (!look.isHidden) page.remarks.add('parts-left-out');
  }
}

/** Returns a function that renders a formula element (22.1) on one line. Null for elements whose text is used as it is. */
export function formulaPart(name: string): ((text: string) => string) | null {
  const grouped = (text: string): string => (/^[\p{L}\p{N}.,]*$/u.test(text) ? text : `(${text})`);
  switch (name) {
    // The leading space keeps 1 and ½ from becoming 11/2.
    case 'f':
      return (text) => ` ${text}`;
    case 'num':
      return (text) => `${grouped(text)}/`;
    case 'den':
      return grouped;
    case 'rad':
      return (text) => `√${grouped(text)}`;
    case 'd':
      return (text) => `(${text})`;
    default:
      return null;
  }
}
