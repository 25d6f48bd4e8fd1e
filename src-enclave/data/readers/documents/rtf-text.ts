// Extracts the text of a Rich Text Format document (Microsoft, RTF 1.9.1) in one pass and without recursion. Embedded objects are skipped
// and reported as remarks.

import { all } from './name-entries.ts';
import { meaningfulLabel } from './list-labels.ts';
import { Page } from './page.ts';
import type { TextFormat, Remark, ExtractedText } from './page.ts';
import { shiftBy } from './raised-text.ts';
import type { Shift } from './raised-text.ts';
import { RtfFonts } from './rtf-fonts.ts';
import { endField, formulaPart, newField } from './word-fields.ts';
import type { Field } from './word-fields.ts';

/**
 * Where a group's text goes. With `wrapper` it is dropped, but nested groups may contain text; with `nothing` the whole group is skipped.
 */
type Destination = 'page' | 'fonts' | 'instruction' | 'entry' | 'head' | 'wrapper' | 'nothing';

/** The known destinations. Any other group that begins with \* is skipped. */
const destinations: ReadonlyMap<string, Destination> = new Map([
  ...all<Destination>(
    'colortbl stylesheet listtable listoverridetable revtbl rsidtbl info generator pict objdata datastore themedata ' +
      'colorschememapping latentstyles xmlnstbl annotation atnid atnauthor nonshppict bkmkstart bkmkend template filetbl ' +
      'private nonesttables shprslt sp xe tc tcn txe rxe pn pntxta pntxtb ftnsep ftnsepc ftncn aftnsep aftnsepc aftncn mmathPict',
    'nothing',
  ),
  ...all<Destination>('shp shpgrp shpinst shppict do object nesttableprops formfield upr', 'wrapper'),
  ...all<Destination>('header headerl headerr headerf footer footerl footerr footerf', 'head'),
  ...all<Destination>('ud result moMath moMathPara footnote shptxt dptxbxtext listtext pntext', 'page'),
  ['fonttbl', 'fonts'],
  ['fldinst', 'instruction'],
  ['ffl', 'entry'],
]);
const remarks: ReadonlyMap<string, Remark> = new Map([
  ['pict', 'pictures'],
  ['annotation', 'hidden-text'],
  ...all<Remark>('object subdocument mnary mm meqArr', 'parts-left-out'),
]);
const signs: ReadonlyMap<string, string> = new Map([
  ...Object.entries({
    tab: '\t',
    emdash: '—',
    endash: '–',
    bullet: '•',
    lquote: '‘',
    rquote: '’',
    ldblquote: '“',
    rdblquote: '”',
  }),
  ...Object.entries({ '~': '\u00A0', _: '-' }),
  ...all('emspace enspace qmspace', ' '),
  ...all('pmartabql pmartabqc pmartabqr pindtabql pindtabqc pindtabqr', '\t'),
]);

const lineEnds = new Set(['par', 'line', 'sect', 'page', 'column', '\r', '\n']);

type Group = {
  destination: Destination;
  page: Page;
  field: Field | null;
  font: number | null;
  shift: Shift | null;
  v: boolean;
  deleted: boolean;
  strike: boolean;
  /** The number of fallback characters that follow each \u for older readers. */
  uc: number;
  end: (() => void) | null;
};

const maximumDepth = 10_000;
const plain = { font: null, shift: null, v: false, deleted: false, strike: false };
/** The \ffres value which means that the field has its default. */
const unchanged = 25;

