// Memory that the engine's threads share with the inner loops of shielding, and those loops: quantise, mask, unmask, check.
// Each is one pass of SIMD code over its arguments (build/shielded-kernels.ts). Widths are multiples of 16.

import { Failure } from '../../base/failure.ts';
import { BlockHeap, type Block } from '../block-heap.ts';
import { ownKernelBytes, sharedKernelBytes } from './kernel-bytes.ts';

type Functions = {
  readonly mask: (...values: readonly number[]) => number;
  readonly split: (...values: readonly number[]) => void;
  readonly combine: (...values: readonly number[]) => void;
  readonly unmask: (...values: readonly number[]) => void;
  readonly wrap: (...values: readonly number[]) => void;
};

const PAGE_BYTES = 65_536;
/** One less than there could be: a thread that is sent a view of 2³² bytes takes them for none. */
const LARGEST_PAGES = 65_535;
const modules = new Map<string, WebAssembly.Module>();

function moduleOf(bytes: string): WebAssembly.Module {
  const known = modules.get(bytes) ?? new WebAssembly.Module(Buffer.from(bytes, 'base64'));
  modules.set(bytes, known);
  return known;
}

function functionsOf(exports: WebAssembly.Exports): Functions {
  const find =
    (name: string) =>
    (...values: readonly number[]): number => {
      const found = exports[name];
      if (typeof found !== 'function') throw new TypeError(`no kernel ${name}`);
      return Number(found(...values));
    };
  return {
    mask: find('mask'),
    split: find('split'),
    combine: find('combine'),
    unmask: find('unmask'),
    wrap: find('wrap'),
  };
}

export class Kernels {
  readonly #memory: WebAssembly.Memory;
  readonly #heap = new BlockHeap(64);
  readonly #functions: Functions;

  /** @param isShared Whether other threads use the memory too. Where they do not, views of it end with the next `take`. */
  constructor(isShared = true) {
    this.#memory = new WebAssembly.Memory({ initial: 1, maximum: LARGEST_PAGES, shared: isShared });
    const module = moduleOf(isShared ? sharedKernelBytes : ownKernelBytes);
    this.#functions = functionsOf(new WebAssembly.Instance(module, { given: { memory: this.#memory } }).exports);
  }

  /** At least this many bytes, not zeroed. @throws Failure engine-failed when 4 GB are taken. */
  take(byteLength: number): Block {
    const block = this.#heap.take(Math.max(64, Math.ceil(byteLength / 64) * 64));
    const missing = block.address + block.byteLength - this.#memory.buffer.byteLength;
    if (missing <= 0) return block;
    try {
      this.#grow(Math.ceil(missing / PAGE_BYTES));
      return block;
    } catch (error) {
      this.#heap.give(block);
      throw error;
    }
  }

  give(...blocks: readonly Block[]): void {
    for (const block of blocks) this.#heap.give(block);
  }

  #grow(pages: number): void {
    const held = this.#memory.buffer.byteLength / PAGE_BYTES;
    try {
      // Ahead of need, since every growth is a call to the system.
      this.#memory.grow(Math.min(Math.max(pages, Math.ceil(held / 4)), Math.max(pages, LARGEST_PAGES - held)));
    } catch (error) {
      throw new Failure(
        'engine-failed',
        'A shielded step of this size needs more than 4 GB. Choose a smaller --batch or fewer --max-tokens.',
        { cause: error },
      );
    }
  }

  floats({ address }: Block, length: number): Float32Array {
    return new Float32Array(this.#memory.buffer, address, length);
  }

  integers({ address }: Block, length: number): Int32Array {
    return new Int32Array(this.#memory.buffer, address, length);
  }

  doubles({ address }: Block, length: number): Float64Array {
    return new Float64Array(this.#memory.buffer, address, length);
  }

  bytes({ address }: Block, length: number): Uint8Array {
    return new Uint8Array(this.#memory.buffer, address, length);
  }

  keep(values: Float32Array | Float64Array | Int32Array): Block {
    const block = this.take(values.byteLength);
    this.bytes(block, values.byteLength).set(new Uint8Array(values.buffer, values.byteOffset, values.byteLength));
    return block;
  }

  /**
   * Rows x [rows, width] times `factors` [width], each row scaled by the largest power of two that keeps its Euclidean norm
   * below `bound`, rounded to integers, plus `masks` mod 2³², in `masked` (both int32 [rows, width]).
   * `scales` [rows] gets the inverse scales; `sums` (int64 [rows, 2]) minus the integers times the two check vectors that
   * `checks` holds by fours (low halves of both, then high halves).
   * @returns the first row with a value that is not finite, or null.
   */
  mask(shape: { readonly rows: number; readonly width: number }, bound: number, at: MaskBlocks): number | null {
    const { x, factors, masks, checks, masked, sums, scales } = at;
    const failed = this.#functions.mask(
      x.address,
      shape.rows,
      shape.width,
      factors.address,
      bound,
      masks.address,
      checks.address,
      masked.address,
      sums.address,
      scales.address,
    );
    return failed === 0 ? null : failed - 1;
  }

  /** Adds whole numbers below 2⁵¹ in magnitude, float64 [count], to int32 [count] mod 2³²; `count` is a multiple of 4. */
  wrap(values: Block, count: number, target: Block): void {
    this.#functions.wrap(values.address, count, target.address);
  }

  /** int32 [rows, width] as bytes [rows, 4, width]. */
  split(values: Block, rows: number, width: number, planes: Block): void {
    this.#functions.split(values.address, rows, width, planes.address);
  }

  /** Adds products of byte planes, int32 [rows, 4, width], put together mod 2³², to the target [rows, width]. */
  combine(products: Block, rows: number, width: number, target: { readonly address: number }): void {
    this.#functions.combine(products.address, rows, width, target.address);
  }

  /**
   * Columns `from` to `from + width` of answer − masks mod 2³² (both int32 [rows, stride]), as floats y [rows, width] times
   * `scales` [rows] and `factors` [stride]. Adds the integers times the check vectors to `sums`: 0 mod 2⁶⁴ at the end of
   * all columns when the answer is right.
   */
  unmask(
    shape: { readonly rows: number; readonly stride: number; readonly from: number; readonly width: number },
    at: UnmaskBlocks,
  ): void {
    const { rows, stride, from, width } = shape;
    this.#functions.unmask(
      at.answer.address + 4 * from,
      at.masks.address + 4 * from,
      stride,
      rows,
      width,
      at.checks.address + 8 * from,
      at.sums.address,
      at.scales.address,
      at.factors.address + 4 * from,
      at.y.address,
    );
  }
}

type MaskBlocks = {
  readonly x: Block;
  readonly factors: Block;
  readonly masks: Block;
  readonly checks: Block;
  readonly masked: Block;
  readonly sums: Block;
  readonly scales: Block;
};

type UnmaskBlocks = {
  readonly answer: Block;
  readonly masks: Block;
  readonly checks: Block;
  readonly sums: Block;
  readonly scales: Block;
  readonly factors: Block;
  readonly y: Block;
};
