// A best-fit allocator for a linear memory. Freed blocks are merged with their free neighbours: batches differ in size, so free lists kept
// by size would grow until the memory is full.

export type Block = { readonly address: number; readonly byteLength: number };

export class BlockHeap {
  /** The free blocks, sorted by address. No two are adjacent. */
  readonly #free: Block[] = [];
  /** The high-water mark: no address from here on has ever been allocated. */
  #end: number;

  constructor(start: number) {
    this.#end = start;
  }

  /** Allocates from the smallest free block that is large enough, or extends the heap if there is none. */
  take(byteLength: number): Block {
    let best = -1;
    for (const [index, free] of this.#free.entries())
      if (free.byteLength >= byteLength && free.byteLength < (this.#free[best]?.byteLength ?? Infinity)) best = index;
    const found = this.#free[best];
    if (found === undefined) return this.#takeEnd(byteLength);
    const { address } = found;
    const rest = { address: address + byteLength, byteLength: found.byteLength - byteLength };
    this.#free.splice(best, 1, ...(rest.byteLength > 0 ? [rest] : []));
    return { address, byteLength };
  }

  #takeEnd(byteLength: number): Block {
    const last = this.#free.at(-1);
    const isOpen = last !== undefined && last.address + last.byteLength === this.#end;
    if (isOpen) this.#free.pop();
    const address = isOpen ? last.address : this.#end;
    this.#end = address + byteLength;
    return { address, byteLength };
  }

  /** Frees a block. Call it exactly once for each block that `take` returned. */
  give({ address, byteLength }: Block): void {
    const after = this.#free.findIndex((free) => free.address > address);
    const index = after === -1 ? this.#free.length : after;
    const [before, next] = [this.#free[index - 1], this.#free[index]];
    const joinsBefore = before !== undefined && before.address + before.byteLength === address;
    const joinsNext = next !== undefined && address + byteLength === next.address;
    const start = joinsBefore ? before.address : address;
    const end = joinsNext ? next.address + next.byteLength : address + byteLength;
    const joined = { address: start, byteLength: end - start };
    this.#free.splice(joinsBefore ? index - 1 : index, Number(joinsBefore) + Number(joinsNext), joined);
  }
}
