// Reads the plan of a stored run. Commands that only use a model need this, but none of the code that writes a run.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { asFailure } from '../../../common/base/failure.ts';
import { jsonOrNull } from '../../../common/base/json.ts';
import { readTextIfThere } from '../../../common/base/read-if-exists.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { RunPlan } from '../../../common/schemas/results/run-plan.ts';
import { migratePlan } from '../../../migrations/plan.ts';

/** @throws Failure run-invalid. */
export async function readRunPlan(path: string): Promise<RunPlan> {
  const file = join(path, 'plan.json');
  try {
    const options = await readTextIfThere(join(path, 'options.json'));
    return migratePlan(JSON.parse(await readFile(file, 'utf8')), jsonOrNull(options ?? '') ?? {});
  } catch (error) {
    throw failureFor('run-invalid', 'runPlanDamaged', { path }, { cause: asFailure(error, `reading ${file}`) });
  }
}
