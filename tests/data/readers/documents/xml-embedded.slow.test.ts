// A letter that is embedded in the XML of a FHIR attachment arrives as its text.

import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { lines, readAll, write } from '../reading.ts';

const rtf = String.raw`{\rtf1\ansi\ansicpg1252{\fonttbl{\f0 Arial;}}\f0 Frau M\'fcller takes 125 \'b5g daily.\par CRP <5 & falling.\par}`;
const letter = 'Frau Müller takes 125 µg daily.\nCRP <5 & falling.';
const base64 = (data: string | Buffer): string => Buffer.from(data).toString('base64');
const encoded = base64(rtf);
const wrapped = (lineBreak: string): string => encoded.replaceAll(/.{76}/g, `$&${lineBreak}`);
const cda = (body: string): string =>
  `<ClinicalDocument xmlns="urn:hl7-org:v3"><component>${body}</component></ClinicalDocument>`;
const section = (text: string): string =>
  cda(`<structuredBody><component><section><text>${text}</text></section></component></structuredBody>`);

async function read(xml: string, contentType = 'application/xml') {
  const resource = {
    resourceType: 'DocumentReference',
    id: 'a',
    content: [{ attachment: { contentType, data: base64(xml) } }],
  };
  const { records, summary } = await readAll(write(temporaryFolder(), 'notes.ndjson', lines(resource)));
  return {
    text: records[0]?.fields['text'],
    notes: summary.notes.map(({ code }) => code).filter((code) => code !== 'without-person'),
  };
}

it.each<[string, string, string?]>([
  ['an element', `<letter><body>${encoded}</body></letter>`],
  ['an element that declares it', `<?xml version="1.0"?><letter><body encoding="base64">${encoded}</body></letter>`],
  ['indented lines', `<letter><body>\n    ${wrapped('\r\n    ')}\n</body></letter>`, 'text/xml'],
  ['lines with character references', `<letter><body>${wrapped('&#13;\n')}</body></letter>`],
  ['CDATA', `<letter><body><![CDATA[${encoded}]]></body></letter>`],
  ['an attribute', `<Binary xmlns="http://hl7.org/fhir"><data value="${encoded}"/></Binary>`, 'application/fhir+xml'],
  ['XML that is declared as plain text', `<letter><body>${encoded}</body></letter>`, 'text/plain'],
  ['gzip', `<letter><body>${base64(gzipSync(rtf))}</body></letter>`],
  ['a data URL', `<letter><body>data:application/rtf;base64,${encoded}</body></letter>`],
  ['CDATA without base64', `<letter><body><![CDATA[${rtf}]]></body></letter>`],
  ['an element for each line', `<letter><line>${wrapped('</line><line>')}</line></letter>`],
  ['a CDA narrative with line breaks', section(wrapped('<br/>'))],
  [
    'a CDA narrative with line breaks and without base64',
    section(rtf.replace('}}', '}}<br/>').replace('<5 &', '&lt;5 &amp;')),
  ],
  ['a CDA narrative', section(encoded)],
  ['a paragraph of a CDA narrative', section(`<paragraph>${encoded}</paragraph>`)],
  ['a CDA body that does not declare it', cda(`<nonXMLBody><text mediaType="text/rtf">${encoded}</text></nonXMLBody>`)],
  [
    'XML within CDA',
    cda(
      `<nonXMLBody><text mediaType="text/xml" representation="B64">${base64(`<a>${encoded}</a>`)}</text></nonXMLBody>`,
    ),
  ],
])('decodes RTF in %s', async (_, xml, type) => {
  expect((await read(xml, type)).text).toBe(letter);
});

it('keeps the text around the letter', async () => {
  for (const data of [encoded, wrapped('\n')])
    expect(
      (await read(`<a><field>Findings: ${data} Signed today.</field><c>Ward 3</c></a>`)).text?.split(/\s*\n\s*/),
    ).toEqual(['Findings:', ...letter.split('\n'), 'Signed today.', 'Ward 3']);
  for (const end of ['', '\n', '\r\n']) {
    const data = base64(rtf + end);
    expect((await read(`<a>${data} Signed today</a>`)).text).toBe(`${letter}\nSigned today`);
    expect((await read(`<a><field>${data}</field><field>${data}</field></a>`)).text).toBe(`${letter}\n${letter}`);
  }
});

it('leaves long words, codes and sequences as they are', async () => {
  const texts = ['Hepaticocholangiogastrostomy', '3f2504e0-4f89-41d3-9a0c-0305e82c3301', 'ACGT'.repeat(80)];
  expect(await read(`<a>${texts.map((text) => `<field>${text}</field>`).join('')}</a>`)).toEqual({
    text: texts.join('\n'),
    notes: [],
  });
});

it('leaves out an embedded file that is not text, and says so', async () => {
  const scan = base64(Buffer.from(Array.from({ length: 400 }, (_, at) => (at * 37) % 256)));
  expect(await read(`<a><field>See the scan.</field><c>${scan}</c></a>`)).toEqual({
    text: 'See the scan.',
    notes: ['parts-left-out'],
  });
});
