// Estimates the time, traffic and memory of a study for one hospital on this computer. It runs before approval, so it reads no records. The
// speed is measured on synthetic tokens with the built-in model, because loading a large model takes minutes, and fails on the very
// computers that need the warning.

import { bufferBytes } from '../../common/base/memory.ts';
import { withInt4Weights, withInt8Weights } from '../../ml/model/checkpoint.ts';
import type { ModelConfig } from '../../ml/model/config.ts';
import { choicesOfHospital } from '../../common/options/combinations/choices.ts';
import { refusalsOf } from '../../common/options/combinations/refusals.ts';
import { linearForm } from '../../common/options/reading.ts';
import type { WeightsChoice } from '../../common/options/run-options.ts';
import { federationOptions } from '../../common/options/table.ts';
import type { Arithmetic } from '../../common/schemas/results/run-plan.ts';
import { assumedSize } from '../../common/schemas/study/expected-size.ts';
import type { CostRequest, StudyCost } from '../../common/schemas/study/study-cost.ts';
import { decodeTerms, summedStageOf, type StudyTerms } from '../../common/schemas/study/study.ts';
import { generatesText } from '../../common/schemas/tasks/index.ts';
import { allRowsIn, expectedExtent, type HospitalSize } from '../../ml/recipe/study-course.ts';
import { studyTraffic, type Traffic } from '../../ml/recipe/study-traffic.ts';
import { measurePace, sequenceProducts, type Computer } from '../runs/compute/measure-pace.ts';
import { heldWeightBytes, trainingComputing } from '../runs/compute/model-computing.ts';
import { shieldedFactor, stepCost } from '../runs/plan/expected-work.ts';
import { rowSpace } from '../runs/plan/row-space.ts';
import { activationsOf, processBytes } from '../runs/plan/study-memory.ts';
import { heldOutShare, studyWork, type StudyWork } from '../runs/plan/study-work.ts';
import { openNamedModel } from '../runs/run-model.ts';
import { bytesPerToken } from '../../ml/training/activations/state-bytes.ts';
import { stepBytes, tokensWithin } from '../../ml/training/batching/step-memory.ts';
import { transferSeconds } from '../../ml/training/federated/recommend-mode.ts';
import { forQuestion } from '../../ml/model/asked-model.ts';
import { engineThreads } from '../../ml/engine/engine-threads.ts';

type Request = CostRequest & { readonly shielded?: boolean; readonly megabitsPerSecond?: number };

type Machine = {
  readonly config: ModelConfig;
  readonly arithmetic: Arithmetic;
  readonly weightBytes: Readonly<Record<WeightsChoice, number>>;
  /** The computer's speed, as returned by `measurePace`. */
  readonly pace: number;
  readonly availableBytes: number;
};

/** The work outside the model, roughly as on one core of an AMD EPYC. It matters only for small models. */
const seconds = { toStart: 3, perLayer: 0.5, perToken: 8e-6, perLinearToken: 2e-5, perLabelToken: 2e-6, perByte: 6e-8 };

const isShielded = ({ terms, validates, shielded }: Request): boolean =>
  shielded === true || (terms.shielded === true && !validates);

function sizeOf({ terms, own }: Request, name: 'rows' | 'tokens'): StudyCost['rows'] {
  if (own?.[name] !== undefined) return { count: own[name], source: 'own' };
  const stated = terms.expected?.[name];
  if (stated !== undefined) return { count: stated, source: 'office' };
  return { count: Math.min(assumedSize[name], name === 'rows' ? Infinity : terms.recipe.maxTokens), source: 'assumed' };
}

function trafficOf(terms: StudyTerms, size: HospitalSize, work: StudyWork, width: number): Traffic {
  const tokens = work.windows * work.sequence;
  // A validator receives one model and sends only counts.
  if (size.validates)
    return {
      up: 2e4 * (1 + terms.recipe.labels.length),
      down: terms.adapterBytes + (terms.deltaBytes ?? 0),
      roundTrips: 10,
    };
  const traffic = studyTraffic(terms, { ...expectedExtent(terms, size), width });
  const { split } = decodeTerms(terms);
  const states = split ? (1 + heldOutShare) * size.rows * tokens * bytesPerToken(split.format, width) : 0;
  return { ...traffic, up: traffic.up + states };
}

