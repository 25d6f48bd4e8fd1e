// Chooses the next token from its logits, greedily or by nucleus sampling with a temperature (Holtzman et al. 2020). The caller supplies
// the randomness.

import type { Random } from '../../../common/base/random.ts';

export type Sampling = {
  /** The sampling temperature. 0 always takes the most likely token. */
  readonly temperature: number;
  /** Sampling is limited to the smallest set of tokens whose probabilities reach this sum. 1 includes all tokens. */
  readonly topP: number;
};

export const greedy: Sampling = { temperature: 0, topP: 1 };

export function chooseToken(logits: Float32Array, { temperature, topP }: Sampling, random: Random): number {
  let best = 0;
  for (let id = 1; id < logits.length; id++) if ((logits[id] ?? 0) > (logits[best] ?? 0)) best = id;
  if (temperature === 0) return best;
  const largest = logits[best] ?? 0;
  // Tokens below this logit cannot be in the nucleus, because together they weigh less than the mass that it excludes.
  const rarest = largest + temperature * Math.log((1 - topP) / logits.length);
  const candidates: { readonly id: number; readonly weight: number }[] = [];
  let total = 0;
  for (let id = 0; id < logits.length; id++) {
    const logit = logits[id] ?? 0;
    const weight = Math.exp((logit - largest) / temperature);
    total += weight;
    if (logit >= rarest) candidates.push({ id, weight });
  }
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
