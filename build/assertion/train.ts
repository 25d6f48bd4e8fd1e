// Trains the assertion model (assets/models/assertion/README.md) with Cloister's own trainer. The run is seeded.
// Usage: node build/assertion/train.ts OUT_FILE [--sentences COUNT] [--frozen]
// --frozen trains only the head, on the clinical encoder's vectors, for comparison.

import { parseArgs } from 'node:util';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { flatParameters, splitParameters } from '../../src-enclave/ml/engine/parameter-layout.ts';
import { cpuExecutor } from '../../src-enclave/ml/engine/processor-executor.ts';
import { readDistillation } from '../../src-enclave/ml/model/built-in.ts';
import { noTag } from '../../src-enclave/ml/model/objectives/token-tags.ts';
import { writeSafetensorsFile } from '../../src-enclave/ml/model/weights/safetensors-file.ts';
import { assertions, languages } from '../../src-enclave/ml/training/assertion/assertion.ts';
import { AssertionModel } from '../../src-enclave/ml/training/assertion/assertion-model.ts';
import type { EncodedText } from '../../src-enclave/ml/training/batching/encode.ts';
import { ModelSession } from '../../src-enclave/ml/training/model-session.ts';
import { linearSchedule } from '../../src-enclave/ml/training/optimizer/schedule.ts';
import { Trainer } from '../../src-enclave/ml/training/trainer.ts';
import { compose } from './sentences.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { sentences: { type: 'string', default: '20000' }, frozen: { type: 'boolean', default: false } },
});
const out = expectDefined(positionals[0], 'OUT_FILE');
const [model, random, batchSize] = [new AssertionModel(), createRandom(1, 'assertion'), 16];
const { layout, headParameterNames } = model.definition;
const executor = cpuExecutor('float32', model.weights, { threads: 1 });

function example(): EncodedText {
  const draw = random.uniform();
  const language = draw < 0.86 ? 'english' : draw < 0.96 ? 'german' : 'foreign';
  const parts = compose(language, random).map(({ text, assertion }) => ({ pieces: model.piecesOf(text), assertion }));
  const ids = model.framed(parts.flatMap(({ pieces }) => pieces));
  // One token of each mention has a tag, so that long mentions do not outweigh short ones.
  const ofWords = parts.flatMap(({ pieces, assertion }) => {
    const tagged = random.integer(Math.max(1, pieces.length));
    return pieces.map((_, at) => (assertion && at === tagged ? assertions.indexOf(assertion) : noTag));
  });
  const tags = Int16Array.of(assertions.length + languages.indexOf(language), ...ofWords, noTag);
  return ids.length > 52 ? example() : { ids, typeIds: ids.map(() => 0), target: { kind: 'tokens', tags } };
}

// The LoRA starts as the clinical encoder's, which has learned the scope of a denial.
const { updates } = readDistillation();
const start = layout.entries.map(({ name, shape, length }) => {
  if (headParameterNames.has(name)) return [name, { shape, values: new Float32Array(length) }] as const;
  const { a, b } = expectDefined(updates.get(/encoder\..+(?=\.lora_)/.exec(name)?.[0] ?? ''), name);
  return [name, name.includes('lora_A') ? a : b] as const;
});
const texts = Array.from({ length: Number(values.sentences) }, example);
const trainer = new Trainer(
  new ModelSession(model.definition, executor),
  texts,
  {
    seed: 1,
    stream: 0,
    epochs: 1,
    firstEpoch: 0,
    batchSize,
    microBatchSize: batchSize,
    learningRate: values.frozen ? 0 : 1.5e-3,
    headLearningRate: values.frozen ? 2e-2 : 4e-3,
    weightDecay: 0.01,
    maxGradientNorm: 1,
    schedule: linearSchedule(Trainer.stepsPerEpoch(texts.length, batchSize), 0.04),
  },
  { initial: flatParameters(layout, new Map(start)) },
);
let total = 0;
for await (const { step, steps, loss } of trainer.run()) {
  total += loss;
  if (step % 50 > 0) continue;
  process.stdout.write(`step ${step} of ${steps}: loss ${(total / 50).toFixed(3)}\n`);
  total = 0;
}
await writeSafetensorsFile(out, splitParameters(layout, trainer.parameters));
await executor.dispose();
await model.close();
