// Measures how many responses with an invented fact are marked, and how many of the others. People rated the responses of four published
// systems to MTS-Dialog's validation conversations (Ben Abacha et al. 2023, Correlation-Study). The check was developed on the even ones.
// Usage: node tests/bench/rated-responses.ts DATA_FOLDER [--halves even,odd] [--list]

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { checkResponse } from '../../src-enclave/ml/training/grounding/check-response.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { halves: { type: 'string', default: 'even,odd' }, list: { type: 'boolean' } },
});
const print = (line: string): boolean => process.stdout.write(`${line}\n`);

function read<Row>(name: string, schema: z.ZodType<Row>): readonly Row[] {
  const lines = readFileSync(join(expectDefined(positionals[0], 'DATA_FOLDER'), name), 'utf8').trim();
  return lines.split('\n').map((line) => schema.parse(JSON.parse(line)));
}

const conversations = new Map(
  read('mts-dialog.jsonl', z.object({ id: z.string(), text: z.string() })).map(({ id, text }) => [id, text]),
);
const rated = read(
  'mts-dialog-rated.jsonl',
  z.object({ id: z.string(), response: z.string(), hallucination_rate: z.number() }),
);

for (const half of values.halves.split(',')) {
  const results: { readonly isInvented: boolean; readonly isMarked: boolean }[] = [];
  const startedMs = performance.now();
  for (const { id, response, hallucination_rate: rate } of rated) {
    if (/[02468]$/.test(id) !== (half === 'even')) continue;
    const { unsupported } = await checkResponse(response, expectDefined(conversations.get(id), id));
    results.push({ isInvented: rate > 0, isMarked: unsupported.length > 0 });
    const marks = unsupported.map(({ kind, start, end }) => `${response.slice(start, end)} (${kind})`);
    if (values.list && (rate > 0 || marks.length > 0))
      print(`${id} ${rate > 0 ? 'invented' : 'correct'}: ${marks.join(', ')}`);
  }
  const [invented, others] = [true, false].map((wanted) => {
    const own = results.filter(({ isInvented }) => isInvented === wanted);
    return `${own.filter(({ isMarked }) => isMarked).length} of ${own.length}`;
  });
  const milliseconds = ((performance.now() - startedMs) / results.length).toFixed(0);
  print(`${half}: ${invented} with an invented fact and ${others} others are marked, in ${milliseconds} ms each.`);
}
