// A run that starts from an earlier adapter (`--from`) inherits what that adapter has learned. The user is warned if this includes
// withdrawn data, and the audit log records which adapters the run builds on, so that later withdrawals reach the new run.

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { adapterFolder } from '../../../ml/model/adapters/adapter-folder.ts';
import { weightsFileName } from '../../../ml/model/adapters/revealing-files.ts';
import type { SimulateOptions, TrainOptions } from '../../../common/options/run-options.ts';
import type { RunEvent } from '../../../common/schemas/results/run-events.ts';
import { readLineage, storedRunOptions } from '../../../workflows/runs/provenance/read-lineage.ts';
import { plainText, withdrawalStatements } from '../../../workflows/runs/release/privacy-statements.ts';
import { auditIdOf } from '../../../workflows/runs/release/release-model.ts';
import { historyOf, logAncestors, type LocalRecords } from '../../../workflows/runs/release/withdrawals.ts';

type Options = SimulateOptions | TrainOptions;
type Events = AsyncIterable<RunEvent>;

export type Descent = {
  /**
   * Wraps the run's event stream. When the run starts, it records in the audit log which earlier adapters the run builds on, and adds a
   * warning if they learned from withdrawn data.
   * @param out The run's folder, from which its name is read.
   */
  readonly follow: (events: Events, out: string) => Events;
};

/**
 * Prepares the audit entries and withdrawal warnings for a run that starts from an earlier adapter. Returns null if the run has no such
 * adapter or is being resumed. @throws Failure from `historyOf`.
 */
export async function descentOf(options: Options, records: LocalRecords): Promise<Descent | null> {
  if (options.from === null || !['no', 'again'].includes(options.resume.kind)) return null;
  const parent = adapterFolder(resolve(options.from));
  // The run itself reports a missing parent.
  if (!existsSync(join(parent, weightsFileName))) return null;
  const parents = readLineage(parent);
  const warnings = withdrawalStatements((await historyOf(parent, parents, records)).withdrawals).map(plainText);
  async function* follow(events: Events, out: string): Events {
    for await (const event of events) {
      if (event.kind !== 'started') {
        yield event;
        continue;
      }
      const id = storedRunOptions(out)?.run ?? auditIdOf(out);
      await logAncestors(records.log, { kind: 'run', id, rounds: event.plan.recipe.federation?.rounds ?? 1 }, parents);
      yield event;
      for (const message of warnings) yield { kind: 'warning', code: 'earlier-adapter-withdrawn', message };
    }
  }
  return { follow };
}
