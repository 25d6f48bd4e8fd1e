// The same spans are read from every annotation format, and a damaged file gives the same rows or a refusal.

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Failure } from '../../../src-enclave/common/base/failure.ts';
import { annotationForms, markedSentence, type Files, type Sentence } from '../../support/annotation-forms.ts';
import { sourceOf, spanRows } from './span-rows.ts';
import { caseCount } from '../../support/soak.ts';

const words = ['has', 'fever', 'Übelkeit', 'Völlegefühl', 'Me\u0301nie\u0300re', '🫁', '哮喘', '5', 'O', 'B-Zell', '.'];
const reserved = ['#', '"', '&', '<', '_', '|', '[1]', '\\', '*', ',', '👩‍⚕️'];

/** Each sentence begins with its own number. The first one has both labels and tells the offset units apart. */
function sentencesOf(vocabulary: readonly string[], count: number): fc.Arbitrary<readonly Sentence[]> {
  const phrase = fc.record({
    tokens: fc.array(fc.constantFrom(...vocabulary), { minLength: 1, maxLength: 3 }),
    label: fc.constantFrom(null, 'Disease', 'Drug'),
  });
  const both = [
    { tokens: ['Me\u0301nie\u0300re', '🫁'], label: null },
    { tokens: ['heart', 'failure'], label: 'Disease' },
    { tokens: ['iron'], label: 'Drug' },
  ];
  return fc
    .array(fc.array(phrase, { minLength: 1, maxLength: 4 }), { minLength: count, maxLength: count })
    .map((all) => [both, ...all].map((phrases, row) => [{ tokens: ['Bed', `${row}`], label: null }, ...phrases]));
}

type Damage = { readonly kind: 'delete' | 'double' | 'replace' | 'drop cell' | 'repeat cell'; readonly place: number };
const damages = fc.record({
  kind: fc.constantFrom('delete', 'double', 'replace', 'drop cell', 'repeat cell'),
  place: fc.noBias(fc.nat()),
});

/** Damages one delimiter, or one cell of a line. The texts of a BRAT folder have neither. */
function damaged(files: Files, { kind, place }: Damage, delimiters: RegExp, separator?: string): Files {
  const isOfCell = kind.endsWith('cell') && separator !== undefined;
  const pattern = isOfCell ? new RegExp(`${separator}[^${separator}\n]*`, 'g') : delimiters;
  const places = Object.entries(files).flatMap(([name, content]) =>
    typeof content === 'string' && !name.endsWith('.txt')
      ? Array.from(content.matchAll(pattern), ({ 0: found, index }) => ({ name, content, found, index }))
      : [],
  );
  const chosen = places[place % places.length];
  if (chosen === undefined) throw new TypeError('the files have no delimiter');
  const { name, content, found, index } = chosen;
  const instead = kind === 'replace' ? ';' : kind === 'double' || kind === 'repeat cell' ? found + found : '';
  return { ...files, [name]: content.slice(0, index) + instead + content.slice(index + found.length) };
}

const runs = caseCount({ usual: 1, soak: 10 });

describe.each(annotationForms)('$name', ({ columns, files, delimiters, separator }) => {
  it('gives the rows that were written', async () => {
    const property = fc.asyncProperty(sentencesOf([...words, ...reserved], 12), async (sentences) => {
      const { rows } = await spanRows(sourceOf(files(sentences)), ...columns);
      expect(rows.toSorted()).toEqual(sentences.map(markedSentence).toSorted());
    });
    await fc.assert(property, { numRuns: 2 * runs, endOnFailure: true });
  });

  if (delimiters === undefined) return;
  it('gives the same rows or a refusal if a delimiter or a cell is damaged', async () => {
    let refusals = 0;
    const property = fc.asyncProperty(sentencesOf(words, 7), damages, async (sentences, damage) => {
      const bad = damaged(files(sentences), damage, delimiters, separator);
      const read = await spanRows(sourceOf(bad), ...columns).catch((error: unknown) => {
        if (error instanceof Failure) return null;
        throw error;
      });
      if (read === null) refusals++;
      expect([undefined, sentences.map(markedSentence).toSorted()]).toContainEqual(read?.rows.toSorted());
    });
    await fc.assert(property, { numRuns: 8 * runs, endOnFailure: true });
    expect(refusals).toBeGreaterThan(0);
  });
});
