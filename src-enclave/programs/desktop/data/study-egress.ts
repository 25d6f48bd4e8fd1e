// Records in the audit log what the app's studies send. The main process reports both the bytes that it relayed and the bytes that the
// study's own process counted.

import { openAuditLog } from '../../../security/ledger/audit-log.ts';
import { EgressLog, egressOf, type CountedBytes } from '../../../security/ledger/egress.ts';
import type { StudyEgress } from '../../../common/schemas/datasets/data-view.ts';

type EgressHandlers = {
  readonly egress: () => Promise<StudyEgress[]>;
  readonly countEgress: (counted: CountedBytes & { readonly study: string; readonly process: number }) => Promise<void>;
};

export function egressHandlers(folder: string, nowMs: () => number): EgressHandlers {
  const log = openAuditLog(folder, nowMs);
  /** The current process of each study, with its egress log. The counts of each new process start at 0. */
  const current = new Map<string, { readonly process: number; readonly egress: EgressLog }>();
  return {
    egress: async () => [...(await egressOf(folder))],
    countEgress: async ({ study, process, ...counted }) => {
      const known = current.get(study);
      const egress = known?.process === process ? known.egress : new EgressLog(study, log);
      current.set(study, { process, egress });
      await egress.take(counted);
    },
  };
}
