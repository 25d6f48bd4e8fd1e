// Provides the `html` template tag, with which the renderer turns text into markup. It escapes every value that is not already markup.
// Hospital names, labels and file names are user input, so nothing may be concatenated into markup without escaping.

/** Markup that is safe in element content and in quoted attributes. Create it with `html`, unless the content is a trusted constant. */
export class Html {
  readonly markup: string;
  constructor(markup: string) {
    this.markup = markup;
  }
}

type HtmlValue = string | number | Html | null | readonly HtmlValue[];

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

// Control characters break markup, XML also forbids U+FFFE and U+FFFF, and bidirectional ones let a name change how the surrounding text reads.
const unsafeCharacters = /(?![\t\n])[\p{Cc}\p{Cs}\p{Bidi_Control}\uFFFE\uFFFF]/gu;

/** Replaces control and direction characters by U+FFFD. */
export const printable = (text: string): string => text.replaceAll(unsafeCharacters, '\uFFFD');

/** Escapes text for element content and quoted attributes in HTML and XML, and makes it `printable`. */
export function escapeHtml(text: string): string {
  return printable(text).replaceAll(/[&<>"']/gu, (character) => entities[character] ?? '');
}

function markupOf(value: HtmlValue): string {
  if (value === null) return '';
  if (value instanceof Html) return value.markup;
  if (typeof value === 'string') return escapeHtml(value);
  if (typeof value === 'number') return String(value);
  return value.map((item) => markupOf(item)).join('');
}

/** Matches source indentation, which is removed from the page. */
const lineBreak = /\s*\n\s*/gu;

/**
 * A template tag whose literal parts are markup. Values are escaped unless they are `Html`, arrays are concatenated, and null is omitted.
 */
export function html(parts: TemplateStringsArray, ...values: readonly HtmlValue[]): Html {
  let markup = '';
  for (const [index, part] of parts.entries())
    markup += part.replaceAll(lineBreak, '\n') + markupOf(values[index] ?? null);
  return new Html(markup);
}
