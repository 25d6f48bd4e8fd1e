// The part of large-vocabulary.ts that runs in Electron. Its arguments are the model, the arithmetic and the format of the weights.

import { cpuExecutor } from '../../src-enclave/ml/engine/processor-executor.ts';
import { openCheckpoint, withInt4Weights, withInt8Weights } from '../../src-enclave/ml/model/checkpoint.ts';
import { ModelDefinition } from '../../src-enclave/ml/model/model-definition.ts';
import { expectFiniteWeights } from '../../src-enclave/ml/model/weights/expect-numbers.ts';
import { weightSource } from '../../src-enclave/ml/model/weights/weight-source.ts';
import { arithmeticSchema } from '../../src-enclave/common/schemas/results/run-plan.ts';
import { untrained } from '../../src-enclave/workflows/runs/open-adapter.ts';
import { initialParameters } from '../../src-enclave/workflows/runs/run-model.ts';
import { greedy } from '../../src-enclave/ml/training/generation/sampling.ts';
import { ModelSession } from '../../src-enclave/ml/training/model-session.ts';
import { gradientNorm } from '../../src-enclave/ml/training/optimizer/clip.ts';

function say(what: string): void {
  const peak = (1024 * process.resourceUsage().maxRSS) / 1e9;
  process.stdout.write(`${what} (${process.uptime().toFixed(0)} s, peak ${peak.toFixed(2)} GB)\n`);
}

const [path = '', arithmetic, weights] = process.argv.slice(2);
const stored = openCheckpoint(path);
const { vocabSize, hiddenSize } = stored.config;
await expectFiniteWeights(stored);
say(
  `Electron ${process.versions['electron']} checked a model with ${vocabSize} × ${hiddenSize} embeddings in ${stored.weightFormat}`,
);

const checkpoint = weights === 'int8' ? withInt8Weights(stored) : weights === 'int4' ? withInt4Weights(stored) : stored;
const definition = new ModelDefinition(checkpoint.config, untrained, { kind: 'languageModel' });
const executor = cpuExecutor(arithmeticSchema.parse(arithmetic), weightSource(checkpoint.weights), { threads: 2 });
const [session, parameters] = [new ModelSession(definition, executor), initialParameters(definition, 0, checkpoint)];
const ids = [1, vocabSize >> 1, vocabSize - 1, 7];
const text = { ids, typeIds: [], target: { kind: 'completion', start: 1 } } as const;
const { loss, gradients } = await session.step([text], 1, 3, parameters, { seed: 0, step: 0 });
say(`loss ${loss.toFixed(3)}, gradient norm ${gradientNorm(gradients).toPrecision(4)}`);
const how = { maxNewTokens: 2, stopIds: new Set<number>(), sampling: greedy, seed: 0 };
for await (const [id] of session.generator.generate([ids], parameters, how)) say(`generated token ${id}`);
await executor.dispose();
checkpoint.close();
