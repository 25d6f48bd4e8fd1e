import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';

import { Failure } from '../../../src-enclave/common/base/failure.ts';
import { inspectSource } from '../../../src-enclave/data/readers/inspect-source.ts';
import { asSourceFailure } from '../../../src-enclave/data/readers/source-failure.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fieldsIn, lines, readAll, write } from './reading.ts';

const table = 'id,text\n1,"a, ""b""\nc"\n2,café – “x”\n';
const wanted = [
  { id: '1', text: 'a, "b"\nc' },
  { id: '2', text: 'café – “x”' },
];
// `“ ” –` of Windows-1252, which latin1 has no letters for.
const windows = Buffer.from(table.replace('–', '\u0096').replace('“', '\u0093').replace('”', '\u0094'), 'latin1');
const bigEndian = Buffer.from(`\uFEFF${table}`, 'utf16le').swap16();

describe('tables', () => {
  it.each([
    ['utf-8', Buffer.from(table)],
    ['utf-8-bom', Buffer.from(`\uFEFF${table}`)],
    ['utf-16le', Buffer.from(`\uFEFF${table}`, 'utf16le')],
    ['utf-16be', bigEndian],
    ['windows-1252', windows],
  ] as const)('detects and reads the encoding %s, with or without gzip', async (encoding, content) => {
    const folder = temporaryFolder();
    for (const path of [write(folder, 'a.csv', content), write(folder, 'a.csv.gz', gzipSync(content))]) {
      expect(await inspectSource(path)).toMatchObject({
        kind: 'csv',
        encoding,
        delimiter: ',',
        hasHeader: true,
        rowsEstimate: 2,
      });
      expect(await fieldsIn(path)).toEqual(wanted);
    }
  });

  it('guesses Latin-1 and UTF-16 without a byte order mark, and reports the guess', async () => {
    const folder = temporaryFolder();
    const wide = write(folder, 'wide.csv', Buffer.from('id,text\n1,x\n', 'utf16le'));
    const latin = write(folder, 'latin.csv', Buffer.from('id,text\n1,caf\u00E9\n', 'latin1'));
    for (const [path, encoding] of [
      [wide, 'utf-16le'],
      [latin, 'windows-1252'],
    ] as const) {
      const report = await inspectSource(path);
      expect(report).toMatchObject({ encoding, confidence: 'medium' });
      expect(report.notes.map(({ code }) => code)).toContain('encoding-guessed');
    }
    expect(await fieldsIn(latin)).toEqual([{ id: '1', text: 'café' }]);
  });

  it('lets the steward decide: encoding, delimiter, header', async () => {
    const path = write(temporaryFolder(), 'a.csv', Buffer.from('1;caf\u00E9,x;7\n2;y,z;8\n', 'latin1'));
    const report = await inspectSource(path);
    expect(report).toMatchObject({ delimiter: ';', hasHeader: false });
    expect(report.notes.map(({ code }) => code)).toEqual(['encoding-guessed', 'no-header']);
    expect(await fieldsIn(path)).toEqual([
      { 'column 1': '1', 'column 2': 'café,x', 'column 3': '7' },
      { 'column 1': '2', 'column 2': 'y,z', 'column 3': '8' },
    ]);
    expect(await fieldsIn(path, { hasHeader: true })).toEqual([{ '1': '2', 'café,x': 'y,z', '7': '8' }]);
    expect(await fieldsIn(path, { delimiter: ',', hasHeader: false, encoding: 'windows-1252' })).toEqual([
      { 'column 1': '1;café', 'column 2': 'x;7' },
      { 'column 1': '2;y', 'column 2': 'z;8' },
    ]);
    expect(await fieldsIn(path, { columns: ['column 1'] })).toEqual([{ 'column 1': '1' }, { 'column 1': '2' }]);
  });

  it.each([
    [',', 'a.csv'],
    [';', 'a.csv'],
    ['\t', 'a.tsv'],
    ['|', 'a.txt'],
  ])('detects the delimiter %j', async (delimiter, name) => {
    const path = write(
      temporaryFolder(),
      name,
      ['id', 'text'].join(delimiter) + '\n' + ['1', 'x'].join(delimiter) + '\n',
    );
    expect(await inspectSource(path)).toMatchObject({ delimiter, confidence: 'high' });
    expect(await fieldsIn(path)).toEqual([{ id: '1', text: 'x' }]);
  });

  it('accepts mixed line endings', async () => {
    const path = write(temporaryFolder(), 'a.csv', 'a,b\r\n1,2\n3,4\r5,6\r\n');
    expect((await fieldsIn(path)).map(({ a }) => a)).toEqual(['1', '3', '5']);
  });

  it('reads a table with an unknown file extension, and says so', async () => {
    const report = await inspectSource(write(temporaryFolder(), 'export.dat', table));
    expect(report).toMatchObject({ kind: 'csv', confidence: 'medium' });
    expect(report.notes.map(({ code }) => code)).toEqual(['extension']);
  });

  it('counts cells that begin like formulas and leaves them as they are', async () => {
    const path = write(temporaryFolder(), 'a.csv', 'a,b\n=1+1,@x\n-1,"=HYPERLINK(""x"")"\n');
    const { records, summary } = await readAll(path);
    expect(records[0]?.fields).toEqual({ a: '=1+1', b: '@x' });
    expect(summary.formulaCells).toBe(3);
    expect(summary.notes.map(({ message }) => message)).toContain(
      '3 cells begin with = or @. They are treated as text and never run as formulas.',
    );
  });

  it('counts every bad row, keeps the first twenty with their lines, and continues', async () => {
    const bad = new Set(Array.from({ length: 25 }, (_, index) => index * 100));
    const path = write(
      temporaryFolder(),
      'a.csv',
      `a,b\n${Array.from({ length: 5000 }, (_, index) => (bad.has(index) ? '1,2,3\n' : '1,2\n')).join('')}`,
    );
    const { records, summary } = await readAll(path);
    expect([records.length, summary.rows, summary.rowErrors, summary.isComplete]).toEqual([4975, 4975, 25, true]);
    expect(summary.firstRowErrors).toHaveLength(20);
    expect(summary.firstRowErrors[1]).toMatchObject({ file: 'a.csv', line: 102, kind: 'ragged' });
  });

  it('stops in the middle when so many rows are bad that the delimiter must be wrong', async () => {
    const path = write(temporaryFolder(), 'a.csv', `a,b\n${'1,2,3\n'.repeat(200_000)}`);
    let bytes = 0;
    await expect(
      readAll(
        path,
        {},
        {
          onProgress: (done) => {
            bytes = done;
          },
        },
      ),
    ).rejects.toThrow(/1,000 of 1,000 rows/);
    expect(bytes).toBeLessThan(600_000);
  });

  it('reports each column’s type, filled cells, distinct values and average length', async () => {
    const path = write(
      temporaryFolder(),
      'a.csv',
      'n,d,t,b,e\n1,2024-01-02,hello,yes,\n2.5,2024-01-03T10:00:00Z,2,no,\n,2024-02-01,,yes,\n',
    );
    expect((await inspectSource(path)).columns).toEqual([
      { name: 'n', examples: 2, type: 'number', distinct: 2, averageCharacters: 2, identifier: null },
      {
        name: 'd',
        examples: 3,
        type: 'date',
        distinct: 3,
        averageCharacters: 13,
        identifier: { class: 'date', share: 1 },
      },
      { name: 't', examples: 2, type: 'text', distinct: 2, averageCharacters: 3, identifier: null },
      { name: 'b', examples: 3, type: 'boolean', distinct: 2, averageCharacters: 3, identifier: null },
      { name: 'e', examples: 0, type: 'empty', distinct: 0, averageCharacters: 0, identifier: null },
    ]);
  });

  it('estimates the row count of a large file from its beginning, within 5 %', async () => {
    const folder = temporaryFolder();
    const content = `id,text\n${Array.from({ length: 60_000 }, (_, id) => `${id},${'word '.repeat(10 + (id % 7))}\n`).join('')}`;
    for (const path of [write(folder, 'a.csv', content), write(folder, 'a.csv.gz', gzipSync(content))]) {
      const report = await inspectSource(path);
      expect(report.rowsSampled).toBeLessThan(20_000);
      expect(Math.abs(report.rowsEstimate / 60_000 - 1)).toBeLessThan(0.05);
    }
  });

  it('round-trips any texts from a writer that quotes every field', async () => {
    const folder = temporaryFolder();
    const quote = (text: string): string => `"${text.replaceAll('"', '""')}"`;
    // A line end of a row may be another than those in its texts; blank rows at the end are none.
    const texts = fc.tuple(fc.string({ unit: 'grapheme', minLength: 1 }), fc.string());
    await fc.assert(
      fc.asyncProperty(
        fc.constantFrom(',', ';', '\t'),
        fc.array(texts, { minLength: 1, maxLength: 5 }),
        async (delimiter, rows) => {
          const filled = rows.map(([one, two], index) => [
            String(index),
            `x${one.replaceAll('\0', '')}`,
            two.replaceAll('\0', ''),
          ]);
          const text = [['id', 'one', 'two'], ...filled].map((row) => row.map(quote).join(delimiter)).join('\n');
          const found = await fieldsIn(write(folder, 'a.csv', text));
          expect(found.map((fields) => Object.values(fields).map((value) => value.normalize('NFC')))).toEqual(
            filled.map((row) => row.map((value) => value.normalize('NFC'))),
          );
        },
      ),
      { numRuns: 200, seed: 5 },
    );
  });

  /** A folder with MedQuAD and Medical Abstracts, which are too large to come with the project. */
  const realSets = process.env['CLOISTER_DATA_SETS'];

  it.skipIf(realSets === undefined)('reads the real datasets, if they are available', async () => {
    expect(await fieldsIn(join(realSets ?? '', 'medquad.jsonl'))).toHaveLength(16_402);
    expect(await fieldsIn(join(realSets ?? '', 'medical_abstracts.csv'))).toHaveLength(2888);
  });
});

