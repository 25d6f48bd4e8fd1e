// Times a whole `cloister train` command and the same work in PyTorch + PEFT, in turn: loading the model, training on the first rows of
// MTS-Dialog with at most 1,200 characters, all evaluations, and saving. It stops unless both train as many parameters from the same loss.
// Usage: node tests/bench/whole-train.ts DATA_FOLDER MODEL_FOLDER PYTHON [--rows 100] [--epochs 1] [--pairs 1] [--dtype float32] [--peer-rows 1,4]
// `--peer-rows` lists how many rows PyTorch computes at once. Each is timed, and the fastest counts.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { planEpoch } from '../../src-enclave/ml/training/batching/batches.ts';
import { readEvents } from '../../src-enclave/reports/read-events.ts';
import { noteConversations, writeConversations } from './note-conversations.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    rows: { type: 'string', default: '100' },
    epochs: { type: 'string', default: '1' },
    pairs: { type: 'string', default: '1' },
    dtype: { type: 'string', default: 'float32' },
    'peer-rows': { type: 'string', default: '1,4' },
  },
});
const [data = '', model = '', python = ''] = positionals;
const train = noteConversations(data, 'train', Number(values.rows), 1200);
const heldOut = noteConversations(data, 'test', 2 * Math.ceil(train.length / 10), 1200);
const [validation, test] = [heldOut.slice(0, heldOut.length / 2), heldOut.slice(heldOut.length / 2)];

const folder = mkdtempSync(join(tmpdir(), 'cloister-speed-'));
const split = writeConversations(folder, { train, val: validation, test });
writeFileSync(join(folder, 'split.json'), JSON.stringify(split));

function timed(program: string, words: readonly string[], input = '') {
  const startMs = performance.now();
  const printed = execFileSync(program, words, { cwd: folder, input, encoding: 'utf8' });
  return { printed, seconds: (performance.now() - startMs) / 1000 };
}

async function ofCloister(out: string) {
  const main = join(import.meta.dirname, '../../src-enclave/programs/cli/main.ts');
  const flags = `--task chat --keep-identifiers --data rows.jsonl --split split.json --epochs ${values.epochs} --answers 0 --out ${out}`;
  const { seconds } = timed(process.execPath, [main, 'train', '--model', resolve(model), ...flags.split(' ')]);
  const events = await readEvents(join(folder, out, 'metrics.jsonl'));
  const plan = events.find((event) => event.kind === 'started')?.plan;
  const perplexity = events.find((event) => event.kind === 'result')?.test?.besideUntrained;
  return { seconds, plan: expectDefined(plan, 'plan'), perplexity: expectDefined(perplexity, 'perplexity') };
}

const peerSchema = z.object({ untrained: z.number(), loss: z.number(), parameters: z.int() });

function ofPeer({ plan: { adapter, recipe }, perplexity }: Awaited<ReturnType<typeof ofCloister>>, rowsAtOnce: number) {
  const lengths = train.map((messages) => JSON.stringify(messages).length);
  const job = {
    train,
    validation,
    test,
    rowsAtOnce,
    dtype: values.dtype,
    learningRate: recipe.learningRate,
    model: resolve(model),
    threads: availableParallelism(),
    targets: adapter.modules.includes('all-linear') ? 'all-linear' : adapter.modules,
    epochs: Array.from({ length: recipe.epochs }, (_, epoch) =>
      planEpoch(lengths, recipe.batch, createRandom(1, 'batches', epoch)),
    ),
    out: 'peer',
  };
  const { printed, seconds } = timed(python, [join(import.meta.dirname, 'whole_train_peer.py')], JSON.stringify(job));
  const { untrained, loss, parameters } = peerSchema.parse(JSON.parse(printed));
  if (parameters !== adapter.trainableParameters || Math.abs(untrained - Math.log(perplexity.untrained)) > 0.05)
    throw new Error(
      `PyTorch trained another model: ${parameters} parameters, and a loss of ${untrained} before recipe.`,
    );
  return { seconds, perplexity: Math.exp(loss) };
}

const say = (name: string, seconds: number, perplexity: number): boolean =>
  process.stdout.write(`${name}: ${seconds.toFixed(0)} s, test perplexity ${perplexity.toFixed(2)}\n`);

process.stdout.write(`${cpus()[0]?.model}, ${availableParallelism()} threads\n`);
for (let pair = 0; pair < Number(values.pairs); pair++) {
  const own = await ofCloister(`run-${pair}`);
  say(`Cloister in ${own.plan.arithmetic ?? 'float32'}`, own.seconds, own.perplexity.trained);
  const peers = values['peer-rows'].split(',').map((rows) => {
    const { seconds, perplexity } = ofPeer(own, Number(rows));
    say(`PyTorch in ${values.dtype}, ${rows} rows at once`, seconds, perplexity);
    return seconds;
  });
  process.stdout.write(`Ratio: ${(own.seconds / Math.min(...peers)).toFixed(2)}\n`);
}
rmSync(folder, { recursive: true });
