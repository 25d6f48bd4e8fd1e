// Computes X·W mod 2³² for int32 rows and int8 matrices with ONNX Runtime, by multiplying the four byte planes of X separately. That is
// not exact on every CPU, so ring-choice.ts tests it. The work is done in cache-sized tiles, in reused memory.

import { expectDefined } from '../../../common/base/expect.ts';
import { onnxRuntimeVersion } from '../onnx/runtime-version.ts';
import { InferenceSession, Tensor } from 'onnxruntime-node';
import { writeOnnxModel, type OnnxModel } from '../onnx/model-writer.ts';
import type { Block } from '../block-heap.ts';
import { copyBytes } from '../bulk-memory.ts';
import { Kernels } from './kernels.ts';
import type { Multiplier, RingMatrix } from './multiplier.ts';
import { pieces, tileOf } from './tiles.ts';
import { freeWhole } from '../../../common/base/collect-garbage.ts';

/**
 * Builds x (uint8 [rows, inner]) · matrix (int8 [inner, outer]), with results in int32.
 * @param constant The matrix to build into the graph. Without it, the matrix is an input, and one session serves every matrix.
 */
function productModel(constant?: RingMatrix): OnnxModel {
  const shape = [null, null];
  const matrix = { name: 'matrix', type: 'int8', shape } as const;
  return {
    nodes: [{ type: 'MatMulInteger', domain: '', inputs: ['x', 'matrix'], outputs: ['products'], attributes: {} }],
    inputs: [{ name: 'x', type: 'uint8', shape }, ...(constant ? [] : [matrix])],
    outputs: [{ name: 'products', type: 'int32', shape }],
    initializers: constant
      ? [{ ...matrix, shape: [constant.inner, constant.outer], data: { bytes: Buffer.from(constant.values) } }]
      : [],
  };
}

/** The rows per call if the runtime packs the matrix again in every call. */
const ROWS_TOGETHER = 512;
/** The results per call if the matrix stays packed. They are few enough to stay in the cache until they are combined. */
const RESULTS_TOGETHER = 72 * 1024;
/** The maximum number of terms in a sum. 255 · 127 · 2048 fits into int32, so the runtime never has to wrap around. */
const MAX_SUM_TERMS = 2048;
const TILE_VALUES = 2 ** 20;
/**
 * The total size of the matrices that stay packed. Each takes twice its size, because the runtime frees its unpacked copy in a way that
 * glibc 2.36 does not reuse. Without a limit, a large model would need twice the memory that memory-need.ts expects.
 */
const MAX_PACKED_BYTES = 2 ** 28;

/** A part of a matrix and the session that multiplies by it. `inputs` holds the values unless the session does. */
type Tile = {
  readonly inner: number;
  readonly session: InferenceSession;
  readonly inputs: { readonly matrix?: Tensor };
};
type Strip = { readonly width: number; readonly tiles: readonly Tile[] };
type TiledMatrix = Omit<RingMatrix, 'values'> & { readonly isPacked: boolean; readonly strips: readonly Strip[] };

/** Cuts a matrix into strips of columns, and each strip into tiles. */
function tiled(matrix: RingMatrix): readonly (readonly RingMatrix[])[] {
  const { inner, outer } = matrix;
  const width = 16 * Math.floor(TILE_VALUES / Math.min(inner, MAX_SUM_TERMS) / 16);
  return pieces(outer, width).map((columns) =>
    pieces(inner, MAX_SUM_TERMS).map((rows) => tileOf(matrix, rows, columns)),
  );
}

export function sessionOptions(provider: string, threads: number): InferenceSession.SessionOptions {
  const isProcessor = provider === 'cpu';
  return {
    executionProviders: [provider],
    intraOpNumThreads: threads,
    interOpNumThreads: 1,
    graphOptimizationLevel: 'disabled',
    logSeverityLevel: isProcessor ? 3 : 4,
    extra: {
      session: {
        // Spinning threads would take CPU time from the code that is waiting for the result.
        intra_op: { allow_spinning: '0' },
        // Fail if the GPU lacks an operator, rather than run it on the CPU under the GPU's name.
        ...(isProcessor ? {} : { disable_cpu_ep_fallback: '1' }),
      },
    },
  };
}

export class RingProduct implements Multiplier {
  readonly name = `onnxruntime-node ${onnxRuntimeVersion()} cpu, int8 products`;
  /** The session for all tiles that do not stay packed. */
  readonly #shared: InferenceSession;
  readonly #packableBytes: number;
  readonly #kernels = new Kernels(false);
  readonly #matrices = new Map<number, TiledMatrix>();

  private constructor(shared: InferenceSession, packableBytes: number) {
    this.#shared = shared;
    this.#packableBytes = packableBytes;
  }

  /**
   * @param packableBytes The runtime packs a constant matrix only once. That takes a session for each tile, and every session starts its
   * own threads, so by default only a multiplier with one thread keeps matrices packed.
   */
  static async create(threads: number, packableBytes = threads === 1 ? MAX_PACKED_BYTES : 0): Promise<RingProduct> {
    const shared = await InferenceSession.create(writeOnnxModel(productModel()), sessionOptions('cpu', threads));
    return new RingProduct(shared, packableBytes);
  }

