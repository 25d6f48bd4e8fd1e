// Extracts the visible text of a Word document's body or footnotes, with all tracked changes accepted (ECMA-376 part 1, 17).

import type { XmlHandler } from '../xml.ts';
import { all } from './name-entries.ts';
import { Page } from './page.ts';
import type { TextFormat, Remark, ExtractedText } from './page.ts';
import type { Shift } from './raised-text.ts';
import { symbolFontOf } from './symbol-fonts.ts';
import { endField, formulaPart, newField } from './word-fields.ts';
import type { Field } from './word-fields.ts';
import { isOn, takeFormat } from './word-styles.ts';
import type { Format, WordStyles } from './word-styles.ts';
import { attribute } from './xml-parts.ts';
import type { Attributes } from './xml-parts.ts';
import { XmlScopes } from './xml-scopes.ts';

/** The state that applies to an element's content. An element that changes it gets its own copy. */
type Scope = {
  readonly page: Page;
  readonly paragraph: { format: Format; isJoined: boolean };
  run: Format;
  isDeleted: boolean;
  readonly shift: Shift | null;
  /** What the child elements are: content, or properties of the run, the paragraph, the paragraph mark or the table row. */
  readonly holds: 'content' | 'words' | 'instruction' | 'rPr' | 'pPr' | 'mark' | 'trPr' | 'nothing';
};

/** Elements that are ignored with their content: superseded formatting, settings and phonetic guides. */
const silent = new Set(
  'rPrChange pPrChange trPrChange numberingChange tblPr tblPrEx tblGrid tcPr sectPr sdtPr sdtEndPr ctrlPr tabs rt'.split(
    ' ',
  ),
);
const signs: ReadonlyMap<string, string> = new Map(Object.entries({ tab: '\t', ptab: '\t', noBreakHyphen: '-' }));
const remarks: ReadonlyMap<string, Remark> = new Map([
  ...all<Remark>('blip imagedata contentPart', 'pictures'),
  // Embedded objects, charts, SmartArt, ActiveX controls, other files, and formulas that do not fit on one line.
  ...all<Remark>('OLEObject objectEmbed objectLink chart relIds control subDoc nary m eqArr', 'parts-left-out'),
  ['commentReference', 'hidden-text'],
]);

export class WordText implements XmlHandler {
  readonly #styles: WordStyles;
  /** Footnotes, endnotes and embedded parts, by element name and ID. Each is written only once. */
  readonly #parts: Map<string, ExtractedText>;
  readonly #fields: (Field & { isShowing: boolean })[] = [];
  readonly #scopes: XmlScopes<Scope>;
  /** The value of `page.size` at the start of the latest `AlternateContent` element. */
  #choiceBegun = 0;

  constructor(page: Page, styles: WordStyles, parts: Map<string, ExtractedText>) {
    this.#styles = styles;
    this.#parts = parts;
    const paragraph = { format: {}, isJoined: false };
    this.#scopes = new XmlScopes<Scope>({ page, paragraph, run: {}, isDeleted: false, shift: null, holds: 'content' });
  }

  readonly open: XmlHandler['open'] = (name, attributes) => {
    const outer = this.#scopes.inner;
    let end: (() => void) | undefined;
    if (silent.has(name)) this.#scopes.enter({ holds: 'nothing' });
    else if (outer.holds === 'content') end = this.#openContent(name, attributes);
    else if (outer.holds !== 'nothing') this.#takeProperty(name, attributes);
    this.#scopes.push(outer, end);
  };

