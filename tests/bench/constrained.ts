// `node tests/bench/constrained.ts LLAMA_SERVER MODEL.gguf ROWS.jsonl`: times constrained decoding against llama-server with a JSON schema,
// in alternating runs on the same prompt tokens and weights. Each row has a `text`. Every run takes new rows, so that the server's prompt
// cache holds only what they share. The server gets as many requests at once as Cloister has in a batch (tools/server/README.md of
// llama.cpp). Options: `--fields` (drug,effect), `--rows` in each run (32), `--runs` (5) and `--threads` (2).

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { sumBy } from '../../src-enclave/common/base/sums.ts';
import { median } from '../../src-enclave/programs/bench/bench-report.ts';
import { cpuExecutor } from '../../src-enclave/ml/engine/processor-executor.ts';
import { openCheckpoint } from '../../src-enclave/ml/model/checkpoint.ts';
import { ModelDefinition } from '../../src-enclave/ml/model/model-definition.ts';
import { completionStart } from '../../src-enclave/ml/model/objectives/next-token.ts';
import { weightSource } from '../../src-enclave/ml/model/weights/weight-source.ts';
import { untrained } from '../../src-enclave/workflows/runs/open-adapter.ts';
import { askedText } from '../../src-enclave/workflows/runs/predict/encode-prompt.ts';
import { initialParameters } from '../../src-enclave/workflows/runs/run-model.ts';
import { generationBatchSize } from '../../src-enclave/ml/training/generation/drafts.ts';
import { fillForms } from '../../src-enclave/ml/training/generation/form-responses.ts';
import { ModelSession } from '../../src-enclave/ml/training/model-session.ts';

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    fields: { type: 'string', default: 'drug,effect' },
    rows: { type: 'string', default: '32' },
    runs: { type: 'string', default: '5' },
    threads: { type: 'string', default: '2' },
  },
});
const [program = '', model = '', file = ''] = positionals;
const names = options.fields.split(',');
const fields = names.map((name) => ({ name, type: 'text' }) as const);
const system = `Answer in JSON with the keys ${names.join(' and ')}.`;
const letters = readFileSync(file, 'utf8')
  .trim()
  .split('\n')
  .map((line) => z.object({ text: z.string() }).parse(JSON.parse(line)).text);

const checkpoint = openCheckpoint(model);
const definition = new ModelDefinition(checkpoint.config, untrained, { kind: 'languageModel' });
const executor = cpuExecutor('int16', weightSource(checkpoint.weights), { threads: Number(options.threads) });
const writer = {
  session: new ModelSession(definition, executor),
  parameters: initialParameters(definition, 0, checkpoint),
  tokenizer: checkpoint.tokenizer(),
};

function promptOf(letter: string): readonly number[] {
  const asked = askedText(letter, checkpoint, { task: 'generation', system });
  return Array.from(asked.ids).slice(0, completionStart(asked));
}

/** Returns every phrase of up to twelve words. */
function phrasesOf(letter: string) {
  const words = [...letter.matchAll(/[\p{L}\p{N}]+/gu)];
  return words.flatMap(({ index: start }, first) =>
    words.slice(first, first + 12).map((last) => {
      const end = last.index + last[0].length;
      return { value: letter.slice(start, end), quote: { start, end } };
    }),
  );
}

async function ownValues(some: readonly string[]): Promise<readonly (readonly (string | null)[])[]> {
  const questions = some.map((letter) => ({
    letter,
    prompt: promptOf(letter),
    candidates: fields.map(() => phrasesOf(letter)),
  }));
  return (await fillForms(writer, fields, questions)).map((form) =>
    form.map(({ candidate }) => candidate?.value ?? null),
  );
}

const probe = createServer().listen(0, '127.0.0.1');
await once(probe, 'listening');
const { port } = z.object({ port: z.number() }).parse(probe.address());
await once(probe.close(), 'close');
const flags = {
  m: model,
  t: options.threads,
  np: generationBatchSize,
  c: 512 * generationBatchSize,
  '-host': '127.0.0.1',
  '-port': port,
};
const server = spawn(
  program,
  Object.entries(flags).flatMap(([flag, value]) => [`-${flag}`, String(value)]),
  { stdio: 'ignore' },
);
const schema = {
  type: 'object',
  properties: Object.fromEntries(names.map((name) => [name, { type: ['string', 'null'] }])),
  required: names,
  additionalProperties: false,
};

/** A response that reaches the token limit is not valid JSON, and has no values. */
async function peerValues(letter: string): Promise<readonly (string | null)[]> {
  const body = JSON.stringify({
    prompt: promptOf(letter),
    json_schema: schema,
    temperature: 0,
    n_predict: 32 * names.length,
  });
  const response = await fetch(`http://127.0.0.1:${port}/completion`, { method: 'POST', body });
  const { content, stop_type: stop } = z
    .object({ content: z.string(), stop_type: z.string() })
    .parse(await response.json());
  return stop === 'limit' ? [] : Object.values(z.record(z.string(), z.string().nullable()).parse(JSON.parse(content)));
}

async function timed(who: string, some: readonly string[], fill: typeof ownValues): Promise<number> {
  const start = performance.now();
  const forms = await fill(some);
  const ms = (performance.now() - start) / some.length;
  const absent = sumBy(
    [...forms.entries()],
    ([row, values]) => values.filter((one) => !some[row]?.includes(one ?? '')).length,
  );
  const stated = forms.flat().filter((one) => one !== null);
  const cut = forms.filter(({ length }) => length === 0).length;
  process.stdout.write(
    `  ${who}: ${ms.toFixed(0)} ms per row; ${stated.length} values with ${stated.join('').length} characters, ${absent} not in their text; ${cut} responses cut off\n`,
  );
  return ms;
}

try {
  while (!(await fetch(`http://127.0.0.1:${port}/health`).catch(() => null))?.ok) {
    if (server.exitCode !== null) throw new Error(`${program} ended with the code ${server.exitCode}.`);
    await setTimeout(200);
  }
  const ratios: number[] = [];
  for (let run = 0; run <= Number(options.runs); run++) {
    process.stdout.write(run === 0 ? 'Warm-up, not counted\n' : `Run ${run}\n`);
    const some = letters.slice(run * Number(options.rows), (run + 1) * Number(options.rows));
    const own = await timed('Cloister', some, ownValues);
    const theirs = await timed('llama-server', some, async (all) => await Promise.all(all.map(peerValues)));
    if (run > 0) ratios.push(own / theirs);
  }
  process.stdout.write(`Cloister takes ${median(ratios).toFixed(2)} times as long as llama-server (median).\n`);
} finally {
  server.kill();
  await executor.dispose();
  checkpoint.close();
}
