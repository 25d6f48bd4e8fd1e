// One linear model of many labels at a site: it scores rows, and adds up their gradients as integers.

import type { SparseRow } from '../../../model/heads/word-head.ts';
import { byTerm } from './transpose.ts';

export type SiteModel = {
  /** `addGradient` takes the derivative of the loss by the logits, in fixed point. It is valid until the next row is scored. */
  readonly score: (windows: readonly SparseRow[]) => {
    readonly logits: Float64Array;
    readonly addGradient: (slopes: Float64Array) => void;
  };
  /** Returns the summed gradient, in the order of the weights. */
  readonly gradient: () => Int32Array;
};

/** Adding and then subtracting this constant rounds a number to an integer, several times faster than Math.round. */
const rounder = 1.5 * 2 ** 52;

/** Returns a word model. @param columns The start of each of its columns in `weights` and `terms`, followed by the end of the last one. */
export function termModel(columns: Float32Array, terms: Float32Array, weights: Float32Array, width: number): SiteModel {
  const { starts, labels, origins } = byTerm(columns, terms, width);
  const [own, sums] = [new Float32Array(origins.length), new Int32Array(origins.length)];
  for (let at = 0; at < own.length; at++) own[at] = weights[origins[at] ?? 0] ?? 0;
  const bias = { places: Int32Array.of(width), values: Float32Array.of(1) };
  const entries = { starts, labels, weights: own, sums };
  return {
    score: (windows) => {
      const [logits, rows] = [new Float64Array(columns.length - 1), [bias, ...windows]];
      for (const row of rows) addLogits(entries, row, logits);
      return { logits, addGradient: (slopes) => rows.forEach((row) => addSlopes(entries, row, slopes)) };
    },
    gradient: () => {
      const [gradient, first = 0] = [new Int32Array(sums.length), columns[0]];
      for (let at = 0; at < sums.length; at++) gradient[(origins[at] ?? 0) - first] = sums[at] ?? 0;
      return gradient;
    },
  };
}

type Entries = Readonly<Record<'starts' | 'labels' | 'sums', Int32Array>> & { readonly weights: Float32Array };

function addLogits({ starts, labels, weights }: Entries, { places, values }: SparseRow, logits: Float64Array): void {
  for (let at = 0; at < places.length; at++) {
    const place = places[at] ?? 0;
    const value = values[at] ?? 0;
    for (let cell = starts[place] ?? 0, end = starts[place + 1] ?? 0; cell < end; cell++) {
      const label = labels[cell] ?? 0;
      logits[label] = (logits[label] ?? 0) + value * (weights[cell] ?? 0);
    }
  }
}

function addSlopes({ starts, labels, sums }: Entries, { places, values }: SparseRow, slopes: Float64Array): void {
  for (let at = 0; at < places.length; at++) {
    const place = places[at] ?? 0;
    const value = values[at] ?? 0;
    for (let cell = starts[place] ?? 0, end = starts[place + 1] ?? 0; cell < end; cell++)
      sums[cell] = (sums[cell] ?? 0) + ((value * (slopes[labels[cell] ?? 0] ?? 0) + rounder - rounder) | 0);
  }
}
