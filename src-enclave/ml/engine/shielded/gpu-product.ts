// Computes X·W mod 2³² on a GPU. Each matrix stays on the device, so a product transfers only four bytes for each operand and each result.
// Each word of X arrives as four signed bytes. The device multiplies them separately by W, an int8 constant, and combines their products in
// wrapping int32 arithmetic.

import { InferenceSession, Tensor } from 'onnxruntime-node';
import { freeWhole } from '../../../common/base/collect-garbage.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { executionProvidersOf, type Provider } from '../onnx/messages.ts';
import {
  writeOnnxModel,
  type OnnxInitializer,
  type OnnxModel,
  type OnnxNode,
  type OnnxValue,
} from '../onnx/model-writer.ts';
import { onnxRuntimeVersion } from '../onnx/runtime-version.ts';
import type { Multiplier, RingMatrix } from './multiplier.ts';
import { sessionOptions } from './ring-product.ts';
import { pieces, tileOf, type Piece } from './tiles.ts';

/**
 * The type in which the bytes are multiplied. WebGPU has no MatMulInteger, and CUDA has it only for int8 by int8
 * (onnxruntime/core/providers/cuda/math/matmul_integer.cc).
 */
export type GpuForm = 'int8' | 'float32';

/** A product of two signed bytes is at most 2¹⁴. Sums are exact up to 2²⁴ in float32, and below 2³¹ in int32. */
const maxTerms: Readonly<Record<GpuForm, number>> = { float32: 2 ** 10, int8: 2 ** 16 };
const INT32 = 6;

/** Returns the graph's inputs. Each takes a range of the columns of X, as byte planes [4 · rows, length] with the lowest plane first. */
const gpuInputs = (form: GpuForm, inner: number): readonly (Piece & { readonly name: string })[] =>
  pieces(inner, maxTerms[form]).map((piece) => ({ ...piece, name: `x_${piece.from}` }));

/** Returns a graph whose only output is int32 [rows, outer]. */
function gpuModel(form: GpuForm, { values, inner, outer }: RingMatrix): OnnxModel {
  const nodes: OnnxNode[] = [];
  const initializers: OnnxInitializer[] = [];
  const apply = (type: string, inputs: readonly string[], attributes = {}): string => {
    const output = `value_${nodes.length}`;
    nodes.push({ type, domain: '', inputs, outputs: [output], attributes });
    return output;
  };
  const constant = (type: OnnxValue['type'], shape: readonly number[], data: ArrayBufferView): string => {
    const name = `constant_${initializers.length}`;
    const bytes = Buffer.from(data.buffer, data.byteOffset, data.byteLength);
    initializers.push({ name, type, shape, data: { bytes } });
    return name;
  };
  const multiply = (operands: readonly string[]): string => {
    if (form === 'int8') return apply('MatMulInteger', operands);
    const scale = constant('float32', [], Float32Array.of(1));
    const floats = operands.map((operand) => apply('DequantizeLinear', [operand, scale]));
    return apply('Cast', [apply('MatMul', floats)], { to: { int: INT32 } });
  };

  const inputs = gpuInputs(form, inner);
  const products = inputs.map(({ name, from, length }) => {
    const matrix = constant('int8', [length, outer], values.subarray(from * outer, (from + length) * outer));
    return multiply([name, matrix]);
  });
  const sums = products.reduce((sum, product) => apply('Add', [sum, product])); // [4 · rows, outer]
  const planes = ['plane_0', 'plane_1', 'plane_2', 'plane_3'];
  nodes.push({ type: 'Split', domain: '', inputs: [sums], outputs: planes, attributes: { num_outputs: { int: 4 } } });
  const base = constant('int32', [], Int32Array.of(256));
  const words = planes.reduceRight((higher, plane) => apply('Add', [apply('Mul', [higher, base]), plane]));
  return {
    nodes,
    initializers,
    inputs: inputs.map(({ name, length }) => ({ name, type: 'int8', shape: ['planes', length] })),
    outputs: [{ name: words, type: 'int32', shape: [null, outer] }],
  };
}

/** With this limit, no tensor exceeds 64 MiB. WebGPU guarantees 128 MiB (`maxStorageBufferBindingSize`). */
const MAX_TILE_SIDE = 2 ** 14;
/** The maximum number of operands or results in one call. It bounds the working memory that each session may keep on the device. */
const WORDS_TOGETHER = 2 ** 19;

