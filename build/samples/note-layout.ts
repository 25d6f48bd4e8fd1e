// Lays out a note as a typist, a printer or an export would. A layout never changes what the note says.

import type { Random } from '../../src-enclave/common/base/random.ts';

export type Layout = 'plain' | 'lines' | 'unspaced' | 'capitals' | 'wrapped' | 'double-spaced' | 'paged';

/** A full stop and a space between two sentences. It does not match after a title or the number of a list item. */
const sentenceBreak = /(?<!^\d|\bDr)\. (?=[A-Z?])/gm;

function wrappedLines(text: string, random: Random): string[] {
  const width = 56 + random.integer(24);
  const fullLine = new RegExp(`(?=.{${width + 1}})(.{1,${width}}) `, 'g');
  return text.replaceAll(fullLine, '$1\n').split('\n');
}

/** @param footer The text that the layout `paged` inserts between two lines, which may be in the middle of a sentence. */
export function layOut(text: string, layout: Layout, footer: string, random: Random): string {
  const layouts: Record<Layout, () => string> = {
    plain: () => text,
    lines: () => text.replaceAll(sentenceBreak, '\n').replaceAll(/\.$/gm, ''),
    unspaced: () => text.replaceAll(sentenceBreak, '.'),
    capitals: () => text.replaceAll('µ', 'u').toUpperCase(),
    wrapped: () => wrappedLines(text, random).join('\n'),
    'double-spaced': () => wrappedLines(text, random).join('\n\n'),
    paged: () => {
      const lines = wrappedLines(text, random);
      const pageLength = Math.floor(lines.length * (0.25 + 0.5 * random.uniform()));
      return lines.toSpliced(pageLength, 0, '', footer, '').join('\n');
    },
  };
  return layouts[layout]();
}
