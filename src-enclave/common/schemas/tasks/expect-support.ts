// Refuses a feature that a task lacks. It is apart from the table of tasks, which `--help` loads without the catalogue of messages.

import { failureFor } from '../../i18n/failure-messages.ts';
import { supports, type Task } from './index.ts';
import type { Feature } from './spec.ts';

/** The error messages for unsupported features that a user can request. Other unsupported features are skipped automatically. */
const refusals = {
  'system-prompt': 'taskWithoutSystemPrompt',
  mistakes: 'taskWithoutMistakes',
  'fine-tuning': 'taskWithoutFineTuning',
} as const satisfies Partial<Record<Feature, string>>;

/** Checks that a task supports a feature. @throws Failure option-invalid. */
export function expectSupport(task: Task, feature: keyof typeof refusals): void {
  if (!supports(task, feature)) throw failureFor('option-invalid', refusals[feature], { task });
}
