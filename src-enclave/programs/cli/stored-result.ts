// Lets `--resume` replay the stored result of a finished run that used a sample which is no longer shipped. Such a run cannot be prepared
// again, but its result needs no rows.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expectDefined } from '../../common/base/expect.ts';
import { Failure } from '../../common/base/failure.ts';
import type { RunEvent } from '../../common/schemas/results/run-events.ts';
import type { RunOptions } from '../../common/options/run-options.ts';

export async function* orStoredResult(
  run: AsyncIterable<RunEvent>,
  options: RunOptions,
): AsyncGenerator<RunEvent, void, void> {
  try {
    yield* run;
  } catch (error) {
    if (!(error instanceof Failure) || error.code !== 'sample-gone' || !('resume' in options)) throw error;
    const { chosenOptions } = await import('../../workflows/runs/plan/chosen-options.ts');
    const { readEvents } = await import('../../reports/read-events.ts');
    const out = expectDefined((await chosenOptions(options)).resumed, 'run');
    const file = join(out, 'metrics.jsonl');
    const events = existsSync(file) ? await readEvents(file) : [];
    const [started, result] = [events[0], events.at(-1)];
    if (started?.kind !== 'started' || result?.kind !== 'result') throw error;
    yield* [
      { ...started, resumed: true },
      { ...result, out },
    ];
  }
}
