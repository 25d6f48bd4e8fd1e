// `node tests/bench/large-step.ts 3b|8b`: time and peak memory, loading included, of one LoRA step in int16 on a text of 2,048 tokens
// whose last eighth is learned. The model has the shape of Llama 3.2 3B or 3.1 8B, and random weights in GGUF's Q4_K. `--tokens`,
// `--layers` and `--threads` (2) make another step.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { WasmExecutor } from '../../src-enclave/ml/engine/wasm/wasm-executor.ts';
import { openCheckpoint } from '../../src-enclave/ml/model/checkpoint.ts';
import { ModelDefinition } from '../../src-enclave/ml/model/model-definition.ts';
import { weightBytes } from '../../src-enclave/ml/model/weights/weight-bytes.ts';
import { weightSource } from '../../src-enclave/ml/model/weights/weight-source.ts';
import { untrained } from '../../src-enclave/workflows/runs/open-adapter.ts';
import { initialParameters } from '../../src-enclave/workflows/runs/run-model.ts';
import { ModelSession } from '../../src-enclave/ml/training/model-session.ts';
import { gradientNorm } from '../../src-enclave/ml/training/optimizer/clip.ts';
import { writeRandomModel } from './random-model.ts';

const shapes = new Map([
  ['3b', { hidden: 3072, inner: 8192, layers: 28, heads: 24, isTied: true }],
  ['8b', { hidden: 4096, inner: 14_336, layers: 32, heads: 32, isTied: false }],
]);
const [vocabulary, keyValueHeads] = [128_256, 8];

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    measure: { type: 'string' },
    layers: { type: 'string' },
    threads: { type: 'string', default: '2' },
    tokens: { type: 'string', default: '2048' },
  },
});

function sayUsed(what: string): void {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  const times = `${process.uptime().toFixed(0)} s, CPU ${(userCPUTime / 1e6).toFixed(0)} s + ${(systemCPUTime / 1e6).toFixed(0)} s of the system`;
  process.stdout.write(`${what} after ${times}; peak ${((1024 * maxRSS) / 1e9).toFixed(2)} GB\n`);
}

async function measure(path: string): Promise<void> {
  const checkpoint = openCheckpoint(path);
  const lora = { ...untrained, rank: 8, alpha: 16, targets: ['q_proj', 'v_proj'], layersToTransform: null };
  const definition = new ModelDefinition(checkpoint.config, lora, { kind: 'languageModel' });
  const executor = new WasmExecutor(weightSource(checkpoint.weights), { threads: Number(options.threads) });
  const session = new ModelSession(definition, {
    name: executor.name,
    compile: async (program) => {
      const compiled = await executor.compile(program);
      const held = (weightBytes(checkpoint.weights, 'int16') / 1e9).toFixed(2);
      sayUsed(`${(checkpoint.parameters / 1e9).toFixed(2)} billion values in ${held} GB loaded`);
      return compiled;
    },
    dispose: async () => await executor.dispose(),
  });
  const tokens = Number(options.tokens);
  const ids = Array.from({ length: tokens }, (_, place) => (7919 * place) % vocabulary);
  const text = { ids, typeIds: [], target: { kind: 'completion', start: (7 * tokens) / 8 } } as const;
  const parameters = initialParameters(definition, 0, checkpoint);
  const { loss, gradients } = await session.step([text], 1, tokens / 8, parameters, { seed: 0, step: 0 });
  sayUsed(`loss ${loss.toFixed(3)}, gradient norm ${gradientNorm(gradients).toPrecision(3)}`);
  await executor.dispose();
  checkpoint.close();
}

const shape = shapes.get(positionals[0] ?? '');
if (options.measure !== undefined) await measure(options.measure);
else if (shape) {
  const folder = mkdtempSync(join(tmpdir(), 'cloister-large-'));
  try {
    const path = join(folder, 'model.gguf');
    writeRandomModel(path, { ...shape, vocabulary, keyValueHeads, layers: Number(options.layers ?? shape.layers) });
    // A process of its own, so that writing the model does not count.
    spawnSync(process.execPath, [...process.argv.slice(1), '--measure', path], { stdio: 'inherit' });
  } finally {
    rmSync(folder, { recursive: true });
  }
} else {
  process.stderr.write(`Name a size: ${[...shapes.keys()].join(' or ')}.\n`);
  process.exitCode = 2;
}
