// What the suggested models take, beside the built-in one: memory at the peak of a training, and the processor time of a pass over 1,000
// texts of 64 tokens, in steps of 16 texts with LoRA on one thread. Usage: node tests/bench/suggested-models.ts
// Each has to be in the store: `cloister model add NAME`.

import { spawnSync } from 'node:child_process';
import { homedir } from 'node:os';
import { parseArgs } from 'node:util';
import { dataFolders, dataRoot } from '../../src-enclave/common/base/data-root.ts';
import { OnnxExecutor } from '../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import { isEncoder } from '../../src-enclave/ml/model/config.ts';
import { weightSource } from '../../src-enclave/ml/model/weights/weight-source.ts';
import { trainSchema } from '../../src-enclave/common/options/run-options.ts';
import { suggestedModels } from '../../src-enclave/common/schemas/results/suggested-models.ts';
import { MemoryWatch } from '../../src-enclave/workflows/runs/compute/memory-watch.ts';
import { defineModel, initialParameters, openNamedModel } from '../../src-enclave/workflows/runs/run-model.ts';
import { ModelSession } from '../../src-enclave/ml/training/model-session.ts';
import { classTarget } from '../../src-enclave/ml/model/objectives/objective.ts';

const { values: options } = parseArgs({
  options: { model: { type: 'string' } },
});
const [batch, tokens, steps] = [16, 64, 3];

async function measure(name: string): Promise<void> {
  const memory = new MemoryWatch();
  const checkpoint = await openNamedModel(dataFolders(dataRoot(process.env, process.platform, homedir())).models, name);
  const isWriter = !isEncoder(checkpoint.config);
  const task = isWriter ? 'generation' : 'classification';
  const choices = trainSchema.parse({
    data: 'rows.csv',
    task,
    text: 'a',
    ...(isWriter ? { answer: 'b' } : { label: 'b' }),
  });
  const definition = defineModel(checkpoint, { ...choices, alpha: 2 * choices.rank }, { task, classes: 2 });
  const executor = new OnnxExecutor(weightSource(checkpoint.weights), { threads: 1 });
  const session = new ModelSession(definition, executor);
  const parameters = initialParameters(definition, 1, checkpoint);
  const ids = Array.from({ length: tokens }, (_, index) => 5 + index);
  const text = {
    ids,
    typeIds: ids.map(() => 0),
    target: isWriter ? ({ kind: 'completion', start: tokens / 2 } as const) : classTarget(0),
  };
  const texts = Array.from({ length: batch }, () => text);
  // Its words take memory, too.
  checkpoint.tokenizer();
  const times: number[] = [];
  for (let step = 0; step <= steps; step += 1) {
    const before = process.cpuUsage();
    await session.step(texts, batch, batch, parameters, { seed: 1, step });
    const { user, system } = process.cpuUsage(before);
    times.push((user + system) / 1e6);
  }
  // The first step builds the program.
  const seconds = Math.min(...times.slice(1)) * (1000 / batch);
  process.stdout.write(`| ${name} | ${(memory.peakBytes() / 1e9).toFixed(2)} GB | ${seconds.toFixed(0)} s |\n`);
}

if (options.model === undefined) {
  process.stdout.write('| model | memory | 1,000 texts |\n| --- | ---: | ---: |\n');
  const own = process.argv.slice(1);
  for (const name of ['minilm-med', ...suggestedModels.map(({ repo }) => repo)])
    spawnSync(process.execPath, [...own, '--model', name], { stdio: 'inherit' });
} else await measure(options.model);
process.exit();
