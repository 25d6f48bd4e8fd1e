// The inner loops of shielding (quantise, add and remove one-time pads, verify) and the memory that they share with the engine's threads.
// Each loop is one SIMD pass over its arguments (build/shielded-kernels.ts). Widths must be multiples of 16.

import { Failure, translatable } from '../../../common/base/failure.ts';
import { BlockHeap, type Block } from '../block-heap.ts';
import { ownKernelBytes, sharedKernelBytes } from './kernel-bytes.ts';

type KernelName = 'mask' | 'unmask' | 'summarise' | 'erase' | 'split' | 'combine';
type Functions = Readonly<Record<KernelName, (...values: readonly number[]) => number>>;

const PAGE_BYTES = 65_536;
/** One page less than the maximum, because a view of 2³² bytes arrives as empty when it is sent to another thread. */
const MAX_PAGES = 65_535;
const modules = new Map<string, WebAssembly.Module>();

function moduleOf(bytes: string): WebAssembly.Module {
  const known = modules.get(bytes) ?? new WebAssembly.Module(Buffer.from(bytes, 'base64'));
  modules.set(bytes, known);
  return known;
}

function functionsOf(exports: WebAssembly.Exports): Functions {
  const find =
    (name: KernelName) =>
    (...values: readonly number[]): number => {
      const found = exports[name];
      if (typeof found !== 'function') throw new TypeError(`no kernel ${name}`);
      return Number(found(...values));
    };
  return {
    mask: find('mask'),
    summarise: find('summarise'),
    erase: find('erase'),
    split: find('split'),
    combine: find('combine'),
    unmask: find('unmask'),
  };
}

export class Kernels {
  readonly #memory: WebAssembly.Memory;
  readonly #heap = new BlockHeap(64);
  readonly #functions: Functions;

  /** @param isShared Whether other threads use the memory too. If not, the next `take` may invalidate existing views. */
  constructor(isShared = true) {
    this.#memory = new WebAssembly.Memory({ initial: 1, maximum: MAX_PAGES, shared: isShared });
    const module = moduleOf(isShared ? sharedKernelBytes : ownKernelBytes);
    this.#functions = functionsOf(new WebAssembly.Instance(module, { given: { memory: this.#memory } }).exports);
  }

  /** Allocates at least `byteLength` bytes, which are not zeroed. @throws Failure engine-failed if the 4 GB are used up. */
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
      // Grow by more than is needed, since every growth is a system call.
      this.#memory.grow(Math.min(Math.max(pages, Math.ceil(held / 4)), Math.max(pages, MAX_PAGES - held)));
    } catch (error) {
      throw new Failure(
        'engine-failed',
        translatable(
          'A shielded training step of this size needs more than 4 GB of memory. Reduce --batch or --max-tokens.',
          'shieldedStepTooLarge',
        ),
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

  bytes({ address }: Block, length: number): Uint8Array {
    return new Uint8Array(this.#memory.buffer, address, length);
  }

  keep(values: Float32Array | Int32Array): Block {
    const block = this.take(values.byteLength);
    this.bytes(block, values.byteLength).set(new Uint8Array(values.buffer, values.byteOffset, values.byteLength));
    return block;
  }

  /**
   * Quantises x [rows, width] and adds one-time pads. Each row is multiplied by `factors` [width], scaled by the largest power of two that
   * keeps its Euclidean norm below `bound`, and rounded to integers. The integers plus `masks`, mod 2³², go to `masked` (both int32 [rows,
   * width]).
   * `scales` [rows] receives the inverse scales. `sums` (int64 [rows, 2]) receives the negated dot products of the integers with the two
   * check vectors, which `checks` interleaves in groups of four (low halves of both, then high halves).
   * @returns The index of the first row with a value that is not finite, or null.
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

  /** Overwrites blocks with zeros. From JavaScript, that takes several times as long in shared memory. */
  erase(...blocks: readonly Block[]): void {
    for (const { address, byteLength } of blocks) this.#functions.erase(address, byteLength);
  }

  /**
   * Writes the dot products of int8 `values` [rows, width] with the two check vectors to `sums` (int64 [rows, 2]), and adds the squares of
   * each column to `squares` (int32 [width]). `checks` is as in `unmask`.
   */
  summarise(rows: number, width: number, at: Readonly<Record<'values' | 'checks' | 'sums' | 'squares', Block>>): void {
    this.#functions.summarise(at.values.address, rows, width, at.checks.address, at.sums.address, at.squares.address);
  }

  /** Splits int32 [rows, width] into byte planes [rows, 4, width]. */
  split(values: Block, rows: number, width: number, planes: Block): void {
    this.#functions.split(values.address, rows, width, planes.address);
  }

  /** Recombines the products of byte planes, int32 [rows, 4, width], and adds them to the target [rows, width], mod 2³². */
  combine(products: Block, rows: number, width: number, target: { readonly address: number }): void {
    this.#functions.combine(products.address, rows, width, target.address);
  }

  /**
   * Removes the one-time pads and dequantises. It takes columns `from` to `from + width` of answer − masks mod 2³² (both int32 [rows,
   * stride]), multiplies them by `scales` [rows] and `factors` [stride], and writes the floats to y [rows, width]. It also adds the
   * integers' dot products with the check vectors to `sums`, which are 0 mod 2⁶⁴ after all columns if the result is correct.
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
