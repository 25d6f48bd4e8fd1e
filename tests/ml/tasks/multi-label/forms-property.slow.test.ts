// The same labelled data reads back as equal rows in every label form and file format. Damaged, it gives the same rows or stops.

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Failure } from '../../../../src-enclave/common/base/failure.ts';
import { isDoubt } from '../../../../src-enclave/common/schemas/datasets/plausibility.ts';
import { fileFormats, labelForms, loadWritten, rowsOf, type Cells } from '../../../support/label-forms.ts';
import { caseCount } from '../../../support/soak.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const vocabularies = [
  ['anaemia', 'asthma', 'gout', 'migraine', 'sepsis'],
  ['E11.9', 'I10', 'J45.9', 'K21.0', 'N18.3'],
  ['250.0', '250.00', '401.10', '401.9', '428.0'],
  ['HER2+', 'chest pain', 'heart failure', 'Ödem', '肺炎'],
];

/** Every label occurs alone, and all occur together, as in any dataset that is large enough to train on. */
const datasets = fc
  .constantFrom(...vocabularies)
  .chain((vocabulary) => fc.shuffledSubarray(vocabulary, { minLength: 3 }))
  .chain((all) =>
    fc.array(fc.shuffledSubarray(all), { minLength: 12, maxLength: 30 }).map((drawn) => ({
      all,
      rows: [...drawn, ...[...all, ...all].map((label) => [label]), all, all].map(
        (own, row) => [`The patient in bed ${row} was seen today.`, own] as const,
      ),
    })),
  );
type Dataset = typeof datasets extends fc.Arbitrary<infer Value> ? Value : never;

const formats = Object.entries(fileFormats);
const cases = Object.entries(labelForms);
const expected = ({ rows }: Dataset) => rows.map(([text, own]) => [text, own.toSorted()]);
const pick = <T>(items: readonly T[], at: number): T | undefined => items[at % items.length];

it.each(cases)('reads %s in every file format', async (_, form) => {
  const folder = temporaryFolder();
  const property = fc.asyncProperty(datasets, async (data) => {
    const table = data.rows.map(([text, own]) => ({ text, ...form.cells(own, data.all) }));
    for (const [format, write] of formats) {
      const read = await loadWritten(folder, format, write(table), form.options?.(data.all));
      expect([format, rowsOf(read), read.notes.filter(isDoubt)]).toEqual([format, expected(data), []]);
    }
  });
  await fc.assert(property, { numRuns: caseCount({ usual: 1, soak: 30 }) });
});

const damages = fc.record({
  kind: fc.constantFrom('mark', 'mark', 'mark', 'value', 'delimiter', 'column'),
  row: fc.nat(),
  at: fc.nat(),
  sign: fc.constantFrom('', ' ', ',', ';', '#', '/', '|', '"', "'", ']', '['),
});
type Damage = typeof damages extends fc.Arbitrary<infer Value> ? Value : never;

/** Replaces one match of the pattern. */
function replaced(text: string, pattern: RegExp, at: number, sign: string): string {
  const found = pick([...text.matchAll(pattern)], at);
  return found === undefined ? text : text.slice(0, found.index) + sign + text.slice(found.index + found[0].length);
}

/** Damages a separator, bracket or quote in one cell, one coded value, or the name of a label column. */
function damagedTable(table: readonly Cells[], { kind, row, at, sign }: Damage): readonly Cells[] {
  const column = pick(Object.keys(table[0] ?? {}).slice(1), at) ?? '';
  if (kind === 'column')
    return table.map((cells) =>
      Object.fromEntries(Object.entries(cells).map(([name, cell]) => [name === column ? 'other' : name, cell])),
    );
  const change = (cell: string): string => {
    if (kind === 'mark') return replaced(cell, /[,;#|'"[\]{}()]/g, at, sign);
    return kind === 'value' && column !== 'labels' ? '7' : cell;
  };
  return table.map((cells, index) =>
    index === row % table.length ? { ...cells, [column]: change(cells[column] ?? '') } : cells,
  );
}

/** Removes or doubles one field delimiter of a text table. */
function damagedFile(content: string | Uint8Array, format: string, { kind, at, row }: Damage): string | Uint8Array {
  const delimiter = { csv: ',', 'semicolons.csv': ';', tsv: '\t' }[format];
  if (kind !== 'delimiter' || delimiter === undefined || typeof content !== 'string') return content;
  return replaced(content, new RegExp(delimiter, 'g'), at, row % 2 === 0 ? '' : delimiter + delimiter);
}

it.each(cases)('reads damaged %s as the same rows, or refuses it', async (_, form) => {
  const folder = temporaryFolder();
  const property = fc.asyncProperty(
    datasets,
    damages,
    fc.constantFrom(...formats),
    async (data, damage, [format, write]) => {
      const table = data.rows.map(([text, own]) => ({ text, ...form.cells(own, data.all) }));
      const content = damagedFile(write(damagedTable(table, damage)), format, damage);
      const read = await loadWritten(folder, format, content, form.options?.(data.all)).then(
        (dataset) => (dataset.notes.some(isDoubt) ? null : dataset),
        (error: unknown) => {
          if (error instanceof Failure) return null;
          throw error;
        },
      );
      if (read === null) return;
      // Two labels with a space or a slash between them cannot be told from a compound name, so they only get a warning.
      const isCompound = damage.kind === 'delimiter' || /^[ /]?$/.test(damage.sign);
      if (isCompound && read.notes.some(({ code }) => code === 'label-joined')) return;
      // A last row that has lost its only delimiter looks like a footer. It may be left out, but never without a note.
      const hasFooter = read.notes.some(({ code }) => code === 'footer-rows');
      expect(rowsOf(read)).toEqual(expected(data).slice(0, hasFooter ? -1 : undefined));
    },
  );
  await fc.assert(property, { numRuns: caseCount({ usual: 4, soak: 400 }) });
});
