// Multipliers for tests of shielding: one in plain arithmetic, one that remembers what it saw, and ones that misbehave.

import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import type { Multiplier, RingMatrix } from '../../src-enclave/ml/engine/shielded/multiplier.ts';

export function wordsOf(bytes: Uint8Array): Int32Array {
  return new Int32Array(Uint8Array.from(bytes).buffer);
}

/** x [rows, inner] · W mod 2³². */
export function ringProduct(x: Int32Array, { values, inner, outer }: RingMatrix): Int32Array {
  const y = new Int32Array((x.length / inner) * outer);
  for (let row = 0; row < x.length / inner; row++)
    for (let k = 0; k < inner; k++) {
      const factor = x[row * inner + k] ?? 0;
      for (let column = 0; column < outer; column++)
        y[row * outer + column] =
          ((y[row * outer + column] ?? 0) + Math.imul(factor, values[k * outer + column] ?? 0)) | 0;
    }
  return y;
}

/** Exact and slow. */
export class PlainMultiplier implements Multiplier {
  readonly name = 'plain';
  readonly matrices = new Map<number, RingMatrix>();

  async load(id: number, matrix: RingMatrix): Promise<void> {
    this.matrices.set(id, structuredClone(matrix));
  }

  async multiply(id: number, rows: Uint8Array, answer: Uint8Array): Promise<void> {
    const matrix = expectDefined(this.matrices.get(id), 'matrix');
    answer.set(new Uint8Array(ringProduct(wordsOf(rows), matrix).buffer));
  }

  async dispose(): Promise<void> {}
}

export type Seen = { readonly id: number; readonly question: Uint8Array; readonly answer: Uint8Array };

/** Remembers everything; `tamper` may change an answer before it is given. */
export class Recorder implements Multiplier {
  readonly name = 'recorder';
  readonly seen: Seen[] = [];
  readonly matrices = new Map<number, RingMatrix>();
  readonly #multiplier: Multiplier;
  readonly #tamper: (answer: Uint8Array, id: number) => void;

  constructor(multiplier: Multiplier, tamper: (answer: Uint8Array, id: number) => void = () => {}) {
    this.#multiplier = multiplier;
    this.#tamper = tamper;
  }

  async load(id: number, matrix: RingMatrix): Promise<void> {
    this.matrices.set(id, structuredClone(matrix));
    await this.#multiplier.load(id, matrix);
  }

  async multiply(id: number, rows: Uint8Array, answer: Uint8Array): Promise<void> {
    const question = Uint8Array.from(rows);
    await this.#multiplier.multiply(id, rows, answer);
    this.seen.push({ id, question, answer: Uint8Array.from(answer) });
    this.#tamper(answer, id);
  }

  async dispose(): Promise<void> {
    await this.#multiplier.dispose();
  }
}

/**
 * Two that know of each other: what one sees is taken off what the other sees, so that X·W is multiplied and nothing else. What comes
 * out of a run is the same to the bit, for half of the arithmetic.
 */
export function withoutMasks(ring: Multiplier): { readonly accelerator: Multiplier; readonly masks: Multiplier } {
  /** Pages are begun in the order in which they are used. */
  const begun: Uint8Array[] = [];
  const words = ({ buffer, byteOffset, length }: Uint8Array): Int32Array =>
    new Int32Array(buffer, byteOffset, length / 4);
  const parts = { name: 'without masks', dispose: async () => undefined };
  return {
    accelerator: {
      ...parts,
      load: async (id, matrix) => await ring.load(id, matrix),
      multiply: async (id, masked, answer) => {
        const [sums, taken] = [words(masked), words(expectDefined(begun.shift(), 'masks'))];
        for (let i = 0; i < sums.length; i++) sums[i] = (sums[i] ?? 0) - (taken[i] ?? 0);
        await ring.multiply(id, masked, answer);
      },
    },
    masks: {
      ...parts,
      load: async () => undefined,
      multiply: async (_id, masks, answer) => {
        answer.fill(0);
        begun.push(masks);
      },
    },
  };
}
