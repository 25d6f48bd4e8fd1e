// Converts logits to probabilities. The largest logit is subtracted first, so that no exponential overflows.

export function softmax(logits: ArrayLike<number>): Float64Array {
  const values = Float64Array.from(logits);
  const largest = values.reduce((m, x) => Math.max(m, x), -Infinity);
  const exponentials = values.map((x) => Math.exp(x - largest));
  const total = exponentials.reduce((sum, x) => sum + x, 0);
  return exponentials.map((x) => x / total);
}
