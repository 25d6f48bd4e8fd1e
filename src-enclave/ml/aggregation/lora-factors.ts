// Decides which LoRA factor is trained in a round. Averaging is exact if one factor is the same at all hospitals, because B·A is then
// linear in the other. FFA-LoRA (Sun et al., arXiv 2403.12313, section 3) never trains A, and RoLoRA (Chen et al., arXiv 2502.01755)
// alternates between B and A.

type TrainedFactors = 'b' | 'in-turn';

/** Returns true if the tensor is frozen in this round (counted from 1). Only LoRA factors are ever frozen here. */
export function isFrozenInRound(name: string, trained: TrainedFactors, round: number): boolean {
  const factor = /\.lora_(?:embedding_)?([AB])(?:\.weight)?$/.exec(name)?.[1];
  if (factor === undefined) return false;
  return factor === (trained === 'b' || round % 2 === 1 ? 'A' : 'B');
}
