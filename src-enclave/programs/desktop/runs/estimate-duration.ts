// Estimates how long a run would take on this computer, before it is started.

import { isShieldedInRounds } from '../../../common/options/combinations/choices.ts';
import { defaultCut } from '../../../common/options/default-hyperparameters.ts';
import { isEncoder, type ModelConfig } from '../../../ml/model/config.ts';
import type { RunEstimateRequest, TimeEstimate } from '../../../common/ipc/run-calls.ts';
import { isGenerative, supports } from '../../../common/schemas/tasks/index.ts';
import { paceMeter, tokenProducts, usualComputer } from '../../../workflows/runs/compute/measure-pace.ts';
import { trainingComputing } from '../../../workflows/runs/compute/model-computing.ts';
import { askedWindow, readsStatements, windowFor } from '../../../workflows/runs/plan/choose-reading.ts';
import { assumedPassages, promptTokens } from '../../../ml/recipe/assumed-reading.ts';
import {
  expectedWork,
  defaultFolds,
  shieldedFactor,
  type RunShape,
} from '../../../workflows/runs/plan/expected-work.ts';
import { openNamedModel } from '../../../workflows/runs/run-model.ts';
import type { ChoiceSurroundings } from './choice-options.ts';
import { forQuestion } from '../../../ml/model/asked-model.ts';

/** The number of tokens above which a text is read in several windows. */
const longTokens = 128;
/** The fixed overhead of opening the rows and the model, fitting heads and saving. */
const overheadSeconds = 5;

/** Predicts the shape of the run that recipe/resolve.ts will later derive from the actual texts. */
function shapeOf({ choice, task, train, heldOut, tokens }: RunEstimateRequest, config: ModelConfig): RunShape {
  const isSimulated = choice.kind === 'simulate';
  const method = isSimulated ? choice.method : ({ kind: 'federated' } as const);
  const isPlain = method.kind !== 'split' && !isShieldedInRounds(method) && choice.epsilon === null;
  const isHeadFirst = supports(task, 'head-first') && (isSimulated || choice.epsilon === null);
  const isInOnePiece = choice.maxTokens !== null && choice.maxTokens <= config.maxPositions;
  const hasStatements = readsStatements(choice.model, task);
  const isAsked = choice.question !== undefined;
  const window = isAsked ? askedWindow : (windowFor(choice.model, task) ?? longTokens);
  const { passage, maxWhole } = assumedPassages(window, hasStatements);
  const isLong = !isGenerative(task) && !isInOnePiece && tokens > (hasStatements || isAsked ? maxWhole : longTokens);
  const trainedShare =
    method.kind === 'split' ? 1 - (method.cut ?? defaultCut(task, config.layers)) / config.layers : 1;
  const isReadOnce = choice.epsilon === null ? isHeadFirst && isPlain : isEncoder(config) || isAsked;
  return {
    task,
    adapter: choice.adapter,
    train,
    heldOut,
    isLong,
    windows: tokens / passage,
    isHeadFirst,
    trainedShare: choice.adapter === 'head' && isReadOnce ? 0 : trainedShare,
    passes: isSimulated && !isPlain ? choice.rounds : null,
    folds: !isSimulated && choice.crossValidates ? defaultFolds : 0,
    federation: isSimulated ? choice : null,
  };
}

/** @param pace The computer's speed, as returned by `measurePace`. */
export function timeAhead(run: RunEstimateRequest, config: ModelConfig, pace: number): TimeEstimate {
  const isShielded = run.choice.kind === 'simulate' && run.choice.method.kind === 'shielded';
  const shape = shapeOf(run, config);
  const sequence = shape.isLong ? longTokens / 2 : Math.min(run.tokens, config.maxPositions);
  const tokens = run.tokens + promptTokens(run.choice.question) * (shape.isLong ? (shape.windows ?? 1) : 1);
  const secondsPerRow = tokens * tokenProducts(config, sequence) * pace * (isShielded ? shieldedFactor : 1);
  const work = Object.values(expectedWork(shape));
  const secondsOf = (end: 'least' | 'most'): number =>
    overheadSeconds + secondsPerRow * work.reduce((sum, stage) => sum + stage[end], 0);
  return { leastSeconds: secondsOf('least'), mostSeconds: secondsOf('most') };
}

/** @throws Failure model-missing, engine-failed. */
export function timeEstimator(surroundings: ChoiceSurroundings): (run: RunEstimateRequest) => Promise<TimeEstimate> {
  const paceOf = paceMeter();
  const computer = usualComputer(surroundings.modelsFolder, surroundings.cores);
  return async (run) => {
    const checkpoint = forQuestion(await openNamedModel(surroundings.modelsFolder, run.choice.model), run.choice);
    const computing = await trainingComputing(checkpoint, computer).finally(() => checkpoint.close());
    return timeAhead(run, checkpoint.config, await paceOf({ ...computer, ...computing }));
  };
}
