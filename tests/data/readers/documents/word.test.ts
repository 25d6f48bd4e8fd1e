// Word letters are read as the page shows them (ECMA-376 part 1, 17).

import { describe, expect, it } from 'vitest';

import { wordLetter, zipFile } from '../../../support/zip-file.ts';
import { letterReader } from './letter.ts';

const read = letterReader();
const r = (text: string, format = ''): string =>
  `<w:r>${format && `<w:rPr>${format}</w:rPr>`}<w:t xml:space="preserve">${text}</w:t></w:r>`;
const p = (...runs: readonly string[]): string => `<w:p>${runs.join('')}</w:p>`;
const row = (...cells: readonly string[]): string =>
  `<w:tr>${cells.map((cell) => `<w:tc>${cell}</w:tc>`).join('')}</w:tr>`;
const sym = (font: string, code: string): string => `<w:r><w:sym w:font="${font}" w:char="${code}"/></w:r>`;
const step = (type: string, data = ''): string => `<w:r><w:fldChar w:fldCharType="${type}">${data}</w:fldChar></w:r>`;
const instruction = (text: string): string => `<w:r><w:instrText>${text}</w:instrText></w:r>`;
const form = (data: string): string =>
  step('begin', `<w:ffData>${data}</w:ffData>`) + instruction('FORM') + step('end');
const box = (content: string): string =>
  `<w:r><w:pict><v:shape><v:textbox><w:txbxContent>${content}</w:txbxContent></v:textbox></v:shape></w:pict></w:r>`;
const [symbol, up] = ['<w:rFonts w:ascii="Symbol" w:hAnsi="Symbol"/>', '<w:vertAlign w:val="superscript"/>'];
const letter = (body: string, parts: Readonly<Record<string, string | Buffer>> = {}): Buffer =>
  zipFile({ 'word/document.xml': `<w:document><w:body>${body}</w:body></w:document>`, ...parts });

