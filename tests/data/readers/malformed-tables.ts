// Tables that are broken: lines, rows, quotes, encodings.

import { gzipSync } from 'node:zlib';
import { file, invalid, rows, secret } from './malformed-source.ts';
import type { Case } from './malformed-source.ts';
import { lines } from './reading.ts';

export const tables: readonly Case[] = [
  {
    name: 'a line over the limit',
    make: file('a.csv', () => `a,b\n${rows(86)}1,${'x'.repeat(17_000_000)}\n`),
    code: invalid,
    message: /^Line 88 is too long \(17 MB; the limit is 16.8 MB\), so reading was stopped\.$/,
  },
  {
    name: 'a header over the limit',
    make: file('a.csv', () => 'x'.repeat(17_000_000)),
    code: invalid,
    message: /^Line 1 is too long \(17 MB/,
  },
  {
    name: 'a line over the limit in JSON',
    make: file('a.jsonl', () => `${lines({ a: 1 })}{"a":"${'x'.repeat(17_000_000)}"}`),
    code: invalid,
    message: /^Line 2 is too long \(17 MB/,
  },
  {
    name: 'a line over the limit in an archive',
    make: file('a.csv.gz', () => gzipSync(`a,b\n1,${'x'.repeat(17_000_000)}`)),
    code: invalid,
    message: /^Line 2 is too long \(17 MB/,
  },
  {
    name: 'a quote that takes in all lines after it',
    make: file('a.csv', () => `a,b\n1,"x, y"\n1,"${'word\n'.repeat(900_000)}`),
    code: invalid,
    message: /rows \(more than 1 %\) cannot be read: line 3, .* a quotation mark is never closed/,
  },
  {
    name: 'decimal commas in a table with commas',
    make: file('a.csv', `id,text,size\n${[1, 2, 3].map((id) => `${id},Pain in the ${secret},2,5\n`).join('')}`),
    code: invalid,
    message: /more fields than the table has columns\. Check for a delimiter in an unquoted text/,
  },
  {
    name: 'too many columns',
    make: file('a.csv', () => `${Array.from({ length: 5000 }, (_, index) => `c${index}`).join(',')}\n`),
    code: invalid,
    message: /more than 4,096 columns/,
  },
  {
    name: 'ragged rows',
    make: file('a.csv', `a,b\n${rows(50)}1,${secret},3\n${rows(40)}1\n`),
    code: invalid,
    message:
      /^1 of 91 rows \(more than 1 %\) cannot be read: line 52\..*the row has more fields than the table has columns/,
  },
  {
    name: 'one ragged row, when none may be',
    make: file('a.csv', `a,b\n${rows(500)}1,${secret},3\n`),
    options: { onRowError: 'stop' },
    code: invalid,
    message: /^a.csv, line 502: the row has more fields/,
  },
  {
    name: 'the wrong delimiter',
    make: file('a.csv', `a,b;c\n1,${secret};3\n4;5,6,7\n`),
    options: { delimiter: ',' },
    code: invalid,
    message: /\(more than 1 %\) cannot be read/,
  },
  {
    name: 'a NUL in a row',
    make: file('a.csv', `a,b\n${rows(5)}1,${secret}\0\n`),
    options: { onRowError: 'stop' },
    code: invalid,
    message: /line 7: the row contains a NUL byte/,
  },
  {
    name: 'a NUL in JSON',
    make: file('a.jsonl', `{"a":"${secret}\\u0000"}\n`),
    options: { onRowError: 'stop' },
    code: invalid,
    message: /line 1: the row contains a NUL byte/,
  },
  {
    name: 'Windows-1252 far down',
    make: file('a.csv', () =>
      Buffer.concat([
        Buffer.from(`a,b\n${rows(200_000)}`),
        Buffer.from('1,caf\u00E9 \u0093x\u0094\n', 'latin1'),
        Buffer.from(rows(500_000)),
      ]),
    ),
    code: invalid,
    message: /^Row 200,002 of a.csv is not valid UTF-8\. The encoding looks like Windows-1252\. Select that encoding/,
  },
  {
    name: 'Latin-1 read as UTF-8',
    make: file('a.csv', Buffer.from('a,b\n1,caf\u00E9\n', 'latin1')),
    options: { encoding: 'utf-8' },
    code: invalid,
    message: /^Row 2 of a.csv is not valid UTF-8\. The encoding looks like Windows-1252/,
  },
  {
    name: 'UTF-8 that ends within a letter',
    make: file('a.csv', Buffer.concat([Buffer.from('a,b\n1,x'), Buffer.from([0xe2, 0x82])])),
    code: invalid,
    message: /a.csv ends in the middle of a character/,
  },
  {
    name: 'a surrogate encoded as UTF-8',
    make: file('a.csv', Buffer.concat([Buffer.from('a,b\n1,'), Buffer.from([0xed, 0xa0, 0x80, 0x0a])])),
    options: { encoding: 'utf-8' },
    code: invalid,
    message: /^Row 2 of a.csv is not valid UTF-8/,
  },
  {
    name: 'an overlong slash in UTF-8',
    make: file('a.jsonl', Buffer.concat([Buffer.from('{"a":"'), Buffer.from([0xc0, 0xaf]), Buffer.from('"}\n')])),
    options: { encoding: 'utf-8' },
    code: invalid,
    message: /^Row 1 of a.jsonl is not valid UTF-8/,
  },
  {
    name: 'UTF-16 with half a pair',
    make: file(
      'a.csv',
      Buffer.concat([Buffer.from('\uFEFFa,b\n1,', 'utf16le'), Buffer.from([0x00, 0xd8, 0x41, 0x00])]),
    ),
    code: invalid,
    message: /not valid UTF-16 \(little endian\)/,
  },
  {
    name: 'UTF-16 that ends within a letter',
    make: file('a.csv', Buffer.concat([Buffer.from('\uFEFFa,b\n1,2\n', 'utf16le'), Buffer.from([0x41])])),
    code: invalid,
    message: /ends in the middle of a character \(UTF-16/,
  },
];
