// The WebAssembly engine's intermediate representation of a program. Transposes, slices and broadcasts are views that copy nothing. IDs are
// stored as float32 like other values, which is exact for integers up to 2²⁴.

import { expectDefined } from '../../../../common/base/expect.ts';
import { elementCount } from '../../../../common/base/named-tensors.ts';
import type { TableValues } from '../../../tensor/graph.ts';
import type { AttentionOptions, Shape } from '../../../tensor/operation.ts';
import { broadcastShapes } from '../../../tensor/shapes.ts';
import type { Formula } from '../kernels/formulas.ts';
import type { Narrowing } from '../kernels/row-formula.ts';
import type { Element } from '../sizes.ts';

export type Source =
  | { readonly kind: 'input'; readonly name: string }
  | { readonly kind: 'parameters' }
  | { readonly kind: 'table'; readonly values: TableValues }
  /** A quantised matrix has two parts, `integers` and `scales`. */
  | { readonly kind: 'weight'; readonly name: string; readonly part: 'floats' | 'integers' | 'scales' };

/** An offset and strides, counted in elements. */
type Window = { readonly offset: number; readonly strides: readonly number[] };

export type Value = { readonly shape: Shape; readonly inputs: readonly Value[] } & (
  | { readonly kind: 'given'; readonly source: Source; readonly element: Element }
  | { readonly kind: 'number'; readonly number: number }
  /** The random bytes of a dropout mask. */
  | { readonly kind: 'draws'; readonly site: string }
  /** A view into its input, which is never a view itself. */
  | ({ readonly kind: 'view' } & Window)
  | { readonly kind: 'map'; readonly formula: Formula }
  /** A reduction over the last axis. */
  | { readonly kind: 'sum' | 'max' }
  /** Looks up rows. Inputs: table [rows, width], ids […, 1]. */
  | { readonly kind: 'lookup' }
  /** Rows of a frozen matrix, not yet multiplied by their scales. Inputs: the matrix's integers, ids […]. */
  | { readonly kind: 'unpacked' }
  /** Adds each row to the result row that its ID selects. Inputs: ids [n], rows [n, width]. */
  | { readonly kind: 'scatter' }
  | { readonly kind: 'joined'; readonly axis: number }
  /** Rows converted to int16, as the left operand of an integer product. */
  | { readonly kind: 'narrowed'; readonly narrowing: Narrowing }
  /** All outputs of one attention pass, concatenated (attention-step.ts). */
  | ({
      readonly kind: 'attention';
      readonly isBackward: boolean;
      readonly wanted: readonly boolean[];
    } & AttentionOptions)
  /** A matrix product. Inputs: left, right, optionally the column scales, optionally an addend. */
  | { readonly kind: 'product'; readonly factor: number; readonly hasScales: boolean }
);
export type ValueOf<Kind extends Value['kind']> = Value & { readonly kind: Kind };

export const widthOf = ({ shape }: Value): number => shape.at(-1) ?? 1;
export const inputOf = ({ inputs, kind }: Value, index: number): Value => expectDefined(inputs[index], kind);

export function elementOf(value: Value): Element {
  if (value.kind === 'draws') return 'uint8';
  return value.kind === 'given' ? value.element : 'float32';
}

export function denseStrides(shape: Shape): readonly number[] {
  const strides = shape.map(() => 1);
  for (let axis = shape.length - 1; axis > 0; axis--) strides[axis - 1] = (strides[axis] ?? 1) * (shape[axis] ?? 1);
  return strides;
}

/** Returns a value's underlying storage, offset and strides when broadcast to `shape`. An axis of size 1 has stride 0. */
export function windowOf(value: Value, shape: Shape = value.shape): Window & { readonly whole: Value } {
  const isView = value.kind === 'view';
  const own = isView ? value.strides : denseStrides(value.shape);
  const more = shape.length - value.shape.length;
  return {
    whole: isView ? inputOf(value, 0) : value,
    offset: isView ? value.offset : 0,
    strides: shape.map((_, axis) => ((value.shape[axis - more] ?? 1) === 1 ? 0 : (own[axis - more] ?? 0))),
  };
}

export function isDense(value: Value): boolean {
  if (value.kind !== 'view') return true;
  return denseStrides(value.shape).every((stride, axis) => value.shape[axis] === 1 || stride === value.strides[axis]);
}

/** Creates values and records their order, which is the order in which they are computed. */
export class Values {
  readonly all: Value[] = [];

  add(value: Value): Value {
    this.all.push(value);
    return value;
  }

  given(source: Source, shape: Shape, element: Element = 'float32'): Value {
    return this.add({ kind: 'given', source, element, shape, inputs: [] });
  }

