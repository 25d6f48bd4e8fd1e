// Extracts the visible text of an OpenDocument text file (OpenDocument 1.3 part 3). Form fields that were converted from Word appear as
// LibreOffice's `field:fieldmark`.

import type { XmlHandler } from '../xml.ts';
import { lookOf } from './odt-styles.ts';
import type { Format, OdtStyles } from './odt-styles.ts';
import { all } from './name-entries.ts';
import { Page, checkBox } from './page.ts';
import type { TextFormat, Remark } from './page.ts';
import { endField, newField } from './word-fields.ts';
import type { Field } from './word-fields.ts';
import { attribute } from './xml-parts.ts';
import type { Attributes } from './xml-parts.ts';
import { XmlScopes } from './xml-scopes.ts';

/** The state that applies to an element's content. An element that changes it gets its own copy. */
type Scope = {
  readonly page: Page;
  readonly format: Format;
  readonly isHidden: boolean;
  readonly holds: 'blocks' | 'words' | 'styles' | 'controls' | 'nothing';
  readonly list: { readonly style: string; readonly depth: number; readonly counts: number[] };
  /** Shared by the whole paragraph, because a field anywhere in it can hide all of it. */
  readonly paragraph: { isHidden: boolean };
};

const silent = new Set('font-face-decls scripts note-citation ruby-text title desc binary-data number'.split(' '));
const hidden = new Set(['annotation', 'deletion', 'covered-table-cell']);
const shapes = new Set('note frame custom-shape rect ellipse circle caption polygon path line connector'.split(' '));
const remarks: ReadonlyMap<string, Remark> = new Map([
  ['image', 'pictures'],
  ...all<Remark>('object object-ole plugin applet floating-frame', 'parts-left-out'),
]);

export class OdtText implements XmlHandler {
  readonly #styles: OdtStyles;
  /** The text that each form control shows, by its ID. Controls are defined before the text that uses them. */
  readonly #controls = new Map<string, string>();
  /** The current item numbers of each list, by list ID and by style. */
  readonly #counts = new Map<string, number[]>();
  #control = '';
  #field: Field | null = null;
  readonly #scopes: XmlScopes<Scope>;

