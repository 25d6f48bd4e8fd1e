// Checks before training starts whether it fits this computer. If memory is insufficient, the run is refused with suggestions that would
// fit. For a long run it estimates the duration.

import { englishOr, failureFor, phrase, quantity } from '../../../common/i18n/failure-messages.ts';
import { bufferBytes } from '../../../common/base/memory.ts';
import type { Checkpoint } from '../../../ml/model/checkpoint.ts';
import type { ModelDefinition } from '../../../ml/model/model-definition.ts';
import { weightBytes } from '../../../ml/model/weights/weight-bytes.ts';
import type { Arithmetic } from '../../../common/schemas/results/run-events.ts';
import { sumBy } from '../../../common/base/sums.ts';
import { bytesPerParameter } from '../../../common/schemas/results/suggested-models.ts';
import { formatBytes, formatCount, formatDuration } from '../../../reports/format.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import { largestBytes, programBytes, stepBytes, tokensWithin } from '../../../ml/training/batching/step-memory.ts';
import { measurePace, tokenProducts, type Computer } from '../compute/measure-pace.ts';

/** The memory limit for one step in int16. A step that needs more falls back to float32. */
const maxInt16StepBytes = 2 ** 32;
/** Each trained parameter needs five floats: its value, its gradient, the accumulated gradient and AdamW's two moments. */
const bytesPerTrained = 5 * Float32Array.BYTES_PER_ELEMENT;

/** @throws Failure option-invalid if the weights, the adapter, the rows and a step on the longest text need more memory than is available. */
export function expectMemory(
  { weights, parameters, name }: Pick<Checkpoint, 'weights' | 'parameters' | 'name'>,
  definition: ModelDefinition,
  texts: readonly EncodedText[],
  arithmetic: Arithmetic,
  { memory = bufferBytes(), rowBytes = 0, isStudy = false } = {},
): void {
  const step = largestBytes(definition, texts);
  const heldIn = (way: Arithmetic): number => weightBytes(weights, step < maxInt16StepBytes ? way : 'float32');
  const held = heldIn(arithmetic);
  const room = memory - programBytes - rowBytes - bytesPerTrained * definition.layout.length;
  if (held + step <= room) return;
  const [form] = bytesPerParameter.find(([, bytes]) => parameters * bytes + step <= room) ?? [];
  const ofShort = weightBytes(weights, arithmetic);
  const left = ofShort < held ? Math.min(room - ofShort, maxInt16StepBytes - 1) : room - held;
  const tokens = tokensWithin(definition.config, left, true);
  const byOffice = isStudy ? ' in new terms from the study office' : '';
  const ways = [
    ...(heldIn('int16') + step <= room ? ['--arithmetic int16'] : []),
    ...(form === undefined ? [] : [`--weights ${form}`]),
    ...(stepBytes(definition.config, tokens, tokens) <= left ? [`--max-tokens ${tokens}${byOffice}`] : []),
    ...(held + step <= room + rowBytes ? ['fewer rows (--most-rows)'] : []),
    `a smaller model${byOffice} (cloister model suggest)`,
  ];
  throw failureFor('option-invalid', 'trainingMemory', {
    name,
    needed: quantity(formatBytes(held + step + memory - room)),
    weights: quantity(formatBytes(held)),
    rows: quantity(formatBytes(rowBytes)),
    text: quantity(formatBytes(step)),
    memory: quantity(formatBytes(memory)),
    ways: englishOr(ways.join(', or with '), phrase('smallerModel')),
  });
}

const longSeconds = 1800;
/** The number of multiplications that a slow core does in `longSeconds`. For less work than this, the speed is not measured. */
const fewProducts = 5e9 * longSeconds;

/**
 * Returns a message with the estimated duration if training takes half an hour or more, and null otherwise.
 * @param passes The number of forward passes over these texts, with backward passes counted by their relative cost.
 */
export async function longRunMessage(
  { config, head }: Pick<ModelDefinition, 'config' | 'head'>,
  texts: readonly EncodedText[],
  passes: number,
  computer: Computer,
  paceOf = measurePace,
): Promise<string | null> {
  const tokens = texts.reduce((sum, { ids }) => sum + ids.length, 0);
  const logits = head.kind === 'languageModel' ? (config.vocabSize * config.hiddenSize) / 2 : 0;
  const productsOf = (length: number): number => length * (tokenProducts(config, length) + logits);
  const products = passes * sumBy(texts, (text) => sumBy(text.windows ?? [text.ids.length], productsOf));
  if (products < fewProducts) return null;
  const seconds = products * (await paceOf(computer));
  if (seconds < longSeconds) return null;
  const hours =
    seconds < 3600
      ? formatDuration(Math.round(seconds / 600) * 600)
      : `${(seconds / 3600).toFixed(seconds < 36_000 ? 1 : 0)} hours`;
  return `Training on ${formatCount(tokens)} tokens takes roughly ${hours} on this computer's CPU. You can stop the run and resume it later.`;
}
