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
  const [oldest] = cache;
  if (cache.size <= capacity || oldest === undefined) return undefined;
  cache.delete(oldest[0]);
  return oldest[1];
}
