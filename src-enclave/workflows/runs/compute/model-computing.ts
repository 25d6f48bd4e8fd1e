// Chooses the engine and arithmetic for a model. int8 does not suit every model, because a few outliers in a row can leave almost no
// quantisation levels for the other values (Dettmers et al. 2022, LLM.int8(), section 3). A narrow model is therefore tested before
// int8 is chosen, by running sample texts in both float32 and int8.

import { bufferBytes } from '../../../common/base/memory.ts';
import { suitsComputer, toleratesInt8 } from '../../../ml/engine/choose-arithmetic.ts';
import { resolveComputing, type Computing, type ComputingChoice } from '../../../ml/engine/choose-engine.ts';
import { OnnxExecutor } from '../../../ml/engine/onnx/onnx-executor.ts';
import type { Checkpoint } from '../../../ml/model/checkpoint.ts';
import { isEncoder } from '../../../ml/model/config.ts';
import { ModelDefinition } from '../../../ml/model/model-definition.ts';
import { groupingOfFormat, weightBytes } from '../../../ml/model/weights/weight-bytes.ts';
import { weightSource } from '../../../ml/model/weights/weight-source.ts';
import {
  integersSchema,
  type Arithmetic,
  type Integers,
  type PreciseArithmetic,
  type RunPlan,
} from '../../../common/schemas/results/run-plan.ts';
import { maxStepBytes, programBytes } from '../../../ml/training/batching/step-memory.ts';
import { ModelSession } from '../../../ml/training/model-session.ts';
import { initialParameters } from '../run-model.ts';
import { singleLabel } from '../../../ml/tasks/single-label/index.ts';
import { embeddedModels } from '../../../ml/model/built-in.ts';
import { needsSecondByte } from '../../../ml/engine/onnx/integer-products.ts';
import { declaredCpuFeature, detectCpuFeature } from '../../../common/base/cpu-features.ts';

const texts = [
  'The patient was admitted with chest pain and shortness of breath.',
  'Is this medicine safe during pregnancy?',
  'Fever and a dry cough for three days, no known contacts.',
  'Nach der Operation heilte die Wunde ohne Komplikationen ab.',
  'Le traitement a été interrompu en raison de nausées.',
  'El dolor de cabeza empeora por la mañana.',
  'Blood sugar is well controlled; continue metformin 500 mg twice daily.',
  'What causes kidney stones, and how can they be prevented?',
];
/** The number of random directions onto which the model's representation of a text is projected. */
const directions = 64;

/**
 * Returns the int8 quantisation error of the model's outputs, relative to their spread across texts (see docs/hardware.md for examples).
 */
export async function quantisationError(checkpoint: Checkpoint, threads: number): Promise<number> {
  const { config, weights } = checkpoint;
  const pooling = isEncoder(config) ? 'mean' : 'last';
  const head = { kind: 'classification', pooling, classes: directions, module: 'classifier', dropout: 0 } as const;
  const definition = new ModelDefinition(config, { kind: 'head' }, head);
  const parameters = initialParameters(definition, 0, checkpoint);
  const examples = texts.map((first, row) => ({ row, first, second: null, label: 0, answer: null }));
  const given = { task: 'classification', maxTokens: Math.min(32, config.maxPositions) } as const;
  const encoded = examples.map((example) => singleLabel.encode(example, checkpoint.tokenizer(), config, given));
  const seen: Float32Array[] = [];
  for (const arithmetic of ['float32', 'int8'] as const) {
    const executor = new OnnxExecutor(weightSource(weights), { threads, arithmetic, memory: 'low' });
    try {
      seen.push((await new ModelSession(definition, executor).predict(encoded, texts.length, parameters)).logits);
    } finally {
      await executor.dispose();
    }
  }
  const [exact = new Float32Array(), rounded = new Float32Array()] = seen;
  let [moved, apart] = [0, 0];
  for (let direction = 0; direction < directions; direction++) {
    const places = texts.map((_, text) => text * directions + direction);
    const mean = places.reduce((sum, place) => sum + (exact[place] ?? 0), 0) / places.length;
    for (const place of places) {
      const value = exact[place] ?? 0;
      moved += ((rounded[place] ?? Number.NaN) - value) ** 2;
      apart += (value - mean) ** 2;
    }
  }
  return Math.sqrt(moved / apart);
}

const leavesRoomForStep = (bytes: number, memory: number): boolean =>
  bytes + Math.min(maxStepBytes, memory / 4) + programBytes <= memory;

/** Returns the memory for a model's weights. Training in int8 keeps a second copy of them for inference. */
export function heldWeightBytes(
  { weights }: Checkpoint,
  { arithmetic, inferenceArithmetic }: Omit<Computing, 'engine'>,
): number {
  return weightBytes(weights, arithmetic) + (inferenceArithmetic ? weightBytes(weights, inferenceArithmetic) : 0);
}

const fitsTwice = (checkpoint: Checkpoint, inferenceArithmetic: PreciseArithmetic, memory: number): boolean =>
  leavesRoomForStep(heldWeightBytes(checkpoint, { arithmetic: 'int8', inferenceArithmetic }), memory);

