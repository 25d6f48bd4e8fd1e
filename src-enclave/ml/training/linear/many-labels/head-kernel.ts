// Multiplies a text's vectors with the head of many labels, in WebAssembly, because these two products dominate the linear stage. It uses
// only standard SIMD in a fixed order, without fused multiply-add, so every processor computes the same bits.

import { poolWindows } from '../../../model/heads/window-pooling.ts';
import type { SiteModel } from './site-model.ts';

/** The forward pass takes this many labels and windows at once, and the backward pass this many features. */
const tile = { labels: 4, windows: 2, features: 28 };
const pageBytes = 2 ** 16;

const roundUp = (size: number, step: number): number => step * Math.ceil(size / step);
const each = (count: number, line: (at: number) => string): string =>
  Array.from({ length: count }, (_, at) => line(at)).join('\n');
const get = (name: string): string => `(local.get $${name})`;
const plus = (name: string, bytes: number): string => `(i32.add ${get(name)} (i32.const ${bytes}))`;
const advance = (name: string, bytes: number): string => `(local.set $${name} ${plus(name, bytes)})`;
/** Repeats the body while the address `name` moves in steps from one value to another. */
const loop = (name: string, [from, to]: readonly [string, string], step: number, body: string): string =>
  `(local.set $${name} ${from}) (loop ${body} (br_if 0 (i32.lt_u (local.tee $${name} ${plus(name, step)}) ${to})))`;
const addProduct = (sum: number, left: string, right: string): string =>
  `(local.set $s${sum} (f32x4.add ${get(`s${sum}`)} (f32x4.mul ${left} ${right})))`;
const lanes = (sum: number, first: number): string =>
  `(f32.add (f32x4.extract_lane ${first} ${get(`s${sum}`)}) (f32x4.extract_lane ${first + 1} ${get(`s${sum}`)}))`;

/**
 * The memory holds the weights and their gradient, both [labels, features], then the text's vectors [windows, features] up to `$end`, and
 * from `$out` on its logits or their slopes [windows, labels].
 */
function kernelText(features: number, labels: number): string {
  const [row, matrix, sums] = [4 * features, 4 * features * labels, tile.labels * tile.windows];
  const allLabels = ['(i32.const 0)', `(i32.const ${matrix})`] as const;
  const head = `(param $end i32) (param $out i32) (local $label i32) (local $window i32) (local $feature i32) (local $x i32) (local $y i32)
    (local $v v128) ${each(sums, (at) => `(local $s${at} v128)`)} ${each(tile.windows, (at) => `(local $x${at} v128)`)}`;
  const clear = each(sums, (at) => `(local.set $s${at} (v128.const i32x4 0 0 0 0))`);
  const ownFeatures = [get('label'), plus('label', row)] as const;

  const multiply = `${each(tile.windows, (at) => `(local.set $x${at} (v128.load offset=${at * row} ${get('x')}))`)}
    ${each(
      tile.labels,
      (label) => `(local.set $v (v128.load offset=${label * row} ${get('feature')}))
      ${each(tile.windows, (at) => addProduct(at * tile.labels + label, get('v'), get(`x${at}`)))}`,
    )}
    ${advance('x', 16)}`;
  const logitAt = (at: number): number => 4 * (Math.floor(at / tile.labels) * labels + (at % tile.labels));
  const ofWindows = `${clear} (local.set $x ${get('window')}) ${loop('feature', ownFeatures, 16, multiply)}
    ${each(sums, (at) => `(f32.store offset=${logitAt(at)} ${get('y')} (f32.add ${lanes(at, 0)} ${lanes(at, 2)}))`)}
    ${advance('y', 4 * labels * tile.windows)}`;
  const forward = `(local.set $y ${get('out')})
    ${loop('window', [`(i32.const ${2 * matrix})`, get('end')], row * tile.windows, ofWindows)} ${advance('out', 4 * tile.labels)}`;

  const accumulate = `(local.set $v (v128.load32_splat ${get('y')})) ${advance('y', 4 * labels)}
    ${each(tile.features / 4, (at) => addProduct(at, get('v'), `(v128.load offset=${16 * at} ${get('window')})`))}`;
  const cell = (at: number): string => `offset=${matrix + 16 * at} ${get('feature')}`;
  const rounded = (at: number): string => `(i32x4.trunc_sat_f32x4_s (f32x4.nearest ${get(`s${at}`)}))`;
  const ofFeatures = `${clear} (local.set $y ${get('out')}) ${loop('window', [get('x'), get('end')], row, accumulate)}
    ${each(tile.features / 4, (at) => `(v128.store ${cell(at)} (i32x4.add (v128.load ${cell(at)}) ${rounded(at)}))`)}
    ${advance('x', 4 * tile.features)}`;
  const backward = `(local.set $x (i32.const ${2 * matrix})) ${loop('feature', ownFeatures, 4 * tile.features, ofFeatures)} ${advance('out', 4)}`;

  return `(module (import "given" "memory" (memory 1))
    (func (export "forward") ${head} ${loop('label', allLabels, row * tile.labels, forward)})
    (func (export "backward") ${head} ${loop('label', allLabels, row, backward)}))`;
}

/** Returns a function that loads a head [labels, width + 1]. Loading one replaces the head that was loaded before. */
export async function openHeadKernel(width: number, count: number): Promise<(weights: Float32Array) => SiteModel> {
  const [features, labels] = [roundUp(width + 1, tile.features), roundUp(count, tile.labels)];
  const { default: wabt } = await import('wabt');
  const parsed = (await wabt()).parseWat('head', kernelText(features, labels));
  const module = new WebAssembly.Module(parsed.toBinary({}).buffer.slice());
  parsed.destroy();
  const matrix = features * labels;
  const memory = new WebAssembly.Memory({ initial: Math.ceil((8 * matrix) / pageBytes) });
  const { forward, backward } = new WebAssembly.Instance(module, { given: { memory } }).exports;
  if (typeof forward !== 'function' || typeof backward !== 'function') throw new TypeError('a kernel is missing');

  const score: SiteModel['score'] = (windows) => {
    const padded = roundUp(windows.length, tile.windows);
    const [end, out] = [2 * matrix + windows.length * features, 2 * matrix + padded * features];
    const missing = 4 * (out + padded * labels) - memory.buffer.byteLength;
    if (missing > 0) memory.grow(Math.ceil(missing / pageBytes));
    const heap = new Float32Array(memory.buffer).fill(0, 2 * matrix, out);
    for (const [at, { values }] of windows.entries()) {
      heap.set(values, 2 * matrix + at * features);
      heap[2 * matrix + at * features + width] = 1;
    }
    forward(4 * end, 4 * out);
    const { logits, shares } = poolWindows(heap.subarray(out, out + windows.length * labels), labels);
    return {
      logits: logits.subarray(0, count),
      addGradient: (slopes) => {
        for (let start = 0; start < shares.length; start += labels)
          for (let label = 0; label < count; label++)
            heap[out + start + label] = (slopes[label] ?? 0) * (shares[start + label] ?? 0);
        backward(4 * end, 4 * out);
      },
    };
  };

  function gradient(): Int32Array {
    const all = new Int32Array(count * (width + 1));
    for (let label = 0; label < count; label++)
      all.set(new Int32Array(memory.buffer, 4 * (matrix + label * features), width + 1), label * (width + 1));
    return all;
  }

  return (weights) => {
    const heap = new Float32Array(memory.buffer).fill(0);
    for (let label = 0; label < count; label++)
      heap.set(weights.subarray(label * (width + 1), (label + 1) * (width + 1)), label * features);
    return { score, gradient };
  };
}
