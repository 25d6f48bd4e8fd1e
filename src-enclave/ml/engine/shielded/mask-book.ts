// Prepares the one-time pads for a program's outsourced matrix products in advance, so that the pads are multiplied by the matrices while
// the enclave does other work. Each pad is used once and then overwritten. Pads exist only in memory.
//
// Storing pads on disk would save no arithmetic, and would take gigabytes for a short run. A disk also cannot be overwritten reliably, and
// a pad together with the accelerator's view reveals the activations.

import type { Exchanger, PadPage } from './exchanger.ts';
import type { ShieldedMatrix } from './shielded-matrix.ts';

/** The memory budget for one-time pads, and their products, that have been prepared but not yet used. */
const AHEAD_BYTES = 2 ** 24;

export class PadQueue {
  readonly #exchanger: Exchanger;
  /** The program's outsourced matrix products, in the order in which they run. */
  readonly #exchanges: readonly { readonly matrix: ShieldedMatrix; readonly rows: number }[];
  readonly #pages: PadPage[] = [];
  #begun = 0;

  constructor(exchanger: Exchanger, exchanges: readonly { readonly matrix: ShieldedMatrix; readonly rows: number }[]) {
    this.#exchanger = exchanger;
    this.#exchanges = exchanges;
  }

  /** Starts preparing one-time pads until the unused ones take up `maxBytes` or every outsourced product has one. */
  fill(maxBytes = AHEAD_BYTES): void {
    let held = this.#pages.reduce((sum, { byteLength }) => sum + byteLength, 0);
    for (; held < maxBytes; this.#begun++) {
      const next = this.#exchanges[this.#begun];
      if (next === undefined) return;
      const page = this.#exchanger.beginPage(next.matrix, next.rows);
      held += page.byteLength;
      this.#pages.push(page);
    }
  }

  async finish(): Promise<void> {
    this.fill(Infinity);
    await Promise.all(this.#pages.map(async ({ products }) => await products));
  }

  take(): PadPage {
    if (this.#pages.length === 0) this.fill(1);
    const page = this.#pages.shift();
    if (page === undefined) throw new RangeError('no one-time pads are left for this exchange');
    return page;
  }

  /** Overwrites the unused one-time pads and resets the queue. Call this after every run, including a failed one. */
  end(): void {
    for (const page of this.#pages.splice(0)) this.#exchanger.burn(page);
    this.#begun = 0;
  }
}
