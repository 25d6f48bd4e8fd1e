// Finds likely labelling mistakes by cross-validation: each row is scored by a model that was fitted without it, and without the other rows
// of the same person. Rows are ranked by how unlikely that model finds their label (the "self-confidence" of Northcutt, Jiang and Chuang,
// JAIR 70, 2021). Callers pass training rows only, so that no model influences the test set's labels.

import type { ProgressOptions } from '../../ml/training/linear/site.ts';
import { fitLabelModel, type LabelledText, type LabelShape } from './labelling/label-model.ts';

const folds = 5;

/**
 * Returns each text's out-of-fold log-odds for each label. A text gets null if the other folds have too few labels to fit a model.
 * @param texts The texts in random order. `person` is null if the dataset has no patient IDs.
 * @throws Failure cancelled.
 */
export async function outOfFoldOdds(
  texts: readonly (LabelledText & { readonly person: string | null })[],
  shape: LabelShape,
  progress: ProgressOptions = {},
): Promise<(readonly number[] | null)[]> {
  const people = [...Map.groupBy([...texts.entries()], ([at, { person }]) => person ?? at).values()];
  const odds: (readonly number[] | null)[] = texts.map(() => null);
  for (let fold = 0; fold < folds; fold++) {
    const others = people.filter((_, at) => at % folds !== fold).flatMap((own) => own.map(([, text]) => text));
    const model = await fitLabelModel(others, shape, progress);
    if (model === null) continue;
    for (const [at, text] of people.filter((_, place) => place % folds === fold).flat()) odds[at] = model(text);
  }
  return odds;
}

type Disagreement = {
  /** The model's log-odds against the label. */
  readonly strength: number;
  readonly suggested: number[];
};

/** Returns null if the model agrees with the labels. In a multi-label task, the suggestion changes only the most doubtful label. */
export function disagreementOf(
  odds: readonly number[],
  labels: readonly number[],
  isMultiLabel: boolean,
): Disagreement | null {
  if (!isMultiLabel) {
    const [best, given] = [odds.indexOf(Math.max(...odds)), labels[0] ?? 0];
    return best === given ? null : { strength: -(odds[given] ?? 0), suggested: [best] };
  }
  const against = odds.map((own, label) => (labels.includes(label) ? -own : own));
  const strength = Math.max(...against);
  const doubtful = against.indexOf(strength);
  const suggested = [...odds.keys()].filter((label) => labels.includes(label) !== (label === doubtful));
  return strength > 0 ? { strength, suggested } : null;
}