  readonly close: XmlHandler['close'] = () => {
    const isLast = this.#scopes.pop();
    // A field that was never closed has consumed the rest of the document as its instruction.
    if (isLast && this.#isInInstruction()) this.#scopes.inner.page.remarks.add('text-cut');
  };

  readonly text: XmlHandler['text'] = (text) => {
    const { holds, page, run } = this.#scopes.inner;
    if (holds === 'instruction') {
      const field = this.#fields.at(-1);
      if (field !== undefined) field.instruction += text;
    }
    if (holds !== 'words' || this.#isInInstruction()) return;
    const look = this.#look();
    const { ascii = null, hAnsi = null } = run;
    if (ascii === hAnsi) page.write(text, look);
    else
      for (const [index, piece] of text.split(/([^ -~]+)/).entries())
        page.write(piece, { ...look, font: index % 2 === 0 ? ascii : (hAnsi ?? (piece >= '\uF000' ? ascii : null)) });
  };

  #look(): TextFormat {
    const { run, isDeleted, shift } = this.#scopes.inner;
    return {
      font: run.ascii ?? null,
      shift: shift ?? run.vertAlign ?? run.position ?? null,
      isHidden: isDeleted || run.vanish === true || run.strike === true || run.dstrike === true,
    };
  }

  #isInInstruction(): boolean {
    return this.#fields.at(-1)?.isShowing === false || this.#fields.at(-2)?.isShowing === false;
  }

