// Plans attention as one value and one step per pass. A pass writes its outputs to one buffer, token by token with the heads side by side,
// which matches the rows of the adjacent linear layers.
//
// The kernels work in tiles (../run/attention-task.ts), because a full score matrix grows quadratically with the text, and half of a
// decoder's scores would be computed only to be masked.

import { expectDefined } from '../../../../common/base/expect.ts';
import { elementCount } from '../../../../common/base/named-tensors.ts';
import { roundUp } from '../../../../common/base/round-up.ts';
import type { AttentionOptions } from '../../../tensor/operation.ts';
import { rowsBeyond } from '../kernels/panel-kernel.ts';
import type { Sums } from '../kernels/product-kernel.ts';
import type { Term } from '../kernels/row-formula.ts';
import { queryStatistics, tileRowBytes } from '../kernels/softmax-kernel.ts';
import { blocksOf, lineBytes, panelColumns, tileKeys, tileQueries } from '../sizes.ts';
import {
  maxTasks,
  type AttentionStep,
  type ScoreProduct,
  type Heads,
  type ProductKernels,
  type Planning,
  type Step,
} from './steps.ts';
import { denseStrides, inputOf, widthOf, windowOf, type Value, type ValueOf, type Values } from './values.ts';

/**
 * The minimum number of tasks in a backward pass, given enough query blocks. It affects rounding, so it must not depend on the thread
 * count.
 */
const minTasks = 8;
/**
 * With at least this many keys, quantising a head's rows to int16 saves more time in the products over the head dimension than it costs.
 */
const minKeysForInt16 = 256;

function sizesOf([q, k]: readonly Value[]): AttentionStep['sizes'] {
  const [batch = 0, heads = 0, queries = 0, width = 0] = q?.shape ?? [];
  const [, groups = 1, keys = 0] = k?.shape ?? [];
  return { batch, heads, groups, queries, keys, width };
}

/** Returns the positions of a pass's outputs in its buffer, in elements. */
function layoutOf({ batch, heads, groups, queries, keys, width }: AttentionStep['sizes'], isBackward: boolean) {
  const blocks = (heads / groups) * Math.ceil(queries / tileQueries);
  const parts = Math.min(blocks, 2 ** Math.max(0, Math.ceil(Math.log2(minTasks / (batch * groups)))));
  let length = 0;
  const next = (shape: readonly number[], strides = denseStrides(shape)) => {
    const offset = length;
    length += roundUp(elementCount(shape), panelColumns);
    return { shape, strides, offset };
  };
  const byToken = (texts: number, count: number, tokens: number) =>
    next([texts, count, tokens, width], [tokens * count * width, width, count * width, 1]);
  const outputs = isBackward
    ? [byToken(batch, heads, queries), byToken(parts * batch, groups, keys), byToken(parts * batch, groups, keys)]
    : [byToken(batch, heads, queries), next([batch, heads, queries, 1])];
  return { outputs, parts, length };
}

/** Builds the outputs of `attention` or `attentionGradient` from its inputs. @param wanted Whether each output is needed. */
export function attentionValues(
  values: Values,
  { scale, band }: AttentionOptions,
  given: readonly Value[],
  wanted: readonly boolean[],
): readonly Value[] {
  const input = (index: number): Value => expectDefined(given[index], 'input');
  const rows = (value: Value): Value => (windowOf(value).strides.at(-1) === 1 ? value : values.dense(value));
  const isBackward = given.length > 4;
  const sizes = sizesOf(given);
  const isRounded = sizes.keys >= minKeysForInt16 && blocksOf(sizes.width).count === 1;
  const compared = (value: Value): Value => (isRounded ? values.narrowed(value, 'rounded') : value);
  const [q, k, v] = [rows(input(0)), rows(input(1)), rows(input(2))];
  const inputs = [compared(q), compared(k), v, values.dense(input(3))];
  if (isBackward) {
    const [dy, byToken] = [rows(input(6)), (value: Value): Value => values.transpose(value, [0, 2, 1, 3])];
    const delta = values.reduce('sum', values.map('mul', byToken(dy), byToken(input(4))));
    inputs.push(input(5), byToken(delta), q, k, dy, compared(dy));
    inputs[2] = compared(v);
  }
  const { outputs, parts, length } = layoutOf(sizes, isBackward);
  const all = values.add({ kind: 'attention', scale, band, isBackward, wanted, shape: [length], inputs });
  return outputs.map(({ shape, strides, offset }, index) => {
    if (!isBackward || index === 0 || parts === 1) return values.view(all, shape, strides, offset);
    const { batch, groups, keys, width } = sizes;
    const sum = Array.from({ length: parts }, (_, part) =>
      values.view(all, [batch * keys, groups * width], undefined, offset + (part * elementCount(shape)) / parts),
    ).reduce((some, part) => values.map('add', some, part));
    return values.view(sum, shape.with(0, batch), strides);
  });
}

