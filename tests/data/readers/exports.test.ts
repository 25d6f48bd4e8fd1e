// Tables as hospital systems export them: texts in pieces, written out or encoded, REDCap's forms, folders in parts.

import { gzipSync } from 'node:zlib';

import * as fc from 'fast-check';
import { parquetWriteBuffer } from 'hyparquet-writer';
import { describe, expect, it } from 'vitest';

import { suggestAnswers } from '../../../src-enclave/data/import/suggest.ts';
import { readRows } from '../../../src-enclave/data/rows/task-rows.ts';
import { sourceFacts } from '../../../src-enclave/data/registry/source-facts.ts';
import { questionAnswers } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fieldsIn, lines, readAll, write, type Content } from './reading.ts';

type Rows = readonly (readonly (string | number)[])[];
const csv = (rows: Rows): string =>
  rows.map((row) => `${row.map((cell) => `"${String(cell).replaceAll('"', '""')}"`).join(',')}\n`).join('');
const saved = (content: Content, name = 'a.csv'): string => write(temporaryFolder(), name, content);
const table = (...rows: Rows): string => saved(csv(rows));
const toldOf = async (path: string) =>
  Object.fromEntries((await readAll(path)).summary.notes.map(({ code, args }) => [code, args['count'] ?? args]));
const trained = async (path: string, first: string, outcome: string) =>
  await readRows({ path, task: 'classification', seed: 1 }, { first, second: null, outcome, person: null }, null, {});

describe('a text split over numbered rows', () => {
  const header = ['NOTE_CSN_ID', 'LINE', 'PAT_ID', 'DEPARTMENT', 'NOTE_TEXT'];
  const pieces = [
    [7000, 1, 'Z100', 'ortho', 'The knee is swollen. Record MRN'],
    [7000, 2, 'Z100', '', ' 48211910. Follow-up in 2 weeks.'],
    [7001, 1, 'Z101', 'lung', 'Cough for three weeks with'],
    [7001, 2, 'Z101', 'lung', 'clear sputum.'],
    [7001, 3, 'Z101', 'lung', 'Plan: rest.'],
    [7002, 1, 'Z101', 'lung', 'Breathless on the stairs.'],
  ];

  it('is joined, and the line number column is dropped', async () => {
    const path = table(header, ...pieces);
    expect((await fieldsIn(path)).map((fields) => Object.values(fields))).toEqual([
      ['7000', 'Z100', 'ortho', 'The knee is swollen. Record MRN 48211910. Follow-up in 2 weeks.'],
      ['7001', 'Z101', 'lung', 'Cough for three weeks with clear sputum.\nPlan: rest.'],
      ['7002', 'Z101', 'lung', 'Breathless on the stairs.'],
    ]);
    expect(await toldOf(path)).toEqual({ 'lines-joined': 2 });
    const { source } = questionAnswers();
    if (source === undefined) throw new TypeError('no source is answered');
    const more = table(header, ...pieces, ...pieces.map(([id, ...rest]) => [`1${id}`, ...rest]));
    expect(suggestAnswers(await sourceFacts(more, source), 'a.csv').fields?.columns).toMatchObject({
      DEPARTMENT: 'group',
    });
    await expect(trained(path, 'NOTE_TEXT', 'line')).rejects.toThrow(/LINE only numbers the parts/);
  });

  it('is restored exactly, whatever the order of its pieces', async () => {
    const notes = Array.from({ length: 5 }, (_, at) =>
      `Seen ${at}: the knee of Margaret Oddleigh is swollen. `.repeat(3 + 2 * at).trim(),
    );
    const cut = notes.flatMap((note, at) => (note.match(/.{1,31}/g) ?? []).map((piece, line) => [at, line, piece]));
    await fc.assert(
      fc.asyncProperty(fc.shuffledSubarray(cut, { minLength: cut.length }), async (rows) => {
        const found = await fieldsIn(table(['event_id', 'blob_seq_num', 'text'], ...rows));
        expect(found.map(({ text }) => text ?? '').toSorted()).toEqual(notes);
      }),
      { seed: 1, numRuns: 10 },
    );
  });

  it('is joined if the table is sorted by line number', async () => {
    const cut = `${'Cough. '.repeat(15)}Dyspn`;
    const rows = [1, 2].flatMap((line) =>
      Array.from({ length: 2100 }, (_, at) => [at, line, `Z${at}`, 'lung', line === 1 ? cut : `oea ${at}.`]),
    );
    const found = await fieldsIn(table(header, ...rows));
    expect([found.length, found[7]?.['NOTE_TEXT']]).toEqual([2100, `${cut}oea 7.`]);
  });

  it('is joined from Parquet, whichever columns are chosen, and without a note ID', async () => {
    const columnData = header.map((name, at) => ({ name, data: pieces.map((row) => String(row[at])) }));
    const path = saved(new Uint8Array(parquetWriteBuffer({ columnData })), 'a.parquet');
    expect(await fieldsIn(path, { columns: ['NOTE_TEXT'] })).toHaveLength(3);
    const long = 'Der Patient kam am Abend mit Schmerzen im rechten Knie, das seit dem';
    const unnamed = table(['Fall', 'Zeile', 'Text'], ['F1', 1, long], ['F1', 2, 'gestrigen Sturz dick ist.']);
    expect(await fieldsIn(unnamed)).toEqual([{ Fall: 'F1', Text: `${long} gestrigen Sturz dick ist.` }]);
  });

  it('gets a note if a piece is missing, and is refused if pieces conflict', async () => {
    expect(await toldOf(table(header, ...pieces.toSpliced(3, 1).slice(1)))).toMatchObject({ 'lines-missing': 2 });
    const twice = table(header, ...pieces, [7001, 2, 'Z101', 'lung', 'bloody sputum.']);
    await expect(fieldsIn(twice)).rejects.toThrow(/conflicting values in the column NOTE_TEXT/);
  });

  it('is not confused with numbered sentences or therapy lines', async () => {
    const sentences = table(
      ['doc_id', 'line_no', 'label', 'text'],
      [1, 1, 'aim', 'We studied knees.'],
      [1, 2, 'result', 'They were swollen.'],
    );
    expect(await fieldsIn(sentences)).toHaveLength(2);
    expect(await toldOf(sentences)).toEqual({ 'lines-apart': { column: 'label' } });
    const therapies = table(
      ['patient', 'line', 'note'],
      ['P1', 1, 'Cisplatin, well tolerated'],
      ['P1', 2, 'Docetaxel after relapse'],
    );
    expect(await fieldsIn(therapies)).toMatchObject([{ line: '1' }, { line: '2' }]);
  });
});

/** The texts of a column that holds these cells. */
async function read(...cells: readonly string[]): Promise<readonly (string | undefined)[]> {
  const path = saved(lines(...cells.map((text) => ({ text }))), 'a.jsonl');
  return (await fieldsIn(path)).map(({ text }) => text);
}

describe('escaped line breaks', () => {
  it.each([
    [
      String.raw`Knee is warm.\nMargaret attended on\n03/10/2021.\nDOB:\t12/10/1950`,
      'Knee is warm.\nMargaret attended on\n03/10/2021.\nDOB:\t12/10/1950',
    ],
    [String.raw`S: pain\r\nP:\nrest, left\\right`, 'S: pain\nP:\nrest, left\\right'],
    [String.raw`pain and\or fever.\nSee C:\new\notes.txt`, 'pain and\\or fever.\nSee C:\\new\\notes.txt'],
    [String.raw`Knee warm\.br\No fever`, 'Knee warm\nNo fever'],
    ['Knee warm_x000D_\nNo fever', 'Knee warm\nNo fever'],
    [String.raw`{\\rtf1\\ansi Knee warm\\par\nNo fever}`, 'Knee warm\nNo fever'],
  ])('are decoded: %s', async (written, wanted) => {
    expect(await read(written)).toEqual([wanted]);
  });

  it.each([
    String.raw`result pos\neg, left\right`,
    String.raw`saved in D:\notes\new as \\server\reports\1.txt`,
    String.raw`the rate \nu is \alpha \times 2`,
    'print("a\\n")\nends a line',
  ])('are not confused with other backslashes: %s', async (text) => {
    expect(await read(text)).toEqual([text]);
  });

  it('are detected per column, so an ambiguous cell is decoded too', async () => {
    expect(await read(String.raw`knee pain\nfever`, String.raw`Seen today.\nWell`)).toEqual([
      'knee pain\nfever',
      'Seen today.\nWell',
    ]);
  });
});

describe('a blob', () => {
  const text = 'Frau Müller kam am 3. Mai mit Fieber und starkem Husten in die Ambulanz.';
  const bytes = Buffer.from(text);
  const rtf = Buffer.from(`{\\rtf1\\ansi\\ansicpg1252 ${text.replace('ü', "\\'fc")}}\0`);
  it.each([
    ['in base64', bytes.toString('base64')],
    ['in lines of base64', bytes.toString('base64').replace(/.{76}/, '$&\r\n')],
    ['in a data URL', `data:text/plain;base64,${bytes.toString('base64')}`],
    ['of RTF', rtf.toString('base64')],
    ['packed', gzipSync(bytes).toString('base64')],
    ['of SQL Server, in UTF-16', `0x${Buffer.from(text, 'utf16le').toString('hex').toUpperCase()}`],
    ['of PostgreSQL', `\\\\x${bytes.toString('hex')}`],
    ['of Oracle, in Latin-1', Buffer.from(text, 'latin1').toString('hex').toUpperCase()],
  ])('%s is decoded', async (_, cell) => {
    expect(await read('A plain text.', cell)).toEqual(['A plain text.', text]);
  });

  it('is not confused with keys, hashes, long words or DNA sequences', async () => {
    const cells = [
      '9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08',
      '4142434445464748',
      'UGF0aWVudC0xMjM0NQ==',
      'Gastroenterologie',
      'ACGT'.repeat(100),
    ];
    expect(await read(...cells)).toEqual(cells);
  });

  it('that is not text is left out, and is named as the cause if the column ends up empty', async () => {
    const pdf = Buffer.from(`%PDF-1.4 ${'1 0 obj endobj '.repeat(20)}`).toString('base64');
    await expect(trained(table(['ward', 'text'], ['A', pdf], ['B', pdf]), 'text', 'ward')).rejects.toThrow(
      /"text" is empty in all rows\. 2 cells contain non-text files/,
    );
  });
});

describe('a REDCap export', () => {
  const own = ['redcap_repeat_instrument', 'redcap_repeat_instance'];
  const pairs = async (path: string, text: string, label: string) =>
    (await trained(path, text, label)).raws.map(({ first, outcome }) => `${first}: ${outcome}`);

  it('copies non-repeating fields to each repeating form, without duplicating a non-repeating text', async () => {
    const path = table(
      ['record_id', ...own, 'ward', 'letter', 'note', 'drug'],
      [1, '', '', 'ortho', 'Went home', '', ''],
      [1, 'visit', 1, '', '', 'Knee swollen', ''],
      [1, 'visit', 2, '', '', 'Knee better', ''],
      [1, 'drugs', 1, '', '', '', 'aspirin'],
      [2, '', '', 'lung', 'Stayed on', '', ''],
      [2, 'visit', 1, '', '', 'Cough', ''],
    );
    expect(await pairs(path, 'note', 'ward')).toEqual(['Knee swollen: ortho', 'Knee better: ortho', 'Cough: lung']);
    expect(await pairs(path, 'letter', 'ward')).toEqual(['Went home: ortho', 'Stayed on: lung']);
    await expect(pairs(path, 'note', 'drug')).rejects.toThrow(/text and label never occur in the same row/);
  });

  it('copies baseline-only fields to later events, but not fields that every event collects', async () => {
    const path = table(
      ['record_id', 'redcap_event_name', 'ward', 'note', 'grade'],
      [1, 'baseline_arm_1', 'ortho', 'Knee swollen', 'high'],
      [1, 'week_4_arm_1', '', 'Knee better', ''],
      [2, 'baseline_arm_2', 'lung', 'Cough', 'high'],
      [2, 'week_4_arm_2', '', 'No cough', 'low'],
    );
    expect(await pairs(path, 'note', 'ward')).toEqual([
      'Knee swollen: ortho',
      'Knee better: ortho',
      'Cough: lung',
      'No cough: lung',
    ]);
    expect(await pairs(path, 'note', 'grade')).toEqual(['Knee swollen: high', 'Cough: high', 'No cough: low']);
  });
});

describe('a folder of table parts', () => {
  const folderOf = (files: Readonly<Record<string, Content>>): string => {
    const folder = temporaryFolder();
    for (const [name, content] of Object.entries(files)) write(folder, name, content);
    return folder;
  };
  const part = (id: number, text: string): string => `id,text\n${id},${text}\n`;

  it('gets columns from the names of its partition folders, and skips empty parts', async () => {
    const path = folderOf({
      _SUCCESS: '',
      '_temporary/0/part-00000.csv': part(9, 'Unfinished'),
      'year=2024/ward=ear%2Fnose/part-00000.csv': '',
      'year=2024/ward=ear%2Fnose/part-00001.csv.gz': gzipSync(part(1, 'Earache')),
      'year=2025/ward=__HIVE_DEFAULT_PARTITION__/000000_0': part(2, 'Cough'),
    });
    expect(await fieldsIn(path)).toEqual([
      { id: '1', text: 'Earache', year: '2024', ward: 'ear/nose' },
      { id: '2', text: 'Cough', year: '2025', ward: '' },
    ]);
    expect((await readAll(path)).summary.sourceNotes).toMatchObject([{ code: 'empty-parts', args: { count: 1 } }]);
  });

  it('may have a header in its first part only', async () => {
    expect(await fieldsIn(folderOf({ 'x1.csv': part(1, 'Earache'), 'x2.csv': '2,Cough\n' }))).toEqual([
      { id: '1', text: 'Earache' },
      { id: '2', text: 'Cough' },
    ]);
  });

  it('is refused with the reason if it is empty or a Delta Lake table', async () => {
    await expect(fieldsIn(folderOf({ 'part-00000.csv': '' }))).rejects.toThrow(/All tables in the folder .* are empty/);
    await expect(fieldsIn(folderOf({ 'a.csv': part(1, 'Cough'), '_delta_log/0.json': '{}' }))).rejects.toThrow(
      /Delta Lake/,
    );
  });
});