it.each([
  [
    'inserted symbols',
    p(r('50 '), sym('Symbol', 'F06D'), r('g; eGFR '), sym('Symbol', 'F0B3'), r(' 60')),
    ['50 µg; eGFR ≥ 60'],
  ],
  ['letters in Symbol', p(r('25 '), r('m', symbol), r('g, '), r('\uF061 ≤', symbol)), ['25 µg, α ≤']],
  ['a font for other letters than these', p(r('5 mg', '<w:rFonts w:cs="Symbol" w:hAnsi="Symbol"/>')), ['5 mg']],
  ['boxes of Wingdings', p(sym('Wingdings', 'F0A8'), sym('Wingdings', 'FD'), sym('Wingdings 2', 'F052')), ['☐☒☑']],
  ['a sign of a font that is not known', p(r('5 '), sym('Ward Signs', 'F06D'), r('g')), ['5 \uFFFDg', 'unknown-signs']],
  [
    'a field that shows a symbol',
    p(step('begin'), instruction('SYMBOL 109 \\f "Symbol"'), step('end'), r('g')),
    ['µg'],
  ],
  ['raised figures', p(r('80 x 10'), r('9', up), r('/l, 10'), r('-', up), r('3', up)), ['80 x 10⁹/l, 10⁻³']],
  [
    'figures raised by hand',
    p(r('10'), r('9', '<w:position w:val="6"/>'), r(' or 1'), r('2', '<w:position w:val="1"/>')),
    ['10⁹ or 12'],
  ],
  [
    'what Unicode cannot raise',
    p(r('kg'), r('0.75', up), r(', 10'), r('n', up), r(', 2'), r('nd', up)),
    ['kg^(0.75), 10^n, 2nd'],
  ],
  [
    'hidden words',
    p(r('Healed. '), r('Hint. ', '<w:vanish/>'), r('No fever.', '<w:vanish w:val="0"/>')),
    ['Healed. No fever.', 'hidden-text'],
  ],
  ['a dose that is struck out', p(r('Take '), r('40', '<w:strike/>'), r('20 mg')), ['Take 20 mg', 'hidden-text']],
  [
    'formatting that was taken back',
    p(r('5 mg', `<w:rPrChange><w:rPr>${symbol}<w:vanish/></w:rPr></w:rPrChange>`)),
    ['5 mg'],
  ],
  [
    'a hidden mark of a paragraph',
    p('<w:pPr><w:rPr><w:vanish/></w:rPr></w:pPr>', r('Day 1')) + p(r('2 mg')),
    ['Day 1 2 mg'],
  ],
  [
    'a deleted row',
    `<w:tbl>${row(p(r('a')))}<w:tr><w:trPr><w:del/></w:trPr><w:tc>${p(r('b'))}</w:tc></w:tr>${row(p(r('c')))}</w:tbl>`,
    ['a\nc', 'hidden-text'],
  ],
  [
    'check boxes',
    p(
      form('<w:checkBox><w:default w:val="1"/><w:checked w:val="0"/></w:checkBox>'),
      r(' yes '),
      form('<w:checkBox><w:default w:val="0"/><w:checked/></w:checkBox>'),
      r(' no'),
    ),
    ['☐ yes ☒ no'],
  ],
  [
    'the entry of a list',
    p(
      r('Margin: '),
      form('<w:ddList><w:result w:val="1"/><w:listEntry w:val="clear"/><w:listEntry w:val="involved"/></w:ddList>'),
    ),
    ['Margin: involved'],
  ],
  [
    'a field within the instruction of another',
    p(
      step('begin'),
      instruction('IF '),
      step('begin'),
      instruction('REF sex'),
      step('separate'),
      r('f'),
      step('end'),
      step('separate'),
      r('Mrs'),
      step('end'),
    ),
    ['Mrs'],
  ],
  ['a field without an end', p(r('Knee'), step('begin'), r('lost')), ['Knee', 'text-cut']],
  [
    'a text box',
    p(r('Discharge'), box(p(r('Petra Quillfeld'))), r(' letter')) + p(r('Healed.')),
    ['Discharge letter\nPetra Quillfeld\nHealed.'],
  ],
  [
    'the older form where the newer shows nothing',
    p(
      `<mc:AlternateContent><mc:Choice><w16se:symEx/></mc:Choice><mc:Fallback>${r('☒')}</mc:Fallback></mc:AlternateContent>`,
    ),
    ['☒'],
  ],
  [
    'empty cells and a table in a table',
    p(r('Lab')) +
      `<w:tbl>${row(p(), p(r('low')), p(), p(r('high')))}${row(`<w:tbl>${row(p(r('K')), p(r('4')), p(r('12')))}</w:tbl>${p()}`)}</w:tbl>`,
    ['Lab\n\tlow\t\thigh\nK\t4\t12'],
  ],
  [
    'formulas',
    p(
      r('1'),
      '<m:oMath><m:f><m:num><m:r><m:t>1</m:t></m:r></m:num><m:den><m:r><m:t>2</m:t></m:r></m:den></m:f><m:sSup><m:e><m:r><m:t> 10</m:t></m:r></m:e><m:sup><m:r><m:t>9</m:t></m:r></m:sup></m:sSup></m:oMath>',
    ),
    ['1 1/2 10⁹'],
  ],
  [
    'objects and pictures',
    p(r('See'), '<w:r><w:object><v:imagedata/><o:OLEObject/></w:object></w:r>'),
    ['See', 'parts-left-out', 'pictures'],
  ],
])('reads %s', async (_, body, wanted) => {
  expect(await read(letter(body))).toEqual(wanted);
});

it('applies hidden text and fonts from styles, including inherited ones', async () => {
  const style = (id: string, content: string): string =>
    `<w:style w:type="character" w:styleId="${id}">${content}</w:style>`;
  const styles = [
    style('Greek', `<w:rPr>${symbol}</w:rPr>`),
    style('Unit', '<w:basedOn w:val="Greek"/>'),
    style('Hint', '<w:basedOn w:val="Hint"/><w:rPr><w:vanish/></w:rPr>'),
  ];
  const body =
    p('<w:pPr><w:pStyle w:val="Hint"/></w:pPr>', r('Name the ward.')) +
    p(r('5 '), r('m', '<w:rStyle w:val="Unit"/>'), r('g'));
  expect(await read(letter(body, { 'word/styles.xml': `<w:styles>${styles.join('')}</w:styles>` }))).toEqual([
    '5 µg',
    'hidden-text',
  ]);
});

