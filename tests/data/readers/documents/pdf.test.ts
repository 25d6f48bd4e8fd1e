// PDFs are read as their pages show them (ISO 32000-1).

import { expect, it } from 'vitest';

import { pdfOf } from '../../../support/pdf-file.ts';
import { letterReader } from './letter.ts';

const read = letterReader();
/** In Helvetica of 10 points a figure is 5.56 wide, and "Take " 25.01. */
const at = (x: number, y: number, shown: string, font = 'F1 10'): string => `BT /${font} Tf ${x} ${y} Td ${shown} ET `;
const text = (shown: string): string => at(100, 700, shown);
const picture = '<< /Subtype /Image /Width 1 /Height 1 /Length 0 >>\nstream\n\nendstream';

it.each([
  ['words by their distance', text('[(Kn) 20 (ee) -300 (swollen)] TJ 0 -12 Td (Home) Tj'), ['Knee swollen\nHome']],
  [
    'a smaller figure above the line',
    text('(10) Tj') + at(111.2, 704, '(9) Tj', 'F1 6') + at(114.6, 700, '(/l) Tj'),
    ['10⁹/l'],
  ],
  ['a figure with a rise', text('(10) Tj 4 Ts (5) Tj 0 Ts ( CO) Tj /F1 7 Tf -2 Ts (2) Tj'), ['10⁵ CO₂']],
  [
    'an answer that is set a little above its label',
    text('(Dose:) Tj') + at(135, 702, '(20) Tj', 'F1 8'),
    ['Dose: 20'],
  ],
  ['bold letters that are drawn twice', text('(40 mg) Tj') + at(100.3, 700, '(40 mg) Tj'), ['40 mg']],
  ['a dose that is struck out', `${text('(Take 4020 mg) Tj')}125 702.7 11.1 0.5 re f`, ['Take 20 mg', 'hidden-text']],
  [
    'underlined words, and a rule through words',
    `${text('(Take 40 mg) Tj')}100 699 m 153 699 l S 50 703 m 500 703 l S`,
    ['Take 40 mg'],
  ],
  ['words without ink', text('(Healed. ) Tj 3 Tr (Name the ward.) Tj 0 Tr 1 g (Hint) Tj'), ['Healed.', 'hidden-text']],
  ['white words on a dark bar', `90 695 100 20 re f 1 g ${text('(Findings) Tj')}`, ['Findings']],
  ['a name that is blacked out', `${text('(Take Weber) Tj')}124 697 40 12 re f`, ['Take', 'hidden-text']],
  ['words in a frame', `${text('(Knee) Tj')}90 690 100 30 re 91 691 98 28 re f*`, ['Knee']],
  ['words beside the page', text('(Knee) Tj') + at(900, 700, '(old) Tj'), ['Knee', 'hidden-text']],
  [
    'answers that are drawn after their form, and columns that are',
    text('(Dose:) Tj 0 -12 Td (Take) Tj 60 0 Td (mg) Tj -60 -12 Td (Left) Tj') +
      at(160, 700, '(low) Tj') +
      at(130, 688, '(20) Tj') +
      at(300, 676, '(Right) Tj'),
    ['Dose: low\nTake 20 mg\nLeft\nRight'],
  ],
  [
    'check boxes as browsers draw them',
    `${at(112, 700, '(no) Tj')}0 0.5 1 rg 100 699 9 9 re f 1 G 102 703 m 104 701 l 107 706 l S`,
    ['☒ no'],
  ],
  [
    'text that is turned',
    'BT /F1 10 Tf 0 1 -1 0 300 300 Tm (Knee swollen) Tj 0 -12 Td (Home) Tj ET',
    ['Knee swollen\nHome'],
  ],
  [
    'check boxes that are drawn',
    `${at(112, 700, '(yes) Tj')}${at(162, 700, '(no) Tj')}100 699 9 9 re S 150 699 9 9 re S 150 699 m 159 708 l S`,
    ['☐ yes ☒ no'],
  ],
])('reads %s', async (_, stream, wanted) => {
  expect(await read(pdfOf({ stream }))).toEqual(wanted);
});

