/** A list whose items need not be in memory all at once. An array is one. */
export type LazyList<Item> = Iterable<Item> & { readonly at: (index: number) => Item | undefined };

/** Works like `Array.prototype.map`, but computes an item each time that it is read. */
export function lazyMap<Item, Result>(items: LazyList<Item>, change: (item: Item) => Result): LazyList<Result> {
  return {
    at: (index) => {
      const item = items.at(index);
      return item === undefined ? undefined : change(item);
    },
    *[Symbol.iterator]() {
      for (const item of items) yield change(item);
    },
  };
}
