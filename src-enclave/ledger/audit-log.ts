// The audit chain for programs that write now and then: taken for each entry and given back, so that a long run, the app and a
// command can all write to the one chain of this computer.

import { createInTurn } from '../base/in-turn.ts';
import type { AuditEvent } from '../protocol/datasets/audit-event.ts';
import { openAuditChain, type AuditChain } from './audit-chain.ts';
import type { AuditEntry } from './read-chain.ts';

export type AuditLog = {
  /** Resolves once it is on disk. @throws as opening and appending to the chain: what cannot be logged is not done. */
  append(event: AuditEvent): Promise<AuditEntry>;
  /** For entries that belong together, and for signing. Nobody else writes meanwhile; nothing in it may call this again. */
  use<Result>(work: (chain: AuditChain) => Promise<Result>): Promise<Result>;
};

/** Another program needs the chain for some milliseconds. */
const patienceMs = 8000;

export function openAuditLog(folder: string, nowMs: () => number): AuditLog {
  const inTurn = createInTurn();
  const use: AuditLog['use'] = async (work) =>
    await inTurn(async () => {
      const chain = await openAuditChain(folder, { nowMs, patienceMs });
      try {
        return await work(chain);
      } finally {
        await chain.close();
      }
    });
  return { use, append: async (event) => await use(async (chain) => await chain.append(event)) };
}
