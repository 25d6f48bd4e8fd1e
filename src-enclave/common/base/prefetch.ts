/**
 * Prefetches one item: the generator produces the next item while the caller processes the current one. An error during prefetching is
 * thrown when the caller asks for that item.
 */
export async function* prefetchOne<Item>(items: AsyncGenerator<Item, void, void>): AsyncGenerator<Item, void, void> {
  try {
    for (let next = items.next(), found = await next; !found.done; found = await next) {
      next = items.next();
      next.catch(() => undefined);
      yield found.value;
    }
  } finally {
    await items.return();
  }
}