const isWide = ({ config }: Checkpoint): boolean => needsSecondByte(config.hiddenSize);

async function suitsInt8(checkpoint: Checkpoint, storeRoot: string, memory: number): Promise<boolean> {
  if (!fitsTwice(checkpoint, 'float32', memory)) return false;
  // Two bytes for each activation need no test, but double the products, so only AMX leaves a clear gain over int16.
  if (isWide(checkpoint)) return declaredCpuFeature('amx') ?? detectCpuFeature('amx') ?? false;
  if (Object.values(embeddedModels()).includes(checkpoint.path)) return true;
  // The test uses one thread, so that its cached result does not depend on the first run's --threads.
  return await toleratesInt8(storeRoot, checkpoint.sha256(), async () => await quantisationError(checkpoint, 1));
}

/**
 * Chooses the CPU arithmetic: the best integer arithmetic on this computer that suits the model, or else float32.
 * @throws Failure engine-failed.
 */
export async function chooseArithmetic(
  checkpoint: Checkpoint,
  { storeRoot }: { readonly storeRoot: string },
  among: readonly Integers[] = integersSchema.options,
  memory = bufferBytes(),
): Promise<Arithmetic> {
  // A model that leaves no room for a step in float32 takes int16, which needs less memory, even where that is slower.
  const inFloat32 = weightBytes(checkpoint.weights, 'float32');
  const inInt16 = weightBytes(checkpoint.weights, 'int16');
  const isTooLarge = !leavesRoomForStep(inFloat32, memory);
  if (isTooLarge && inFloat32 > 1.5 * inInt16 && among.includes('int16')) return 'int16';
  // Only int16 multiplies group-quantised weights without converting them to float32 or quantising them again.
  const isGrouped = [...checkpoint.weights.tensors.values()].some(({ format }) => groupingOfFormat(format) !== null);
  const prefersInt16 = isGrouped || !(isEncoder(checkpoint.config) || isWide(checkpoint));
  const order: readonly Integers[] = prefersInt16 ? ['int16', 'int8'] : ['int8', 'int16'];
  for (const integers of order) {
    if (!among.includes(integers) || !(await suitsComputer(integers, storeRoot))) continue;
    if (integers === 'int16' || (await suitsInt8(checkpoint, storeRoot, memory))) return integers;
  }
  return 'float32';
}

/**
 * Returns the requested engine and arithmetic, or those that suit this computer and model.
 * @param allowed The integer arithmetics that `auto` may select.
 * @throws Failure engine-failed, option-invalid.
 */
export async function computingFor(
  checkpoint: Checkpoint,
  choice: ComputingChoice,
  allowed: readonly Integers[] = integersSchema.options,
): Promise<Computing> {
  // If the user asks for ONNX Runtime, int16 is excluded because it would run on a different executor.
  const among = allowed.filter((integers) => choice.engine !== 'onnx' || integers === 'int8');
  return await resolveComputing(choice, async () => await chooseArithmetic(checkpoint, choice, among));
}

/**
 * Returns the arithmetic in which an int8 run calibrates and tests its model, which is the one that `predict` selects. It is undefined if
 * the memory cannot hold a second copy of the weights. `auto` never selects int8 in that case.
 */
export async function chooseInferenceArithmetic(
  checkpoint: Checkpoint,
  choice: Pick<ComputingChoice, 'storeRoot' | 'engine'>,
  memory = bufferBytes(),
): Promise<PreciseArithmetic | undefined> {
  const isInt16 =
    choice.engine !== 'onnx' && (await chooseArithmetic(checkpoint, choice, ['int16'], memory)) === 'int16';
  const arithmetic = isInt16 ? 'int16' : 'float32';
  return fitsTwice(checkpoint, arithmetic, memory) ? arithmetic : undefined;
}

/** Adds the arithmetic for inference if the gradients are computed in int8. */
export async function withInferenceArithmetic<Chosen extends Pick<Computing, 'arithmetic'>>(
  checkpoint: Checkpoint,
  choice: Pick<ComputingChoice, 'storeRoot' | 'engine'>,
  chosen: Chosen,
): Promise<Chosen & Pick<Computing, 'inferenceArithmetic'>> {
  if (chosen.arithmetic !== 'int8') return chosen;
  return { ...chosen, inferenceArithmetic: await chooseInferenceArithmetic(checkpoint, choice) };
}

/**
 * Returns the engine and the arithmetics of a training run.
 * @param resumed The plan of a run that has already begun. Such a run keeps its arithmetics, even if its GPU is gone.
 * @throws Failure engine-failed, option-invalid.
 */
export async function trainingComputing(
  checkpoint: Checkpoint,
  choice: ComputingChoice,
  resumed: Pick<RunPlan, 'arithmetic' | 'inferenceArithmetic'> | null = null,
): Promise<Computing> {
  if (resumed !== null) {
    const { arithmetic = 'float32', inferenceArithmetic } = resumed;
    return await resolveComputing({ ...choice, inferenceArithmetic }, async () => arithmetic);
  }
  return await withInferenceArithmetic(checkpoint, choice, await computingFor(checkpoint, choice));
}
