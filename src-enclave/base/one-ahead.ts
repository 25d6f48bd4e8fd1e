/** The same items, of which the next is being made while the caller works at one. What fails in that is thrown when it is due. */
export async function* oneAhead<Item>(items: AsyncGenerator<Item, void, void>): AsyncGenerator<Item, void, void> {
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
