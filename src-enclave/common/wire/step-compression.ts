// Decides with how many bits each trained tensor travels in a synchronous step (docs/design.md#synchronous-training).
//
// Heads are not quantised, because they are small, and a fitted head's weights cancel a large mean. A prefix's gradients keep 32 bits in a
// secure sum, because they have no typical size from which a fixed scale could follow.

import { z } from 'zod';
import { elementCount } from '../base/named-tensors.ts';
import { sumBy } from '../base/sums.ts';
import { quantisedLength, type QuantisedBits } from './quantised-values.ts';

type Described = { readonly name: string; readonly shape: readonly number[] };

/** A smaller tensor would save little beside its name. */
const minValues = 1024;

export const isLargeLora = ({ name, shape }: Described): boolean =>
  /\.lora_[AB]\.weight$/.test(name) && elementCount(shape) >= minValues;

/** Returns the bits of a tensor's weights and plain gradients, or undefined if they stay in float16, as those of a head do. */
export function quantisedBitsOf(tensor: Described): QuantisedBits | undefined {
  if (isLargeLora(tensor)) return 3;
  return tensor.name === 'prompt_encoder.embedding.weight' && elementCount(tensor.shape) >= minValues ? 5 : undefined;
}

/** Returns the bits of LoRA's gradients under secure aggregation. Each hospital rounds its own part, so more hospitals need more bits. */
export const summedBits = (hospitals: number): number => 15 + Math.ceil(Math.log2(hospitals) / 2);

/** What compression saves in one step, for estimates by a party that has no model. */
export const savingsSchema = z.strictObject({
  /** The bytes by which the weights, and a plain gradient, are smaller than in float16. */
  bytes: z.int().nonnegative(),
  /** The number of values that take `summedBits` under secure aggregation. */
  loraValues: z.int().nonnegative(),
});
export type Savings = z.infer<typeof savingsSchema>;

export function savingsOf(tensors: readonly Described[]): Savings {
  const bytes = sumBy(tensors, (tensor) => {
    const bits = quantisedBitsOf(tensor);
    const count = elementCount(tensor.shape);
    return bits === undefined ? 0 : 2 * count - 4 * quantisedLength(count, bits);
  });
  return { bytes, loraValues: sumBy(tensors.filter(isLargeLora), ({ shape }) => elementCount(shape)) };
}

export type Step = {
  readonly adapterBytes: number;
  /** Undefined if the steps are not compressed. */
  readonly savings?: Savings | undefined;
  readonly isSecure?: boolean;
  /** True for DP-SGD, whose sums keep 32 bits, because its privacy analysis includes their rounding. */
  readonly hasNoise?: boolean;
  readonly hospitals?: number | undefined;
};

/** Returns the bytes of the values that a hospital sends and receives in one step. */
export function stepBytes({ adapterBytes, savings, isSecure, hasNoise, hospitals = 4 }: Step) {
  const down = Math.ceil(adapterBytes / 2) - (savings?.bytes ?? 0);
  const savedBits = hasNoise ? 0 : (savings?.loraValues ?? 0) * (32 - summedBits(hospitals));
  return { up: isSecure ? adapterBytes - Math.floor(savedBits / 8) : down, down };
}
