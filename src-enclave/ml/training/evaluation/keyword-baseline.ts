// The keyword search as a baseline: a text gets each label whose description it mentions without denying it. It learns nothing from the
// texts, so a run with differential privacy has it too.

import { isMatch } from '../../../common/notes/keyword-search.ts';
import { describableLabels, type Descriptions } from '../../../common/schemas/dp/descriptions.ts';
import type { Metrics } from '../../../common/schemas/results/metrics.ts';
import type { Recipe } from '../../../common/schemas/recipe.ts';
import { classifiesOneText } from '../../../common/schemas/tasks/index.ts';
import { mentionReader } from '../../model/heads/keyword-head.ts';
import { countLabels } from '../collapse-detection.ts';
import { besideWords } from './baseline.ts';

type Rows = Parameters<typeof besideWords>[2];

const certain = 20;

/** Returns the search's metrics on the test rows, paired with the model's. The result is empty if no label has a description. */
export function keywordComparison(
  tested: Parameters<typeof besideWords>[0],
  { task, labels }: Pick<Recipe, 'task' | 'labels'>,
  descriptions: Descriptions | undefined,
  rows: Rows,
): Pick<Metrics, 'keywordSearch'> {
  const usable = classifiesOneText(task) ? describableLabels(task, labels) : [];
  const described = Object.entries(descriptions ?? {}).filter(([label]) => usable.includes(label));
  if (described.length === 0) return {};
  const read = mentionReader(described.map(([, description]) => description));
  const { test, evaluator } = rows;
  // If a text can have only one label and the search leaves a choice, the commonest wins. That is the search's best case.
  const shares = countLabels(test, labels.length).map((count) => count / (test.length + 1) - 1);
  const logits = test.map(({ source: [text = ''] = [] }) => {
    const own = Float64Array.from(shares);
    const mentions = read(text);
    for (const [at, [label]] of described.entries())
      own[labels.indexOf(label)] =
        (own[labels.indexOf(label)] ?? 0) + (mentions[at]?.some(isMatch) ? certain : -certain);
    return own;
  });
  return { keywordSearch: besideWords(tested, evaluator.judge(logits, test, null), rows).baseline };
}
