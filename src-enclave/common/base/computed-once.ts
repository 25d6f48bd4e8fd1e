// Shares one computation between all callers who ask for the same key, also while it is still running.

/** Returns the result that `known` has or awaits for the key, and otherwise computes it. A failure is not remembered. */
export async function computedOnce<Key, Result>(
  known: Map<Key, Promise<Result>>,
  key: Key,
  compute: () => Promise<Result>,
): Promise<Result> {
  const result = known.get(key) ?? compute();
  known.set(key, result);
  try {
    return await result;
  } catch (error) {
    if (known.get(key) === result) known.delete(key);
    throw error;
  }
}
