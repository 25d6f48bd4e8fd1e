// What a node adds to a masked sum of Flower's SecAgg+ (flwr/client/mod/secure_aggregation), number for number: the weight comes first,
// then each array in integers times the weight, under the node's own mask and one for each neighbour.
// Flower folds a seed to 32 bits and draws masks from a Mersenne Twister: whoever tries them all sees through these masks. Cloister's own
// are others (secagg/masks.ts).

import { mersenne } from 'pure-rand/generator/mersenne';
import { quantise, type Grid } from '../../../src-enclave/security/secagg/quantise.ts';

/** Numbers below `modulus`, one array after the other. */
export type Arrays = readonly Float64Array[];

/** NumPy's `randint(0, modulus - 1)` after `seed`, through arrays of these lengths in turn. */
export function flowerMask(seed: Uint8Array, modulus: number, lengths: readonly number[]): Float64Array[] {
  const generator = mersenne(foldedSeed(seed));
  const word = (): number => generator.next() >>> 0;
  // Both ends are possible: the largest number is left out by Flower's own bound.
  const largest = modulus - 2;
  const bits = largest === 0 ? 0 : Math.floor(Math.log2(largest)) + 1;
  const [high, low] = [2 ** Math.max(0, bits - 32), 2 ** Math.min(32, bits)];
  const draw = (): number => {
    if (largest === 0) return 0;
    for (;;) {
      const upper = largest > 0xffff_ffff ? word() % high : 0;
      const value = upper * 2 ** 32 + (word() % low);
      if (value <= largest) return value;
    }
  };
  return lengths.map((length) => Float64Array.from({ length }, draw));
}

/** The exclusive or of its little-endian words. */
export function foldedSeed(seed: Uint8Array): number {
  const padded = new Uint8Array(Math.ceil(seed.length / 4) * 4);
  padded.set(seed);
  const view = new DataView(padded.buffer);
  let folded = 0;
  for (let offset = 0; offset < padded.length; offset += 4) folded ^= view.getUint32(offset, true);
  return folded >>> 0;
}

export type FlowerSum = Grid & { readonly modulus: number; readonly mostExamples: number };

export type Neighbour = { readonly id: bigint; readonly sharedKey: string };

/** @param draw As in `quantise`. */
export function maskedPart(
  { examples, arrays }: { readonly examples: number; readonly arrays: readonly (Float32Array | Float64Array)[] },
  {
    id,
    ownSeed,
    neighbours,
  }: { readonly id: bigint; readonly ownSeed: Uint8Array; readonly neighbours: readonly Neighbour[] },
  { modulus, mostExamples, ...grid }: FlowerSum,
  draw: () => number,
): Float64Array[] {
  const weight = Math.round((examples / mostExamples) * grid.levels);
  const share = weight / grid.levels;
  const parts = [
    Float64Array.of(weight),
    ...arrays.map((values) =>
      quantise(
        values.map((value) => value * share),
        grid,
        draw,
      ),
    ),
  ];
  const lengths = parts.map(({ length }) => length);
  const masks = [
    { mask: flowerMask(ownSeed, modulus, lengths), isAdded: true },
    ...neighbours.map((other) => ({
      mask: flowerMask(Buffer.from(other.sharedKey, 'ascii'), modulus, lengths),
      isAdded: id > other.id,
    })),
  ];
  return masks.reduce<Float64Array[]>((sum, { mask, isAdded }) => withMask(sum, mask, isAdded, modulus), parts);
}

/** Adds a mask, or takes it off. */
export function withMask(sum: Arrays, mask: Arrays, isAdded: boolean, modulus: number): Float64Array[] {
  return sum.map((values, array) =>
    values.map((value, index) => {
      const masking = mask[array]?.[index] ?? 0;
      return (value + (isAdded ? masking : modulus - masking)) % modulus;
    }),
  );
}
