// The next token from its logits: the likeliest one, or one drawn at a temperature from the likeliest few (nucleus
// sampling, Holtzman et al. 2020). Pure; randomness is handed in.

import type { Random } from '../../base/random.ts';

export type Sampling = {
  /** 0 takes the likeliest token always. */
  readonly temperature: number;
  /** Draws from the fewest tokens whose probabilities reach this sum; 1 draws from all. */
  readonly topP: number;
};

export const greedy: Sampling = { temperature: 0, topP: 1 };

export function chooseToken(logits: Float32Array, { temperature, topP }: Sampling, random: Random): number {
  let best = 0;
  for (let id = 1; id < logits.length; id++) if ((logits[id] ?? 0) > (logits[best] ?? 0)) best = id;
  if (temperature === 0) return best;
  const largest = logits[best] ?? 0;
  const weights = new Float64Array(logits).map((logit) => Math.exp((logit - largest) / temperature));
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  // Whatever is rarer than this could not even together make up what the nucleus leaves out.
  const rarest = ((1 - topP) * total) / logits.length;
  const candidates: { readonly id: number; readonly weight: number }[] = [];
  for (const [id, weight] of weights.entries()) if (weight >= rarest) candidates.push({ id, weight });
  if (topP < 1) candidates.sort((a, b) => b.weight - a.weight);
  let kept = 0;
  let size = 0;
  while (size < candidates.length && (size === 0 || kept < topP * total)) kept += candidates[size++]?.weight ?? 0;
  let draw = random.uniform() * kept;
  for (const { id, weight } of candidates.slice(0, size)) {
    draw -= weight;
    if (draw < 0) return id;
  }
  return best;
}
