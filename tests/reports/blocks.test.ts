import { expect, it } from 'vitest';
import { folded, group, section, strong, table, type Block } from '../../src-enclave/reports/render/blocks.ts';
import { svgOf, text } from '../../src-enclave/reports/render/drawing.ts';
import { blocksHtml } from '../../src-enclave/reports/render/html-blocks.ts';

/** Returns one block of every kind, with `said` wherever a block holds text. */
function everyKind(said: string): { readonly [Kind in Block['kind']]: Block } {
  const drawing = { width: 10, height: 10, marks: [text([0, 0], said)] };
  const series = { swatch: drawing, name: said };
  const spans = [said, strong(said), { kind: 'code', text: said, full: said }, { kind: 'series', ...series }] as const;
  const numbered = { caption: said, label: said, number: 1 };
  const labels = Array.from({ length: 6 }, () => said);
  const [cells, words] = [
    [[{ count: said, share: 1, percent: said }]],
    { caption: said, truth: said, predicted: said },
  ];
  const field = { label: said, hint: said, generated: said, typed: null, placeholder: said };
  return {
    title: { kind: 'title', kicker: said, text: said, tags: [{ tone: 'caution', text: said }], facts: said },
    section: section({ id: said, heading: said, help: said, blocks: [section({ heading: said, blocks: [] })] }),
    table: { ...table(said, [said, said], [[said, spans]]), ...numbered, note: said },
    matrix: { kind: 'matrix', title: said, ...words, labels, cells },
    chart: { kind: 'chart', id: said, title: said, description: said, drawing },
    headline: { kind: 'headline', tone: 'good', figure: said, figureLabel: said, sentence: said, details: [said] },
    field: { kind: 'field', field: 'abstract', ...field },
    paragraph: { kind: 'paragraph', text: spans },
    lead: { kind: 'lead', text: said },
    remark: { kind: 'remark', text: said },
    reference: { kind: 'reference', text: said },
    notice: { kind: 'notice', text: said, detail: said },
    figure: { kind: 'figure', ...numbered, svg: svgOf(drawing, said) },
    list: { kind: 'list', items: [said] },
    warnings: { kind: 'warnings', label: said, items: [{ kind: 'english', text: said }] },
    definitions: { kind: 'definitions', rows: [[said, spans]] },
    keyFigures: { kind: 'keyFigures', label: said, figures: [{ name: said, value: said, note: said }] },
    legend: { kind: 'legend', series: [series] },
    code: { kind: 'code', label: said, text: said },
    folded: folded(said, table(said, [said], [[said]])),
    group: { kind: 'group', layout: 'row', blocks: [null, { kind: 'paragraph', text: said }] },
  };
}

it('keeps the text of every kind of block as text', () => {
  const markupWith = (said: string): string => blocksHtml(Object.values(everyKind(said))).markup;
  expect(markupWith(`"><i a='&`)).toBe(markupWith('SAID').replaceAll('SAID', '&quot;&gt;&lt;i a=&#39;&amp;'));
});

it('shows the caption of a numbered table, and gives any other table a scrolling box with that name', () => {
  const plain = table('Results', ['Name', 'Meaning', 'Value'], [['F1', 'a mean', '0.9']], 2);
  expect(blocksHtml([plain]).markup).toMatch(/aria-label="Results"[^]*<caption class="unseen">Results</u);
  expect(blocksHtml([plain]).markup).toContain('<td>a mean</td><td class="number">0.9</td>');
  expect(blocksHtml([{ ...plain, label: 'Table', number: 2 }]).markup).toMatch(
    /^<table[^]*<caption><b>Table 2\.<\/b> Results</u,
  );
});

it('arranges only the blocks that apply', () => {
  const one: Block = { kind: 'paragraph', text: 'one' };
  expect(group('row', [null, null])).toBeNull();
  expect(group('row', [null, one])).toBe(one);
  expect(group('row', [one, null, one])).toEqual({ kind: 'group', layout: 'row', blocks: [one, one] });
});
