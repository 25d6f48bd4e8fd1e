// Cells and CDA are read in the importing process itself: whatever they hold, the readers give a text.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';

import { textOfCda } from '../../../../src-enclave/data/readers/documents/cda-text.ts';
import { textOfHtml } from '../../../../src-enclave/data/readers/documents/html-text.ts';
import { textOfRtf } from '../../../../src-enclave/data/readers/documents/rtf-text.ts';
import { caseCount } from '../../../support/soak.ts';

const runs = { numRuns: caseCount({ usual: 300, soak: 200_000 }) };
const madeOf = (pieces: string): fc.Arbitrary<string> =>
  fc
    .array(fc.oneof(fc.constantFrom(...pieces.split('|')), fc.string({ maxLength: 3 })), { maxLength: 60, size: 'max' })
    .map((some) => some.join(''));

const rtf = madeOf(
  String.raw`{|}|\*|\fonttbl|\f1|\fcharset2 |\cpg0 |\ansicpg9 |\u-1|\u9999999999|\uc-1|\'83|\bin3 |\bin-3 |\field|\fldinst SYMBOL |\ffl |\fftype2|\ffres-1|\footnote |\listtext |\mnum |\super |\up-9|\cell|\row|\par|\v|\pict`,
);
const html = madeOf(
  '<p>|</p>|<sup>|<td>|<tr>|<ol start=-1 type=a>|<ol type=I start=1e9>|<li>|<select>|<option>|<footnote>|<style>|</style>|{|}|p |@media |display:none|<i style="|">|<!--|<![CDATA[|&#x110000;|&|<font face=Symbol>|<text>|</text>|<entry>|<nonXMLBody>|<text representation="B64" compression="constructor">',
);

it('reads arbitrary RTF without losing the text before it', () => {
  fc.assert(
    fc.property(rtf, (body) => {
      expect(textOfRtf(`{\\rtf1 Knee\\par ${body}`).text).toMatch(/^Knee/);
    }),
    runs,
  );
});

it('reads arbitrary HTML and CDA without losing the text before it', () => {
  fc.assert(
    fc.property(html, (body) => {
      expect(textOfHtml(`Knee<br>${body}`).text).toMatch(/^Knee/);
      expect(textOfCda(`<ClinicalDocument><structuredBody>${body}`)).toBeTypeOf('object');
    }),
    runs,
  );
});
