// A table that was exported in several files is read whole, and the files that are not read are named.

import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { renderNote } from '../../../src-enclave/common/i18n/note-messages.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fieldsIn, lines, readAll, write, type Content } from './reading.ts';

type Files = Readonly<Record<string, Content>>;

function folderOf(files: Files): string {
  const folder = temporaryFolder();
  for (const [name, content] of Object.entries(files)) write(folder, name, content);
  return folder;
}

const header = 'note_id,person_id,note_text\n';
const rows = (part: number): string =>
  [1, 2].map((at) => `${2 * part + at},${part + 1},"Bed ${2 * part + at} is well,\nand walks."\n`).join('');
const part = (at: number): string => header + rows(at);
const person = 'person_id,year_of_birth\n1,1951\n2,1952\n3,1953\n';
const threeParts = (...names: readonly string[]): Files =>
  Object.fromEntries(names.map((name, at) => [name, name.endsWith('.gz') ? gzipSync(part(at)) : part(at)]));
const unreadIn = async (files: Files) =>
  (await readAll(folderOf(files))).summary.sourceNotes.find(({ code }) => code === 'files-not-read');

describe('OMOP', () => {
  it.each<[string, Files]>([
    ['numbers after the first', threeParts('note.csv', 'note_2.csv', 'note_3.csv')],
    ['numbers only', threeParts('NOTE_001.csv', 'NOTE_002.csv', 'NOTE_010.csv')],
    ['a browser’s numbers', threeParts('note.csv', 'note (1).csv', 'note (2).csv')],
    ['years and a schema', threeParts('cdm.note_2022.csv', 'cdm.note_2023.csv', 'cdm.note_2024.csv')],
    ['names by hand', threeParts('notes_january.csv', 'notes_february.csv', 'ward_notes.csv')],
    ['BigQuery’s names', threeParts('note000000000000', 'note000000000001', 'note000000000002')],
    ['Beam’s names', threeParts('note.csv-00000-of-00003', 'note.csv-00001-of-00003', 'note.csv-00002-of-00003')],
    ['Redshift’s names', threeParts('note0000_part_00', 'note0001_part_00', 'note0002_part_00.gz')],
    ['Snowflake’s names', threeParts('note/data_0_0_0.csv.gz', 'note/data_0_1_0.csv.gz', 'note/data_0_2_0.csv.gz')],
    ['a folder for each year', threeParts('2022/note.csv', '2023/note.csv', '2024/note.csv')],
    [
      'Spark’s names',
      {
        ...threeParts(
          'note.csv/part-00000-ab12-c000.csv',
          'note.csv/part-00001-ab12-c000.csv',
          'note.csv/part-00002-ab12-c000.csv',
        ),
        'note.csv/_SUCCESS': '',
        'note.csv/part-00003-ab12-c000.csv': '',
        'note.csv/_temporary/0/part-00000.csv': part(0),
      },
    ],
    ['one header, as split leaves it', { 'note.csv.aa': part(0), 'note.csv.ab': rows(1), 'note.csv.ac': rows(2) }],
    [
      'a schema and an archive beside them',
      {
        ...threeParts('note_1.csv', 'note_2.csv', 'note_3.csv'),
        'note.json': '[{"name":"note_id"}]',
        'note.zip': 'PK',
      },
    ],
    [
      'JSON Lines',
      Object.fromEntries(
        [0, 1, 2].map((at) => [
          `note_${at}.jsonl`,
          lines(
            ...[1, 2].map((row) => ({
              NOTE_ID: 2 * at + row,
              PERSON_ID: at + 1,
              NOTE_TEXT: `Bed ${2 * at + row} is well,\nand walks.`,
            })),
          ),
        ]),
      ),
    ],
  ])('reads NOTE in parts with %s', async (_, files) => {
    const read = await fieldsIn(folderOf({ ...files, 'person.csv': person }));
    expect(read.map((row) => [row['note_id'], row['year_of_birth'], row['note_text']].join(' ')).toSorted()).toEqual(
      [1, 2, 3, 4, 5, 6].map((id) => `${id} ${1950 + Math.ceil(id / 2)} Bed ${id} is well,\nand walks.`),
    );
  });

  it('joins tables that are in parts too, and adds the columns of partitions', async () => {
    const read = await fieldsIn(
      folderOf({
        'note/Note_Title=Progress/000000_0': part(0),
        'note/Note_Title=Discharge%20letter/000000_0': part(1),
        'person/a.csv': 'person_id,year_of_birth\n1,1951\n',
        'person/b.csv': 'YEAR_OF_BIRTH,PERSON_ID\n1952,2\n',
        'condition_occurrence_1.csv': 'person_id,condition_concept_id\n1,11\n',
        'condition_occurrence_2.csv': '1,12\n2,2\n',
      }),
    );
    expect([read[0], read[2]]).toMatchObject([
      { note_id: '3', note_title: 'Discharge letter', year_of_birth: '1952', conditions: '2' },
      { note_id: '1', note_title: 'Progress', year_of_birth: '1951', conditions: '11; 12' },
    ]);
  });

  it('names the other files, and does not take NOTE_NLP for a part of NOTE', async () => {
    const others = {
      'note_nlp_1.csv': 'note_id\n1\n',
      'note_labels.csv': 'note_id,label\n1,a\n',
      'measurement/1.csv': 'a\n',
      'measurement/2.csv': 'a\n',
    };
    const note = await unreadIn({ 'note.csv': part(0), ...others });
    expect(note?.args).toEqual({ count: 4, files: 'measurement/…, note_labels.csv, note_nlp_1.csv' });
    expect(note && renderNote(note, 'de')).toContain('4 Dateien');
  });

  it.each<[string, Files, RegExp]>([
    [
      'a missing part',
      threeParts('note-00000-of-00003.csv', 'note-00002-of-00003.csv'),
      /one of 3 parts, but the folder has only 2/,
    ],
    [
      'a part that it cannot open',
      threeParts('note_1.csv', 'note_2.csv.zst'),
      /note_2.csv.zst is a part of the OMOP table NOTE/,
    ],
    [
      'a part without the text',
      { 'note_1.csv': part(0), 'note_2.csv': 'note_id,person_id\n3,2\n' },
      /note_2.csv lacks the column note_text/,
    ],
    [
      'a part that begins within a row',
      { 'note.csv.aa': part(0), 'note.csv.ab': `and walks.\n${rows(1)}` },
      /note.csv.ab/,
    ],
    ['Delta Lake', { 'note/part-00000.csv': part(0), 'note/_delta_log/0.json': '{}' }, /^note is a Delta Lake table/],
  ])('refuses %s', async (_, files, message) => {
    await expect(readAll(folderOf({ ...files, 'person.csv': person }))).rejects.toMatchObject({
      code: 'data-invalid',
      message: expect.stringMatching(message),
    });
  });

  it('does not take numbered letters or other tables for an export', async () => {
    expect(await fieldsIn(folderOf({ 'note_1.txt': 'Bed 1 is well.', 'note_2.txt': 'Bed 2 is well.' }))).toMatchObject([
      { text: 'Bed 1 is well.' },
      { text: 'Bed 2 is well.' },
    ]);
    expect(await fieldsIn(folderOf(threeParts('note_1.csv', 'note_2.csv', 'test.csv')))).toHaveLength(6);
  });
});