/** A part of a matrix, whose rows are `terms`, and the session that holds it. */
type Tile = { readonly terms: Piece; readonly columns: Piece; readonly session: InferenceSession };
type TiledMatrix = Omit<RingMatrix, 'values'> & { readonly tiles: readonly Tile[] };
/** Rows of `width` little-endian int32 values. */
type Words = { readonly view: DataView; readonly width: number };

const asWords = ({ buffer, byteOffset, length }: Uint8Array, width: number): Words => ({
  view: new DataView(buffer, byteOffset, length),
  width,
});

/** Writes each word as b₀ + 2⁸·b₁ + 2¹⁶·b₂ + 2²⁴·b₃ mod 2³² with signed bytes, and returns the four planes [4 · rows, columns]. */
function signedPlanes({ view, width }: Words, rows: Piece, columns: Piece): Tensor {
  const size = rows.length * columns.length;
  const planes = new Int8Array(4 * size);
  let at = 0;
  for (let row = rows.from; row < rows.from + rows.length; row++)
    for (let column = columns.from; column < columns.from + columns.length; column++) {
      const word = view.getInt32(4 * (row * width + column), true);
      // A byte of 128 or more is read as negative, so it carries 1 into the next byte.
      planes[at] = word;
      planes[at + size] = (word + 0x80) >> 8;
      planes[at + 2 * size] = (word + 0x80_80) >> 16;
      planes[at + 3 * size] = (word + 0x80_80_80) >> 24;
      at++;
    }
  return new Tensor('int8', planes, [4 * rows.length, columns.length]);
}

function addProducts({ view, width }: Words, rows: Piece, columns: Piece, products: Int32Array): void {
  let at = 0;
  for (let row = rows.from; row < rows.from + rows.length; row++)
    for (let column = columns.from; column < columns.from + columns.length; column++) {
      const offset = 4 * (row * width + column);
      view.setInt32(offset, view.getInt32(offset, true) + (products[at++] ?? 0), true);
    }
}

export class GpuProduct implements Multiplier {
  readonly name: string;
  readonly #form: GpuForm;
  readonly #options: InferenceSession.SessionOptions;
  readonly #matrices = new Map<number, TiledMatrix>();

  constructor(provider: Provider, form: GpuForm) {
    this.name = `onnxruntime-node ${onnxRuntimeVersion()} ${provider}, ${form} products`;
    this.#form = form;
    this.#options = { ...sessionOptions(provider, 1), executionProviders: executionProvidersOf(provider).slice(0, 1) };
  }

  /** The runtime's error propagates if the device is missing or full, or lacks an operator. */
  async load(id: number, matrix: RingMatrix): Promise<void> {
    await this.#unload(id);
    const { inner, outer } = matrix;
    const tiles: Tile[] = [];
    // The matrix is registered first, so that `dispose` also releases the tiles of a failed upload.
    this.#matrices.set(id, { inner, outer, tiles });
    for (const terms of pieces(inner, MAX_TILE_SIDE))
      for (const columns of pieces(outer, MAX_TILE_SIDE)) {
        const model = writeOnnxModel(gpuModel(this.#form, tileOf(matrix, terms, columns)));
        tiles.push({ terms, columns, session: await InferenceSession.create(model, this.#options) });
      }
  }

  async multiply(id: number, rows: Uint8Array, answer: Uint8Array): Promise<void> {
    const { inner, outer, tiles } = expectDefined(this.#matrices.get(id), 'matrix');
    answer.fill(0);
    for (const tile of tiles) {
      const maxRows = Math.floor(WORDS_TOGETHER / Math.max(tile.terms.length, tile.columns.length));
      for (const part of pieces(answer.length / (4 * outer), maxRows)) {
        const products = await this.#multiplyTile(asWords(rows, inner), part, tile);
        addProducts(asWords(answer, outer), part, tile.columns, products);
        freeWhole(products);
      }
    }
  }

  async #multiplyTile(x: Words, rows: Piece, { terms, session }: Tile): Promise<Int32Array> {
    const inputs = gpuInputs(this.#form, terms.length).map(
      ({ name, from, length }) => [name, signedPlanes(x, rows, { from: terms.from + from, length })] as const,
    );
    const products = Object.values(await session.run(Object.fromEntries(inputs)))[0]?.data;
    if (!(products instanceof Int32Array)) throw new TypeError('expected int32 products from the device');
    return products;
  }

  async #unload(id: number): Promise<void> {
    const tiles = this.#matrices.get(id)?.tiles ?? [];
    this.#matrices.delete(id);
    for (const { session } of tiles) await session.release();
  }

  async dispose(): Promise<void> {
    for (const id of this.#matrices.keys()) await this.#unload(id);
  }
}
