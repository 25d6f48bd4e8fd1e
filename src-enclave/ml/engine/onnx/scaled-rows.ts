// Defers the per-row scales and the bias of an integer product until a node needs the full tensor. GELU can absorb the bias and the next
// product can absorb the scales, which saves passes over the widest tensors of a model.

import { expectDefined } from '../../../common/base/expect.ts';
import type { Tensor } from '../../tensor/graph.ts';
import type { OperationOf } from '../../tensor/operation.ts';
import type { NodeWriter } from './node-writer.ts';

/** `rows` [n, width], each still to be multiplied by its `scale` [n, 1]. If `scale` is null, no scaling is needed. */
export type ScaledRows = {
  readonly rows: string;
  readonly scale: string | null;
  /** True if each column has already been multiplied by the scale of the next matrix. */
  readonly isWeighted?: boolean;
};
type DeferredTensor = ScaledRows & { readonly bias: string | null; readonly name: string };

/**
 * The step for the finite difference that approximates GELU's derivative. This lets the runtime's fused GELU compute it in one extra pass.
 * The error is below 0.001, a tenth of the error from quantisation.
 */
const differenceStep = 1 / 512;

export class ScaledTensors {
  readonly #writer: NodeWriter;
  readonly #deferred = new Map<Tensor, DeferredTensor>();
  /** The ONNX name of the GELU output for each input tensor. */
  readonly #geluOutputs = new Map<Tensor, string>();
  readonly #written = new Set<string>();

  constructor(writer: NodeWriter) {
    this.#writer = writer;
  }

  /** Records a tensor with deferred scaling. @param name The ONNX name that it will have once it is materialised. */
  put(tensor: Tensor, name: string, rows: ScaledRows, bias: string | null): void {
    this.#deferred.set(tensor, { ...rows, bias, name });
  }

  /** Returns a tensor's unscaled rows and their scales, or null if it has a bias or is not deferred. */
  rowsOf(tensor: Tensor): ScaledRows | null {
    const late = this.#deferred.get(tensor);
    return late && late.bias === null ? late : null;
  }

  /** Applies the scales but not the bias, and returns the name of the result. */
  #scaled({ rows, scale, name, bias }: DeferredTensor): string {
    if (scale === null) return rows;
    const scaled = bias === null ? name : `${name}_rows`;
    if (!this.#written.has(scaled)) this.#writer.add('Mul', [rows, scale], [scaled]);
    this.#written.add(scaled);
    return scaled;
  }

  /** Materialises a deferred tensor. Call this before the tensor itself is read. */
  write(tensor: Tensor): void {
    const late = this.#deferred.get(tensor);
    if (!late || this.#written.has(late.name)) return;
    const scaled = this.#scaled(late);
    if (late.bias !== null) this.#writer.add('Add', [scaled, late.bias], [late.name]);
    this.#written.add(late.name);
  }

  /** Emits GELU(x + bias). */
  #gelu(x: string, bias: string, approximation: 'none' | 'tanh', output: string): void {
    this.#writer.add(approximation === 'none' ? 'BiasGelu' : 'FastGelu', [x, bias], [output], {}, 'com.microsoft');
  }

  gelu(x: Tensor, { approximation }: OperationOf<'gelu'>, output: string): void {
    this.#geluOutputs.set(x, output);
    const late = this.#deferred.get(x);
    if (late && late.bias !== null) this.#gelu(this.#scaled(late), late.bias, approximation, output);
    else this.#writer.add('Gelu', [this.#writer.name(x)], [output], { approximate: approximation });
  }

  /** Emits dy · GELU′(x), with deferred scaling. */
  geluGradient(x: Tensor, dy: Tensor, { approximation }: OperationOf<'geluGradient'>, output: string): ScaledRows {
    const { add, name, float, integers } = this.#writer;
    const late = this.#deferred.get(x);
    const hasBias = late !== undefined && late.bias !== null;
    const rows = hasBias ? this.#scaled(late) : name(x);
    if (!this.#geluOutputs.has(x)) this.gelu(x, { kind: 'gelu', approximation }, `${output}_here`);
    const here = expectDefined(this.#geluOutputs.get(x), 'curve');
    const bias = `${output}_bias`;
    if (hasBias) add('Add', [expectDefined(late.bias ?? undefined, 'bias'), float(differenceStep)], [bias]);
    else add('Expand', [float(differenceStep), integers([expectDefined(x.shape[1], 'width')])], [bias]);
    this.#gelu(rows, bias, approximation, `${output}_beside`);
    add('Sub', [`${output}_beside`, here], [`${output}_slope`]);
    const given = this.rowsOf(dy);
    const steep = float(1 / differenceStep);
    add('Mul', [given?.rows ?? name(dy), `${output}_slope`], [`${output}_steep`]);
    if (!given?.scale) return { rows: `${output}_steep`, scale: steep };
    add('Mul', [given.scale, steep], [`${output}_scale`]);
    return { ...given, rows: `${output}_steep`, scale: `${output}_scale` };
  }
}
