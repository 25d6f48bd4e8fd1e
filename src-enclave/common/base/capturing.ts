// Keeps the return value of an async generator that a loop consumes.

/** Forwards the events and stores the generator's return value in `outcome`, because a `for await` loop would discard it. */
export async function* capturing<Event, Result>(
  events: AsyncGenerator<Event, Result, void>,
  outcome: { result: Result | null },
): AsyncGenerator<Event, void, void> {
  outcome.result = yield* events;
}