  #takeProperty(name: string, attributes: Attributes): void {
    const { holds, run, paragraph } = this.#scopes.inner;
    if (holds === 'rPr') takeFormat(run, name, attributes);
    else if (holds === 'pPr' && name === 'rPr') this.#scopes.enter({ holds: 'mark' });
    else if (holds === 'pPr') takeFormat(paragraph.format, name, attributes);
    else if (holds === 'mark')
      paragraph.isJoined ||= name === 'del' || name === 'moveFrom' || (name === 'vanish' && isOn(attributes));
    else if (holds === 'trPr' && name === 'del') this.#scopes.inner.isDeleted = true;
  }

  /** Handles an opening content element, and returns the action to run when it closes, if any. */
  #openContent(name: string, attributes: Attributes): (() => void) | undefined {
    const scope = this.#scopes.inner;
    const { page, paragraph } = scope;
    switch (name) {
      case 'p': {
        const own = this.#scopes.enter({ paragraph: { format: {}, isJoined: false } }).paragraph;
        const begun = page.size;
        return () => {
          page.label('');
          const isHidden = scope.isDeleted || (own.format.vanish === true && page.size === begun);
          if (!own.isJoined && !isHidden) page.endLine();
          // A paragraph whose mark is deleted or hidden joins the next one. The space keeps numbers on either side apart.
          else if (page.size !== begun) page.flow(' ');
        };
      }
      case 'pPr':
        this.#scopes.enter({ holds: 'pPr' });
        return () => {
          paragraph.format = this.#styles.resolved(paragraph.format);
          if (!paragraph.isJoined && !scope.isDeleted) page.label(this.#styles.nextLabel(paragraph.format));
        };
      case 'r':
        this.#scopes.enter({ run: paragraph.format });
        return undefined;
      case 'rPr': {
        const { run } = this.#scopes.enter({ holds: 'rPr', run: {} });
        return () => void (scope.run = { ...scope.run, ...this.#styles.resolved(run) });
      }
      case 't':
        this.#scopes.enter({ holds: 'words' });
        return undefined;
      case 'delText':
        this.#scopes.enter({ holds: 'words', isDeleted: true });
        return undefined;
      case 'instrText':
        this.#scopes.enter({ holds: 'instruction' });
        return undefined;
      case 'del':
      case 'moveFrom':
        this.#scopes.enter({ isDeleted: true });
        return undefined;
      case 'sup':
      case 'sub':
        this.#scopes.enter({ shift: name === 'sup' ? 'up' : 'down' });
        return undefined;
      case 'tr':
        page.row();
        this.#scopes.enter({});
        return () => page.row();
      case 'trPr': {
        const row = this.#scopes.enter({ holds: 'trPr' });
        return () => void (scope.isDeleted = row.isDeleted);
      }
      case 'tc':
        return () => page.endCell();
      case 'AlternateContent':
        this.#choiceBegun = page.size;
        return undefined;
      case 'Choice':
      case 'Fallback': {
        // Only the first alternative that produces text is used (ECMA-376 part 3).
        const begun = this.#choiceBegun;
        if (page.size !== begun) this.#scopes.enter({ holds: 'nothing' });
        return () => void (this.#choiceBegun = begun);
      }
      default:
        return (
          this.#openPart(name, attributes) ?? this.#openField(name, attributes) ?? this.#writeSign(name, attributes)
        );
    }
  }

  /** Handles the elements that are first written to a separate page: notes, text boxes and formula parts. */
  #openPart(name: string, attributes: Attributes): (() => void) | undefined {
    const { page } = this.#scopes.inner;
    if (name === 'footnote' || name === 'endnote') {
      const key = `${name}Reference ${attribute(attributes, 'id')}`;
      const note = this.#scopes.enter({ page: new Page() }).page;
      return () => void this.#parts.set(key, note.shown());
    }
    const formula = formulaPart(name);
    if (name !== 'txbxContent' && formula === null) return undefined;
    const part = this.#scopes.enter({ page: page.part(), isDeleted: this.#look().isHidden, run: {} }).page;
    return () => {
      const text = part.text();
      if (formula === null) page.aside(text);
      else if (text !== '') page.flow(formula(text), { ...this.#look(), shift: null });
    };
  }

  #openField(name: string, attributes: Attributes): (() => void) | undefined {
    const { page } = this.#scopes.inner;
    if (name === 'fldSimple') {
      const simple = { ...newField(page), instruction: attribute(attributes, 'instr') ?? '' };
      return () => endField(simple, page, this.#look());
    }
    const field = this.#fields.at(-1);
    const step = name === 'fldChar' ? attribute(attributes, 'fldCharType') : null;
    if (step === 'begin') this.#fields.push({ ...newField(page), isShowing: false });
    else if (field === undefined) return undefined;
    else if (step === 'separate') field.isShowing = true;
    else if (step === 'end') {
      this.#fields.pop();
      if (!this.#isInInstruction()) endField(field, page, this.#look());
    } else if (name === 'checkBox' || name === 'ddList') field.form = name === 'ddList' ? 'list' : 'box';
    else if (name === 'listEntry') field.entries.push(attribute(attributes, 'val') ?? '');
    else if (name === 'checked' || name === 'result' || name === 'default') {
      const value = field.form === 'box' ? Number(isOn(attributes)) : Number(attribute(attributes, 'val'));
      field[name === 'default' ? 'preset' : 'chosen'] = value;
    }
    return undefined;
  }

  #writeSign(name: string, attributes: Attributes): undefined {
    const { page } = this.#scopes.inner;
    const look = this.#look();
    if (this.#isInInstruction()) return;
    if (name === 'sym') {
      const code = Number.parseInt(attribute(attributes, 'char') ?? '', 16) || 0xfffd;
      page.write(String.fromCharCode(code), { ...look, font: symbolFontOf(attribute(attributes, 'font') ?? '') });
    } else if (name === 'footnoteReference' || name === 'endnoteReference' || name === 'altChunk') {
      const key = `${name} ${attribute(attributes, 'id')}`;
      const part = this.#parts.get(key);
      this.#parts.delete(key);
      for (const remark of look.isHidden ? ['hidden-text' as const] : (part?.remarks ?? ['parts-left-out' as const]))
        page.remarks.add(remark);
      if (part === undefined || look.isHidden) return;
      if (name !== 'altChunk') page.aside(part.text);
      else {
        page.block();
        page.write(part.text);
        page.endLine();
      }
    }
    if (look.isHidden) return;
    // WordArt keeps its text in an attribute.
    if (name === 'textpath') page.aside(attribute(attributes, 'string') ?? '');
    else if (name === 'br' || name === 'cr') page.endLine();
    else page.write(signs.get(name) ?? '', { ...look, font: null });
    const remark = remarks.get(name);
    if (remark !== undefined) page.remarks.add(remark);
  }
}
