// Fills the templates of a catalogue with a message's arguments. It renders every text of the product. A template has `{{name}}`,
// `{{name, format}}` with a format from this file, and plural keys ending in `_one` and `_other`, which the argument `count` selects.
// `$t(section.key)` includes another message. A key ending in `_terminal` is the English wording for the terminal, which may name flags.
//
// The syntax is a subset of i18next's. That library is not used, because a value that contains `$t(`, such as a file's name, could garble a
// message. Only the plural forms of English and German exist; a language with more needs `Intl.PluralRules`.

import type { Phrase, Wording } from '../base/failure.ts';
import { formatIn, type Format } from './number-format.ts';

export type Tree = { readonly [key: string]: string | Tree };
type Texts = {
  readonly catalogue: Tree;
  readonly language: string;
  readonly isTerminal?: boolean;
  /** Formats a fraction for which the template names no format. The default is three significant digits. */
  readonly fraction?: (value: number) => string;
  /** True if a placeholder without an argument stays visible. Otherwise it is left out, because a stored message may lack a later argument. */
  readonly showsGaps?: boolean;
};

const numberFormats: Readonly<Record<string, (value: number, format: Format) => string>> = {
  bytes: (value, { bytes }) => bytes(value),
  epsilon: (value, { epsilon }) => epsilon(value),
  setting: (value, { significant }) => significant(value),
  share: (value, { percent }) => percent(value, Number.isInteger(Math.round(1000 * value) / 10) ? 0 : 1),
  ms: (value, { duration }) => duration(value),
  seconds: (value, { duration }) => duration(1000 * value),
};
const separators: Readonly<Record<string, string>> = { clauses: '; ', sentences: '. ' };

/** @param codes ISO 639 codes, separated by commas. */
function languageNames(codes: string, language: string): readonly string[] {
  const names = new Intl.DisplayNames(language, { type: 'language' });
  return (codes.match(/\b[a-z]{2,3}\b/g) ?? []).map((code) => names.of(code) ?? code);
}

function at(code: string, catalogue: Tree): string | null {
  let found: string | Tree | undefined = catalogue;
  for (const key of code.split('.')) found = typeof found === 'object' ? found[key] : undefined;
  return typeof found === 'string' ? found : null;
}

export const pluralOf = (args: Phrase['args']): string => (args?.['count'] === 1 ? 'one' : 'other');

export const filled = (words: string, args: Phrase['args'], texts: Texts): string =>
  words.replaceAll(
    /{{(\w+)(?:, (\w+))?}}|\$t\(([\w.-]+)\)/g,
    (placeholder, name: string, style?: string, code?: string) => {
      if (code !== undefined) return render({ code, args }, texts);
      return texts.showsGaps && !Object.hasOwn(args ?? {}, name) ? placeholder : render(args?.[name], texts, style);
    },
  );

/** Returns null if the catalogue lacks the code. */
export function renderCode(code: string, args: Phrase['args'], texts: Texts): string | null {
  const ofTerminal = texts.isTerminal === true ? at(`${code}_terminal`, texts.catalogue) : null;
  const words = ofTerminal ?? at(code, texts.catalogue) ?? at(`${code}_${pluralOf(args)}`, texts.catalogue);
  return words === null ? null : filled(words, args, texts);
}

export function render(said: Wording, texts: Texts, style = ''): string {
  const format = formatIn(texts.language);
  if (typeof said === 'string') return style === 'languages' ? format.list(languageNames(said, texts.language)) : said;
  if (typeof said === 'number')
    return (
      numberFormats[style]?.(said, format) ??
      (Number.isInteger(said) ? format.count(said) : (texts.fraction ?? format.significant)(said))
    );
  if (!said) return '';
  if (!('code' in said)) {
    const items = said.map((item) => render(item, texts)).filter((item) => item !== '');
    return style === 'list' ? format.list(items) : items.join(separators[style] ?? ', ');
  }
  return renderCode(said.code, said.args, texts) ?? said.code;
}
