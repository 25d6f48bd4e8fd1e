// Builds rotary position tables (Su et al. 2021) with the same rounding as transformers: the power, the reciprocal, the angle and the
// cosine are each rounded to float32.

import type { Graph, Tensor } from '../../tensor/graph.ts';
import { operators } from '../../tensor/operators.ts';
import type { LlamaConfig } from '../config.ts';

const round = Math.fround;

/** Returns the inverse frequencies [rotary size / 2], with the configuration's RoPE scaling applied. */
export function inverseFrequencies(config: Pick<LlamaConfig, 'rotaryDim' | 'ropeTheta' | 'ropeScaling'>): Float32Array {
  const { rotaryDim, ropeTheta, ropeScaling } = config;
  const plain = Float32Array.from({ length: rotaryDim / 2 }, (_, i) =>
    round(1 / round(ropeTheta ** round((2 * i) / rotaryDim))),
  );
  if (ropeScaling === null) return plain;
  if (ropeScaling.kind === 'factors')
    return plain.map((frequency, i) => round(frequency / (ropeScaling.factors[i] ?? 1)));
  const { factor, lowFrequencyFactor, highFrequencyFactor, originalMaxPositions } = ropeScaling;
  return plain.map((frequency) => {
    const wavelength = round(round(2 * Math.PI) / frequency);
    if (wavelength < originalMaxPositions / highFrequencyFactor) return frequency;
    const slowed = round(frequency / factor);
    if (wavelength > originalMaxPositions / lowFrequencyFactor) return slowed;
    const smooth = round(
      round(round(originalMaxPositions / wavelength) - lowFrequencyFactor) / (highFrequencyFactor - lowFrequencyFactor),
    );
    return round(round(round(round(1 - smooth) * frequency) / factor) + round(smooth * frequency));
  });
}

/** Returns the cosine and sine tables, each [positions, rotary size / 2]. */
export function ropeTables(
  graph: Graph,
  config: Pick<LlamaConfig, 'rotaryDim' | 'ropeTheta' | 'ropeScaling'>,
  positions: number,
): { readonly cos: Tensor; readonly sin: Tensor } {
  const frequencies = inverseFrequencies(config);
  const half = frequencies.length;
  const angles = Float32Array.from({ length: positions * half }, (_, i) =>
    round(Math.floor(i / half) * (frequencies[i % half] ?? 0)),
  );
  const { ropeTheta, ropeScaling } = config;
  const amplitude = ropeScaling?.kind === 'factors' ? (ropeScaling.amplitude ?? 1) : 1;
  const table = (wave: 'cos' | 'sin'): Tensor =>
    graph.constant(
      `rope ${wave} ${ropeTheta} ${ropeScaling?.kind ?? 'plain'} ${positions}`,
      [positions, half],
      angles.map((angle) => round(Math[wave](angle)) * amplitude),
    );
  return { cos: table('cos'), sin: table('sin') };
}

/** Applies the rotary embedding to the first `rotaryDim` values of each head in x [batch, heads, tokens, head size]. */
export function rotate(
  graph: Graph,
  config: Pick<LlamaConfig, 'headDim' | 'rotaryDim' | 'isRotaryInterleaved'>,
  x: Tensor,
  positions: Tensor,
  cos: Tensor,
  sin: Tensor,
): Tensor {
  const op = operators(graph);
  const { headDim, rotaryDim, isRotaryInterleaved } = config;
  const turning = rotaryDim === headDim ? x : op.slice(x, 3, 0, rotaryDim);
  const turned = isRotaryInterleaved
    ? swapPairs(graph, op.rope(swapPairs(graph, turning, rotaryDim / 2, 2), positions, cos, sin), 2, rotaryDim / 2)
    : op.rope(turning, positions, cos, sin);
  return rotaryDim === headDim ? turned : op.concat(3, turned, op.slice(x, 3, rotaryDim, headDim));
}

/** Transposes each head's values, viewed as a [rows, columns] matrix. */
function swapPairs(graph: Graph, x: Tensor, rows: number, columns: number): Tensor {
  const op = operators(graph);
  return op.reshape(op.transpose(op.reshape(x, [...x.shape.slice(0, 3), rows, columns]), [0, 1, 2, 4, 3]), x.shape);
}
