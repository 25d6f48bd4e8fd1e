// Folders of letters as they lie on a ward's drive.

import { deflateSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';

import { inspectSource } from '../../../src-enclave/data/readers/inspect-source.ts';
import { pdf, pdfOf } from '../../support/pdf-file.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { wordLetter, workbook, zipFile } from '../../support/zip-file.ts';
import { fieldsIn, readAll, write } from './reading.ts';

describe('a folder of letters', () => {
  it('reads the text of each document format, and the name of its subfolder', async () => {
    const folder = temporaryFolder();
    write(folder, 'cardiology/1.docx', wordLetter('Chest pain.', 'Sent home &amp; well.'));
    write(folder, 'cardiology/2.txt', 'Palpitations.');
    write(folder, 'orthopaedics/3.rtf', "{\\rtf1\\ansi\\ansicpg1252 Kn\\'e4cke\\par im \\b Knie\\b0 .}");
    write(folder, 'orthopaedics/4.pdf', pdf('Swollen knee.'));
    write(folder, 'orthopaedics/5.html', '<p>Broken<br>arm.</p>');
    write(folder, 'orthopaedics/~$5.docx', 'lock');
    expect(await fieldsIn(folder)).toEqual([
      { file: 'cardiology/1.docx', folder: 'cardiology', text: 'Chest pain.\nSent home & well.' },
      { file: 'cardiology/2.txt', folder: 'cardiology', text: 'Palpitations.' },
      { file: 'orthopaedics/3.rtf', folder: 'orthopaedics', text: 'Knäcke\nim Knie.' },
      { file: 'orthopaedics/4.pdf', folder: 'orthopaedics', text: 'Swollen knee.' },
      { file: 'orthopaedics/5.html', folder: 'orthopaedics', text: 'Broken\narm.' },
    ]);
    expect(await inspectSource(folder)).toMatchObject({ kind: 'text-folder', rowsEstimate: 5 });
  });

  it('reads the section narratives of HL7 CDA letters, and no other XML', async () => {
    const folder = temporaryFolder();
    const section = (title: string, narrative: string): string =>
      `<component><section><code displayName="X"/><title>${title}</title><text>${narrative}</text>` +
      '<entry><observation><text>coded</text></observation></entry></section></component>';
    write(
      folder,
      'brief.xml',
      '<?xml version="1.0"?><ClinicalDocument xmlns="urn:hl7-org:v3"><title>Letter</title><recordTarget>Anna</recordTarget>' +
        `<component><structuredBody>${section('Diagnosis', '<paragraph>Angina</paragraph><list><item>Rest</item></list>')}` +
        `${section('Course', 'Sent home<br/>well.')}</structuredBody></component></ClinicalDocument>`,
    );
    write(folder, 'settings.xml', '<settings><text>no letter</text></settings>');
    expect(await fieldsIn(folder)).toEqual([
      { file: 'brief.xml', text: 'Diagnosis\nAngina\nRest\nCourse\nSent home\nwell.' },
    ]);
  });

  it('takes the labels from a table that lists the files', async () => {
    const folder = temporaryFolder();
    write(folder, 'letters/a.docx', wordLetter('Chest pain.'));
    write(folder, 'letters/b.txt', 'Swollen knee.');
    write(
      folder,
      'answers.xlsx',
      workbook({
        Answers: [
          ['letter', 'ward'],
          ['b', 'ortho'],
          ['A.docx', 'cardio'],
        ],
      }),
    );
    const { records, summary } = await readAll(folder);
    expect(records.map(({ fields }) => [fields['text'], fields['ward']])).toEqual([
      ['Chest pain.', 'cardio'],
      ['Swollen knee.', 'ortho'],
    ]);
    expect(summary.sourceNotes.map(({ code }) => code)).toEqual(['file-table']);
  });

  it('reports a scanned PDF without text, and reads the other files', async () => {
    const folder = temporaryFolder();
    write(folder, 'a.pdf', pdf(''));
    write(folder, 'b.txt', 'Swollen knee.');
    write(folder, 'c.txt', 'Cough.');
    const { records, summary } = await readAll(folder);
    expect(records).toHaveLength(2);
    expect(summary.notes.map(({ message }) => message)).toEqual([
      expect.stringMatching(/^1 PDF is a scan without text/),
    ]);
  });

  it('stops reading a PDF decompression bomb before it exhausts memory', async () => {
    const unpacked = deflateSync(Buffer.alloc(500_000_000, 0x20), { level: 1 });
    const stream = deflateSync(unpacked, { level: 9 }).toString('latin1');
    const folder = temporaryFolder();
    write(folder, 'a.pdf', pdfOf({ stream, filter: '/Filter [/FlateDecode /FlateDecode]' }));
    const before = process.memoryUsage.rss();
    await expect(readAll(folder)).rejects.toThrow(/too much time or memory/);
    expect(process.memoryUsage.rss() - before).toBeLessThan(800_000_000);
  });

  it('does not quote a file name with a patient’s name when the file is damaged', async () => {
    const folder = temporaryFolder();
    write(folder, 'Weber, Maria 03.05.1950.docx', 'PK\u0003\u0004 nothing');
    write(folder, 'b.txt', 'Swollen knee.');
    await expect(readAll(folder)).rejects.toThrow(/document number 1 in the folder is damaged/);
    await expect(readAll(folder)).rejects.not.toThrow(/Weber/);
  });

  it('leaves out a Word letter’s deleted text, field codes and fallback copies for older programs', async () => {
    const folder = temporaryFolder();
    write(
      folder,
      'a.docx',
      zipFile({
        'word/document.xml':
          '<w:document xmlns:w="w" xmlns:mc="m"><w:body><w:p><w:r><w:t>Pain</w:t><w:tab/><w:t>left</w:t></w:r>' +
          '<w:del><w:r><w:delText>gone</w:delText></w:r></w:del><w:r><w:instrText>HYPERLINK "http://x"</w:instrText></w:r></w:p>' +
          '<mc:AlternateContent><mc:Choice><w:p><w:r><w:t>Box</w:t></w:r></w:p></mc:Choice><mc:Fallback><w:p><w:r><w:t>Box</w:t></w:r></w:p></mc:Fallback></mc:AlternateContent></w:body></w:document>',
      }),
    );
    write(folder, 'b.txt', 'x');
    expect((await fieldsIn(folder))[0]?.['text']).toBe('Pain\tleft\nBox');
  });
});

describe('a folder of tables', () => {
  it('is one table where all have the same columns, whatever their order', async () => {
    const folder = temporaryFolder();
    write(folder, 'letters_2025_01.csv', 'id,ward,text\n1,A,Pain 1\n11,B,Cough 1\n');
    write(folder, 'letters_2025_02.csv', 'id,text,ward\n2,Pain 2,A\n12,Cough 2,B\n');
    write(folder, 'README.txt', 'Monthly exports.');
    expect((await fieldsIn(folder)).map(({ id, ward, text }) => [id, ward, text])).toEqual([
      ['1', 'A', 'Pain 1'],
      ['11', 'B', 'Cough 1'],
      ['2', 'A', 'Pain 2'],
      ['12', 'B', 'Cough 2'],
    ]);
    write(folder, 'wards.csv', 'ward,name\nA,North\n');
    await expect(fieldsIn(folder)).rejects.toThrow(/^wards.csv and .* have different columns/);
  });
});
