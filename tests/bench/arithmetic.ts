// `node tests/bench/arithmetic.ts MODEL…`: a LoRA step of each model on 8 medical texts of 64 tokens, in each arithmetic in turn. It prints
// times beside float32's, how far the gradients are from its, and what writing takes. Models are those of the store, folders or files.

import { homedir } from 'node:os';
import { dataFolders, dataRoot } from '../../src-enclave/common/base/data-root.ts';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { median } from '../../src-enclave/programs/bench/bench-report.ts';
import { cpuExecutor } from '../../src-enclave/ml/engine/processor-executor.ts';
import { relativeDistance } from '../../src-enclave/ml/engine/relative-distance.ts';
import { isEncoder } from '../../src-enclave/ml/model/config.ts';
import { weightSource } from '../../src-enclave/ml/model/weights/weight-source.ts';
import { arithmeticSchema } from '../../src-enclave/common/schemas/results/run-plan.ts';
import { resolveRunOptions, trainSchema } from '../../src-enclave/common/options/run-options.ts';
import { defineModel, initialParameters, openNamedModel } from '../../src-enclave/workflows/runs/run-model.ts';
import { ModelSession } from '../../src-enclave/ml/training/model-session.ts';
import { greedy } from '../../src-enclave/ml/training/generation/sampling.ts';
import { loadSample } from '../../src-enclave/workflows/runs/run-data.ts';
import { kindOf } from '../../src-enclave/ml/tasks/index.ts';

const [batch, tokens, warmUps, laps, threads] = [8, 64, 2, 5, 2];
const storeRoot = dataFolders(dataRoot(process.env, process.platform, homedir())).models;
const options = resolveRunOptions('train', trainSchema.parse({}), { cores: threads, storeRoot, given: [] });
const { examples } = await loadSample('letters');

async function msPerToken(session: ModelSession, prompt: readonly number[], parameters: Float32Array): Promise<number> {
  const times: number[] = [];
  const writing = { maxNewTokens: 24, stopIds: new Set<number>(), sampling: greedy, seed: 1 };
  for await (const _ of session.generator.generate([prompt], parameters, writing)) times.push(performance.now());
  return median(times.slice(1).map((time, index) => time - (times[index] ?? Number.NaN)));
}

process.stdout.write('| model | arithmetic | seconds | of float32 | gradients off, % | ms a written token |\n');
for (const name of process.argv.slice(2)) {
  const checkpoint = await openNamedModel(storeRoot, name);
  const isWriter = !isEncoder(checkpoint.config);
  const definition = defineModel(checkpoint, options, { task: isWriter ? 'generation' : 'classification', classes: 2 });
  const parameters = initialParameters(definition, 1, checkpoint);
  const texts = examples.test
    .map(({ first }) => checkpoint.tokenizer().encode(first, { addSpecialTokens: true }).ids.slice(0, tokens))
    .filter(({ length }) => length === tokens)
    .slice(0, batch)
    .map((ids) => ({
      ids,
      typeIds: ids.map(() => 0),
      target: kindOf(isWriter ? 'generation' : 'pair').anyTarget(tokens),
    }));
  const ways = arithmeticSchema.options.map((arithmetic) => {
    const executor = cpuExecutor(arithmetic, weightSource(checkpoint.weights), { threads, sleepAfterMs: 60_000 });
    const session = new ModelSession(definition, executor);
    return { arithmetic, executor, session, seconds: new Array<number>(), gradients: new Float32Array() };
  });
  for (let lap = -warmUps; lap < laps; lap++)
    for (const way of ways) {
      const since = performance.now();
      way.gradients = (await way.session.step(texts, batch, batch, parameters, { seed: 1, step: 0 })).gradients.slice();
      if (lap >= 0) way.seconds.push((performance.now() - since) / 1000);
    }
  const plain = expectDefined(ways[0], 'float32');
  for (const { arithmetic, executor, session, seconds, gradients } of ways) {
    const ratio = median(seconds.map((time, lap) => time / (plain.seconds[lap] ?? Number.NaN)));
    const off = 100 * relativeDistance(gradients, plain.gradients);
    const writing = isWriter ? [await msPerToken(session, texts[0]?.ids ?? [], parameters)] : [];
    const numbers = [median(seconds), ratio, off, ...writing].map((value) => value.toFixed(2));
    process.stdout.write(`| ${[name, arithmetic, ...numbers].join(' | ')} |\n`);
    await executor.dispose();
  }
  checkpoint.close();
}
