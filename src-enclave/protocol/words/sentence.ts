// Code gives a sentence as `{ code, args }`; the catalogue (en/, de/) has its words. The syntax is i18next's, as in the app's own texts:
// `{{name}}`, `{{name, format}}` with a format of this file, and keys that end in `_one` and `_other`, chosen by the argument `count`.

import { de } from './de/index.ts';
import { en, type Catalogue } from './en/index.ts';
import { formatIn, type Format } from './number-format.ts';
import type { ResultLanguage } from './result-numbers.ts';

type Codes<Part> = {
  [Key in keyof Part & string]: Part[Key] extends string
    ? Key extends `${infer Stem}_${'one' | 'other'}`
      ? Stem
      : Key
    : `${Key}.${Codes<Part[Key]>}`;
}[keyof Part & string];
export type Code = Codes<Catalogue>;

/** A list has commas between its items unless a format joins them. What is false or null is left out. */
export type Argument = string | number | false | null | undefined | Sentence | readonly Argument[];
export type Sentence = { readonly code: Code; readonly args?: Readonly<Record<string, Argument>> };

export const sentence = (code: Code, args: Sentence['args'] = {}): Sentence => ({ code, args });

/** Joined by semicolons. */
export const clauses = (...parts: readonly Argument[]): Sentence => sentence('values.clauses', { parts });
/** Joined by full stops. */
export const sentences = (...parts: readonly Argument[]): Sentence => sentence('values.sentences', { parts });

type Tree = { readonly [key: string]: string | Tree };
export const catalogues = { en, de };

const numberFormats: Readonly<Record<string, (value: number, format: Format) => string>> = {
  bytes: (value, { bytes }) => bytes(value),
  epsilon: (value, { epsilon }) => epsilon(value),
  setting: (value, { significant }) => significant(value),
  share: (value, { percent }) => percent(value, Number.isInteger(Math.round(1000 * value) / 10) ? 0 : 1),
  ms: (value, { duration }) => duration(value),
  seconds: (value, { duration }) => duration(1000 * value),
};
const separators: Readonly<Record<string, string>> = { clauses: '; ', sentences: '. ' };

function at(code: string, language: ResultLanguage): string | null {
  let found: string | Tree | undefined = catalogues[language];
  for (const key of code.split('.')) found = typeof found === 'object' ? found[key] : undefined;
  return typeof found === 'string' ? found : null;
}

/** For a code that is made of data, as those of notes and checks are; null where the catalogue has none, as for a newer version's. */
export function wordsFor(code: string, args: Sentence['args'] = {}, language: ResultLanguage = 'en'): string | null {
  const words = at(code, language) ?? at(`${code}_${args['count'] === 1 ? 'one' : 'other'}`, language);
  return (
    words?.replaceAll(/{{(\w+)(?:, (\w+))?}}/g, (_, name: string, style?: string) =>
      inWords(args[name], language, style),
    ) ?? null
  );
}

/** Arguments are never read as syntax: a person's text stays text. */
export function inWords(said: Argument, language: ResultLanguage = 'en', style = ''): string {
  const format = formatIn(language);
  if (typeof said === 'string') return said;
  if (typeof said === 'number')
    return (
      numberFormats[style]?.(said, format) ?? (Number.isInteger(said) ? format.count(said) : format.significant(said))
    );
  if (!said) return '';
  if (!('code' in said)) {
    const items = said.map((item) => inWords(item, language)).filter((item) => item !== '');
    return style === 'list' ? format.list(items) : items.join(separators[style] ?? ', ');
  }
  return wordsFor(said.code, said.args, language) ?? said.code;
}
