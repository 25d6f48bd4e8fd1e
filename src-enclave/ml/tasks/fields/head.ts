// The head of the structured extraction task, without the extractors that read letters (index.ts).

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { isEncoder } from '../../model/config.ts';
import { newClassifier } from '../../model/heads/published-classifier.ts';
import { linearModel } from '../../../common/schemas/tasks/fields/options.ts';
import type { TaskKind } from '../task-kind.ts';

export const fieldsHead: Pick<TaskKind, 'head' | 'evaluator'> = {
  head: (checkpoint, ...rest) => {
    if (!isEncoder(checkpoint.config)) return { kind: 'languageModel' };
    if (checkpoint.name === linearModel) return { ...newClassifier(checkpoint, ...rest), isMultiLabel: true };
    throw failureFor('model-unsupported', 'extractionWithEncoder', { name: checkpoint.name, linear: linearModel });
  },
  evaluator: (labels) => ({
    labels,
    judge: () => {
      throw new TypeError('a form is not filled from logits');
    },
    fitDecision: () => null,
  }),
};
