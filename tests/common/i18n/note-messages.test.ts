// What the readers come upon has words in both languages: no screen and no report falls back to the sentence for a terminal.

import { describe, expect, it } from 'vitest';
import { sourceNoteCodes } from '../../../src-enclave/data/readers/source-types.ts';
import { renderNote } from '../../../src-enclave/common/i18n/note-messages.ts';
import { resultLanguages } from '../../../src-enclave/common/i18n/result-numbers.ts';

describe.each(resultLanguages)('in %s', (language) => {
  it.each(sourceNoteCodes)('has a text for %s', (code) => {
    expect(renderNote({ code, args: { count: 2 } }, language)).toMatch(/[a-zß]{3}.*[.?…]$/u);
  });
});

it('uses the language’s plural forms and number format', () => {
  const told = (count: number, language: 'en' | 'de'): string | null =>
    renderNote({ code: 'short-rows', args: { count } }, language);
  expect(told(1, 'de')).toBe('1 Zeile hat zu wenige Zellen. Die fehlenden Zellen gelten als leer.');
  expect(told(12_000, 'de')).toBe('12.000 Zeilen haben zu wenige Zellen. Die fehlenden Zellen gelten als leer.');
  expect(told(12_000, 'en')).toBe('12,000 rows have too few cells. The missing cells are treated as empty.');
});

it('translates kinds of source, and writes line numbers without separators', () => {
  const kinds = { code: 'several-kinds', args: { kinds: 'omop, text-folder' } };
  expect(renderNote(kinds, 'de')).toContain('OMOP-Tabellen und Ordner mit Dokumenten');
  expect(renderNote({ code: 'title-rows', args: { line: 1204 } }, 'en')).toContain('line 1204.');
});

it('has no text for an unknown code from a newer version', () => {
  expect(renderNote({ code: 'made-up', args: {} }, 'de')).toBeNull();
});