  constructor(page: Page, styles: OdtStyles) {
    this.#styles = styles;
    const list = { style: '', depth: 0, counts: [] };
    this.#scopes = new XmlScopes<Scope>({
      page,
      format: {},
      isHidden: false,
      holds: 'blocks',
      list,
      paragraph: { isHidden: false },
    });
  }

  readonly open: XmlHandler['open'] = (name, attributes) => {
    const outer = this.#scopes.inner;
    let end: (() => void) | undefined;
    if (outer.holds === 'styles') this.#styles.take(name, attributes);
    else if (outer.holds === 'controls') this.#takeControl(name, attributes);
    // `text:title` is a visible field, whereas `svg:title` only describes a picture.
    else if (silent.has(name) && !(name === 'title' && outer.holds === 'words'))
      this.#scopes.enter({ holds: 'nothing' });
    else if (outer.holds !== 'nothing') end = this.#openContent(name, attributes);
    this.#scopes.push(outer, end);
  };

  readonly close: XmlHandler['close'] = () => {
    this.#scopes.pop();
  };

  readonly text: XmlHandler['text'] = (text) => {
    if (this.#scopes.inner.holds === 'words') this.#scopes.inner.page.flow(text, this.#look());
  };

  #look(): TextFormat {
    const { format, isHidden } = this.#scopes.inner;
    return isHidden ? { ...lookOf(format), isHidden } : lookOf(format);
  }

  /** Handles an opening content element, and returns the action to run when it closes, if any. */
  #openContent(name: string, attributes: Attributes): (() => void) | undefined {
    const { page, format, isHidden } = this.#scopes.inner;
    const said = (key: string): string | undefined => attribute(attributes, key);
    switch (name) {
      case 'automatic-styles':
      case 'forms':
        this.#scopes.enter({ holds: name === 'forms' ? 'controls' : 'styles' });
        return undefined;
      case 'p':
      case 'h': {
        const paragraph = { isHidden: false };
        const own = this.#scopes.enter({
          holds: 'words',
          format: this.#styles.over({}, said('style-name')),
          paragraph,
        });
        const [begun, takeBack] = [page.size, page.mark()];
        return () => {
          if (paragraph.isHidden) takeBack();
          else if (!isHidden && !(own.format.isUnseen === true && page.size === begun)) page.endLine();
          if (!isHidden) page.label('');
        };
      }
      case 'span':
      case 'a':
        this.#scopes.enter({ format: this.#styles.over(format, said('style-name')) });
        return undefined;
      case 'hidden-paragraph':
        this.#scopes.inner.paragraph.isHidden ||= said('is-hidden') === 'true';
        return undefined;
      case 'section':
      case 'hidden-text':
        if (said('display') === 'none' || said('is-hidden') === 'true') this.#scopes.enter({ isHidden: true });
        return undefined;
      case 'table-row':
        if (isHidden || (said('visibility') ?? 'visible') !== 'visible')
          return void this.#scopes.enter({ isHidden: true });
        page.row();
        return () => page.row();
      case 'table-cell':
        return isHidden ? undefined : () => page.endCell();
      case 'list':
        this.#openList(said);
        return undefined;
      case 'list-item':
        if (!isHidden) this.#countItem(said('start-value'));
        return undefined;
      case 'fieldmark':
      case 'fieldmark-start':
      case 'fieldmark-end':
      case 'param':
        return this.#openField(name, said);
      default: {
        if (hidden.has(name)) return void this.#scopes.enter({ isHidden: true, holds: 'blocks' });
        if (!shapes.has(name)) return this.#writeSign(name, said);
        const own = this.#scopes.enter({ page: page.part(), holds: 'blocks', isHidden: this.#look().isHidden });
        this.#scopes.enter({ list: { style: '', depth: 0, counts: [] } });
        return () => page.aside(own.page.text());
      }
    }
  }

  #writeSign(name: string, said: (key: string) => string | undefined): undefined {
    const { page } = this.#scopes.inner;
    const look = { ...this.#look(), font: null };
    if (look.isHidden) return;
    if (name === 's') page.write(' '.repeat(Math.max(1, Math.min(100, Number(said('c')) || 1))), look);
    else if (name === 'tab') page.write('\t', look);
    else if (name === 'line-break') page.endLine();
    else if (name === 'control') {
      const shown = this.#controls.get(said('control') ?? '');
      this.#controls.delete(said('control') ?? '');
      if (shown === undefined) page.remarks.add('parts-left-out');
      else page.flow(` ${shown} `, look);
    }
    const remark = remarks.get(name);
    if (remark !== undefined) page.remarks.add(remark);
  }

  #openList(said: (key: string) => string | undefined): void {
    const { list } = this.#scopes.inner;
    const style = said('style-name') ?? list.style;
    const continued = said('continue-list') ?? (said('continue-numbering') === 'true' ? `style ${style}` : '');
    const counts = list.depth > 0 ? list.counts : (this.#counts.get(continued) ?? []);
    for (const key of [`style ${style}`, said('id') ?? 'no id']) this.#counts.set(key, counts);
    this.#scopes.enter({ list: { style, depth: list.depth + 1, counts } });
  }

  #countItem(start: string | undefined): void {
    const { page, list } = this.#scopes.inner;
    const { style, depth, counts } = list;
    if (depth === 0) return;
    const first = this.#styles.levelsOf(style)[depth - 1]?.start ?? 1;
    counts[depth - 1] = start === undefined ? (counts[depth - 1] ?? first - 1) + 1 : Number(start);
    counts.length = depth;
    page.label(this.#styles.labelOf(style, counts));
  }

  #openField(name: string, said: (key: string) => string | undefined): (() => void) | undefined {
    const { page } = this.#scopes.inner;
    const end = (): void => {
      if (this.#field !== null) endField(this.#field, page, this.#look());
      this.#field = null;
    };
    if (name === 'fieldmark-end') return end;
    if (name !== 'param') {
      const type = said('type') ?? '';
      const form = type.endsWith('FORMCHECKBOX') ? 'box' : type.endsWith('FORMDROPDOWN') ? 'list' : null;
      this.#field = { ...newField(page), form };
      return name === 'fieldmark' ? end : undefined;
    }
    const [field, key, value = ''] = [this.#field, said('name'), said('value')];
    if (field === null) return undefined;
    if (key === 'Checkbox_Checked') field.chosen = Number(value === 'true');
    else if (key === 'Dropdown_Selected') field.chosen = Number(value);
    else if (key === 'Dropdown_ListEntry') field.entries.push(value);
    return undefined;
  }

  #takeControl(name: string, attributes: Attributes): void {
    const said = (key: string): string | undefined => attribute(attributes, key);
    const label = said('label') ?? '';
    if (name === 'option') {
      const before = this.#controls.get(this.#control) ?? '';
      if (said('current-selected') === 'true')
        this.#controls.set(this.#control, before === '' ? label : `${before}, ${label}`);
      return;
    }
    const id = said('id');
    if (id === undefined) return;
    this.#control = id;
    const state =
      name === 'radio' ? (said('current-selected') ?? said('selected')) : (said('current-state') ?? said('state'));
    const isBox = name === 'checkbox' || name === 'radio';
    const value = name === 'password' ? '' : (said('current-value') ?? said('value') ?? label);
    this.#controls.set(id, isBox ? `${checkBox(state === 'checked' || state === 'true')} ${label}` : value);
  }
}