  /** The total size of the loaded matrices that stay packed. */
  get packedBytes(): number {
    return [...this.#matrices.values()].reduce(
      (sum, { isPacked, inner, outer }) => sum + (isPacked ? inner * outer : 0),
      0,
    );
  }

  async #openTile(tile: RingMatrix, isPacked: boolean): Promise<Tile> {
    const { values, inner, outer } = tile;
    if (!isPacked)
      return { inner, session: this.#shared, inputs: { matrix: new Tensor('int8', values, [inner, outer]) } };
    const options = { ...sessionOptions('cpu', 1), enableCpuMemArena: false };
    const session = await InferenceSession.create(writeOnnxModel(productModel(tile)), options);
    return { inner, session, inputs: {} };
  }

  async #unload(id: number): Promise<void> {
    const tiles = this.#matrices.get(id)?.strips.flatMap((strip) => strip.tiles) ?? [];
    this.#matrices.delete(id);
    for (const { session } of tiles) if (session !== this.#shared) await session.release();
  }

  async load(id: number, matrix: RingMatrix): Promise<void> {
    await this.#unload(id);
    const isPacked = this.packedBytes + matrix.values.length <= this.#packableBytes;
    const strips: Strip[] = [];
    for (const parts of tiled(matrix)) {
      const tiles: Tile[] = [];
      for (const part of parts) tiles.push(await this.#openTile(part, isPacked));
      strips.push({ width: expectDefined(parts[0], 'tile').outer, tiles });
    }
    this.#matrices.set(id, { inner: matrix.inner, outer: matrix.outer, isPacked, strips });
  }

  async multiply(id: number, rows: Uint8Array, answer: Uint8Array): Promise<void> {
    const { inner, outer, isPacked, strips } = expectDefined(this.#matrices.get(id), 'matrix');
    const all = answer.length / (4 * outer);
    const maxRows = isPacked
      ? Math.min(ROWS_TOGETHER, Math.ceil(RESULTS_TOGETHER / (strips[0]?.width ?? 1)))
      : ROWS_TOGETHER;
    for (const { from, length: count } of pieces(all, maxRows)) {
      const operands = this.#operands(rows.subarray(4 * from * inner, 4 * (from + count) * inner), count, inner);
      let column = 0;
      for (const { width, tiles } of strips) {
        const target = this.#kernels.take(4 * count * width);
        this.#kernels.integers(target, count * width).fill(0);
        for (const [index, tile] of tiles.entries())
          await this.#addProduct(expectDefined(operands[index], 'operand'), count, width, tile, target);
        copyRows(
          this.#kernels.bytes(target, 4 * count * width),
          4 * width,
          answer,
          4 * (from * outer + column),
          4 * outer,
        );
        this.#kernels.give(target);
        column += width;
      }
      this.#kernels.give(...operands);
    }
  }

  /** Splits the rows into ranges of at most `MAX_SUM_TERMS` columns, and each range into its four byte planes. */
  #operands(rows: Uint8Array, count: number, inner: number): readonly Block[] {
    return pieces(inner, MAX_SUM_TERMS).map(({ from, length }) => {
      const words = this.#kernels.take(4 * count * length);
      copyRows(rows.subarray(4 * from), 4 * inner, this.#kernels.bytes(words, 4 * count * length), 0, 4 * length);
      const planes = this.#kernels.take(4 * count * length);
      this.#kernels.split(words, count, length, planes);
      this.#kernels.give(words);
      return planes;
    });
  }

  async #addProduct(
    operand: Block,
    count: number,
    outer: number,
    { inner, session, inputs }: Tile,
    target: Block,
  ): Promise<void> {
    const kernels = this.#kernels;
    const size = 4 * count * outer;
    const products = kernels.take(4 * size);
    const x = new Tensor('uint8', kernels.bytes(operand, 4 * count * inner), [4 * count, inner]);
    const returned = await session.run(
      { x, ...inputs },
      { products: new Tensor('int32', kernels.integers(products, size), [4 * count, outer]) },
    );
    // The runtime also returns a copy of the products. Left to the garbage collector, the copies take as long as the multiplication.
    const copy = returned['products']?.data;
    if (ArrayBuffer.isView(copy) && copy.buffer !== x.data.buffer) freeWhole(copy);
    kernels.combine(products, count, outer, target);
    kernels.give(products);
  }

  async dispose(): Promise<void> {
    for (const id of this.#matrices.keys()) await this.#unload(id);
    await this.#shared.release();
  }
}

/** Copies rows between buffers with different strides (in bytes). The smaller stride is the number of bytes copied per row. */
function copyRows(source: Uint8Array, stride: number, target: Uint8Array, at: number, targetStride: number): void {
  if (stride === targetStride) return copyBytes(source, target.subarray(at));
  const width = Math.min(stride, targetStride);
  for (let row = 0; row * stride < source.length; row++)
    target.set(source.subarray(row * stride, row * stride + width), at + row * targetStride);
}
