// Detects and converts RTF or HTML that a database or program has stored in a cell or field without declaring it.

import { decodeHTMLStrict } from 'entities/decode';

import { textOfHtml } from './html-text.ts';
import type { ExtractedText } from './page.ts';
import { isRtf, textOfRtf } from './rtf-text.ts';

/** Matches tags that are unlikely to occur in plain text by chance. */
const tags =
  /<(?:[bh]r ?\/?|p|li|su[bp])>|<(?:br|p|div|span|font|img|input|table)\s+[\w-]+=|<\/(?:[abipsu]|em|li|t[dhr]|div|span|font|strong|strike|del|ins|su[bp]|pre|[ou]l|small|label|select|table|body|html|h[1-6])>/i;
const entity = /&(?:#\d{1,7}|#x[\da-f]{1,6}|[a-z][a-z\d]{1,31});/i;

/** Converts RTF or HTML to plain text. Null if the text is neither. */
export function shownOfMarkup(text: string): ExtractedText | null {
  const shown = readMarkup(text);
  return shown === null ? null : { text: shown.text, remarks: new Set(['marked-up', ...shown.remarks]) };
}

function readMarkup(text: string): ExtractedText | null {
  if (isRtf(text)) return textOfRtf(text);
  if (text.includes('<') && tags.test(text)) return textOfHtml(text);
  if (!text.includes('&') || !entity.test(text)) return null;
  const decoded = decodeHTMLStrict(text).replaceAll('\u00A0', ' ');
  if (decoded === text) return null;
  // Some exports escape the markup a second time.
  return tags.test(decoded) ? textOfHtml(decoded) : { text: decoded, remarks: new Set() };
}
