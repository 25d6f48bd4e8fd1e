// What the app's studies send, into the audit log: main tells what it relayed and what the study's own process said.

import { openAuditLog } from '../../ledger/audit-log.ts';
import { EgressLog, egressOf, type CountedBytes } from '../../ledger/egress.ts';
import type { StudyEgress } from '../../protocol/datasets/data-view.ts';

type EgressHandlers = {
  readonly egress: () => Promise<StudyEgress[]>;
  readonly countEgress: (counted: CountedBytes & { readonly study: string; readonly process: number }) => Promise<void>;
};

export function egressHandlers(folder: string, nowMs: () => number): EgressHandlers {
  const log = openAuditLog(folder, nowMs);
  /** By study: its process, whose counts begin at 0. */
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
