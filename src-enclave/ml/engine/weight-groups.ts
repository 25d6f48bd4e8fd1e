// Group-quantised frozen matrices. Each value is a small integer (a "step"), and neighbouring values in a row share a scale and optionally
// a minimum: value = step · scale − minimum. Every supported GGML block format converts to this without loss, and each executor repacks it
// in its own way.

export type Grouping = {
  /** The number of values that share a scale. */
  readonly length: 16 | 32;
  /** The smallest and the largest quantised value. */
  readonly least: number;
  readonly most: number;
  readonly hasMinimums: boolean;
};

export type WeightGroups = {
  readonly grouping: Grouping;
  /** One quantised value per weight, in row-major order. */
  readonly steps: Int8Array<ArrayBuffer>;
  /** One scale and one minimum per group. */
  readonly scales: Float32Array<ArrayBuffer>;
  readonly minimums: Float32Array<ArrayBuffer>;
};

/** GGML's Q4_0 format, which `--weights int4` also uses. */
export const int4Grouping: Grouping = { length: 32, least: -8, most: 7, hasMinimums: false };

export const bitsOfSteps = ({ least, most }: Grouping): 4 | 8 => (most - least < 16 ? 4 : 8);

/** Returns whether ONNX Runtime can dequantise this grouping on demand. Other groupings are given to it as float32. */
export const isPlainGrouping = ({ hasMinimums, length }: Grouping): boolean => !hasMinimums && length === 32;

/** Returns whether a matrix of this shape can be quantised to 4-bit groups. */
export function fitsGroups([rows = 1, columns = 1]: readonly number[]): boolean {
  return rows % 2 === 0 && columns % int4Grouping.length === 0;
}

export function emptyGroups(grouping: Grouping, values: number): WeightGroups {
  const groups = values / grouping.length;
  return {
    grouping,
    steps: new Int8Array(values),
    scales: new Float32Array(groups),
    minimums: new Float32Array(groups),
  };
}

/**
 * Quantises to 4 bits as GGML does: the value with the largest magnitude in each group maps to −8.
 * @throws RangeError if a value is not finite.
 */
export function quantiseGroups(matrix: Float32Array, rows: number): WeightGroups {
  const { length, least, most } = int4Grouping;
  const groups = emptyGroups(int4Grouping, matrix.length);
  const { steps, scales } = groups;
  for (let from = 0; from < matrix.length; from += length) {
    let extreme = 0;
    for (let i = from; i < from + length; i++) {
      const value = matrix[i] ?? 0;
      // The negated comparison also catches NaN.
      if (!(Math.abs(value) < Number.POSITIVE_INFINITY))
        throw new RangeError(`row ${Math.floor((i * rows) / matrix.length)} has a value that is not finite`);
      if (Math.abs(value) > Math.abs(extreme)) extreme = value;
    }
    const scale = Math.fround(extreme / least);
    scales[from / length] = scale;
    if (scale === 0) continue;
    // Math.round has a branch that the CPU mispredicts half of the time.
    for (let i = from; i < from + length; i++)
      steps[i] = Math.max(least, Math.min(most, Math.floor((matrix[i] ?? 0) / scale + 0.5)));
  }
  return groups;
}

/** Writes the values as float32 into `target`. A scale times a step is exact in float64, so each value is rounded only once. */
export function dequantiseGroups({ grouping, steps, scales, minimums }: WeightGroups, target: Float32Array): void {
  const { length } = grouping;
  for (let group = 0; group < scales.length; group++) {
    const scale = scales[group] ?? 0;
    const minimum = minimums[group] ?? 0;
    for (let i = group * length; i < (group + 1) * length; i++) target[i] = (steps[i] ?? 0) * scale - minimum;
  }
}
