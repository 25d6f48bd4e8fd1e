// Protects outsourced matrix products with one-time pads. The accelerator receives X + R, and this process or a second accelerator computes
// R·W. The difference of the two results is exactly X·W, because X·W always fits in 32 bits. Every result is verified before it is used.
// This is step 2 of 2 of the paper's method 1 (docs/architecture.md#the-paper). accelerator-server.ts is the untrusted side.

import { Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { Block } from '../block-heap.ts';
import type { Kernels } from './kernels.ts';
import { drawPads } from './mask-stream.ts';
import type { Multiplier, RingMatrix } from './multiplier.ts';
import type { ShieldedMatrix } from './shielded-matrix.ts';

/**
 * A "page" holds the one-time pad R [rows, inner] for one outsourced product, and R·W [rows, outer], which may still be pending. Each page
 * is used only once.
 */
export type PadPage = { readonly masks: Block; readonly products: Promise<Block>; readonly byteLength: number };

/** The cost of shielding since the counters were last reset. */
export type ShieldingCosts = {
  exchanges: number;
  bytesOut: number;
  bytesIn: number;
  multiplyAdds: number;
  /** The milliseconds that the enclave spent on quantising, adding and removing pads, and verifying. */
  maskingMs: number;
  /** The milliseconds that the enclave spent preparing pads in advance. */
  preparingMs: number;
  /** The milliseconds from a stage's first request to its last response, excluding the enclave's own work in that time. */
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

/** Called with the affected layers when an accelerator is caught misbehaving, before the run receives the failure. */
export type OnMisbehaviour = (layers: readonly string[]) => Promise<void>;

export class Exchanger {
  readonly costs = noCosts();
  readonly #kernels: Kernels;
  readonly #accelerator: Multiplier;
  readonly #padMultiplier: Multiplier;
  readonly #onMisbehaviour: OnMisbehaviour;
  #refusal: Promise<Failure> | null = null;

  /** @param masks Computes R·W: either the enclave itself, or a second accelerator that must not collude with the first. */
  constructor(
    kernels: Kernels,
    accelerator: Multiplier,
    masks: Multiplier,
    onMisbehaviour: OnMisbehaviour = async () => undefined,
  ) {
    this.#kernels = kernels;
    this.#accelerator = accelerator;
    this.#padMultiplier = masks;
    this.#onMisbehaviour = onMisbehaviour;
  }

  /** Reports a misbehaving accelerator and returns the failure that ends the run. Concurrent products share one report and failure. */
  #refuse({ names }: ShieldedMatrix, cause?: unknown): Promise<Failure> {
    const failure = failureFor('accelerator-wrong', 'acceleratorWrongResult', { names: names.join(', ') }, { cause });
    this.#refusal ??= this.#onMisbehaviour(names).then(
      () => failure,
      // Mention that the audit log could not be written, but keep the wrong result as the cause of the failure.
      (error: unknown) =>
        failureFor(failure.code, 'alsoNotLogged', { problem: failure.sentence ?? failure.message }, { cause: error }),
    );
    return this.#refusal;
  }

  /** Waits for both multipliers. A protocol violation is treated like a wrong product. */
  async #both<First>(matrix: ShieldedMatrix, masks: Promise<First>, accelerator: Promise<void>): Promise<First> {
    try {
      const [first] = await Promise.all([masks, accelerator]);
      return first;
    } catch (error) {
      throw error instanceof Failure && error.code === 'accelerator-wrong' ? await this.#refuse(matrix, error) : error;
    }
  }

  async load(matrix: ShieldedMatrix, ring: RingMatrix): Promise<void> {
    await this.#both(matrix, this.#padMultiplier.load(matrix.id, ring), this.#accelerator.load(matrix.id, ring));
  }

  #draw(rows: number, inner: number): Block {
    const masks = this.#kernels.take(4 * rows * inner);
    drawPads(this.#kernels.bytes(masks, 4 * rows * inner));
    return masks;
  }

  async #multiplyPads({ id, inner, outer }: ShieldedMatrix, rows: number, masks: Block): Promise<Block> {
    const products = this.#kernels.take(4 * rows * outer);
    const question = this.#kernels.bytes(masks, 4 * rows * inner);
    await this.#padMultiplier.multiply(id, question, this.#kernels.bytes(products, 4 * rows * outer));
    return products;
  }

  beginPage(matrix: ShieldedMatrix, rows: number): PadPage {
    const masks = this.#draw(rows, matrix.inner);
    const products = this.#multiplyPads(matrix, rows, masks);
    // A failure surfaces when `products` is awaited for the exchange. If the run ends before that, the failure no longer matters.
    products.catch(() => undefined);
    return { masks, products, byteLength: 4 * rows * (matrix.inner + matrix.outer) };
  }

  /** Zeroes and frees a one-time pad R and its product R·W, once that product has been computed. */
  burn({ masks, products }: PadPage): void {
    const burn = (...blocks: readonly Block[]): void => {
      this.#kernels.erase(...blocks);
      this.#kernels.give(...blocks);
    };
    products.then(
      (found) => burn(masks, found),
      () => undefined,
    );
  }

  /**
   * Multiplies x [rows, inner] by the matrix. Each entry of `results` [rows, width] receives the next `width` columns.
   * @throws Failure accelerator-wrong if verification fails; engine-failed if x contains a value that is not finite.
   */
  async multiply(
    matrix: ShieldedMatrix,
    rows: number,
    x: Block,
    results: readonly { readonly y: Block; readonly width: number }[],
    page: PadPage,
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
    if (failedRow !== null) throw failureFor('engine-failed', 'shieldedDiverged', { names: matrix.names.join(', ') });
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
