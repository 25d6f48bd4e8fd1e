// Measures what method 1 takes off the enclave: its own CPU time for a LoRA step, and its peak memory including loading, with and without
// shielding. Each variant runs in a process of its own, with one thread. The accelerators' time and memory are not counted.
// Usage: node tests/bench/enclave-cost.ts MODEL... [--batch 4] [--tokens 128] [--steps 3] [--layers 4] [--kinds plain,book,two-accelerators]
// The model `1.5b` has random weights and the shape of Qwen2.5-1.5B. With fewer than its 28 layers, its vocabulary shrinks in proportion,
// so that the output layer keeps its share of the work.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { dataFolders, dataRoot } from '../../src-enclave/common/base/data-root.ts';
import { roundUp } from '../../src-enclave/common/base/round-up.ts';
import { suitsComputer } from '../../src-enclave/ml/engine/choose-arithmetic.ts';
import { startAccelerators } from '../../src-enclave/workflows/host/accelerator-host.ts';
import { resolveRunOptions, trainSchema } from '../../src-enclave/common/options/run-options.ts';
import { measureShieldedCosts } from '../../src-enclave/workflows/runs/compute/shielded-costs.ts';
import { writeRandomModel } from './random-model.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    batch: { type: 'string', default: '4' },
    tokens: { type: 'string', default: '128' },
    steps: { type: 'string', default: '3' },
    layers: { type: 'string', default: '4' },
    kinds: { type: 'string', default: 'plain,book,two-accelerators' },
    measure: { type: 'string' },
  },
});
const kinds = z.array(z.enum(['plain', 'book', 'two-accelerators'])).parse(values.kinds.split(','));
const costSchema = z.object({
  enclaveCpuMs: z.number(),
  peakBytes: z.number(),
  bytesOut: z.number(),
  bytesIn: z.number(),
});
const scratch = mkdtempSync(join(tmpdir(), 'cloister-enclave-cost-'));
const storeRoot = dataFolders(dataRoot(process.env, process.platform, homedir())).models;
const print = (...cells: readonly string[]): boolean => process.stdout.write(`| ${cells.join(' | ')} |\n`);
const megabytes = (bytes: number): string => (bytes / 1e6).toFixed(0);

async function measure(model: string): Promise<void> {
  const chosen = trainSchema.parse({ model, batch: values.batch, maxTokens: values.tokens });
  const options = resolveRunOptions('train', chosen, { cores: 1, storeRoot, given: [] });
  const { rows } = await measureShieldedCosts(options, {
    steps: Number(values.steps),
    kinds,
    start: startAccelerators,
  });
  process.stdout.write(JSON.stringify({ ...rows[0], peakBytes: 1024 * process.resourceUsage().maxRSS }));
}

/** The sizes are those of config.json in Qwen/Qwen2.5-1.5B. */
function largeModel(layers: number): string {
  const path = join(scratch, 'model.gguf');
  const vocabulary = roundUp((151_936 * layers) / 28, 16);
  writeRandomModel(path, { hidden: 1536, inner: 8960, layers, heads: 12, keyValueHeads: 2, vocabulary, isTied: true });
  return path;
}

function compare(name: string): void {
  const model = name === '1.5b' ? largeModel(Number(values.layers)) : name;
  let plainMs = Number.NaN;
  for (const kind of kinds) {
    const args = [...process.execArgv, ...process.argv.slice(1), '--measure', model, '--kinds', kind];
    const output = execFileSync(process.execPath, args, { encoding: 'utf8' });
    const { enclaveCpuMs, peakBytes, bytesOut, bytesIn } = costSchema.parse(JSON.parse(output));
    if (kind === 'plain') plainMs = enclaveCpuMs;
    print(
      basename(name),
      kind,
      enclaveCpuMs.toFixed(0),
      (enclaveCpuMs / plainMs).toFixed(2),
      megabytes(peakBytes),
      megabytes(bytesOut + bytesIn),
    );
  }
}

try {
  if (values.measure === undefined) {
    // The result of this test is cached, so that its memory does not count for any variant.
    for (const integers of ['int16', 'int8'] as const) await suitsComputer(integers, storeRoot);
    const head = ['model', 'variant', 'CPU ms', 'vs plain', 'peak MB', 'MB with each accelerator'];
    print(...head);
    print(...head.map(() => '---'));
    for (const name of positionals) compare(name);
  } else await measure(values.measure);
} finally {
  rmSync(scratch, { recursive: true });
}
