// Measures this computer's speed in a run's arithmetic, using the built-in model and synthetic tokens. The result is extrapolated to other
// models by their number of multiplications, because they may be too large to load just for an estimate.

import { createExecutor, resolveComputing, type ComputingChoice } from '../../../ml/engine/choose-engine.ts';
import { isEncoder, type ModelConfig } from '../../../ml/model/config.ts';
import { ModelDefinition } from '../../../ml/model/model-definition.ts';
import { classTarget } from '../../../ml/model/objectives/objective.ts';
import { weightSource } from '../../../ml/model/weights/weight-source.ts';
import { usualThreads, type ThreadChoice } from '../../../common/options/threads.ts';
import { adapterOptions } from '../../../common/options/table.ts';
import { layerWeights } from '../../../ml/training/batching/step-memory.ts';
import { initialParameters, openNamedModel } from '../run-model.ts';
import { withSession } from '../../../federation/local/open-model.ts';
import { madeUpTexts, timeStep } from '../../../federation/local/time-step.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { engineThreads } from '../../../ml/engine/engine-threads.ts';

/** The computing settings of a run, including the arithmetic that was chosen for it. */
export type Computer = ComputingChoice & ThreadChoice;

export function usualComputer(storeRoot: string, cores: number): Computer {
  return { storeRoot, threads: usualThreads(cores), engine: 'auto', arithmetic: 'auto' };
}

const probe = { texts: 16, tokens: 64, times: 5 };

/**
 * The cost of a multiplication in attention relative to one with a frozen matrix, in a training step. Attention runs in float32, and its
 * backward pass has five products where a frozen matrix has one.
 */
const attentionCost = 2.5;

/** Estimates the multiplications per token in a sequence of `tokens` tokens. A decoder's queries attend to half of the keys on average. */
export function tokenProducts(config: ModelConfig, tokens: number): number {
  const { layers, heads, headDim } = config;
  return layerWeights(config) + attentionCost * layers * heads * headDim * tokens * (isEncoder(config) ? 2 : 1);
}

/** Returns the multiplications of one forward pass. About half of a generative model's tokens belong to responses, which need logits. */
export function sequenceProducts(config: ModelConfig, tokens: number, isGenerative: boolean): number {
  return tokens * (tokenProducts(config, tokens) + (isGenerative ? (config.vocabSize * config.hiddenSize) / 2 : 0));
}

/** Returns the seconds per multiplication, as counted by `tokenProducts`. */
export async function measurePace(computer: Computer): Promise<number> {
  const checkpoint = await openNamedModel(computer.storeRoot, adapterOptions.model.default);
  try {
    const head = { kind: 'classification', pooling: 'mean', classes: 2, module: 'classifier', dropout: 0 } as const;
    const definition = new ModelDefinition(checkpoint.config, { kind: 'head' }, head);
    const parameters = initialParameters(definition, 0, checkpoint);
    const texts = madeUpTexts(probe.texts, probe.tokens, classTarget(0));
    const threads = engineThreads(computer, checkpoint.config);
    const executor = createExecutor(await resolveComputing(computer), weightSource(checkpoint.weights), threads);
    const seconds = await withSession(definition, executor, (session) =>
      timeStep(() => session.predict(texts, probe.texts, parameters), { warmUps: 2, timed: probe.times }),
    );
    const median = expectDefined(seconds.toSorted((a, b) => a - b)[probe.times >> 1], 'median');
    return median / probe.texts / sequenceProducts(checkpoint.config, probe.tokens, false);
  } finally {
    checkpoint.close();
  }
}

/** How long a measured speed is reused. It expires because the computer's other load changes. */
const paceLastsMs = 60_000;

/** Returns a `measurePace` that reuses recent results, for forms that estimate again after every change. */
export function paceMeter(): typeof measurePace {
  const measured = new Map<string, { readonly pace: Promise<number>; readonly atMs: number }>();
  return async (computer) => {
    const key = `${computer.engine} ${computer.arithmetic} ${computer.threads}`;
    let last = measured.get(key);
    if (last === undefined || performance.now() - last.atMs > paceLastsMs)
      last = { pace: measurePace(computer), atMs: performance.now() };
    measured.set(key, last);
    return await last.pace;
  };
}
