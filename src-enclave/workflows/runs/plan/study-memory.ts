// Estimates the peak memory of a hospital's processes in a study. step-memory.ts gives the least that a step needs; an engine takes more
// while it can, to avoid recomputing layers. The factors were fitted with tests/bench/study-cost.ts.

import { arenaBudget } from '../../../ml/engine/wasm/plan/fitting-plan.ts';
import type { ModelConfig } from '../../../ml/model/config.ts';
import type { Arithmetic } from '../../../common/schemas/results/run-plan.ts';
import {
  keptTokenBytes,
  maxKeptTokens,
  stepBytes,
  stepMemoryBudget,
} from '../../../ml/training/batching/step-memory.ts';
import type { StudyWork } from './study-work.ts';

/** The memory of the study process and of the process that holds the connection, without model and rows. */
const idleBytes = 0.33e9;
/** The memory of the cached programs, for each layer. */
const layerBytes = 10e6;

type Step = { readonly config: ModelConfig; readonly arithmetic: Arithmetic; readonly isGenerative: boolean };

/** Returns the memory of the activations, and the share of the layers that are computed twice because theirs do not fit. */
export function activationsOf({ config, arithmetic, isGenerative }: Step, work: StudyWork, availableBytes: number) {
  const ofOne = stepBytes(config, work.sequence, isGenerative ? undefined : 0);
  const atOnce = Math.max(
    1,
    Math.min(
      work.atOnce,
      Math.floor(maxKeptTokens(config) / work.sequence),
      Math.floor(stepMemoryBudget(config, availableBytes) / ofOne),
    ),
  );
  const least = atOnce * ofOne;
  if (work.trained === 0) return { bytes: least, recomputed: 0 };
  // ONNX Runtime stores about twice as many intermediate values as the int16 kernels.
  const ofLayer = (arithmetic === 'int16' ? 1 : 2) * keptTokenBytes(config);
  const kept = atOnce * work.sequence * config.layers * ofLayer;
  const room = Math.min(kept, Math.max(0, arenaBudget(availableBytes) - least));
  return { bytes: least + room, recomputed: 1 - room / kept };
}

/** Returns the memory besides the weights, the activations and the rows. */
export const processBytes = ({ layers }: ModelConfig): number => idleBytes + layers * layerBytes;
