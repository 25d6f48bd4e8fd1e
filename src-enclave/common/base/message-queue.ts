// An in-order queue of received messages, read by one receiver at a time. Message pipes are built on it.

export class Arrivals<T extends object> {
  readonly #waiting: T[] = [];
  #wake: (() => void) | null = null;
  #end: Error | null = null;

  /** The number of items that `next` can return without waiting. */
  get length(): number {
    return this.#waiting.length;
  }

  push(item: T): void {
    this.#waiting.push(item);
    this.#wake?.();
  }

  /** Closes the queue: once it is empty, `next` throws `reason`. If this is called twice, the first reason is kept. */
  end(reason: Error): void {
    this.#end ??= reason;
    this.#wake?.();
  }

  /**
   * Waits for the next item.
   * @throws The signal's reason, the reason passed to `end`, or a TypeError if another receiver is already waiting.
   */
  async next(signal?: AbortSignal): Promise<T> {
    if (this.#wake !== null) throw new TypeError('another receiver is already waiting on this queue');
    for (;;) {
      signal?.throwIfAborted();
      const item = this.#waiting.shift();
      if (item !== undefined) return item;
      if (this.#end !== null) throw this.#end;
      await this.#arrival(signal);
    }
  }

  async #arrival(signal: AbortSignal | undefined): Promise<void> {
    let wake = (): void => undefined;
    const arrival = new Promise<void>((resolve) => {
      wake = resolve;
    });
    this.#wake = wake;
    signal?.addEventListener('abort', wake, { once: true });
    try {
      await arrival;
    } finally {
      this.#wake = null;
      signal?.removeEventListener('abort', wake);
    }
  }
}