it('numbers lists, and keeps only the bullets that carry meaning', async () => {
  const level = (depth: number, format: string, text: string, font = ''): string =>
    `<w:lvl w:ilvl="${depth}"><w:start w:val="1"/><w:numFmt w:val="${format}"/><w:lvlText w:val="${text}"/><w:rPr><w:rFonts w:ascii="${font}"/></w:rPr></w:lvl>`;
  const numbering =
    `<w:numbering><w:abstractNum w:abstractNumId="7">${level(0, 'decimal', '%1.')}${level(1, 'lowerLetter', '%1%2)')}` +
    `${level(2, 'bullet', '\uF0B7', 'Symbol')}${level(3, 'bullet', '\uF0FE', 'Wingdings')}</w:abstractNum>` +
    '<w:num w:numId="1"><w:abstractNumId w:val="7"/></w:num></w:numbering>';
  const body = [0, 1, 1, 0, 1, 2, 3].map((depth) =>
    p(`<w:pPr><w:numPr><w:ilvl w:val="${depth}"/><w:numId w:val="1"/></w:numPr></w:pPr>`, r('x')),
  );
  expect(await read(letter(body.join(''), { 'word/numbering.xml': numbering }))).toEqual([
    '1. x\n1a) x\n1b) x\n2. x\n2a) x\nx\n☑ x',
  ]);
});

it('puts a footnote below its paragraph, once, and reports an omitted page header', async () => {
  const reference = '<w:r><w:footnoteReference w:id="2"/></w:r>';
  const parts = {
    'word/footnotes.xml': `<w:footnotes><w:footnote w:id="2">${p('<w:r><w:footnoteRef/></w:r>', r(' Quillfeld was on call.'))}</w:footnote></w:footnotes>`,
    'word/header1.xml': `<w:hdr>${p(r('Northern General'))}</w:hdr>`,
  };
  expect(await read(letter(p(r('Dose 20'), reference, r(' today.')) + p(r('Home.')), parts))).toEqual([
    'Dose 20 today.\nQuillfeld was on call.\nHome.',
    'page-heads',
  ]);
});

describe('a part embedded by reporting software', () => {
  const withPart = (name: string, content: string | Buffer): Buffer =>
    letter(`${p(r('Radiology'))}<w:altChunk r:id="c"/>${p(r('Signed'))}`, {
      'word/_rels/document.xml.rels': `<Relationships><Relationship Id="c" Type="x/aFChunk" Target="/word/${name}"/></Relationships>`,
      [`word/${name}`]: content,
    });

  it.each([
    ['c.html', '<html><body><p>Größe 3 cm</p></body></html>'],
    ['c.rtf', String.raw`{\rtf1 Gr\'f6\'dfe 3 cm}`],
    ['c.txt', 'Größe 3 cm'],
    ['c.docx', wordLetter('Größe 3 cm')],
    [
      'c.mht',
      'MIME-Version: 1.0\nContent-Type: multipart/related; boundary="b"\n\n--b\nContent-Type: text/html; charset="utf-8"\n' +
        'Content-Transfer-Encoding: quoted-printable\n\n<p class=3D"a">Gr=C3=B6=C3=9F=\ne 3 cm</p>\n--b--',
    ],
  ])('is read: %s', async (name, content) => {
    expect(await read(withPart(name, content))).toEqual(['Radiology\nGröße 3 cm\nSigned']);
  });

  it('is left out with a note if it is damaged or nested too deeply', async () => {
    expect(await read(withPart('c.docx', 'PK\u0003\u0004'))).toEqual(['Radiology\nSigned', 'parts-left-out']);
    const deep = [1, 2, 3, 4].reduce((inner) => withPart('c.docx', inner), wordLetter('Deep'));
    expect(await read(deep)).toEqual([expect.not.stringContaining('Deep'), 'parts-left-out']);
  });
});
