// One-time masks around products that others compute: X + R goes out, R·W is computed elsewhere, and the difference of the two
// answers is X·W, exactly, because no product leaves the range of 32 bits. Every answer is checked before it is used.

import { Failure } from '../../base/failure.ts';
import type { Block } from '../block-heap.ts';
import type { Kernels } from './kernels.ts';
import { drawMasks } from './mask-stream.ts';
import type { Multiplier, RingMatrix } from './multiplier.ts';
import type { ShieldedMatrix } from './shielded-matrix.ts';

/** Masks R [rows, inner] of one exchange, and R·W [rows, outer], which may still be on its way. Used once. */
export type MaskPage = { readonly masks: Block; readonly products: Promise<Block>; readonly byteLength: number };

/** What shielding took since the counts were last set to 0. */
export type ShieldingCosts = {
  exchanges: number;
  bytesOut: number;
  bytesIn: number;
  multiplyAdds: number;
  /** Milliseconds in which the enclave quantised, masked, unmasked and checked. */
  maskingMs: number;
  /** Milliseconds in which it prepared pages ahead of their use. */
  preparingMs: number;
  /** Milliseconds from the first question of a stage to its last answer, without what the enclave did meanwhile. */
  waitingMs: number;
};

export const noCosts = (): ShieldingCosts => ({
  exchanges: 0,
  bytesOut: 0,
  bytesIn: 0,
  multiplyAdds: 0,
  maskingMs: 0,
  preparingMs: 0,
  waitingMs: 0,
});

/** Told of an accelerator that was caught, with the layers it was asked for, before the run hears of it. */
export type OnMisbehaviour = (layers: readonly string[]) => Promise<void>;

export class Exchanger {
  readonly costs = noCosts();
  readonly #kernels: Kernels;
  readonly #accelerator: Multiplier;
  readonly #masks: Multiplier;
  readonly #onMisbehaviour: OnMisbehaviour;
  #refusal: Promise<Failure> | null = null;

  /** @param masks Whoever multiplies the masks: the enclave itself, or a second accelerator that does not meet the first. */
  constructor(
    kernels: Kernels,
    accelerator: Multiplier,
    masks: Multiplier,
    onMisbehaviour: OnMisbehaviour = async () => undefined,
  ) {
    this.#kernels = kernels;
    this.#accelerator = accelerator;
    this.#masks = masks;
    this.#onMisbehaviour = onMisbehaviour;
  }

  /** What a run ends with when an accelerator is caught. Products that are asked for together are refused as one. */
  #refuse({ names }: ShieldedMatrix, cause?: unknown): Promise<Failure> {
    const failure = new Failure(
      'accelerator-wrong',
      `The accelerator gave a wrong answer for ${names.join(', ')}. Nothing was computed with it. Use another accelerator.`,
      { cause },
    );
    this.#refusal ??= this.#onMisbehaviour(names).then(
      () => failure,
      // That it could not be written down is told too, but it is not the reason.
      (error: unknown) =>
        new Failure(failure.code, `${failure.message} The audit log could not be written.`, { cause: error }),
    );
    return this.#refusal;
  }

  /** Waits for both multipliers; an answer that is none of this protocol is as bad as a wrong product. */
  async #both<First>(matrix: ShieldedMatrix, masks: Promise<First>, accelerator: Promise<void>): Promise<First> {
    try {
      const [first] = await Promise.all([masks, accelerator]);
      return first;
    } catch (error) {
      throw error instanceof Failure && error.code === 'accelerator-wrong' ? await this.#refuse(matrix, error) : error;
    }
  }

  async load(matrix: ShieldedMatrix, ring: RingMatrix): Promise<void> {
    await this.#both(matrix, this.#masks.load(matrix.id, ring), this.#accelerator.load(matrix.id, ring));
  }

  #draw(rows: number, inner: number): Block {
    const masks = this.#kernels.take(4 * rows * inner);
    drawMasks(this.#kernels.bytes(masks, 4 * rows * inner));
    return masks;
  }

  async #multiplyMasks({ id, inner, outer }: ShieldedMatrix, rows: number, masks: Block): Promise<Block> {
    const products = this.#kernels.take(4 * rows * outer);
    const question = this.#kernels.bytes(masks, 4 * rows * inner);
    await this.#masks.multiply(id, question, this.#kernels.bytes(products, 4 * rows * outer));
    return products;
  }

  beginPage(matrix: ShieldedMatrix, rows: number): MaskPage {
    const masks = this.#draw(rows, matrix.inner);
    const products = this.#multiplyMasks(matrix, rows, masks);
    // Whoever uses the page hears of a failure; where the run ended before, nobody needs to.
    products.catch(() => undefined);
    return { masks, products, byteLength: 4 * rows * (matrix.inner + matrix.outer) };
  }

  /** Overwrites a page, once nobody writes to it any more. */
  burn({ masks, products }: MaskPage): void {
    const burn = (...blocks: readonly Block[]): void => {
      // As wide words: bytes of shared memory are written one by one.
      for (const block of blocks) this.#kernels.doubles(block, block.byteLength / 8).fill(0);
      this.#kernels.give(...blocks);
    };
    products.then(
      (found) => burn(masks, found),
      () => undefined,
    );
  }

  /**
   * x [rows, inner] times the matrix; each of `results` [rows, its width] takes the next columns.
   * @throws Failure accelerator-wrong when the answer is not the product; engine-failed when x has a value that is not finite.
   */
  async multiply(
    matrix: ShieldedMatrix,
    rows: number,
    x: Block,
    results: readonly { readonly y: Block; readonly width: number }[],
    page: MaskPage,
  ): Promise<void> {
    const kernels = this.#kernels;
    const { inner, outer } = matrix;
    const startedMs = performance.now();
    const [masked, answer] = [kernels.take(4 * rows * inner), kernels.take(4 * rows * outer)];
    const [sums, scales] = [kernels.take(16 * rows), kernels.take(4 * rows)];
    const failedRow = kernels.mask({ rows, width: inner }, matrix.bound, {
      x,
      factors: matrix.operandFactors,
      masks: page.masks,
      checks: matrix.operandChecks,
      masked,
      sums,
      scales,
    });
    if (failedRow !== null)
      throw new Failure(
        'engine-failed',
        `The training diverged: an input of ${matrix.names.join(', ')} is not a number. Choose a smaller --learning-rate.`,
      );
    this.costs.maskingMs += performance.now() - startedMs;

    const [question, into] = [kernels.bytes(masked, 4 * rows * inner), kernels.bytes(answer, 4 * rows * outer)];
    const answered = this.#accelerator.multiply(matrix.id, question, into);
    const products = await this.#both(matrix, page.products, answered);

    const backMs = performance.now();
    let from = 0;
    for (const { y, width } of results) {
      kernels.unmask(
        { rows, stride: outer, from, width },
        {
          answer,
          masks: products,
          checks: matrix.resultChecks,
          sums,
          scales,
          factors: matrix.resultFactors,
          y,
        },
      );
      from += width;
    }
    if (kernels.integers(sums, 4 * rows).some((word) => word !== 0)) throw await this.#refuse(matrix);
    this.burn(page);
    kernels.give(masked, answer, sums, scales);
    this.costs.maskingMs += performance.now() - backMs;
    this.costs.exchanges++;
    this.costs.bytesOut += question.length;
    this.costs.bytesIn += into.length;
    this.costs.multiplyAdds += rows * inner * outer;
  }
}
