// Lets virtual hospitals that share a computer take turns.

import { expectDefined } from '../../common/base/expect.ts';
import type { Turns } from '../host/hospital-host.ts';

/** Grants one turn at a time, to the waiting party that comes first in `order`. */
export class OrderedTurns {
  readonly #order: readonly string[];
  readonly #waiting = new Map<string, () => void>();
  #isTaken = false;

  constructor(order: readonly string[]) {
    this.#order = order;
  }

  of(name: string): Turns {
    return {
      take: async () => {
        await new Promise<void>((resolve) => {
          this.#waiting.set(name, resolve);
          this.#next();
        });
        let isEnded = false;
        return () => {
          if (isEnded) return;
          isEnded = true;
          this.#isTaken = false;
          this.#next();
        };
      },
    };
  }

  #next(): void {
    if (this.#isTaken) return;
    const name = this.#order.find((candidate) => this.#waiting.has(candidate));
    if (name === undefined) return;
    this.#isTaken = true;
    const begin = expectDefined(this.#waiting.get(name), 'turn');
    this.#waiting.delete(name);
    begin();
  }
}
