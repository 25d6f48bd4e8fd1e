// Handles matrices that stay quantised in memory. It emits the nodes that dequantise each one to float32 just before the product that needs
// it.

import { expectDefined } from '../../../common/base/expect.ts';
import type { Tensor } from '../../tensor/graph.ts';
import { sharedFloats } from '../parameter-layout.ts';
import { bitsOfSteps, isPlainGrouping, type WeightGroups } from '../weight-groups.ts';
import type { IntegerMatrix } from './integer-products.ts';
import { columnsOf, integersOf, scalesOf, type QuantisedFormat, type LeafInput } from './emitted-program.ts';
import type { NodeWriter } from './node-writer.ts';

const groupLength = 32;

/**
 * Repacks a group-quantised matrix into shared memory, in the layout that the runtime dequantises. Returns null for groupings that the
 * runtime must be given as float32. With 4 bits, each byte holds a value from the first half of its row in the low nibble and one from the
 * second half in the high nibble, both offset by 8.
 * @param isOnGpu If true, each value takes a whole byte. Otherwise the CPU would have to unpack the nibbles at every step (WebGPU has no
 * BitwiseAnd in ONNX Runtime 1.30).
 */
export function packGroups({ grouping, steps, scales }: WeightGroups, columns: number, isOnGpu: boolean) {
  if (!isPlainGrouping(grouping)) return null;
  const shared = sharedFloats(scales.length);
  shared.set(scales);
  if (isOnGpu || bitsOfSteps(grouping) === 8) {
    const values = new Int8Array(new SharedArrayBuffer(steps.length));
    values.set(steps);
    return { form: 'int8 groups', values, scales: shared } as const;
  }
  const [values, half] = [new Uint8Array(new SharedArrayBuffer(steps.length / 2)), columns / 2];
  for (let start = 0, to = 0; start < steps.length; start += columns)
    for (let i = start; i < start + half; i++)
      values[to++] = ((steps[i] ?? 0) + 8) | (((steps[i + half] ?? 0) + 8) << 4);
  return { form: 'int4 groups', values, scales: shared } as const;
}

export class QuantisedWeights {
  readonly #writer: NodeWriter;
  readonly #forms = new Map<Tensor, QuantisedFormat>();
  readonly #hasConstants: boolean;
  /** The names of the weights whose integers are session constants. */
  readonly #constants = new Map<Tensor, string>();

  /** @param hasConstants True to make int8 rows session constants, which the session pre-packs. Otherwise they are fed as inputs. */
  constructor(writer: NodeWriter, hasConstants: boolean) {
    this.#writer = writer;
    this.#hasConstants = hasConstants;
  }

  has(tensor: Tensor): boolean {
    return this.#forms.has(tensor);
  }

  leaves(tensor: Tensor, name: string, form: QuantisedFormat): readonly LeafInput[] {
    this.#forms.set(tensor, form);
    const isConstant = this.#hasConstants && form === 'int8 rows';
    if (isConstant) this.#constants.set(tensor, name);
    const onnxName = this.#writer.name(tensor);
    const [rows = 0, columns = 0] = tensor.shape;
    const isPacked = form === 'int4 groups';
    const scales = form === 'int8 rows' ? [rows] : [rows, columns / groupLength];
    const integers: LeafInput = {
      kind: 'weight',
      name: integersOf(name),
      onnxName,
      shape: [rows, isPacked ? columns / 2 : columns],
      dtype: isPacked ? 'uint8' : 'int8',
    };
    return [
      ...(isConstant ? [] : [integers]),
      { kind: 'weight', name: scalesOf(name), onnxName: `${onnxName}_scales`, shape: scales, dtype: 'float32' },
    ];
  }