describe('reading', () => {
  const content = `id,text\n${Array.from({ length: 50_000 }, (_, id) => `${id},some words\n`).join('')}`;

  it('reports progress in bytes on disk, up to the file’s size', async () => {
    const folder = temporaryFolder();
    for (const path of [write(folder, 'a.csv', content), write(folder, 'a.csv.gz', gzipSync(content))]) {
      const seen: [number, number, number][] = [];
      await readAll(
        path,
        {},
        {
          onProgress: (...progress) => {
            seen.push(progress);
          },
        },
      );
      const [done, total] = seen.at(-1) ?? [];
      expect([done, total]).toEqual([readFileSync(path).length, readFileSync(path).length]);
      expect(seen.map(([bytes]) => bytes)).toEqual(seen.map(([bytes]) => bytes).sort((a, b) => a - b));
    }
  });

  it('stops when aborted, and reports an incomplete summary', async () => {
    const path = write(temporaryFolder(), 'a.csv', content);
    const controller = new AbortController();
    const summaries: unknown[] = [];
    const controls = {
      signal: controller.signal,
      onProgress: (_: number, __: number, rows: number) => {
        if (rows > 10_000) controller.abort();
      },
      onFinish: (summary: unknown) => {
        summaries.push(summary);
      },
    };
    await expect(readAll(path, {}, controls)).rejects.toMatchObject({ code: 'cancelled' });
    expect(summaries).toMatchObject([{ isComplete: false, rowErrors: 0 }]);
  });

  it.each([
    ['grows', (path: string) => write(path, '../a.csv', `${content}more,text\n`)],
    ['shrinks', (path: string) => write(path, '../a.csv', content.slice(0, -400_000))],
    ['is rewritten', (path: string) => write(path, '../a.csv', content.replaceAll('some', 'same'))],
  ])('refuses a file that %s while it is read', async (_, change) => {
    const path = write(temporaryFolder(), 'a.csv', content);
    let isChanged = false;
    const reading = readAll(
      path,
      {},
      {
        onProgress: () => {
          if (!isChanged) change(path);
          isChanged = true;
        },
      },
    );
    await expect(reading).rejects.toMatchObject({
      code: 'data-invalid',
      message: 'The file changed while it was being read. Try again when the export has finished.',
    });
  });

  it('names the file by its base name when the system refuses it', () => {
    for (const [code, failure] of [
      ['EACCES', 'no-permission'],
      ['EPERM', 'no-permission'],
      ['ENOENT', 'data-missing'],
      ['ELOOP', 'data-invalid'],
      ['EIO', 'data-invalid'],
    ] as const)
      expect(asSourceFailure(Object.assign(new Error('open /secret/a.csv'), { code }), 'a.csv')).toMatchObject({
        code: failure,
        message: expect.stringContaining('a.csv'),
      });
  });

  it('throws only a Failure, whatever bytes a file holds', async () => {
    const folder = temporaryFolder();
    const bytes = fc.oneof(
      fc.uint8Array({ maxLength: 300 }),
      fc
        .string({ unit: fc.constantFrom('"', ',', '\n', '\r', ';', 'a', '\0', '{', '}', '[', ':', 'é', '=') })
        .map((text) => Buffer.from(text)),
    );
    const name = fc.constantFrom('a.csv', 'a.jsonl', 'a.ndjson', 'a.parquet', 'a.txt', 'a');
    const wrong: unknown[] = [];
    await fc.assert(
      fc.asyncProperty(bytes, name, fc.boolean(), async (piece, fileName, isPacked) => {
        const path = write(folder, fileName, isPacked ? gzipSync(piece) : piece);
        for (const outcome of await Promise.allSettled([readAll(path), inspectSource(path)]))
          if (outcome.status === 'rejected' && !(outcome.reason instanceof Failure)) wrong.push(outcome.reason);
      }),
      { numRuns: 150, seed: 11 },
    );
    expect(wrong).toEqual([]);
  });
});

