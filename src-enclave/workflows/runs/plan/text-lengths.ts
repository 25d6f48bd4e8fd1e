// Measures the length in tokens of a sample of texts for a given model, before the user chooses a run's settings.

import type { Example } from '../../../data/rows/task-data.ts';
import type { TextTokenizer } from '../../../ml/model/tokenizer/text-tokenizer.ts';
import type { TextLengths } from '../../../common/schemas/datasets/text-lengths.ts';
import type { Task } from '../../../common/schemas/results/run-events.ts';
import { openNamedModel } from '../run-model.ts';
import { supports, hasLabelSets } from '../../../common/schemas/tasks/index.ts';

/** Only this many characters of a text are tokenised and the rest is extrapolated, because the user is waiting for the result. */
const maxCharacters = 10_000;

export type MeasureLengths = (
  texts: { readonly task: Task; readonly examples: readonly Example[] },
  model: string,
) => Promise<TextLengths>;

function tokensOf({ first, second, answer }: Example, tokenizer: TextTokenizer): number {
  const text = [first, second, answer].filter((part) => part !== null).join('\n');
  const { ids } = tokenizer.encode(text.slice(0, maxCharacters), { addSpecialTokens: true });
  return Math.round(ids.length * Math.max(1, text.length / maxCharacters));
}

function rarerShareOf(examples: readonly Example[]): number | null {
  const labels = [...new Set(examples.map(({ label }) => label))];
  const counts = labels.map((one) => examples.filter(({ label }) => label === one).length);
  return counts.length === 2 ? Math.min(...counts) / examples.length : null;
}

/** Returns the measuring function. That function throws Failure model-missing, model-corrupt or model-unsupported. */
export function lengthMeter(storeRoot: string): MeasureLengths {
  return async ({ task, examples }, model) => {
    const checkpoint = await openNamedModel(storeRoot, model);
    try {
      const tokenizer = checkpoint.tokenizer();
      return {
        model: checkpoint.name,
        tokens: examples.map((example) => tokensOf(example, tokenizer)),
        canFitHead: supports(task, 'head-first'),
        rarerShare: hasLabelSets(task) ? null : rarerShareOf(examples),
      };
    } finally {
      checkpoint.close();
    }
  };
}