  #integers(tensor: Tensor): string {
    const { name, bytes } = this.#writer;
    const constant = this.#constants.get(tensor);
    if (constant !== undefined) bytes(name(tensor), tensor.shape, integersOf(constant));
    return name(tensor);
  }

  /**
   * Returns the ONNX name of an operand of the node that produces `output`. A quantised matrix is dequantised again for each use, and only
   * once `other` has been computed; otherwise the runtime would dequantise all matrices first. To enforce this, its scales depend on the
   * shape of `other`, which costs no time. (Delaying only the integers makes a step of a large model use 50% more memory.)
   */
  operand(tensor: Tensor, output: string, other: Tensor | undefined): string {
    const form = this.#forms.get(tensor);
    if (form === undefined) return this.#writer.name(tensor);
    const held = this.#integers(tensor);
    const [rows = 0, columns = 0] = tensor.shape;
    const groups = columns / groupLength;
    const name = `${held}_for_${output}`;
    const scales = this.#delayed(`${held}_scales`, form === 'int8 rows' ? [rows] : [rows, groups], output, other);
    if (form === 'int8 rows') this.#writer.add('DequantizeLinear', [held, scales], [name], { axis: { int: 0 } });
    else this.#dequantiseGroups(form, [held, scales], [rows, groups], name);
    return name;
  }

  /** Emits the nodes that dequantise a group-quantised matrix. @param sizes The shape of the scales. */
  #dequantiseGroups(
    form: QuantisedFormat,
    [held, scales]: readonly [string, string],
    sizes: readonly number[],
    name: string,
  ): void {
    const { add, byte, provider } = this.#writer;
    if (provider === 'cuda') return this.#scaleGroups([held, scales], sizes, name);
    const axis = { int: sizes.length - 1 };
    const grouped = { axis, block_size: { int: groupLength } };
    if (form !== 'int4 groups') return add('DequantizeLinear', [held, scales], [name], grouped);
    add('BitwiseAnd', [held, byte(15)], [`${name}_lower`]);
    add('BitShift', [held, byte(4)], [`${name}_upper`], { direction: 'RIGHT' });
    add('Concat', [`${name}_lower`, `${name}_upper`], [`${name}_steps`], { axis });
    add('Expand', [byte(8), this.#writer.sizes(sizes)], [`${name}_zero`]);
    add('DequantizeLinear', [`${name}_steps`, scales, `${name}_zero`], [name], grouped);
  }

  /** CUDA dequantises blocks only of 4-bit types (microsoft/onnxruntime#21846), so each group becomes a row with one scale. */
  #scaleGroups([held, scales]: readonly [string, string], shape: readonly number[], name: string): void {
    const { add, integers, sizes } = this.#writer;
    add('Reshape', [held, integers([-1, groupLength])], [`${name}_groups`]);
    add('Reshape', [scales, integers([-1])], [`${name}_each`]);
    add('DequantizeLinear', [`${name}_groups`, `${name}_each`], [`${name}_flat`], { axis: { int: 0 } });
    add('Reshape', [`${name}_flat`, sizes([...shape.slice(0, -1), groupLength * (shape.at(-1) ?? 0)])], [name]);
  }

  #delayed(input: string, shape: readonly number[], output: string, other: Tensor | undefined): string {
    if (!other) return input;
    const { add, integers, name } = this.#writer;
    const waiting = `${input}_late_${output}`;
    add('Shape', [name(other)], [`${waiting}_wait`], { start: { int: 0 }, end: { int: 0 } });
    add('Concat', [`${waiting}_wait`, integers(shape)], [`${waiting}_size`], { axis: { int: 0 } });
    add('Reshape', [input, `${waiting}_size`], [waiting]);
    return waiting;
  }

  /**
   * Returns an int8-row matrix in the layout needed for a product with `x`: its rows for x · W, or its columns for x · Wᵀ. A matrix that is
   * fed as an input is delayed until `x` has been computed. Returns null for any other tensor.
   */
  integerMatrix(tensor: Tensor, side: 'rows' | 'columns', output: string, x: Tensor): IntegerMatrix | null {
    if (this.#forms.get(tensor) !== 'int8 rows') return null;
    const { add, bytes, name } = this.#writer;
    const held = name(tensor);
    const scales = `${held}_scales`;
    const outputs = expectDefined(tensor.shape[side === 'rows' ? 1 : 0], 'width');
    const constant = this.#constants.get(tensor);
    if (constant !== undefined) {
      if (side === 'rows') return { integers: this.#integers(tensor), scales, outputs };
      // Only the columns are registered, so a session that does not need the rows never loads them.
      bytes(`${held}_columns`, tensor.shape.toReversed(), columnsOf(constant));
      return { integers: `${held}_columns`, scales, outputs };
    }
    const rows = this.#delayed(held, tensor.shape, output, x);
    if (side === 'rows') return { integers: rows, scales, outputs };
    add('Transpose', [rows], [`${rows}_columns`], { perm: [{ int: 1 }, { int: 0 }] });
    return { integers: `${rows}_columns`, scales, outputs };
  }

  /** Returns the name of the scales of an int8-row matrix, or null for any other tensor. */
  scalesOfRows(tensor: Tensor): string | null {
    return this.#forms.get(tensor) === 'int8 rows' ? `${this.#writer.name(tensor)}_scales` : null;
  }

  /** Gathers rows from a quantised matrix and dequantises only those rows. */
  gather(table: Tensor, ids: Tensor, output: string): void {
    const { add, sizes, name } = this.#writer;
    const form = expectDefined(this.#forms.get(table), 'quantised format');
    const [rows, scales] = [`${output}_rows`, `${output}_scales`];
    add('Gather', [this.#integers(table), name(ids)], [rows], { axis: { int: 0 } });
    add('Gather', [`${name(table)}_scales`, name(ids)], [scales], { axis: { int: 0 } });
    if (form !== 'int8 rows')
      return this.#dequantiseGroups(form, [rows, scales], [...ids.shape, (table.shape[1] ?? 0) / groupLength], output);
    add('Cast', [rows], [`${rows}_float`], { to: { int: 1 } });
    add('Reshape', [scales, sizes([...ids.shape, 1])], [`${scales}_each`]);
    add('Mul', [`${rows}_float`, `${scales}_each`], [output]);
  }
}
