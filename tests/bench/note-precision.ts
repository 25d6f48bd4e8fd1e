// Measures what integers cost a decoder on MTS-Dialog. With PYTHON, it compares the error of one LoRA gradient with that of bfloat16 in
// PyTorch. Without it, it trains on 60 short rows for one epoch in each arithmetic, and prints the perplexity of 30 test rows.
// Usage: node tests/bench/note-precision.ts DATA_FOLDER MODEL_FOLDER [PYTHON]

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { resolveRunOptions, trainSchema } from '../../src-enclave/common/options/run-options.ts';
import { runEventSchema } from '../../src-enclave/common/schemas/results/run-events.ts';
import { integersSchema, arithmeticSchema } from '../../src-enclave/common/schemas/results/run-plan.ts';
import { cpuExecutor } from '../../src-enclave/ml/engine/processor-executor.ts';
import { weightSource } from '../../src-enclave/ml/model/weights/weight-source.ts';
import { ModelSession } from '../../src-enclave/ml/training/model-session.ts';
import { defineModel, initialParameters, openNamedModel } from '../../src-enclave/workflows/runs/run-model.ts';
import { noteConversations, writeConversations } from './note-conversations.ts';

const [data = '', model = '', python] = process.argv.slice(2);
const folder = mkdtempSync(join(tmpdir(), 'cloister-precision-'));

async function compareGradients(program: string): Promise<void> {
  const [rows, tokens, threads] = [2, 96, availableParallelism()];
  const checkpoint = await openNamedModel(folder, resolve(model));
  const options = resolveRunOptions('train', trainSchema.parse({ dropout: '0' }), {
    cores: threads,
    storeRoot: folder,
    given: [],
  });
  const definition = defineModel(checkpoint, options, { task: 'generation', classes: 0 });
  const parameters = initialParameters(definition, 1, checkpoint);
  // LoRA's B starts at zero, which would leave A without a gradient.
  const random = createRandom(1, 'precision');
  parameters.set(parameters.map((value) => value || 0.005 * random.normal()));
  const texts = noteConversations(data, 'train', 20)
    .map(([, dialogue]) =>
      checkpoint
        .tokenizer()
        .encode(dialogue?.content ?? '', { addSpecialTokens: false })
        .ids.slice(0, tokens),
    )
    .filter(({ length }) => length === tokens)
    .slice(0, rows)
    .map((ids) => ({ ids, typeIds: ids.map(() => 0), target: { kind: 'completion', start: 1 } as const }));
  const gradients = new Map<string, readonly number[]>();
  for (const integers of integersSchema.options) {
    const executor = cpuExecutor(integers, weightSource(checkpoint.weights), { threads });
    const session = new ModelSession(definition, executor);
    const step = await session.step(texts, rows, rows * (tokens - 1), parameters, { seed: 1, step: 0 });
    gradients.set(integers, [...step.gradients]);
    await executor.dispose();
  }
  const job = {
    model,
    ids: texts.map(({ ids }) => [...ids]),
    names: definition.layout.entries.map(({ name }) => name),
    parameters: [...parameters],
    gradients: Object.fromEntries(gradients),
  };
  process.stdout.write(
    execFileSync(program, [join(import.meta.dirname, 'gradient_peer.py')], { input: JSON.stringify(job) }),
  );
}

function compareRuns(): void {
  const train = noteConversations(data, 'train', 60, 500);
  const split = writeConversations(folder, { train, val: [], test: noteConversations(data, 'test', 30, 500) });
  writeFileSync(join(folder, 'split.json'), JSON.stringify(split));
  const main = join(import.meta.dirname, '../../src-enclave/programs/cli/main.ts');
  for (const arithmetic of arithmeticSchema.options) {
    const flags = `--task chat --keep-identifiers --data rows.jsonl --split split.json --epochs 1 --answers 0 --json --arithmetic ${arithmetic} --out ${arithmetic}`;
    const printed = execFileSync(process.execPath, [main, 'train', '--model', resolve(model), ...flags.split(' ')], {
      cwd: folder,
    });
    for (const line of printed.toString().trim().split('\n')) {
      const event = runEventSchema.safeParse(JSON.parse(line)).data;
      if (event?.kind === 'result')
        process.stdout.write(
          `${arithmetic}: perplexity ${event.test?.perplexity}, untrained ${event.test?.besideUntrained?.untrained}\n`,
        );
    }
  }
}

if (python === undefined) compareRuns();
else await compareGradients(python);
rmSync(folder, { recursive: true });