export const isRtf = (text: string): boolean => /^\s{0,20}\{\\rtf/.test(text);

/**
 * Extracts the text, with the remark `text-cut` if the document is truncated.
 * @param source The bytes of a file, or a string whose non-ASCII characters were already decoded along with the table that contains it.
 */
export function textOfRtf(source: Buffer | string): ExtractedText {
  return new RtfReader(typeof source === 'string').read(
    typeof source === 'string' ? source : source.toString('latin1'),
  );
}

/**
 * Returns the offset of the brace that closes the current group. Most of a typical file is header tables and pictures, which are skipped
 * this way.
 */
function endOfGroup(source: string, from: number): number {
  const marks = /[{}]|\\[\\{}]|\\bin(\d{1,10}) ?/g;
  marks.lastIndex = from;
  let depth = 0;
  for (let mark = marks.exec(source); mark !== null && depth <= maximumDepth; mark = marks.exec(source)) {
    if (mark[0] === '{') depth++;
    else if (mark[0] === '}' && depth-- === 0) return mark.index;
    else marks.lastIndex += Number(mark[1] ?? 0);
  }
  return source.length;
}

class RtfReader {
  readonly #page = new Page();
  readonly #isDecoded: boolean;
  readonly #groups: Group[] = [];
  #fonts = new RtfFonts();
  #group: Group = { ...plain, destination: 'page', page: this.#page, field: null, uc: 1, end: null };
  /** Bytes that are not yet decoded. A character can take two bytes, and the second may be written as plain text. */
  #bytes = '';
  #toSkip = 0;
  #isStar = false;

  constructor(isDecoded: boolean) {
    this.#isDecoded = isDecoded;
  }

  read(source: string): ExtractedText {
    const tokens = /\\([a-z]{1,32})(-?\d{1,10})? ?|\\'([0-9a-f]{2})|\\([^a-z'])|([{}])|([^\\{}\r\n]+)/gi;
    for (let token = tokens.exec(source); token !== null; token = tokens.exec(source)) {
      const [, word, digits, hex, sign, brace, text] = token;
      if (text !== undefined) this.#takeText(text, this.#isDecoded);
      else if (hex !== undefined) this.#takeText(String.fromCharCode(Number.parseInt(hex, 16)), false);
      else if (sign === '\\' || sign === '{' || sign === '}') this.#takeText(sign, false);
      else {
        this.#flush();
        if (word === 'bin') tokens.lastIndex += Math.max(0, Number(digits ?? 0));
        if (brace === '{') {
          if (this.#groups.push(this.#group) > maximumDepth) break;
          this.#group = { ...this.#group, end: null };
        } else if (brace === '}') this.#endGroup();
        else if (this.#toSkip > 0) this.#toSkip--;
        else this.#takeWord(word ?? sign ?? '', digits === undefined ? null : Number(digits));
        if (this.#group.destination === 'nothing') tokens.lastIndex = endOfGroup(source, tokens.lastIndex);
        if (brace !== undefined) this.#toSkip = 0;
        if (brace === '}' && this.#groups.length === 0 && !this.#continuesWithNextDocument(source, tokens)) break;
      }
    }
    this.#flush();
    if (this.#groups.length > 0) this.#page.remarks.add('text-cut');
    while (this.#groups.length > 0) this.#endGroup();
    return this.#page.shown();
  }

  /** True if another RTF document follows the end of this one, which is how databases append an addendum. Reading then continues there. */
  #continuesWithNextDocument(source: string, tokens: RegExp): boolean {
    const next = /\{\\rtf|[\p{L}\p{N}]/gu;
    next.lastIndex = tokens.lastIndex;
    const found = next.exec(source);
    if (found === null) return false;
    if (!isRtf(found[0])) {
      this.#page.remarks.add('parts-left-out');
      return false;
    }
    tokens.lastIndex = found.index;
    this.#fonts = new RtfFonts();
    this.#page.block();
    return true;
  }

  #endGroup(): void {
    const { end } = this.#group;
    this.#group = this.#groups.pop() ?? this.#group;
    this.#isStar = false;
    end?.();
  }

  #takeText(text: string, isDecoded: boolean): void {
    const skipped = Math.min(this.#toSkip, text.length);
    this.#toSkip -= skipped;
    if (this.#groups.length === 0) return;
    if (!isDecoded || !/[^\0-~]/.test(text)) this.#bytes += text.slice(skipped);
    else {
      this.#flush();
      this.#write(text.slice(skipped));
    }
  }

  #flush(): void {
    if (this.#bytes === '') return;
    this.#write(this.#fonts.decode(this.#bytes, this.#group.font).replaceAll('\0', ''));
    this.#bytes = '';
  }

  #look(): TextFormat {
    const { font, shift, v, deleted, strike } = this.#group;
    return { font: this.#fonts.symbolsOf(font), shift, isHidden: v || deleted || strike };
  }

  #write(text: string, look = this.#look()): void {
    const { destination, page, field } = this.#group;
    if (destination === 'page') page.write(text, look);
    else if (destination === 'fonts') this.#fonts.takeName(text);
    else if (destination === 'head' && text.trim() !== '') page.remarks.add('page-heads');
    else if (destination === 'instruction' && field !== null) field.instruction += text;
    else if (destination === 'entry') field?.entries.push((field.entries.pop() ?? '') + text);
  }

  #takeWord(word: string, number: number | null): void {
    const group = this.#group;
    const wasStar = this.#isStar;
    this.#isStar = word === '*';
    const remark = remarks.get(word);
    if (remark !== undefined && group.destination !== 'head') group.page.remarks.add(remark);
    const destination = destinations.get(word);
    if (destination !== undefined) this.#begin(word, destination);
    // The property groups of formula parts hold their values as text, which must not be output.
    else if (wasStar || (word.endsWith('Pr') && word.startsWith('m'))) group.destination = 'nothing';
    else if (group.destination === 'fonts') this.#fonts.takeWord(word, number ?? 0);
    else if (!this.#takeFormat(word, number) && !this.#takeField(word, number ?? 1)) this.#takeSign(word, number);
  }

  #begin(word: string, destination: Destination): void {
    const group = this.#group;
    if (group.destination === 'head' && destination !== 'nothing') return;
    group.destination = destination;
    const { page } = group;
    if (word === 'ffl') group.field?.entries.push('');
    else if (word === 'footnote' || word === 'shptxt' || word === 'dptxbxtext') {
      const { isHidden } = this.#look();
      Object.assign(group, plain);
      this.#divert((text) => (isHidden ? page.remarks.add('hidden-text') : page.aside(text)));
    } else if (word === 'listtext' || word === 'pntext')
      // The list label is read into a separate buffer, so that an unknown bullet character does not cause a warning about lost text.
      this.#divert((text) => page.label(meaningfulLabel(text)), new Page());
  }

  /** Redirects the rest of the group to a separate page, and passes its text to `end`. */
  #divert(end: (text: string) => void, part = this.#group.page.part()): void {
    this.#group.page = part;
    this.#group.end = () => end(part.text());
  }

  #takeFormat(word: string, number: number | null): boolean {
    const group = this.#group;
    switch (word) {
      case 'f':
        group.font = number;
        break;
      case 'plain':
        Object.assign(group, plain);
        break;
      case 'v':
      case 'deleted':
      case 'strike':
        group[word] = number !== 0;
        break;
      case 'striked':
        group.strike = number !== 0;
        break;
      // Text that a tracked change moved elsewhere.
      case 'mvf':
        group.deleted = true;
        break;
      case 'super':
      case 'msup':
      case 'sub':
      case 'msub':
        group.shift = number === 0 ? null : word.includes('sup') ? 'up' : 'down';
        break;
      case 'nosupersub':
        group.shift = null;
        break;
      case 'up':
      case 'dn':
        group.shift = shiftBy((number ?? 6) * (word === 'up' ? 0.5 : -0.5));
        break;
      case 'uc':
        group.uc = Math.max(0, number ?? 1);
        break;
      case 'deff':
      case 'ansicpg':
      case 'mac':
      case 'pc':
      case 'pca':
        this.#fonts.takeSetting(word, number ?? 0);
        break;
      default:
        return false;
    }
    return true;
  }

  #takeField(word: string, number: number): boolean {
    const group = this.#group;
    const { field, page, destination } = group;
    if (word === 'field') {
      const begun = (group.field = newField(page));
      if (destination === 'page') group.end = () => endField(begun, page, this.#look());
    } else if (field === null) return false;
    else if (word === 'fftype') field.form = number === 1 ? 'box' : number === 2 ? 'list' : null;
    else if (word === 'ffres') field.chosen = number === unchanged ? null : number;
    else if (word === 'ffdefres') field.preset = number;
    else return false;
    return true;
  }

  #takeSign(word: string, number: number | null): void {
    const { page, destination, uc, v, deleted } = this.#group;
    const sign = signs.get(word);
    if (word === 'u' && number !== null) {
      this.#write(number > 0xffff && number <= 0x10ffff ? String.fromCodePoint(number) : String.fromCharCode(number));
      this.#toSkip = uc;
    } else if (sign !== undefined) this.#write(sign, { ...this.#look(), font: null });
    else if (word === 'nestrow' && destination === 'wrapper') page.row();
    else if (destination !== 'page') return;
    else if (word === 'cell' || word === 'nestcell') page.endCell();
    else if (word === 'row' || word === 'nestrow' || word === 'trowd') page.row();
    else if (lineEnds.has(word)) {
      page.label('');
      if (v || deleted) page.flow(' ');
      else page.endLine();
    } else if (word.startsWith('m')) {
      const formula = formulaPart(word.slice(1));
      if (formula !== null) this.#divert((text) => page.flow(formula(text), { ...this.#look(), font: null }));
    }
  }
}
