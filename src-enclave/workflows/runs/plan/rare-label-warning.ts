// Warns before a run with differential privacy if too few people have one of the labels. The noise is the same for every label, so the
// number of positives decides whether a finding can be learned, however many people the data has.

import { labelsOf } from '../../../ml/model/objectives/objective.ts';
import { plannedNoise, rareLabelNote } from '../../../common/schemas/dp/noise-costs.ts';
import type { RunPlan } from '../../../common/schemas/results/run-plan.ts';
import { noteOf } from '../../../common/i18n/note-messages.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import type { RunWarning } from './run-warnings.ts';

/** A person counts once for a label, even with several texts, because DP-SGD clips each person's gradient. */
export function rareLabelWarnings(plan: RunPlan, train: readonly EncodedText[]): readonly RunWarning[] {
  const [run] = plannedNoise(plan) ?? [];
  if (run === undefined || plan.recipe.form) return [];
  const { labels } = plan.recipe;
  const people = labels.map(() => new Set<string | number>());
  for (const [row, text] of train.entries()) for (const label of labelsOf(text)) people[label]?.add(text.person ?? row);
  const counts = labels.map((label, index) => ({ label, positives: people[index]?.size ?? 0 }));
  const note = rareLabelNote(run, counts, plan.recipe.describedLabels);
  return note === null ? [] : [{ code: 'positives-few', message: noteOf(note.code, note.args).message, note }];
}
