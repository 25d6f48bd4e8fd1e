// With two labels, one row of weights is enough to separate them. If the other row stays zero under DP-SGD, it takes no share of the
// clipping norm and collects no noise, which pooling over a long text's windows would amplify.
//
// The privacy guarantee is unchanged. Each person's gradient is cleared before it is clipped, and clearing the noisy sum is post-processing.

/**
 * Sets the weights and the bias of `label` to zero, if a label is given.
 * @param head A head with two labels, or its gradient: the weights [2, width], followed by the two biases.
 */
export function clearLabel(head: Float32Array | Float64Array | Uint32Array, label: number | undefined): void {
  if (label === undefined) return;
  const width = head.length / 2 - 1;
  head.fill(0, label * width, (label + 1) * width);
  head[2 * width + label] = 0;
}
