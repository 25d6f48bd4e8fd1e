// Workbooks, letters and PDFs that were made to do harm: none runs, fetches or opens anything, and none takes the memory.

import { createServer } from 'node:http';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { pdf } from '../../support/pdf-file.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { workbook, zipFile } from '../../support/zip-file.ts';
import { fieldsIn, readAll, write } from './reading.ts';

const rows = [
  ['id', 'text'],
  ['1', 'Pain in the knee'],
  ['2', 'Cough'],
];

describe('active content in a document is not run or fetched', () => {
  let asked = 0;
  const server = createServer((_, response) => {
    asked++;
    response.end('<html>');
  });
  let url = '';
  beforeAll(async () => {
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const address = server.address();
    url = `http://127.0.0.1:${typeof address === 'object' ? address?.port : ''}/x`;
  });
  afterAll(() => server.close());

  const outside = (id: string, type: string): string =>
    `<Relationship Id="${id}" Type="${type}" TargetMode="External" Target="${url}"/>`;

  it('in a workbook with a macro, an external link and a formula that fetches a URL', async () => {
    const folder = temporaryFolder();
    const path = write(
      folder,
      'letters.xlsm',
      zipFile({
        'xl/workbook.xml':
          '<workbook xmlns:r="r"><sheets><sheet name="S" r:id="a"/></sheets><externalReferences><externalReference r:id="b"/></externalReferences></workbook>',
        'xl/_rels/workbook.xml.rels': `<Relationships><Relationship Id="a" Target="worksheets/one.xml"/><Relationship Id="b" Target="externalLinks/link.xml"/>${outside('c', 'oleObject')}</Relationships>`,
        'xl/vbaProject.bin': `Sub Auto_Open()\nShell "touch ${join(folder, 'ran')}"\nEnd Sub`,
        'xl/externalLinks/link.xml': '<externalLink xmlns:r="r"><externalBook r:id="x"/></externalLink>',
        'xl/externalLinks/_rels/link.xml.rels': `<Relationships>${outside('x', 'externalLinkPath')}</Relationships>`,
        'xl/worksheets/one.xml': `<worksheet><sheetData>${rows
          .map(
            (row) =>
              `<row>${row.map((text) => `<c t="str"><f>WEBSERVICE("${url}")</f><v>${text}</v></c>`).join('')}</row>`,
          )
          .join('')}</sheetData></worksheet>`,
      }),
    );
    expect(await fieldsIn(path)).toEqual([
      { id: '1', text: 'Pain in the knee' },
      { id: '2', text: 'Cough' },
    ]);
    expect([asked, existsSync(join(folder, 'ran'))]).toEqual([0, false]);
  });

  it('in letters with a macro, a remote template, linked pictures, and a PDF that starts a program', async () => {
    const folder = temporaryFolder();
    const [letters, ran] = [join(folder, 'letters'), join(folder, 'ran')];
    const document =
      '<w:document xmlns:w="w" xmlns:r="r" xmlns:a="a"><w:body><w:p><w:r><w:instrText>INCLUDETEXT</w:instrText><w:t>Pain in the knee</w:t></w:r><a:blip r:link="p"/></w:p></w:body></w:document>';
    write(
      letters,
      'a.docx',
      zipFile({
        'word/document.xml': document,
        'word/_rels/document.xml.rels': `<Relationships>${outside('p', 'image')}${outside('t', 'attachedTemplate')}</Relationships>`,
        'word/vbaProject.bin': `Sub AutoOpen()\nShell "touch ${ran}"\nEnd Sub`,
      }),
    );
    write(
      letters,
      'b.rtf',
      `{\\rtf1 {\\field{\\*\\fldinst INCLUDEPICTURE "${url}"}{\\fldrslt }}{\\*\\template ${url}}Cough}`,
    );
    const action = `/OpenAction << /S /URI /URI (${url}) /Next [<< /S /Launch /F (${ran}) >> << /S /JavaScript /JS (app.launchURL\\("${url}"\\)) >>] >>`;
    write(letters, 'c.pdf', pdf('Swollen knee', { catalogue: action }));
    expect((await fieldsIn(letters)).map(({ text }) => text)).toEqual(['Pain in the knee', 'Cough', 'Swollen knee']);
    expect([asked, existsSync(ran)]).toEqual([0, false]);
  });
});

/** Of a letter or a workbook; what the runtime keeps of a test's own making comes on top. */
const mostGrowth = 400_000_000;

