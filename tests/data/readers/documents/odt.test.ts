// OpenDocument letters are read as the page shows them (OpenDocument 1.3 part 3).

import { expect, it } from 'vitest';

import { writtenLetters, flatDocument } from '../../../bench/written-letters.ts';
import { zipFile } from '../../../support/zip-file.ts';
import { letterReader } from './letter.ts';

const read = letterReader();
const p = (text: string): string => `<text:p>${text}</text:p>`;
const styles =
  '<office:document-styles><style:style style:name="Exponent"><style:text-properties style:text-position="33% 58%"/></style:style>' +
  '<style:style style:name="Greek"><style:text-properties style:font-name="Symbol1"/></style:style>' +
  '<style:style style:name="Unit" style:parent-style-name="Greek"/></office:document-styles>';
const letter = (body: string): Buffer =>
  zipFile({
    'content.xml': flatDocument(body).replace(/<office:styles>.*<\/office:styles>/, ''),
    'styles.xml': styles,
  });

it.each(Object.entries(writtenLetters))('reads the letter with %s', async (_, { body, says, saysNot = [] }) => {
  const [text = ''] = await read(letter(body));
  for (const part of says) expect(text.replaceAll(/\s+/g, ' ')).toContain(part);
  for (const part of saysNot) expect(text).not.toContain(part);
});

it.each([
  [
    'a hidden section',
    `${p('Healed.')}<text:section text:display="none">${p('Hint')}</text:section>${p('No fever.')}`,
    ['Healed.\nNo fever.', 'hidden-text'],
  ],
  [
    'what fields hide',
    p('a<text:hidden-text text:is-hidden="true">b</text:hidden-text>') +
      p('Pregnant.<text:hidden-paragraph text:is-hidden="true"/>') +
      p('c'),
    ['a\nc', 'hidden-text'],
  ],
  ['the font of a style above', p('5 <text:span text:style-name="Unit">m</text:span>g'), ['5 µg']],
  ['white space', `\n  ${p('\n a\n  b<text:s text:c="2"/>c<text:tab/>d<text:line-break/>e')}\n`, ['a b  c\td\ne']],
  [
    'the controls of a form',
    '<office:forms><form:form><form:checkbox form:id="a" form:label="yes" form:current-state="checked"/><form:listbox form:id="b">' +
      '<form:option form:label="clear"/><form:option form:label="involved" form:current-selected="true"/></form:listbox></form:form></office:forms>' +
      p('Fever<draw:control draw:control="a"/>Margin:<draw:control draw:control="b"/>'),
    ['Fever ☒ yes Margin: involved'],
  ],
  [
    'pictures and objects',
    p(
      'See<draw:frame><draw:object/><draw:image><office:binary-data>AAAA</office:binary-data></draw:image><svg:title>Logo</svg:title></draw:frame>',
    ),
    ['See', 'parts-left-out', 'pictures'],
  ],
])('reads %s', async (_, body, wanted) => {
  expect(await read(letter(body))).toEqual(wanted);
});
