// Clips gradients by their global norm, as torch.nn.utils.clip_grad_norm_ does.

/** Returns the L2 norm over all values. */
export function gradientNorm(gradients: Float32Array): number {
  let sumOfSquares = 0;
  for (let i = 0; i < gradients.length; i++) sumOfSquares += (gradients[i] ?? 0) * (gradients[i] ?? 0);
  return Math.sqrt(sumOfSquares);
}

/**
 * Scales `gradients` in place so that their L2 norm is at most `maximumNorm`, and returns their original norm. If that norm is not finite,
 * the gradients are left unchanged, and the caller must not take a step with them.
 */
export function clipByGlobalNorm(gradients: Float32Array, maximumNorm: number): number {
  if (!(maximumNorm > 0)) throw new RangeError(`maximumNorm must be positive, got ${maximumNorm}`);
  const norm = gradientNorm(gradients);
  const factor = Math.fround(maximumNorm / (norm + 1e-6));
  if (factor < 1 && Number.isFinite(norm))
    for (let i = 0; i < gradients.length; i++) gradients[i] = (gradients[i] ?? 0) * factor;
  return norm;
}
