// How long a run would take on this computer, before anybody starts it. The pace is measured on the built-in model, with tokens that are
// nobody's text, and carried over to another by the size of its layers: that one may be too large to open for an estimate.

import { createExecutor } from '../../engine/choose-engine.ts';
import { isEncoder, type ModelConfig } from '../../model/config.ts';
import { ModelDefinition } from '../../model/model-definition.ts';
import { weightSource } from '../../model/weights/weight-source.ts';
import { sampleSimulation, type RunAhead, type TimeAhead } from '../../protocol/contracts/enclave-contract.ts';
import { usualThreads } from '../../protocol/options/run-options.ts';
import { expectedWork, usualFolds, type RunShape } from '../../runs/plan/expected-work.ts';
import { computingFor } from '../../runs/compute/model-computing.ts';
import { initialParameters, openNamedModel } from '../../runs/run-model.ts';
import { ModelSession } from '../../training/model-session.ts';
import { writes, supports } from '../../protocol/tasks/index.ts';
import { classTarget } from '../../model/objectives/objective.ts';
import type { ChoiceSurroundings } from './choice-options.ts';

const probe = { texts: 16, tokens: 64, times: 3 };
/** What else the computer does changes. */
const paceLastsMs = 60_000;
/** Of a text that takes several windows. */
const longTokens = 128;
/** Opening rows and model, fitting heads, saving. */
const steadySeconds = 5;
/** Beside a plain step: docs/shielding.md. */
const shieldedFactor = 5;

/** That a token is multiplied with on its way through the layers. */
function weightsOf(config: ModelConfig): number {
  const { layers, hiddenSize, intermediateSize, heads, keyValueHeads, headDim } = config;
  const widened = config.architecture === 'rotary' || config.architecture === 'modernbert' ? 3 : 2;
  return layers * hiddenSize * (2 * (heads + keyValueHeads) * headDim + widened * intermediateSize);
}

/** Seconds for one token and one weight. */
async function measurePace({ cores, modelsFolder: storeRoot }: ChoiceSurroundings): Promise<number> {
  const checkpoint = await openNamedModel(storeRoot, sampleSimulation.model);
  try {
    const threads = usualThreads(cores);
    const computing = await computingFor(checkpoint, { engine: 'auto', arithmetic: 'auto', storeRoot, threads });
    const executor = createExecutor(computing, weightSource(checkpoint.weights), threads);
    try {
      const head = { kind: 'classification', pooling: 'mean', classes: 2, module: 'classifier', dropout: 0 } as const;
      const definition = new ModelDefinition(checkpoint.config, { kind: 'head' }, head);
      const session = new ModelSession(definition, executor);
      const parameters = initialParameters(definition, 0, checkpoint);
      const ids = Array.from({ length: probe.tokens }, (_, id) => id);
      const text = { ids, typeIds: ids.map(() => 0), target: classTarget(0) };
      const texts = Array.from({ length: probe.texts }, () => text);
      let since = 0;
      // The first time builds its program.
      for (let time = 0; time <= probe.times; time++) {
        if (time === 1) since = performance.now();
        await session.predict(texts, probe.texts, parameters);
      }
      const tokens = probe.times * probe.texts * probe.tokens;
      return (performance.now() - since) / 1000 / tokens / weightsOf(checkpoint.config);
    } finally {
      await executor.dispose();
    }
  } finally {
    checkpoint.close();
  }
}

/** As runs/plan/choose-recipe.ts will find of the texts themselves. */
function shapeOf({ choice, task, train, heldOut, tokens }: RunAhead, config: ModelConfig): RunShape {
  const isSimulated = choice.kind === 'simulate';
  const method = isSimulated ? choice.method : ({ kind: 'federated' } as const);
  const isPlain = method.kind === 'federated' && choice.epsilon === null;
  const isHeadFirst = supports(task, 'head-first') && isEncoder(config) && (isSimulated || choice.epsilon === null);
  const isInOnePiece = choice.maxTokens !== null && choice.maxTokens <= config.maxPositions;
  const isLong = !writes(task) && !isInOnePiece && tokens > longTokens;
  const ofPlain = isLong && isHeadFirst && isPlain && choice.adapter === 'lora' ? 1 / 3 : 1;
  const trainedShare = method.kind === 'split' ? 1 - (method.cut ?? config.layers / 2) / config.layers : ofPlain;
  return {
    task,
    train,
    heldOut,
    isLong,
    isHeadFirst,
    trainedShare: choice.adapter === 'head' && isHeadFirst && isPlain ? 0 : trainedShare,
    passes: isSimulated && !isPlain ? choice.rounds : null,
    folds: !isSimulated && choice.crossValidates ? usualFolds : 0,
    federation: isSimulated ? choice : null,
  };
}

/** @param pace Seconds for one token and one weight. */
export function timeAhead(run: RunAhead, config: ModelConfig, pace: number): TimeAhead {
  const isShielded = run.choice.kind === 'simulate' && run.choice.method.kind === 'shielded';
  const secondsPerRow = run.tokens * weightsOf(config) * pace * (isShielded ? shieldedFactor : 1);
  const work = Object.values(expectedWork(shapeOf(run, config)));
  const secondsOf = (end: 'least' | 'most'): number =>
    steadySeconds + secondsPerRow * work.reduce((sum, stage) => sum + stage[end], 0);
  return { leastSeconds: secondsOf('least'), mostSeconds: secondsOf('most') };
}

/** @throws Failure model-missing, model-invalid, engine-failed. */
export function timeEstimator(surroundings: ChoiceSurroundings): (run: RunAhead) => Promise<TimeAhead> {
  let measured: { readonly pace: Promise<number>; readonly atMs: number } | null = null;
  return async (run) => {
    const checkpoint = await openNamedModel(surroundings.modelsFolder, run.choice.model);
    const { config } = checkpoint;
    checkpoint.close();
    if (measured === null || performance.now() - measured.atMs > paceLastsMs)
      measured = { pace: measurePace(surroundings), atMs: performance.now() };
    return timeAhead(run, config, await measured.pace);
  };
}
