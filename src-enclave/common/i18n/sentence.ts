// Renders messages (message.ts) from the catalogue in en/ and de/, whose syntax render.ts describes.

import { catalogues } from './catalogues.ts';
import type { Catalogue } from './en/index.ts';
import type { Names, Sentence, Stem } from './message.ts';
import { filled, pluralOf, render, renderCode, type Tree } from './render.ts';
import type { Wording } from '../base/failure.ts';

export { clauses, sentence, sentences, type Code, type Sentence } from './message.ts';

export { catalogues };

type Language = keyof typeof catalogues;

const textsIn = (language: Language) => ({ catalogue: catalogues[language], language });

/**
 * Renders a code that is built from data, such as that of a note or a check. Returns null if the catalogue lacks the code, as it may for
 * one from a newer version.
 */
export const messageFor = (code: string, args: Sentence['args'] = {}, language: Language = 'en'): string | null =>
  renderCode(code, args, textsIn(language));

/** Works like `messageFor`, but uses the wording for the terminal if the message has one. */
export const terminalMessageFor = (code: string, args: Sentence['args'] = {}): string | null =>
  renderCode(code, args, { ...textsIn('en'), isTerminal: true });

/** Renders a message or an argument as text. Arguments are never parsed as templates, so user-supplied text stays literal. */
export const renderMessage = (said: Wording, language: Language = 'en', style = ''): string =>
  render(said, textsIn(language), style);

type Saying<Name extends string> = [Name] extends [never] ? string : (args: Readonly<Record<Name, Wording>>) => string;
type Worded<Part> = {
  readonly [Key in keyof Part as Stem<Key>]: Part[Key] extends string
    ? Saying<Names<Part[Key]> | (Key extends Stem<Key> ? never : 'count')>
    : Worded<Part[Key]>;
};

function worded(tree: Tree, language: Language): unknown {
  const entries = Object.entries(tree).map(([key, words]) => {
    const stem = key.replace(/_(?:one|other)$/, '');
    if (typeof words !== 'string') return [key, worded(words, language)];
    if (stem === key && !words.includes('{{')) return [key, words];
    const say = (args: Sentence['args']): string => {
      const form = tree[stem] ?? tree[`${stem}_${pluralOf(args)}`];
      return filled(typeof form === 'string' ? form : words, args, textsIn(language));
    };
    return [stem, say];
  });
  return Object.fromEntries(entries);
}

/** Returns a section in each language, with each message that has placeholders as a function of its arguments. */
export function messagesOf<Part extends keyof Catalogue>(
  part: Part,
): Readonly<Record<Language, Worded<Catalogue[Part]>>> {
  const trees: Readonly<Record<Language, Readonly<Record<keyof Catalogue, Tree>>>> = catalogues;
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  const of = (language: Language) => worded(trees[language][part], language) as Worded<Catalogue[Part]>;
  return { en: of('en'), de: of('de') };
}
