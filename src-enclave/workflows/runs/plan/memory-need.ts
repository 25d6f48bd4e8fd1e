// Estimates the memory that training needs on this computer, and finds the settings that would fit if there is too little.

import { bufferBytes } from '../../../common/base/memory.ts';
import type { Checkpoint } from '../../../ml/model/checkpoint.ts';
import type { ModelDefinition } from '../../../ml/model/model-definition.ts';
import { weightBytes } from '../../../ml/model/weights/weight-bytes.ts';
import type { Arithmetic } from '../../../common/schemas/results/run-plan.ts';
import { bytesPerParameter } from '../../../common/options/weight-bytes.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import { largestBytes, programBytes, stepBytes, tokensWithin } from '../../../ml/training/batching/step-memory.ts';
import { isEncoder, type ModelConfig } from '../../../ml/model/config.ts';
import type { TrainOptions } from '../../../common/options/run-options.ts';
import { decodeTerms, type StudyTerms } from '../../../common/schemas/study/study.ts';
import { threadBytes } from '../../../ml/engine/engine-threads.ts';

/** The memory limit for one step in int16. A step that needs more falls back to float32. */
const maxInt16StepBytes = 2 ** 32;

/** The number of threads whose memory is part of `programBytes`. */
const includedThreads = 2;

/** How many copies of the base model's weights and of the trained parameters this computer holds. */
type Holding = { readonly weights: number; readonly trained: number; readonly shrinksWithCut?: boolean };

/** Training needs each parameter's value, its gradient, the accumulated gradient, AdamW's two moments and two copies inside the engine. */
const training: Holding = { weights: 1, trained: 7 };

/** A `sender` is a hospital that never receives the model. Other hospitals test it on all layers. */
export function splitHolding(party: 'server' | 'hospital' | 'sender', { layers }: ModelConfig, cut: number): Holding {
  const server = { weights: 1 - cut / layers, trained: training.trained, shrinksWithCut: cut < layers - 1 };
  const hospital = { weights: 1, trained: 3 };
  return { server, hospital, sender: { weights: cut / layers, trained: 0 } }[party];
}

export function simulatedSplitHolding(config: ModelConfig, cut: number): Holding {
  const [server, hospital] = [splitHolding('server', config, cut), splitHolding('hospital', config, cut)];
  return { ...server, weights: server.weights + hospital.weights, trained: server.trained + hospital.trained };
}

/**
 * The trusted process of shielded training keeps the embedding table, and a whole encoder if it multiplies the pads itself. Each multiplier
 * keeps a matrix once for each direction.
 * @param remote How many of the two multipliers are not counted, because they may be on other computers.
 */
function shieldedHolding({ config, parameters }: Checkpoint, multipliesPads: boolean, remote: number): Holding {
  const table = (config.vocabSize * config.hiddenSize) / parameters;
  const copies = 2 * (2 - remote) + (multipliesPads && isEncoder(config) ? 1 : 0);
  return { ...training, weights: table + copies * (1 - table) };
}

/** Returns the `--spf` ratio, in twentieths, at which only this share of the parameters is trained. It is 0 if there is none. */
function smallerRatio({ sparseRows, linears }: ModelDefinition, share: number): number {
  const ratios = linears.map(({ path, outputSize }) => (sparseRows?.get(path)?.length ?? 0) / outputSize);
  return Math.max(0, Math.floor(20 * share * Math.max(...ratios)) / 20);
}

/** Returns null if the weights, the adapter, the rows and a step on the longest text fit. Sizes are in bytes, and `ways` is in English. */
export function memoryShortage(
  { weights, parameters }: Pick<Checkpoint, 'weights' | 'parameters' | 'name'>,
  definition: ModelDefinition,
  texts: readonly EncodedText[],
  arithmetic: Arithmetic,
  {
    memory = bufferBytes(),
    rowBytes = 0,
    isStudy = false,
    hasEngineFlags = true,
    holding = training,
    threads = 1,
  } = {},
) {
  const step = largestBytes(definition, texts);
  const heldIn = (way: Arithmetic): number =>
    holding.weights * weightBytes(weights, step < maxInt16StepBytes ? way : 'float32');
  const held = heldIn(arithmetic);
  const trained = holding.trained * Float32Array.BYTES_PER_ELEMENT * definition.layout.length;
  // The threads of ONNX Runtime, which computes in float32, need hardly any memory.
  const ofThreads = arithmetic === 'float32' ? 0 : Math.max(0, threads - includedThreads) * threadBytes;
  const room = memory - programBytes - ofThreads - rowBytes - trained;
  if (held + step <= room) return null;
  const [form] = bytesPerParameter.find(([, bytes]) => holding.weights * parameters * bytes + step <= room) ?? [];
  const ofShort = holding.weights * weightBytes(weights, arithmetic);
  const left = ofShort < held ? Math.min(room - ofShort, maxInt16StepBytes - 1) : room - held;
  const tokens = tokensWithin(definition.config, left, true);
  const byOffice = isStudy ? ' in new terms from the study office' : '';
  const ratio = smallerRatio(definition, (room + trained - held - step) / trained);
  const fewerThreads = threads - Math.ceil((held + step - room) / threadBytes);
  const ways = [
    ...(held + step <= room + ofThreads ? [`--threads ${fewerThreads}`] : []),
    ...(ratio > 0 ? [`--spf ${ratio}${byOffice}`] : []),
    ...(hasEngineFlags && heldIn('int16') + step <= room ? ['--arithmetic int16'] : []),
    ...(hasEngineFlags && form !== undefined ? [`--weights ${form}`] : []),
    ...(stepBytes(definition.config, tokens, tokens) <= left ? [`--max-tokens ${tokens}${byOffice}`] : []),
    ...(held + step <= room + rowBytes ? ['fewer rows (--most-rows)'] : []),
    ...(holding.shrinksWithCut ? [`a higher --cut${byOffice}`] : []),
    `a smaller model${byOffice} (cloister model suggest)`,
  ];
  return { needed: held + step + memory - room, held, rowBytes, step, memory, ways: ways.join(', or with ') };
}

/**
 * Returns what a run holds on this computer.
 * @param usesServerEvaluation True if a split simulation frees its own copy of the model while the server trains.
 */
export function holdingOfRun(
  checkpoint: Checkpoint,
  { shielding, accelerator }: Pick<TrainOptions, 'shielding' | 'accelerator'>,
  split: { readonly cut: number } | undefined,
  usesServerEvaluation = false,
): Holding {
  if (shielding !== null) return shieldedHolding(checkpoint, shielding === 'book', accelerator.length);
  if (split === undefined || usesServerEvaluation) return training;
  return simulatedSplitHolding(checkpoint.config, split.cut);
}

/** Returns what a hospital's own process holds. Its accelerators are other processes. */
export function holdingOfHospital(checkpoint: Checkpoint, terms: StudyTerms, accelerators = 0): Holding {
  const { split, keepsModel } = decodeTerms(terms);
  if (split) return splitHolding(keepsModel ? 'sender' : 'hospital', checkpoint.config, split.cut);
  return accelerators > 0 ? shieldedHolding(checkpoint, accelerators === 1, accelerators) : training;
}