  number(number: number): Value {
    return this.add({ kind: 'number', number, shape: [], inputs: [] });
  }

  /** @param skipped The number of elements to skip from the start of `value`. */
  view(value: Value, shape: Shape, strides: readonly number[] = denseStrides(shape), skipped = 0): Value {
    const { whole, offset } = windowOf(value);
    return this.add({ kind: 'view', shape, strides, offset: offset + skipped, inputs: [whole] });
  }

  /** Returns the value in contiguous row-major form, copying it if necessary. */
  dense(value: Value): Value {
    if (isDense(value)) return value;
    const { strides } = windowOf(value);
    const rows = (strides.at(-1) ?? 0) > 1 ? this.view(value, [...value.shape, 1], [...strides, 0]) : value;
    return this.view(this.add({ kind: 'joined', axis: 0, shape: rows.shape, inputs: [rows] }), value.shape);
  }

  /** Returns the value in a form that row kernels can read: each row is either contiguous or one broadcast element. */
  inRows(value: Value): Value {
    return value.kind === 'view' && (windowOf(value).strides.at(-1) ?? 0) > 1 ? this.dense(value) : value;
  }

  reshape(value: Value, shape: Shape): Value {
    return value.shape.join() === shape.join() ? value : this.view(this.dense(value), shape);
  }

  expand(value: Value, shape: Shape): Value {
    return this.view(value, shape, windowOf(value, shape).strides);
  }

  transpose(value: Value, permutation: readonly number[]): Value {
    const permuted = (sizes: readonly number[]): readonly number[] => permutation.map((axis) => sizes[axis] ?? 0);
    return this.view(value, permuted(value.shape), permuted(windowOf(value).strides));
  }

  /** Swaps the last two axes. */
  turned(value: Value): Value {
    const axes = [...value.shape.keys()];
    return this.transpose(value, [...axes.slice(0, -2), ...axes.slice(-2).toReversed()]);
  }

  map(formula: Formula, ...inputs: readonly Value[]): Value {
    const shape = inputs.map((input) => input.shape).reduce((a, b) => broadcastShapes(a, b));
    return this.add({ kind: 'map', formula, shape, inputs: inputs.map((input) => this.inRows(input)) });
  }

  /** Reduces along `axis`, which is kept with size 1. */
  reduce(kind: 'sum' | 'max', value: Value, axis = value.shape.length - 1): Value {
    const [size = 1, shape] = [value.shape[axis], value.shape.with(axis, 1)];
    if (axis === shape.length - 1) return this.add({ kind, shape, inputs: [this.inRows(value)] });
    const rows = this.reshape(value, [elementCount(shape.slice(0, axis)), size, elementCount(shape.slice(axis))]);
    const reduced =
      kind === 'sum'
        ? this.product(this.expand(this.number(1), [1, size]), rows)
        : this.reduce(kind, this.turned(rows));
    return this.reshape(reduced, shape);
  }

  lookup(table: Value, ids: Value): Value {
    const [rows = 1, ...rest] = table.shape;
    const width = elementCount(rest);
    const inputs = [this.inRows(this.reshape(table, [rows, width])), this.reshape(ids, [...ids.shape, 1])];
    return this.reshape(this.add({ kind: 'lookup', shape: [...ids.shape, width], inputs }), [...ids.shape, ...rest]);
  }

  narrowed(rows: Value, narrowing: Narrowing): Value {
    return this.add({ kind: 'narrowed', narrowing, shape: rows.shape, inputs: [this.inRows(rows)] });
  }

  product(left: Value, right: Value, factor = 1, scales?: Value): Value {
    const shape = [
      ...broadcastShapes(left.shape.slice(0, -2), right.shape.slice(0, -2)),
      left.shape.at(-2) ?? 1,
      widthOf(right),
    ];
    const canBeCopied = windowOf(right).strides.slice(-2).includes(1);
    const inputs = [left, canBeCopied ? right : this.dense(right), ...(scales ? [scales] : [])];
    return this.add({ kind: 'product', shape, factor, hasScales: scales !== undefined, inputs });
  }

  /** Returns `value` + `addend`. If `value` is a product, the addition is fused into it where possible, so it must have no other use. */
  sum(value: Value, addend: Value): Value {
    const isOpen = value.kind === 'product' && value.inputs.length === (value.hasScales ? 3 : 2);
    const fits = broadcastShapes(value.shape, addend.shape).join() === value.shape.join();
    return isOpen && fits && windowOf(addend, value.shape).strides.at(-1) === 1
      ? this.add({ ...value, inputs: [...value.inputs, addend] })
      : this.map('add', value, addend);
  }
}
