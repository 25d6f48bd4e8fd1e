// Letters in HL7 CDA, and documents within them and within FHIR.

import { deflateRawSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';

import { pdf } from '../../../support/pdf-file.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { lines, readAll, write } from '../reading.ts';
import { letterReader } from './letter.ts';

const read = letterReader();
const cda = (body: string): string =>
  '<?xml version="1.0"?><ClinicalDocument xmlns="urn:hl7-org:v3"><title>Letter</title><recordTarget><given>Ysolde</given></recordTarget>' +
  `<component>${body}</component></ClinicalDocument>`;
const structured = (narrative: string, entries = ''): string =>
  cda(
    `<structuredBody><component><section><title>Plan</title><text>${narrative}</text>${entries}</section></component></structuredBody>`,
  );
const base64 = (content: string | Buffer): string => Buffer.from(content).toString('base64');
const unstructured = (attributes: string, content: string): string =>
  cda(`<nonXMLBody><text ${attributes}>${content}</text></nonXMLBody>`);
const rtf = String.raw`{\rtf1{\fonttbl{\f1\fcharset2 Symbol;}}125 {\f1 m}g}`;

it.each([
  ['CDATA', structured('<![CDATA[Lesion <5 mm, </text> &amp;]]>'), ['Plan\nLesion <5 mm, </text> &amp;']],
  [
    'revisions',
    structured('Take <content revised="delete">40</content><content revised="insert">20</content> mg.'),
    ['Plan\nTake 20 mg.', 'hidden-text'],
  ],
  [
    'raised figures and footnotes',
    structured('<paragraph>10<sup>9</sup><footnote>By hand.</footnote>/l</paragraph>'),
    ['Plan\n10⁹/l\nBy hand.'],
  ],
  [
    'lists and tables',
    structured(
      '<list listType="ordered"><item>Rest</item></list><table><caption>Lab</caption><tr><td>K</td><td/><td>4</td></tr></table>',
    ),
    ['Plan\n1. Rest\nLab\nK\t\t4'],
  ],
  ['no section in a comment', structured('Rest', '<!-- <text>old</text> -->'), ['Plan\nRest']],
  ['a section that has codes alone', structured('', '<entry><act/></entry>'), ['Plan', 'parts-left-out']],
  ['a document that breaks off', structured('Rest').slice(0, -70), ['Plan\nRest', 'text-cut']],
  ['RTF as a narrative', structured(rtf), ['Plan\n125 µg']],
  [
    'a text in base64',
    unstructured('mediaType="text/plain" representation="B64"', base64('Größe 3 cm')),
    ['Größe 3 cm'],
  ],
  ['a text as it is', unstructured('', 'CRP &lt;5'), ['CRP <5']],
  ['RTF', unstructured('mediaType="text/rtf" representation="B64"', base64(rtf)), ['125 µg']],
  [
    'a packed PDF',
    unstructured(
      'mediaType="application/pdf" representation="B64" compression="DF"',
      base64(deflateRawSync(pdf('Knee'))),
    ),
    ['Knee'],
  ],
  ['a scan', unstructured('mediaType="image/tiff" representation="B64"', base64('II*')), ['', 'pictures']],
  ['a reference', unstructured('mediaType="application/pdf"', '<reference value="a.pdf"/>'), ['', 'parts-left-out']],
])('reads %s', async (_, xml, wanted) => {
  expect(await read(xml, '.xml')).toEqual(wanted);
});

describe('within FHIR', () => {
  const attached = (contentType: string, content: string) => ({ attachment: { contentType, data: base64(content) } });
  const reference = (...content: readonly unknown[]) => ({ resourceType: 'DocumentReference', content });

  it.each([
    [
      'CDA, without its head',
      reference(attached('application/xml', structured('<paragraph>Knee</paragraph><paragraph>No fever</paragraph>'))),
      'Plan\nKnee\nNo fever',
    ],
    [
      'RTF within CDA',
      reference(attached('application/hl7-v3+xml', unstructured('representation="B64"', base64(rtf)))),
      '125 µg',
    ],
    ['RTF under the type of Word', reference(attached('application/msword', rtf)), '125 µg'],
    [
      'other XML, with its words apart',
      reference(attached('text/xml', '<note><given>Ysolde</given><family>Brack</family></note>')),
      'Ysolde\nBrack',
    ],
    [
      'all parts of one format',
      reference(attached('text/plain', 'Knee'), attached('text/html', 'Knee'), attached('text/plain', 'Addendum')),
      'Knee\n\nAddendum',
    ],
    ['RTF in a field', { resourceType: 'Observation', valueString: 'Dose', note: [{ text: rtf }] }, 'Dose\n\n125 µg'],
  ])('is read: %s', async (_, resource, text) => {
    const { records } = await readAll(write(temporaryFolder(), 'a.ndjson', lines(resource)));
    expect(records.map(({ fields }) => fields['text'])).toEqual([text]);
  });
});

describe('a folder', () => {
  it('of XML files that are not CDA is refused with that reason', async () => {
    const folder = temporaryFolder();
    for (const name of ['1.xml', '2.xml']) write(folder, name, '<letter><body>Cough</body></letter>');
    await expect(readAll(folder)).rejects.toThrow(/2 XML files that are not HL7 CDA/);
  });

  it('strips markup from a text file, but keeps markup that an HTML page has escaped', async () => {
    const folder = temporaryFolder();
    write(folder, 'a.html', '<p>&lt;b&gt;x&lt;/b&gt; &amp;lt;</p>');
    write(folder, 'b.txt', 'Knee<br>Hip');
    expect((await readAll(folder)).records.map(({ fields }) => fields['text'])).toEqual(['<b>x</b> &lt;', 'Knee\nHip']);
  });

  it('counts letters with omitted content and unsupported files, without naming a patient', async () => {
    const folder = temporaryFolder();
    for (const name of ['a.xml', 'b.xml']) write(folder, name, structured('<content revised="delete">40</content>20'));
    for (const name of ['c.doc', 'd.xml', 'Anna.Weber']) write(folder, name, 'x');
    const { summary } = await readAll(folder);
    expect([...summary.sourceNotes, ...summary.notes].map(({ message }) => message)).toEqual([
      '3 files in the folder have unsupported types and are left out: .doc, .xml, ….',
      '2 texts have comments, or words that are hidden, deleted or struck out. These are left out.',
    ]);
  });
});
