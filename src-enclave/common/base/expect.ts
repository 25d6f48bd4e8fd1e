// Argument checks for public functions. They throw a TypeError for a wrong type and a RangeError for a wrong value, and are meant to catch
// programming errors. User input is validated by schemas instead and reported as a Failure.

export function expectPositiveInteger(value: number, name: string): number {
  if (!Number.isSafeInteger(value) || value < 1)
    throw new RangeError(`${name} must be a positive integer, got ${value}`);
  return value;
}

export function expectFraction(value: number, name: string): number {
  if (!(value >= 0 && value <= 1)) throw new RangeError(`${name} must lie between 0 and 1, got ${value}`);
  return value;
}

/** Throws a RangeError unless a key, hash or ID has exactly `length` bytes. */
export function expectBytes(bytes: Uint8Array, length: number, name: string): void {
  if (bytes.length !== length) throw new RangeError(`${name} must have ${length} bytes, got ${bytes.length}`);
}

/** Returns a value that an invariant guarantees to exist. Throws a TypeError if it is null or undefined. */
export function expectDefined<T>(value: T | null | undefined, name: string): T {
  if (value === undefined || value === null) throw new TypeError(`${name} is missing`);
  return value;
}

export function assertNever(value: never): never {
  throw new TypeError(`unexpected ${JSON.stringify(value)}`);
}