describe('other folders', () => {
  it('refuses a table with a missing part, and counts each series by itself', async () => {
    const whole = threeParts('train-00000-of-00002.csv', 'train-00001-of-00002.csv', 'test-00000-of-00001.csv');
    expect(await fieldsIn(folderOf(whole))).toHaveLength(6);
    await expect(readAll(folderOf(threeParts('train-00000-of-00002.csv', 'test-00000-of-00001.csv')))).rejects.toThrow(
      /one of 2 parts/,
    );
  });

  it('lists the unread files beside a table without revealing a patient’s name or number', async () => {
    const files = { ...threeParts('a.csv', 'b.csv', 'c.csv.bz2'), 'quernheim.pdf': '', 'MRN 4471200.dat': '' };
    expect((await unreadIn(files))?.args).toEqual({ count: 3, files: '…, c.csv.bz2, ….pdf' });
  });

  it('names a part of a FHIR export that is not read', async () => {
    const note = {
      resourceType: 'DocumentReference',
      id: 'a',
      content: [{ attachment: { data: btoa('Bed 1 is well.') } }],
    };
    const files = { 'DocumentReference.ndjson': lines(note), 'DocumentReference.2.ndjson.zst': 'x' };
    expect((await unreadIn(files))?.args).toEqual({ count: 1, files: 'DocumentReference.2.ndjson.zst' });
  });

  it('reads the labels of letters from all parts of their table', async () => {
    const letters = Object.fromEntries([1, 2, 3, 4].map((bed) => [`bed${bed}.txt`, `Bed ${bed} is well.`]));
    const files = {
      ...letters,
      'labels.csv': 'name,label\nbed1,a\nbed2,b\n',
      'labels_2.csv': 'name,label\nbed3,c\nbed4,d\n',
      'wards.csv': 'ward,beds\nlung,4\n',
    };
    expect((await fieldsIn(folderOf(files))).map((row) => row['label'])).toEqual(['a', 'b', 'c', 'd']);
    expect((await unreadIn(files))?.args).toEqual({ count: 1, files: 'wards.csv' });
  });
});
