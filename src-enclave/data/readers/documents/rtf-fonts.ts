// The font table of an RTF letter (RTF 1.9.1, "Font Table"): what a byte stands for is said by its font.

import { decode, encodingExists } from 'iconv-lite';

import { symbolFontOf } from './symbol-fonts.ts';
import type { SymbolFont } from './symbol-fonts.ts';

/** By \fcharset. Any other takes that of the document. */
const codePages: Readonly<Record<number, string>> = {
  0: 'cp1252',
  77: 'macroman',
  78: 'cp932',
  79: 'cp949',
  80: 'cp936',
  81: 'cp950',
  85: 'macgreek',
  86: 'macturkish',
  88: 'maccenteuro',
  89: 'maccyrillic',
  128: 'cp932',
  129: 'cp949',
  130: 'cp1361',
  134: 'cp936',
  136: 'cp950',
  161: 'cp1253',
  162: 'cp1254',
  163: 'cp1258',
  177: 'cp1255',
  178: 'cp1256',
  186: 'cp1257',
  204: 'cp1251',
  222: 'cp874',
  238: 'cp1250',
  254: 'cp437',
  255: 'cp850',
};
const documentPages: Readonly<Record<string, string>> = { mac: 'macroman', pc: 'cp437', pca: 'cp850' };
const symbolCharset = 2;

const pageNumbered = (number: number): string =>
  number === 65_001 ? 'utf8' : number === 10_000 ? 'macroman' : `cp${number}`;

type Font = { name: string; codePage: string | null; symbols: SymbolFont | null };

export class RtfFonts {
  readonly #fonts = new Map<number, Font>();
  #codePage = 'cp1252';
  #preset = 0;
  #defined: Font = { name: '', codePage: null, symbols: null };

  /** A control word of the header. */
  takeSetting(word: string, number: number): void {
    if (word === 'deff') this.#preset = number;
    else if (word !== 'ansicpg') this.#codePage = documentPages[word] ?? this.#codePage;
    else if (number > 0) this.#codePage = pageNumbered(number);
  }

  /** A control word of the table. */
  takeWord(word: string, number: number): void {
    if (word === 'f') this.#fonts.set(number, (this.#defined = { name: '', codePage: null, symbols: null }));
    else if (word === 'cpg') this.#defined.codePage = pageNumbered(number);
    else if (word === 'fcharset') {
      this.#defined.codePage = codePages[number] ?? null;
      if (number === symbolCharset) this.#defined.symbols = 'unknown';
    }
  }

  takeName(text: string): void {
    const font = this.#defined;
    font.name = (font.name + text).slice(0, 100);
    // LibreOffice's own font of signs is in Unicode.
    font.symbols = symbolFontOf(font.name) ?? (/^(?:open|star)symbol/i.test(font.name) ? null : font.symbols);
  }

  /** @param font Null: the document's default. */
  symbolsOf(font: number | null): SymbolFont | null {
    return this.#fonts.get(font ?? this.#preset)?.symbols ?? null;
  }

  /** @param bytes One in each letter. Those of a code page that is not known become U+FFFD. */
  decode(bytes: string, font: number | null): string {
    if (!/[\u0080-\u00FF]/.test(bytes) || this.symbolsOf(font) !== null) return bytes;
    const own = this.#codePage === 'utf8' ? null : this.#fonts.get(font ?? this.#preset)?.codePage;
    // Programs leave a Western font on Russian or Chinese, which has no plain letters among its own.
    const isForeign = own === 'cp1252' && /[\u0080-\u00FF]{3}/.test(bytes);
    const codePage = own === null || own === undefined || isForeign ? this.#codePage : own;
    if (codePage === 'cp1252' && !/[\u0080-\u009F]/.test(bytes)) return bytes;
    return encodingExists(codePage)
      ? decode(Buffer.from(bytes, 'latin1'), codePage)
      : bytes.replaceAll(/[\u0080-\u00FF]/g, '\uFFFD');
  }
}
