// Provides the `html` template tag, the only way in which text becomes markup in a report. It escapes every value that is not already
// markup. Hospital names, labels and file names are user input, so nothing may be concatenated into markup without it.

/** Markup that is safe in element content and in quoted attributes. Create it with `html`, unless the content is a trusted constant. */
export class Html {
  readonly markup: string;
  constructor(markup: string) {
    this.markup = markup;
  }
}

type HtmlValue = string | number | Html | null | readonly HtmlValue[];

export const nothing = new Html('');

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

// Control characters break markup, and bidirectional ones let a name change how the surrounding text reads.
const unsafeCharacters = /(?![\t\n])[\p{Cc}\p{Cs}\p{Bidi_Control}]/gu;

/** Escapes text for element content and quoted attributes; control and direction characters become U+FFFD. */
export function escapeHtml(text: string): string {
  return text.replaceAll(unsafeCharacters, '\uFFFD').replaceAll(/[&<>"']/gu, (character) => entities[character] ?? '');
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