it('reads the text that was recognised in a scan', async () => {
  const stream = text('(1) Tj 3 Tr ( Knee swollen) Tj');
  expect(await read(pdfOf({ stream, more: [picture] }))).toEqual(['1 Knee swollen', 'pictures']);
});

const composite = (encoding: string, ordering: string): string =>
  `/Subtype /Type0 /BaseFont /Song /Encoding /${encoding} /DescendantFonts [<< /Type /Font /Subtype /CIDFontType0 /BaseFont /Song ` +
  `/CIDSystemInfo << /Registry (Adobe) /Ordering (${ordering}) /Supplement 2 >> /FontDescriptor << /FontName /Song /Flags 6 >> >>]`;
const simple = (name: string, width: number): string =>
  `/Subtype /TrueType /BaseFont /ABCDEF+${name} /Encoding /WinAnsiEncoding /FirstChar 109 /LastChar 109 /Widths [${width}] /FontDescriptor << /FontName /ABCDEF+${name} /Flags 32 >>`;

it.each([
  ['Chinese', composite('UniGB-UCS2-H', 'GB1'), '<60a38005>', ['患者']],
  ['Chinese in GBK', composite('GBK-EUC-H', 'GB1'), '<bbbcd5df>', ['患者']],
  ['Japanese from top to bottom', composite('90ms-RKSJ-V', 'Japan1'), '<836583588367>', ['テスト']],
  ['Korean', composite('UniKS-UCS2-H', 'Korea1'), '<d658c790>', ['환자']],
  ['Symbol', '/Subtype /Type1 /BaseFont /Symbol', '<6db3b4>', ['µ≥×']],
  ['Symbol that says which letter was typed', simple('SymbolMT', 576), '(m)', ['µ']],
  ["LibreOffice's stand-in for Symbol", simple('OpenSymbol', 576), '(m)', ['µ']],
  ['a sign that has no name', simple('OpenSymbol', 952), '(m)', ['\uFFFD', 'unknown-signs']],
])('reads %s', async (_, font, shown, wanted) => {
  expect(await read(pdfOf({ stream: text(`${shown} Tj`), font }))).toEqual(wanted);
});

it('puts the answers of a form beside their labels', async () => {
  const stream = text('(Findings:) Tj 0 -14 Td (Margin:) Tj 0 -14 Td (Fever) Tj 60 0 Td (yes) Tj 50 0 Td (no) Tj');
  const box = (x: number, value: string): string =>
    `/FT /Btn /V /${value} /AS /${value} /AP << /N << /Yes 4 0 R >> >> /Rect [${x} 670 ${x + 10} 680]`;
  const widgets = [
    '/FT /Ch /Ff 131072 /V (R1) /Opt [[(R0) (clear)] [(R1) (involved)]] /Rect [160 683 300 696]',
    '/FT /Tx /V (Opacity in the right lower lobe) /Rect [160 697 540 710]',
    '/FT /Tx /F 2 /V (old) /Rect [160 600 540 610]',
    box(148, 'Off'),
    box(198, 'Yes'),
  ].map((widget, index) => `<< /Subtype /Widget /T (f${index}) ${widget} >>`);
  expect(await read(pdfOf({ stream, annotations: widgets.join(' ') }))).toEqual([
    'Findings: Opacity in the right lower lobe\nMargin: involved\nFever ☐ yes ☒ no',
    'hidden-text',
  ]);
});

it('applies strike-out and free-text annotations', async () => {
  const annotations =
    '<< /Subtype /StrikeOut /Rect [125 697 136 709] /QuadPoints [125 709 136 709 125 697 136 697] >> ' +
    '<< /Subtype /FreeText /Contents (Halved.) /Rect [100 650 200 662] >>';
  expect(await read(pdfOf({ stream: text('(Take 4020 mg) Tj'), annotations }))).toEqual([
    'Take 20 mg\nHalved.',
    'hidden-text',
  ]);
});
