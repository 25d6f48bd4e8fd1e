// What a product in integers gives: rows that each have a scale of their own, and perhaps a bias. They are written out only where
// something asks for the tensor itself. A curve takes the bias in, and the next product takes the scales on, which saves passes over the
// widest tensors of a model.

import { expectDefined } from '../../base/expect.ts';
import type { Tensor } from '../../tensor/graph.ts';
import type { OperationOf } from '../../tensor/operation.ts';
import type { NodeWriter } from './node-writer.ts';

/** `rows` [n, width], each to be multiplied by its `scale` [n, 1]; null: they are what they are. */
export type ScaledRows = {
  readonly rows: string;
  readonly scale: string | null;
  /** Each column was multiplied by the scale of the matrix that comes next. */
  readonly isWeighted?: boolean;
};
type Late = ScaledRows & { readonly bias: string | null; readonly name: string };

/**
 * The slope of a curve is taken between each number and a point beside it, so that the runtime's fused curve gives it in one pass more than
 * the forward pass took. From the true slope it is less than a thousandth away: rounding to integers moves it ten times as far.
 */
const aside = 1 / 512;

export class ScaledTensors {
  readonly #writer: NodeWriter;
  readonly #late = new Map<Tensor, Late>();
  /** What the curve gave at each tensor. */
  readonly #curves = new Map<Tensor, string>();
  readonly #written = new Set<string>();

  constructor(writer: NodeWriter) {
    this.#writer = writer;
  }

  /** @param name That of the tensor, once it is written out. */
  put(tensor: Tensor, name: string, rows: ScaledRows, bias: string | null): void {
    this.#late.set(tensor, { ...rows, bias, name });
  }

  /** The tensor as it stands; null where it has a bias, or is no such one. */
  rowsOf(tensor: Tensor): ScaledRows | null {
    const late = this.#late.get(tensor);
    return late && late.bias === null ? late : null;
  }

  /** With their scales, without the bias. */
  #scaled({ rows, scale, name, bias }: Late): string {
    if (scale === null) return rows;
    const scaled = bias === null ? name : `${name}_rows`;
    if (!this.#written.has(scaled)) this.#writer.add('Mul', [rows, scale], [scaled]);
    this.#written.add(scaled);
    return scaled;
  }

  /** Before the tensor itself is asked for. */
  write(tensor: Tensor): void {
    const late = this.#late.get(tensor);
    if (!late || this.#written.has(late.name)) return;
    const scaled = this.#scaled(late);
    if (late.bias !== null) this.#writer.add('Add', [scaled, late.bias], [late.name]);
    this.#written.add(late.name);
  }

  /** The curve at x + bias. */
  #gelu(x: string, bias: string, approximation: 'none' | 'tanh', output: string): void {
    this.#writer.add(approximation === 'none' ? 'BiasGelu' : 'FastGelu', [x, bias], [output], {}, 'com.microsoft');
  }

  gelu(x: Tensor, { approximation }: OperationOf<'gelu'>, output: string): void {
    this.#curves.set(x, output);
    const late = this.#late.get(x);
    if (late && late.bias !== null) this.#gelu(this.#scaled(late), late.bias, approximation, output);
    else this.#writer.add('Gelu', [this.#writer.name(x)], [output], { approximate: approximation });
  }

  /** dy times the slope at x, as rows. */
  geluGradient(x: Tensor, dy: Tensor, { approximation }: OperationOf<'geluGradient'>, output: string): ScaledRows {
    const { add, name, float, integers } = this.#writer;
    const late = this.#late.get(x);
    const hasBias = late !== undefined && late.bias !== null;
    const rows = hasBias ? this.#scaled(late) : name(x);
    if (!this.#curves.has(x)) this.gelu(x, { kind: 'gelu', approximation }, `${output}_here`);
    const here = expectDefined(this.#curves.get(x), 'curve');
    const bias = `${output}_bias`;
    if (hasBias) add('Add', [expectDefined(late.bias ?? undefined, 'bias'), float(aside)], [bias]);
    else add('Expand', [float(aside), integers([expectDefined(x.shape[1], 'width')])], [bias]);
    this.#gelu(rows, bias, approximation, `${output}_beside`);
    add('Sub', [`${output}_beside`, here], [`${output}_slope`]);
    const given = this.rowsOf(dy);
    const steep = float(1 / aside);
    add('Mul', [given?.rows ?? name(dy), `${output}_slope`], [`${output}_steep`]);
    if (!given?.scale) return { rows: `${output}_steep`, scale: steep };
    add('Mul', [given.scale, steep], [`${output}_scale`]);
    return { ...given, rows: `${output}_steep`, scale: `${output}_scale` };
  }
}
