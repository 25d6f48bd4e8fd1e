// FedProx (Li et al., arXiv 1812.06127, equation 2). Adding the proximal term μ/2 · ‖w − w₀‖² to the loss keeps a hospital's weights close
// to the shared adapter w₀ that the round started from.

/** Adds the term's gradient, μ · (w − w₀), to `gradients` in place. */
export function addProximalGradient(
  gradients: Float32Array | Float64Array,
  values: ArrayLike<number>,
  start: ArrayLike<number>,
  strength: number,
): void {
  for (let index = 0; index < gradients.length; index++)
    gradients[index] = (gradients[index] ?? 0) + strength * ((values[index] ?? 0) - (start[index] ?? 0));
}
