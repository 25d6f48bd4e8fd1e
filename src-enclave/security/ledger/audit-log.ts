// Gives access to the audit chain for programs that write only occasionally. The chain is locked for each entry and then released, so that
// a long run, the app and a command can all write to this computer's single chain.

import { createSerialQueue } from '../../common/base/serial-queue.ts';
import type { AuditEvent } from '../../common/schemas/datasets/audit-event.ts';
import { openAuditChain, type AuditChain } from './audit-chain.ts';
import { VerifiedPrefix } from './chain-tail.ts';
import { DataHistory } from './data-history.ts';
import type { AuditEntry } from './read-chain.ts';

export type AuditLog = {
  /**
   * Appends an entry and resolves once it is on disk.
   * @throws The failures of opening and appending to the chain. An action that cannot be logged must not be carried out.
   */
  append(event: AuditEvent): Promise<AuditEntry>;
  /**
   * Runs `work` with exclusive access to the chain, for related entries or for signing. `work` must not call `use` or `append` on this log.
   */
  use<Result>(work: (chain: AuditChain) => Promise<Result>): Promise<Result>;
};

/** How long to wait for the lock. Another program normally holds it for a few milliseconds. */
const lockTimeoutMs = 8000;

export function openAuditLog(folder: string, nowMs: () => number): AuditLog {
  const inTurn = createSerialQueue();
  const verified = new VerifiedPrefix();
  const history = new DataHistory();
  const use: AuditLog['use'] = async (work) =>
    await inTurn(async () => {
      const chain = await openAuditChain(folder, { nowMs, patienceMs: lockTimeoutMs, verified, history });
      try {
        return await work(chain);
      } finally {
        await chain.close();
      }
    });
  return { use, append: async (event) => await use(async (chain) => await chain.append(event)) };
}
