// Logits of a made-up classifier of two labels: its scores are unit normals, those of cases `apart` higher.

import { createRandom } from '../../src-enclave/common/base/random.ts';
import { classTarget } from '../../src-enclave/ml/model/objectives/objective.ts';

type Wanted = {
  readonly cases: number;
  readonly others: number;
  readonly apart: number;
  readonly seed: number;
  /** Of the second label, from the score; the first label's is 0. */
  readonly logit?: (score: number) => number;
};

export function scoredRows({ cases, others, apart, seed, logit = (score) => score }: Wanted) {
  const random = createRandom(seed, 'scored rows');
  const truth = Array.from({ length: cases + others }, (_, row) => Number(row < cases));
  const logits = truth.map((label) => [0, logit(random.normal() + apart * label)]);
  const texts = truth.map((label) => ({ ids: [1], typeIds: [0], target: classTarget(label) }));
  return { logits, truth, texts };
}
