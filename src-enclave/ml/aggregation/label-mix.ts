// Corrects for label skew between hospitals, which makes an averaged model forget rare labels. Each hospital trains on adjusted logits z +
// log(p_k / p), where p_k is its own label distribution and p the global one (the logit-adjusted loss of Menon et al., arXiv 2007.07314;
// federated: Zhang et al., arXiv 2209.00189). The offsets absorb the skew, so all hospitals learn the same function. Labels that a hospital
// lacks are excluded from its loss, and their rows of the head do not change (Li and Zhan, KDD 2021, FedRS with α = 0).

/** Adding this to a logit makes the label's probability, and so its gradient, exactly 0 in float32. */
const absentLabelOffset = -1e4;

/** Returns the offset that a hospital adds to each label's logit during training. If `all` is null, p is assumed to be uniform. */
export function labelOffsets(own: readonly number[], all: readonly number[] | null): Float32Array {
  const total = own.reduce((sum, count) => sum + count, 0);
  const ofAll = all?.reduce((sum, count) => sum + count, 0) ?? 0;
  return Float32Array.from(own, (count, label) => {
    if (count === 0) return absentLabelOffset;
    const share = all === null || ofAll === 0 ? 1 / own.length : (all[label] ?? 0) / ofAll;
    return share === 0 ? 0 : Math.log(count / total / share);
  });
}
