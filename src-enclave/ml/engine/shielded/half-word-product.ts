// Computes X·W mod 2³² with the int16 kernels. The low and high 16 bits of X are multiplied separately, and the sums wrap modulo 2³².

import { expectDefined } from '../../../common/base/expect.ts';
import { copyBytes } from '../bulk-memory.ts';
import { makePlan } from '../wasm/plan/make-plan.ts';
import { Values, type Value } from '../wasm/plan/values.ts';
import { Machine } from '../wasm/run/machine.ts';
import { encodeSteps } from '../wasm/run/stored-plans.ts';
import type { Multiplier, RingMatrix } from './multiplier.ts';

const rowsTogether = 512;

/** Reinterprets bytes as the Float32Array that the WebAssembly engine takes as input, without changing any bits. */
function wordsOf(bytes: Uint8Array | Int8Array): Float32Array {
  const aligned = bytes.byteOffset % 4 === 0 ? bytes : new Uint8Array(bytes);
  return new Float32Array(aligned.buffer, aligned.byteOffset, aligned.length / 4);
}

export class HalfWordProduct implements Multiplier {
  readonly name = 'WebAssembly cpu, int16 products';
  readonly #machine: Machine;
  readonly #threads: number;
  /** The matrices are kept outside the WebAssembly machine, whose 4 GB of memory would limit the model size. */
  readonly #matrices = new Map<number, RingMatrix>();
  readonly #plans = new Map<string, number>();

  private constructor(machine: Machine, threads: number) {
    this.#machine = machine;
    this.#threads = threads;
  }

  static async create(threads: number): Promise<HalfWordProduct> {
    return new HalfWordProduct(await Machine.open(threads), threads);
  }

  async load(id: number, matrix: RingMatrix): Promise<void> {
    this.#matrices.set(id, { ...matrix, values: matrix.values.slice() });
  }

  #plan(rows: number, inner: number, outer: number): number {
    const key = [rows, inner, outer].join();
    const known = this.#plans.get(key);
    if (known !== undefined) return known;
    const values = new Values();
    const x = values.given({ kind: 'input', name: 'x' }, [rows, inner]);
    const matrix = values.given({ kind: 'input', name: 'matrix' }, [inner, outer], 'int8');
    const product = (half: 'lower halves' | 'upper halves', factor: number): Value =>
      values.product(values.narrowed(x, half), matrix, factor);
    const sum = values.sum(product('upper halves', 2 ** 16), product('lower halves', 1));
    const id = this.#plans.size;
    const plan = makePlan(values, [sum], this.#threads);
    this.#machine.load(id, { ...plan, steps: encodeSteps(plan.steps) });
    this.#plans.set(key, id);
    return id;
  }

  async multiply(id: number, rows: Uint8Array, answer: Uint8Array): Promise<void> {
    const { values, inner, outer } = expectDefined(this.#matrices.get(id), 'matrix');
    const all = answer.length / (4 * outer);
    for (let from = 0; from < all; from += rowsTogether) {
      const count = Math.min(rowsTogether, all - from);
      const x = wordsOf(rows.subarray(4 * from * inner, 4 * (from + count) * inner));
      const [sums] = this.#machine.run(this.#plan(count, inner, outer), {
        inputs: new Map(Object.entries({ x, matrix: wordsOf(values) })),
        parameters: new Float32Array(),
        dropout: { seed: 0, step: 0 },
      });
      copyBytes(expectDefined(sums, 'sums'), answer.subarray(4 * from * outer));
    }
  }

  async dispose(): Promise<void> {
    await this.#machine.dispose();
  }
}