function weightChoices(request: Request): readonly WeightsChoice[] {
  if (isShielded(request)) return ['int8'];
  if (linearForm(request.terms.recipe)) return ['stored'];
  return (['stored', 'int8', 'int4'] as const).filter(
    (weights) => refusalsOf(choicesOfHospital(request.terms, { weights })).length === 0,
  );
}

export function studyCost(request: Request, machine: Machine): StudyCost {
  const { terms, megabitsPerSecond = federationOptions.line.default } = request;
  const [{ recipe }, { config, pace, availableBytes }] = [terms, machine];
  const [rows, tokens] = [sizeOf(request, 'rows'), sizeOf(request, 'tokens')];
  const validates = request.validates === true || terms.counts?.given !== undefined;
  const size = { rows: rows.count, allRows: allRowsIn(terms, rows.count), tokens: tokens.count, validates };
  const work = studyWork(terms, size, config.layers);
  const traffic = trafficOf(terms, size, work, config.hiddenSize);
  const generates = generatesText(recipe);
  const heldRows = rows.count * (validates ? 1 : 1 + 2 * heldOutShare);
  const linear = validates ? undefined : summedStageOf(terms);

  const activations = activationsOf({ ...machine, isGenerative: generates }, work, availableBytes);
  const passes =
    (work.read + work.trained * (stepCost + activations.recomputed)) * (isShielded(request) ? shieldedFactor : 1);
  const computeSeconds =
    passes * work.windows * sequenceProducts(config, work.sequence, generates) * pace +
    heldRows *
      tokens.count *
      (seconds.perToken + (linear ? seconds.perLinearToken + recipe.labels.length * seconds.perLabelToken : 0)) +
    (traffic.up + traffic.down) * seconds.perByte +
    config.layers * seconds.perLayer +
    seconds.toStart;

  const sizes = { rows: heldRows, tokens: heldRows * tokens.count, windows: heldRows * work.windows };
  const ofProcess =
    processBytes(config) + rowSpace(sizes, linear ? { ...linear, width: config.hiddenSize } : null).memoryBytes;
  const held = ofProcess + machine.weightBytes[isShielded(request) ? 'int8' : (request.weights ?? 'stored')];
  const longest = recipe.window ?? recipe.maxTokens;
  const atLimit = held + stepBytes(config, longest, generates ? undefined : 0);
  return {
    rows,
    tokens,
    validates,
    computeSeconds,
    isLengthOpen: work.isLengthOpen,
    bytesUp: Math.round(traffic.up),
    bytesDown: Math.round(traffic.down),
    networkSeconds: transferSeconds(traffic.up + traffic.down, traffic.roundTrips, megabitsPerSecond),
    megabitsPerSecond,
    memoryBytes: Math.round(held + activations.bytes),
    availableBytes,
    limit: {
      tokens: longest,
      bytes: Math.round(atLimit),
      fittingTokens: atLimit <= availableBytes ? longest : tokensWithin(config, availableBytes - held),
    },
    cutAt: work.isTruncated ? recipe.maxTokens : null,
    choices: weightChoices(request).map((weights) => ({
      weights,
      memoryBytes: Math.round(ofProcess + machine.weightBytes[weights] + activations.bytes),
    })),
  };
}

/** @throws Failure model-missing, model-corrupt, model-unsupported, engine-failed. */
export async function estimateCost(request: Request, computer: Computer, paceOf = measurePace): Promise<StudyCost> {
  const stored = forQuestion(await openNamedModel(computer.storeRoot, request.terms.model.name), request.terms.recipe);
  try {
    const formats = { stored, int8: withInt8Weights(stored), int4: withInt4Weights(stored) };
    const computing = await trainingComputing(formats[request.weights ?? 'stored'], computer);
    const bytesOf = (weights: WeightsChoice): number => heldWeightBytes(formats[weights], computing);
    // The pace is measured on the built-in encoder, with the threads that the study's model will get.
    const threads = engineThreads(computer, stored.config);
    return studyCost(request, {
      config: stored.config,
      arithmetic: computing.arithmetic,
      weightBytes: { stored: bytesOf('stored'), int8: bytesOf('int8'), int4: bytesOf('int4') },
      pace: await paceOf({ ...computer, ...computing, threads, hasChosenThreads: true }),
      availableBytes: bufferBytes(),
    });
  } finally {
    stored.close();
  }
}
