// Computes X·W mod 2³² on a GPU. Each matrix stays on the device, so a product transfers only four bytes for each operand and each result.

import { InferenceSession, Tensor } from 'onnxruntime-node';
import { freeWhole } from '../../../common/base/collect-garbage.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { executionProvidersOf, type Provider } from '../onnx/messages.ts';
import { writeOnnxModel } from '../onnx/model-writer.ts';
import { onnxRuntimeVersion } from '../onnx/runtime-version.ts';
import { gpuInputs, gpuModel, type GpuForm } from './gpu-model.ts';
import type { Multiplier, RingMatrix } from './multiplier.ts';
import { sessionOptions } from './ring-product.ts';
import { pieces, tileOf, type Piece } from './tiles.ts';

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
