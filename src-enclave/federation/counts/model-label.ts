// Finds the positive label of the model whose test results a study counts (see common/schemas/study/positive-label.ts).

import { jsonOrNull } from '../../common/base/json.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { decisionSchema } from '../../common/schemas/results/decision.ts';
import { positiveByName } from '../../common/schemas/study/positive-label.ts';
import { decisionIn } from '../../ml/training/linear/published-model.ts';
import { unpackFiles } from './model-files.ts';

/**
 * Returns the positive label, or undefined unless there are two labels.
 * @param model The study's final model, or the packed files of the model that it validates.
 */
export function positiveLabelOf(labels: readonly string[], model: NamedTensors): string | undefined {
  if (labels.length !== 2) return undefined;
  const file = unpackFiles(model, ['decision.json']).get('decision.json');
  const decision = file ? decisionSchema.safeParse(jsonOrNull(Buffer.from(file).toString())).data : decisionIn(model);
  return labels[decision?.finding?.label ?? positiveByName(labels)];
}
