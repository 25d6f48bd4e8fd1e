// Gives the screens their texts, and the number and date formatters, in the current language.

import { useSyncExternalStore } from 'react';
import { createStore } from 'zustand';
import {
  formatIn,
  renderCode,
  type ArgumentsFor,
  type Format,
  type NamesByCode,
  type ResultLanguage,
  type Tree,
} from '../../src-main/contract/index.ts';
import { de, en } from '../../src-main/contract/screen-texts.ts';
import { languageOf, type Locale } from './locale.ts';
import { pseudoTree } from './pseudo.ts';

export type { Format };

type Names = NamesByCode<typeof en>;
type Value = string | number | null | undefined;

/** Renders a text. The compiler checks its key and its arguments. */
export type Translate = <Key extends keyof Names>(key: Key, ...args: ArgumentsFor<Names[Key], Value>) => string;
/** Renders a text whose key is built from data, such as a status, so that tests must check it. An unknown key is shown as it is. */
export type Say = (key: string, args?: Readonly<Record<string, Value>>) => string;

export type Texts = {
  readonly t: Translate;
  readonly say: Say;
  readonly format: Format;
  readonly language: ResultLanguage;
};

export function textsIn(locale: Locale): Texts {
  const language = languageOf(locale);
  const format = formatIn(language);
  const catalogue: Tree = locale === 'en-XA' ? pseudoTree(en) : { en, de }[language];
  const texts = { catalogue, language, fraction: format.number, showsGaps: true };
  const say: Say = (key, args) => renderCode(key, args, texts) ?? key;
  return { t: say, say, format, language };
}

const store = createStore(() => textsIn('en'));

/** Switches the language. All screens update immediately. */
export function changeLocale(locale: Locale): void {
  store.setState(textsIn(locale), true);
  // Screen readers choose their voice by this attribute, and the browser its hyphenation.
  if (typeof document !== 'undefined') document.documentElement.lang = locale;
}

/** Returns the texts for code outside a component. */
export const currentTexts = store.getState;

export const useTexts = (): Texts => useSyncExternalStore(store.subscribe, currentTexts, currentTexts);