/** With what the reading is refused, and how much memory it took. */
async function refusal(path: string): Promise<{ readonly message: string; readonly grownBytes: number }> {
  const before = process.memoryUsage.rss();
  const error: unknown = await readAll(path).catch((thrown: unknown) => thrown);
  return { message: String(error), grownBytes: process.memoryUsage.rss() - before };
}

describe('a decompression bomb is refused before it exhausts memory', () => {
  const word = (text: string): string => `<w:document xmlns:w="w"><w:body>${text}</w:body></w:document>`;

  it.each([
    [
      'a Word letter of a hundred million blanks',
      () => word(`<w:p><w:r><w:t>${' '.repeat(70_000_000)}</w:t></w:r></w:p>`),
      /suspiciously large when decompressed/,
    ],
    ['a Word letter that is nested without end', () => '<w:p>'.repeat(200_000), /nested more than 200 levels deep/],
    [
      'a Word letter with entities',
      () => `<!DOCTYPE a [<!ENTITY b "${'c'.repeat(1000)}">]>${word('&b;')}`,
      /document type declaration/,
    ],
  ])('%s', async (_, content, wanted) => {
    const folder = temporaryFolder();
    write(folder, 'a.docx', zipFile({ 'word/document.xml': content() }));
    const { message, grownBytes } = await refusal(folder);
    expect(message).toMatch(wanted);
    expect(grownBytes).toBeLessThan(mostGrowth);
  });

  it('a Word letter that is larger than its declared size', async () => {
    const folder = temporaryFolder();
    const content = word('<w:p/>'.repeat(500_000));
    write(folder, 'a.docx', zipFile({ 'word/document.xml': content }, { 'word/document.xml': 1000 }));
    const { message, grownBytes } = await refusal(folder);
    expect(message).toMatch(/is damaged/);
    expect(grownBytes).toBeLessThan(mostGrowth);
  });

  it.each([
    ['whose pages hold themselves', '2 0 R'],
    ['that is nested without end', '['.repeat(100_000)],
  ])('a PDF %s', async (_, kids) => {
    const folder = temporaryFolder();
    write(folder, 'a.pdf', pdf('x', { kids }));
    const { message, grownBytes } = await refusal(folder);
    expect(message).toMatch(/is damaged|too much time or memory|without text/);
    expect(grownBytes).toBeLessThan(mostGrowth);
  });

  it('a workbook whose rows have the maximum width', async () => {
    const wide = '<row><c r="XFD1" t="str"><v>x</v></c></row>'.repeat(10_000);
    const path = write(
      temporaryFolder(),
      'letters.xlsx',
      zipFile({
        'xl/workbook.xml': '<workbook xmlns:r="r"><sheets><sheet name="S" r:id="a"/></sheets></workbook>',
        'xl/_rels/workbook.xml.rels':
          '<Relationships><Relationship Id="a" Target="worksheets/one.xml"/></Relationships>',
        'xl/worksheets/one.xml': `<worksheet><sheetData>${rows
          .map((row) => `<row>${row.map((text) => `<c t="str"><v>${text}</v></c>`).join('')}</row>`)
          .join('')}${wide}</sheetData></worksheet>`,
      }),
    );
    const { message, grownBytes } = await refusal(path);
    expect(message).toMatch(/more than 4,096 columns|more fields than the table has columns/);
    expect(grownBytes).toBeLessThan(mostGrowth);
  });

  it('a spreadsheet that repeats each row 10,000 times', async () => {
    const cells = '<table:table-cell table:number-columns-repeated="2"><text:p>x</text:p></table:table-cell>';
    const row = `<table:table-row table:number-rows-repeated="10000">${cells}</table:table-row>`;
    const path = write(
      temporaryFolder(),
      'letters.ods',
      zipFile({
        mimetype: 'application/vnd.oasis.opendocument.spreadsheet',
        'content.xml': `<office:document-content xmlns:office="o" xmlns:table="t" xmlns:text="x"><table:table table:name="S">${row.repeat(5000)}</table:table></office:document-content>`,
      }),
    );
    const { message, grownBytes } = await refusal(path);
    expect(message).toMatch(/repeats rows more than/);
    expect(grownBytes).toBeLessThan(mostGrowth);
  });

  it('a workbook that declares 60,000 ZIP entries', async () => {
    const content = workbook({ S: rows });
    for (const place of [14, 12]) content.writeUInt16LE(60_000, content.length - place);
    const { message, grownBytes } = await refusal(write(temporaryFolder(), 'letters.xlsx', content));
    expect(message).toMatch(/suspiciously large when decompressed/);
    expect(grownBytes).toBeLessThan(mostGrowth);
  });
});
