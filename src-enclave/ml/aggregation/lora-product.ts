// Averages LoRA adapters by their products B·A, because the mean of the products is not the product of the means. Stacking the hospitals'
// factors gives the weighted mean of the products exactly (FLoRA, Wang et al., arXiv 2409.05976, section 3.2). The stack's rank is the sum
// of all ranks, so the next round starts from its best approximation at the study's rank (Eckart and Young 1936).

import { expectDefined } from '../../common/base/expect.ts';
import type { NamedTensor, NamedTensors } from '../../common/base/named-tensors.ts';
import { inOrderOfIds, type Contribution } from './contribution.ts';
import { federatedAverage } from './fedavg.ts';
import { singularTriplets, type Columns } from './singular-values.ts';

/** The factors of a product B·A: the columns of B, and the same number of rows of A. */
export type Factors = { readonly b: Columns; readonly a: Columns };

/** Concatenates the columns of all B and the rows of all A. Each row of A is multiplied by `factor`, its hospital's weight and scale. */
export function stackFactors(parts: readonly (Factors & { readonly factor: number })[]): Factors {
  return {
    b: parts.flatMap(({ b }) => b),
    a: parts.flatMap(({ a, factor }) => a.map((row) => row.map((value) => factor * value))),
  };
}

/**
 * Returns the factors of rank at most `rank` whose product is closest to that of `factors`. The rows of A have norm `length`, so that
 * training can continue from them, and B carries the singular values. Directions with a negligible singular value are dropped.
 */
export function nearestOfRank(factors: Factors, rank: number, length = 1): Factors {
  const triplets = singularTriplets(factors.b, factors.a);
  const least = 1e-12 * (triplets[0]?.value ?? 0);
  const kept = triplets.slice(0, rank).filter(({ value }) => value > least);
  return {
    b: kept.map(({ value, left }) => left.map((entry) => (entry * value) / length)),
    a: kept.map(({ right }) => right.map((entry) => entry * length)),
  };
}

/**
 * Works like `federatedAverage`, except that each pair of LoRA factors becomes the best approximation, at its rank, of the mean product.
 * Contributions are read once for each adapted module. Memory grows with their number, but is bounded by the module's size.
 */
export function averageProducts(contributions: readonly Contribution[]): NamedTensors {
  const ordered = inOrderOfIds(contributions);
  const result = new Map(federatedAverage(ordered));
  const total = ordered.reduce((sum, { examples }) => sum + examples, 0);
  for (const [nameA, { shape: shapeA, values: meanA }] of result) {
    const nameB = factorB(nameA);
    const shapeB = nameB === null ? undefined : result.get(nameB)?.shape;
    if (nameB === null || shapeB === undefined) continue;
    const [rank = 0, inputs = 0] = shapeA;
    const [outputs = 0] = shapeB;
    let all: Factors = { b: [], a: [] };
    let squares = 0;
    for (const { examples, tensors } of ordered) {
      const a = rowsOf(expectDefined(tensors.get(nameA), nameA));
      squares += a.reduce((sum, row) => sum + row.reduce((rest, value) => rest + value * value, 0), 0);
      const own = stackFactors([
        { a, b: columnsOf(expectDefined(tensors.get(nameB), nameB)), factor: examples / total },
      ]);
      all = notLargerThanProduct({ b: [...all.b, ...own.b], a: [...all.a, ...own.a] });
    }
    const length = Math.sqrt(squares / (rank * ordered.length));
    const { a, b } = nearestOfRank(all, rank, length || 1);
    // If the product has a lower rank, the remaining rows of A keep their mean and those columns of B start at zero, so they can still be
    // trained.
    const [valuesA, valuesB] = [meanA.slice(), new Float32Array(outputs * rank)];
    for (const [index, row] of a.entries()) valuesA.set(row, index * inputs);
    for (const [index, column] of b.entries())
      for (let row = 0; row < outputs; row++) valuesB[row * rank + index] = column[row] ?? 0;
    result.set(nameA, { shape: shapeA, values: valuesA }).set(nameB, { shape: shapeB, values: valuesB });
  }
  return result;
}

/** Returns the name of the LoRA B tensor that belongs to an A tensor, in PEFT's naming. Returns null if `name` is not an A tensor. */
function factorB(name: string): string | null {
  const found = /^(.*\.lora_(?:embedding_)?)A(\.weight)?$/.exec(name);
  return found && `${found[1]}B${found[2] ?? ''}`;
}

function rowsOf({ shape: [rows = 0, columns = 0], values }: NamedTensor): Columns {
  return Array.from({ length: rows }, (_, row) =>
    Float64Array.from(values.subarray(row * columns, (row + 1) * columns)),
  );
}

function columnsOf({ shape: [rows = 0, columns = 0], values }: NamedTensor): Columns {
  return Array.from({ length: columns }, (_, column) =>
    Float64Array.from({ length: rows }, (__, row) => values[row * columns + column] ?? 0),
  );
}

/** Returns factors with the same product. They are multiplied out once their number exceeds twice the product's maximum rank. */
function notLargerThanProduct(factors: Factors): Factors {
  const [outputs, inputs] = [factors.b[0]?.length ?? 0, factors.a[0]?.length ?? 0];
  if (factors.b.length <= 2 * Math.min(outputs, inputs)) return factors;
  if (inputs <= outputs) return { b: multiplied(factors.b, factors.a), a: unitVectors(inputs) };
  return { b: unitVectors(outputs), a: multiplied(factors.a, factors.b) };
}

/** Multiplies two factors: column c of the result is the sum over i of `long[i]` times `short[i][c]`. */
function multiplied(long: Columns, short: Columns): Columns {
  return Array.from({ length: short[0]?.length ?? 0 }, (_, column) => {
    const sum = new Float64Array(long[0]?.length ?? 0);
    for (const [index, own] of long.entries()) {
      const factor = short[index]?.[column] ?? 0;
      for (let row = 0; row < sum.length; row++) sum[row] = (sum[row] ?? 0) + factor * (own[row] ?? 0);
    }
    return sum;
  });
}

function unitVectors(size: number): Columns {
  return Array.from({ length: size }, (_, index) => {
    const unit = new Float64Array(size);
    unit[index] = 1;
    return unit;
  });
}
