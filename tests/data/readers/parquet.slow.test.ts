import { gzipSync } from 'node:zlib';

import * as fc from 'fast-check';
import { parquetWriteBuffer } from 'hyparquet-writer';
import { describe, expect, it } from 'vitest';

import { inspectSource } from '../../../src-enclave/data/readers/inspect-source.ts';
import { readRecords } from '../../../src-enclave/data/readers/read-records.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fieldsIn, readAll, write } from './reading.ts';
import { caseCount } from '../../support/soak.ts';

const count = 1000;
const ids = Array.from({ length: count }, (_, index) => BigInt(index) + 9_007_199_254_740_993n);
const texts = Array.from({ length: count }, (_, index) => (index % 10 === 3 ? null : `letter ${index} é`));

function written(options: Partial<Parameters<typeof parquetWriteBuffer>[0]> = {}): Uint8Array {
  return new Uint8Array(
    parquetWriteBuffer({
      columnData: [
        { name: 'id', data: ids, type: 'INT64' },
        { name: 'text', data: texts, type: 'STRING', nullable: true },
        { name: 'score', data: ids.map((_, index) => index / 4), type: 'DOUBLE' },
        { name: 'seen', data: ids.map((_, index) => new Date(Date.UTC(2024, 0, 1 + (index % 28)))), type: 'TIMESTAMP' },
        { name: 'is_long', data: ids.map((_, index) => index % 2 === 0), type: 'BOOLEAN' },
      ],
      ...options,
    }),
  );
}

describe('Parquet', () => {
  it.each([
    ['as it comes', {}],
    ['in many row groups', { rowGroupSize: 64 }],
    ['not compressed', { codec: 'UNCOMPRESSED' as const }],
    [
      'with gzip',
      { codec: 'GZIP' as const, compressors: { GZIP: (bytes: Uint8Array) => new Uint8Array(gzipSync(bytes)) } },
    ],
  ])('reads strings, numbers, dates and nulls as text, %s', async (_, options) => {
    const path = write(temporaryFolder(), 'a.parquet', written(options));
    const { records, summary } = await readAll(path);
    expect(summary).toMatchObject({ rows: count, rowErrors: 0, isComplete: true });
    expect(records.map(({ fields }) => fields['text'])).toEqual(texts.map((text) => text ?? ''));
    expect(records[2]).toEqual({
      file: 'a.parquet',
      line: 3,
      fields: {
        id: '9007199254740995',
        text: 'letter 2 é',
        score: '0.5',
        seen: '2024-01-03T00:00:00.000Z',
        is_long: 'true',
      },
    });
  });

  it('knows its row count and columns before reading', async () => {
    expect(await inspectSource(write(temporaryFolder(), 'a.parquet', written({ rowGroupSize: 400 })))).toMatchObject({
      kind: 'parquet',
      encoding: null,
      rowsEstimate: count,
      confidence: 'high',
      columns: [
        { name: 'id' },
        { name: 'text', type: 'text' },
        { name: 'score', type: 'number' },
        { name: 'seen', type: 'date' },
        { name: 'is_long', type: 'boolean' },
      ],
    });
  });

  it('reads the chosen columns and no others', async () => {
    const path = write(temporaryFolder(), 'a.parquet', written());
    expect((await fieldsIn(path, { columns: ['text', 'none'] }))[1]).toEqual({ text: 'letter 1 é' });
  });

  it('reads a large row group in several batches', async () => {
    const many = Array.from({ length: 45_000 }, (_, index) => `row ${index}`);
    const content = new Uint8Array(
      parquetWriteBuffer({ columnData: [{ name: 'text', data: many, type: 'STRING' }], rowGroupSize: 45_000 }),
    );
    expect((await fieldsIn(write(temporaryFolder(), 'a.parquet', content))).map(({ text }) => text)).toEqual(many);
  });

  it('reads a row group page by page if it is too large to decompress at once', async () => {
    const rows = 3000;
    const long = Array.from({ length: rows }, (_, index) =>
      index % 7 === 0 ? null : `${index} ${'word '.repeat(9000)}`,
    );
    const content = new Uint8Array(
      parquetWriteBuffer({
        columnData: [
          { name: 'id', data: long.map((_, index) => index), type: 'INT32' },
          { name: 'ward', data: long.map((_, index) => `ward ${index % 3}`), type: 'STRING' },
          { name: 'text', data: long, type: 'STRING', nullable: true },
        ],
        rowGroupSize: rows,
      }),
    );
    const path = write(temporaryFolder(), 'a.parquet', content);
    let row = 0;
    for await (const { fields, line } of readRecords(path)) {
      expect([line, fields.get('id'), fields.get('ward')]).toEqual([row + 1, String(row), `ward ${row % 3}`]);
      expect(fields.get('text') === (long[row] ?? '')).toBe(true);
      row++;
    }
    expect(row).toBe(rows);
    expect(await fieldsIn(path, { columns: ['id'] })).toHaveLength(rows);
  });

  it('throws only a Failure when bytes are corrupted', async () => {
    const folder = temporaryFolder();
    const whole = written({ rowGroupSize: 300 });
    const wrong: unknown[] = [];
    await fc.assert(
      fc.asyncProperty(
        fc.nat(whole.length - 1),
        fc.uint8Array({ minLength: 1, maxLength: 4 }),
        fc.nat(whole.length),
        async (at, bytes, end) => {
          const content = whole.slice();
          content.set(bytes.subarray(0, content.length - at), at);
          const path = write(folder, 'a.parquet', end < 200 ? content.subarray(0, end) : content);
          const outcome = await readAll(path).catch((error: unknown) => error);
          if (outcome instanceof Error && outcome.name !== 'Failure') wrong.push(outcome);
        },
      ),
      { numRuns: caseCount({ usual: 60, soak: 300 }), seed: 5 },
    );
    expect(wrong).toEqual([]);
  });
});
