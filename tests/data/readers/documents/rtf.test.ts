// RTF is read as the page shows it (RTF 1.9.1).

import { expect, it } from 'vitest';

import { textOfRtf } from '../../../../src-enclave/data/readers/documents/rtf-text.ts';
import { letterReader, told } from './letter.ts';

const read = letterReader();
const fonts = [
  '0 Arial',
  '2 Symbol',
  '128 MS Gothic',
  '238 Arial CE',
  '2 Wingdings',
  '2 Ward Signs',
  '134 SimSun',
  '130 Johab',
];
const head = `{\\rtf1\\ansi\\ansicpg1252\\deff0{\\fonttbl${fonts.map((font, number) => `{\\f${number}\\fcharset${font};}`).join('')}}`;
/** With / for the backslash. */
const letter = (body: string): Buffer => Buffer.from(`${head}${body.replaceAll('/', '\\')}}`, 'latin1');

it.each([
  ['Symbol', "125 {/f1 m}g, {/f1/'b3} 60, /f1 a/plain  a", ['125 µg, ≥ 60, α a']],
  ['Symbol by its number', "{/f1/u-3987/'6d}g", ['µg']],
  ['a field that shows a symbol', '5 {/field{/*/fldinst SYMBOL 109 //f "Symbol" //s 12}{/fldrslt/f1/fs24}}g', ['5 µg']],
  ['Wingdings', "{/f4/'a8} yes {/f4/'fe} no", ['☐ yes ☑ no']],
  ['a font of signs that is not known', '5 {/f5 m}g', ['5 \uFFFDg', 'unknown-signs']],
  ['letters whose second byte is plain', "{/f2/'83e/'83X/'83g/'95//} done", ['テスト表 done']],
  ['Chinese over the end of a line', "{/f6/'bb\r\n/'bc/'d5/'df}", ['患者']],
  ['bytes as they are', '{/f3 B\u00F3l g\u00B3owy}, \u0084mild\u0093', ['Ból głowy, „mild“']],
  ['a code page that is not known', "{/f7/'88/'a1}", ['\uFFFD\uFFFD', 'unknown-signs']],
  ['what stands in for Unicode', "a/u228?b{/uc2/u24739/'bb/'bc}c/u8212/emdash d{/u228}e", ['aäb患c—däe']],
  ['the Unicode form of two', '{/upr{?}{/*/ud{/uc0/u8805}}} 5', ['≥ 5']],
  ['raised and lowered figures', '10{/super 9}, 10/up6 5/up0 , CO/sub 2/nosupersub  3', ['10⁹, 10⁵, CO₂ 3']],
  [
    'hidden, deleted and struck words',
    'Take {/v hint }{/deleted 60}/strike 40/strike0 20 mg',
    ['Take 20 mg', 'hidden-text'],
  ],
  ['deleted words that are not hidden', '{/deleted/v0 40}20', ['20', 'hidden-text']],
  [
    'a table in a table',
    '/trowd/intbl/itap2 K/nestcell 4/nestcell 12/nestcell{/*/nesttableprops/trowd/nestrow}{/nonesttables/par}Na/nestcell 140/nestcell{/*/nesttableprops/nestrow}/cell/row',
    ['K\t4\t12\nNa\t140'],
  ],
  [
    'a text box, once',
    'Letter{/shp{/*/shpinst{/sp{/sn a}{/sv 1}}{/shptxt Pneumonia/par}}{/shprslt Pneumonia}}/par Healed.',
    ['Letter\nPneumonia\nHealed.'],
  ],
  ['a text box of Word 95', 'Letter{/*/do/dptxbx{/dptxbxtext Pneumonia}}', ['Letter\nPneumonia']],
  [
    'a footnote',
    'On the ward{/super/chftn}{/*/footnote{/super/chftn}Quillfeld was on call.} today./par',
    ['On the ward today.\nQuillfeld was on call.'],
  ],
  [
    'forms',
    ['/fftype1/ffres25/ffdefres1', '/fftype1/ffres0/ffdefres1', '/fftype2/ffres1{/*/ffl clear}{/*/ffl involved}']
      .map((data) => `{/field{/*/fldinst FORM{/*/formfield{${data}{/*/ffname a}}}}{/fldrslt}} `)
      .join(''),
    ['☒ ☐ involved'],
  ],
  [
    'a check box that does not say how it stands',
    '{/field{/*/fldinst FORMCHECKBOX}{/fldrslt}} yes',
    ['yes', 'parts-left-out'],
  ],
  ['lists', "{/listtext 1./tab}Gout/par{/pntext/f1/'b7/tab}Rest/par", ['1. Gout\nRest']],
  [
    'a formula',
    '{/mmath{/*/moMath{/mf{/mfPr{/mtype lin}}{/mnum{/mr 1}}{/mden{/mr 2}}}}{/mmathPict{/pict 0a}}}',
    ['1/2'],
  ],
  [
    'links and pictures',
    '{/field{/*/fldinst HYPERLINK "x"}{/fldrslt link}} {/pict/bin2 }}}end{/*/generator x;}',
    ['link end', 'pictures'],
  ],
  ['a header', '{/header Northern{/shp{/*/shpinst{/shptxt General}}}}Knee', ['Knee', 'page-heads']],
  ['signs', 'a/tab b/line c/~d/{e/}f/-g', ['a\tb\nc\u00A0d{e}fg']],
  ['an addendum that is a document of its own', 'Knee}\r\n{/rtf1 Addendum', ['Knee\nAddendum']],
  ['words after the end', 'Knee} lost{', ['Knee', 'parts-left-out']],
])('reads %s', (_, body, wanted) => {
  expect(told(textOfRtf(letter(body)))).toEqual(wanted);
});

it('keeps the literal characters of a cell, and decodes escaped bytes by their code page', () => {
  expect(told(textOfRtf(String.raw`{\rtf1\ansicpg1251 é „\'c1“}`))).toEqual(['é „Б“']);
});

it('decodes by a font’s Western charset, unless the text is entirely in another script', () => {
  const source = String.raw`{\rtf1\ansicpg1251{\fonttbl{\f0\fcharset0 Arial;}}\f0 Gr\'f6\'dfe\par\'c1\'ee\'eb\'fc}`;
  expect(textOfRtf(Buffer.from(source)).text).toBe('Größe\nБоль');
});

it('reads a truncated cell, but refuses a truncated file, however deeply nested', async () => {
  expect(told(textOfRtf(String.raw`{\rtf1 Knee {\b swol`))).toEqual(['Knee swol', 'text-cut']);
  await expect(read(String.raw`{\rtf1 a`)).rejects.toThrow(/is damaged/);
  await expect(read(`{\\rtf1${'{'.repeat(1_000_000)}`)).rejects.toThrow(/is damaged/);
});