const read = (isWide: boolean): Term => ({ kind: 'read', element: 'float32', isWide, inputs: [] });
const scaledRows: readonly Term[] = [
  read(true),
  read(false),
  { kind: 'map', formula: 'mul', isWide: true, inputs: [0, 1] },
];
const logSums: readonly Term[] = [
  read(true),
  read(true),
  { kind: 'map', formula: 'log', isWide: true, inputs: [1] },
  { kind: 'map', formula: 'add', isWide: true, inputs: [0, 2] },
];
const zeroRows: readonly Term[] = [{ kind: 'number', bits: 0, isWide: false, inputs: [] }];

export function attentionStep(planning: Planning, value: ValueOf<'attention'>): Step {
  const { scale, band, isBackward, wanted } = value;
  const sizes = sizesOf(value.inputs);
  const { batch, heads, groups, queries, keys, width } = sizes;
  const { outputs, parts } = layoutOf(sizes, isBackward);
  const input = (index: number): Heads => planning.locate(inputOf(value, index));
  const output = (index: number): Heads => {
    const { offset, strides } = expectDefined(outputs[index], 'output');
    return { ...planning.locate(value), offset: 4 * offset, strides: strides.map((stride) => 4 * stride) };
  };
  const ifWanted = (index: number): Heads | null => (wanted[index] ? output(index) : null);
  const multiple = queries % 4 === 0 && keys % 4 === 0 ? 4 : 1;

  const isRounded = inputOf(value, 0).kind === 'narrowed';
  const [words, stepOffset] = isRounded ? [Math.ceil(width / 2), 2 * blocksOf(width).terms] : [width, null];
  const comparison = (ofQueries: Heads, ofKeys: Heads): ScoreProduct => {
    const sums: Sums = stepOffset === null ? { of: 'float32' } : { of: 'int16', stepOffset, hasScales: true };
    const strides = { rowStride: ofKeys.strides[2] ?? 0, wordStride: 4, unrollFactor: words % 4 === 0 ? 4 : 1 };
    const kernel = planning.kernel({ kind: 'product', sums, columns: panelColumns, ...strides });
    return { kernel, ofQueries, ofKeys, words, stepOffset };
  };
  const product = (columns: number, rowStride: number, wordStride: number, unrollFactor: number): number =>
    planning.kernel({ kind: 'product', sums: { of: 'float32' }, columns, rowStride, wordStride, unrollFactor });
  const ofTile = (rowStride: number, wordStride: number): ProductKernels => [
    product(Math.min(width, panelColumns), rowStride, wordStride, multiple),
    product(width % panelColumns || panelColumns, rowStride, wordStride, multiple),
  ];
  const rowKernel = (terms: readonly Term[]): number =>
    planning.kernel({ kind: 'rows', terms, width, storedAs: 'float32' });

  const tileBytes = tileKeys * tileRowBytes;
  const most = Math.max(tileKeys, tileQueries);
  const panelsBytes = 4 * (most + panelColumns) * (roundUp(width, panelColumns) + panelColumns);
  const strides = value.inputs
    .filter((one) => widthOf(one) === width)
    .map((one) => planning.locate(one).strides[2] ?? 0);
  planning.needScratch(
    Math.max(queryStatistics.bytes + 2 * tileBytes + 5 * panelsBytes, rowsBeyond * Math.max(...strides) + lineBytes),
  );
  const blocks = batch * heads * Math.ceil(queries / tileQueries);
  return {
    kind: 'attention',
    // Use extra tasks, because query blocks differ in their amount of work.
    tasks: isBackward ? batch * groups * parts : Math.min(blocks, 4 * maxTasks(planning)),
    scale,
    band,
    sizes,
    multiple,
    kernels: {
      turn: planning.kernel({ kind: 'panels', from: 'columns', element: 'float32' }),
      copy: planning.kernel({ kind: 'panels', from: 'rows', element: 'float32' }),
      softmax: planning.kernel({ kind: 'softmax', pass: isBackward ? 'backward' : 'forward' }),
      scale: rowKernel(scaledRows),
      clear: rowKernel(zeroRows),
      logSum: planning.kernel({ kind: 'rows', terms: logSums, width: tileQueries, storedAs: 'float32' }),
    },
    overKeys: ofTile(4, tileRowBytes),
    tileBytes,
    panelsBytes,
    scores: comparison(input(0), input(1)),
    mixed: input(isBackward ? 7 : 2),
    bias: input(3),
    result: output(0),
    logSums: isBackward ? input(4) : ifWanted(1),
    backward: isBackward
      ? {
          delta: input(5),
          q: input(6),
          dy: input(8),
          slopes: comparison(input(9), input(2)),
          overQueries: ofTile(tileRowBytes, 4),
          parts,
          dk: ifWanted(1),
          dv: ifWanted(2),
        }
      : null,
  };
}
