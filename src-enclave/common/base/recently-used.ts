// Keeps a Map in the order in which its keys were last used, which makes it an LRU cache.

/** Stores a value as the most recently used one. Beyond the capacity, the least recently used value is removed and returned. */
export function markUsed<Key, Value>(
  cache: Map<Key, Value>,
  key: Key,
  value: Value,
  capacity: number,
): Value | undefined {
  cache.delete(key);
  cache.set(key, value);
  // Finding the first entry passes over all that were deleted before it, so it is done only when needed.
  const [oldest] = cache.size > capacity ? cache : [];
  if (oldest === undefined) return undefined;
  cache.delete(oldest[0]);
  return oldest[1];
}
