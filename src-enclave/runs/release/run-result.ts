// Summarises the result of a run in one paragraph for a model card.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { findingOf, showsLearning, type Finding } from '../../protocol/results/run-finding.ts';
import { sayFinding } from '../../protocol/words/finding-words.ts';
import { readEvents } from '../../report/read-events.ts';

export function describeFinding(found: Finding): readonly string[] {
  const said = sayFinding(found, 'en');
  return said === null ? [] : [`${showsLearning(found) ? '' : '**Not fit for use.** '}${said.sentence} ${said.detail}`];
}

/** Returns no lines if the folder holds no run. @throws Failure run-invalid. */
export async function describeStoredResult(run: string): Promise<readonly string[]> {
  const file = join(run, 'metrics.jsonl');
  const events = existsSync(file) ? await readEvents(file, (line) => /"kind":"(started|result)"/.test(line)) : [];
  if (!events.some((event) => event.kind === 'started')) return [];
  const result = events.findLast((event) => event.kind === 'result');
  if (result === undefined) return ['The run did not finish, so this model has not been tested.'];
  return describeFinding(findingOf(result)).map(
    (line) => `${line} These results were measured during the run, before the export.`,
  );
}