describe('JSON Lines', () => {
  it('reads the values of plain objects as text, and lists as JSON', async () => {
    const path = write(
      temporaryFolder(),
      'a.jsonl',
      `${lines({ prompt: 'q', completion: 'a', n: 1.5, yes: true, no: null, list: [1], more: {} })}\r\n\n{"prompt":"x"}`,
    );
    const { records, summary } = await readAll(path);
    expect(records).toEqual([
      {
        file: 'a.jsonl',
        line: 1,
        fields: { prompt: 'q', completion: 'a', n: '1.5', yes: 'true', no: '', list: '[1]' },
      },
      { file: 'a.jsonl', line: 4, fields: { prompt: 'x' } },
    ]);
    expect(summary.notes).toEqual([]);
    expect(await inspectSource(path)).toMatchObject({
      kind: 'json-lines',
      encoding: 'utf-8',
      rowsEstimate: 2,
      confidence: 'high',
    });
  });

  it('reads rows wrapped in one object, and flattens nested objects into columns', async () => {
    const rows = [
      { id: 1, report: { kind: 'A', text: 'Pain: [3, "4"]' }, codes: ['I20'] },
      { id: 2, report: { kind: 'B', text: 'Cough' }, codes: [] },
    ];
    const folder = temporaryFolder();
    for (const space of [0, 2]) {
      const path = write(
        folder,
        'a.json',
        JSON.stringify({ about: { rows: [1] }, data: { next: null, reports: rows }, total: 2 }, null, space),
      );
      const { records, summary } = await readAll(path);
      expect(records.map(({ fields }) => fields)).toEqual([
        { id: '1', 'report.kind': 'A', 'report.text': 'Pain: [3, "4"]', codes: '["I20"]' },
        { id: '2', 'report.kind': 'B', 'report.text': 'Cough', codes: '[]' },
      ]);
      expect(summary.notes).toEqual([]);
    }
  });

  it('gives prompt and completion of chat messages', async () => {
    const chat = [
      { role: 'system', content: 'Be short.' },
      {
        role: 'user',
        content: [
          { type: 'text', text: 'Is it' },
          { type: 'text', text: 'broken?' },
        ],
      },
      { role: 'assistant', content: 'No.' },
      { role: 'user', content: 'Sure?' },
      { role: 'assistant', content: 'Yes.', weight: 1 },
    ];
    const path = write(temporaryFolder(), 'a.jsonl', lines({ id: 7, messages: chat }, { messages: chat.slice(0, 3) }));
    const [long, short] = await fieldsIn(path);
    expect(long).toMatchObject({
      id: '7',
      system: 'Be short.',
      prompt: 'user: Is it\nbroken?\nassistant: No.\nuser: Sure?',
      completion: 'Yes.',
    });
    expect(short).toMatchObject({ prompt: 'Is it\nbroken?', completion: 'No.' });
    expect(JSON.parse(short?.['messages'] ?? '')).toEqual([
      { role: 'system', content: 'Be short.' },
      { role: 'user', content: 'Is it\nbroken?' },
      { role: 'assistant', content: 'No.' },
    ]);
  });

  it('keeps texts that look like brackets, and members named like a prototype', async () => {
    const path = write(
      temporaryFolder(),
      'a.jsonl',
      `{"a":${JSON.stringify('[{"'.repeat(1000))},"__proto__":"x","constructor":"y"}\n`,
    );
    const [fields] = (await readAll(path)).records.map((record) => Object.entries(record.fields));
    expect(fields).toContainEqual(['a', '[{"'.repeat(1000)]);
    expect(fields).toContainEqual(['constructor', 'y']);
  });
});
