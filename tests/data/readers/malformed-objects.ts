// JSON Lines and Parquet files that are broken.

import { gzipSync } from 'node:zlib';
import { brokenParquet, deep, file, invalid, parquet, secret } from './malformed-source.ts';
import type { Case } from './malformed-source.ts';
import { lines } from './reading.ts';

export const json: readonly Case[] = [
  {
    name: 'words above JSON',
    make: file('a.jsonl', '// exported\n{"a":1}\n'),
    code: invalid,
    message: /a.jsonl has other text before the JSON, which starts on line 2/,
  },
  {
    name: 'a table called JSON',
    make: file('a.jsonl', 'a,b\n1,2\n'),
    code: invalid,
    message: /a.jsonl .* does not contain JSON/,
  },
  {
    name: 'a JSON object that holds the whole table',
    make: file('a.json', JSON.stringify({ text: { 0: secret, 1: secret }, label: { 0: 'a', 1: 'b' } }, null, 1)),
    code: invalid,
    message: /a.json is a single JSON object/,
  },
  {
    name: 'a JSON object with several tables',
    make: file('a.json', JSON.stringify({ total: 2, people: [{ name: secret }], reports: [{ text: secret }] })),
    code: invalid,
    message: /a.json contains several lists: people, reports\./,
  },
  {
    name: 'JSON rows without names',
    make: file('a.json', JSON.stringify([['id'], [secret]])),
    code: invalid,
    message: /a.json contains a list of lists/,
  },
  {
    name: 'a JSON list that is cut off',
    make: file('a.json', `[{"a":1},\n{"a":"${secret}`),
    options: { onRowError: 'stop' },
    code: invalid,
    message: /line 2: .*ends in the middle of an object/,
  },
  {
    name: 'half a line of JSON',
    make: file('a.jsonl', `${lines({ a: 1 })}{"a":"${secret}`),
    options: { onRowError: 'stop' },
    code: invalid,
    message: /a.jsonl, line 2: .*ends in the middle of an object/,
  },
  {
    name: 'a line that is a list',
    make: file('a.jsonl', `${lines({ a: 1 })}["${secret}"]\n`),
    options: { onRowError: 'stop' },
    code: invalid,
    message: /line 2: the row is not a JSON object/,
  },
  {
    name: 'JSON lists 100,000 deep',
    make: file('a.jsonl', `${lines({ a: 1 })}{"a":${deep('[', ']', 100_000)}}\n`),
    options: { onRowError: 'stop' },
    code: invalid,
    message: /line 2: .*nested more than 64 levels/,
  },
  {
    name: 'JSON objects 100,000 deep, in the first line',
    make: file('a.jsonl', `${deep('{"a":', '}', 100_000)}\n`),
    options: { onRowError: 'stop' },
    code: invalid,
    message: /line 1: .*nested more than 64 levels/,
  },
  {
    name: 'too many members',
    make: file('a.jsonl', () =>
      lines(Object.fromEntries(Array.from({ length: 5000 }, (_, index) => [`c${index}`, 1]))),
    ),
    options: { onRowError: 'stop' },
    code: invalid,
    message: /more than 4,096 fields/,
  },
  {
    name: 'messages that are none',
    make: file('a.jsonl', lines({ messages: { role: secret } })),
    options: { onRowError: 'stop' },
    code: invalid,
    message: /messages must be a non-empty list/,
  },
  {
    name: 'a message of an unknown speaker',
    make: file('a.jsonl', lines({ messages: [{ role: secret, content: 'x' }] })),
    options: { onRowError: 'stop' },
    code: invalid,
    message: /role of a message is not/,
  },
  {
    name: 'a message with an image',
    make: file('a.jsonl', lines({ messages: [{ role: 'user', content: [{ type: 'image_url', image_url: secret }] }] })),
    options: { onRowError: 'stop' },
    code: invalid,
    message: /content that is not text/,
  },
  {
    name: 'a tool call',
    make: file('a.jsonl', lines({ messages: [{ role: 'assistant', content: '', tool_calls: [{ id: secret }] }] })),
    options: { onRowError: 'stop' },
    code: invalid,
    message: /contains a tool call/,
  },
  {
    name: 'too many messages',
    make: file('a.jsonl', () =>
      lines({ messages: Array.from({ length: 1001 }, () => ({ role: 'user', content: secret })) }),
    ),
    options: { onRowError: 'stop' },
    code: invalid,
    message: /more than 1000 messages/,
  },
];

export const columnar: readonly Case[] = [
  {
    name: 'Parquet that ends early',
    make: file('a.parquet', () => parquet().subarray(0, 400)),
    code: invalid,
    message: /a.parquet has no Parquet footer/,
  },
  {
    name: 'Parquet by its first bytes only',
    make: file('a.parquet', 'PAR1'),
    code: invalid,
    message: /a.parquet has no Parquet footer/,
  },
  {
    name: 'something else called Parquet',
    make: file('a.parquet', 'a,b\n1,2\n'),
    code: invalid,
    message: /a.parquet is not a valid Parquet file/,
  },
  {
    name: 'Parquet with an impossible table of contents',
    make: file('a.parquet', () => brokenParquet(-8, 0xff, 0xff, 0xff, 0x7f)),
    code: invalid,
    message: /a.parquet is a damaged Parquet file/,
  },
  {
    name: 'Parquet with a broken table of contents',
    make: file('a.parquet', () => brokenParquet(-40, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff)),
    code: invalid,
    message: /a.parquet is a damaged Parquet file/,
  },
  {
    name: 'Parquet with a broken page',
    make: file('a.parquet', () => brokenParquet(4, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff)),
    code: invalid,
    message: /a.parquet is a damaged Parquet file/,
  },
  {
    name: 'encrypted Parquet',
    make: file('a.parquet', () => brokenParquet(-4, 0x50, 0x41, 0x52, 0x45)),
    code: invalid,
    message: /a.parquet is encrypted/,
  },
  {
    name: 'Parquet inside gzip',
    make: file('a.parquet.gz', () => gzipSync(parquet())),
    code: invalid,
    message: /gzip-compressed Parquet file/,
  },
  {
    name: 'Parquet without the chosen columns',
    make: file('a.parquet', () => parquet()),
    options: { columns: ['none'] },
    code: invalid,
    message: /a.parquet has none of the selected columns/,
  },
];
