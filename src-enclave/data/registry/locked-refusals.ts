// Tells from the audit log, which is not encrypted, whether stored data that is locked may hold a refusal. In any doubt it may.

import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { dataFolders } from '../../common/base/data-root.ts';
import { Failure } from '../../common/base/failure.ts';
import { readRecords } from '../../security/ledger/read-chain.ts';
import { listSegments } from '../../security/ledger/segments.ts';
import { pathsIn } from '../../security/storage/vault-paths.ts';

/** A restore or a reconciliation brings in decisions whose own entries are in another log. */
const refusingActions = /^(?:records\.withdrawn|withdrawal\.|data\.)/;

export async function mayHoldRefusals(dataRoot: string): Promise<boolean> {
  const { ledger, vault } = dataFolders(dataRoot);
  const { content } = pathsIn(vault);
  let [entries, hasImport] = [0, false];
  try {
    for await (const { index, event } of (await listSegments(ledger)).length === 0 ? [] : readRecords(ledger)) {
      if (index !== ++entries) return true;
      if (event.kind !== 'event') continue;
      if (refusingActions.test(event.action) || event.ids?.['refusals'] !== undefined) return true;
      hasImport ||= event.action === 'dataset.imported';
    }
  } catch (error) {
    if (error instanceof Failure) return true;
    throw error;
  }
  // Stored rows that the log does not mention show that the log is not complete.
  return !hasImport && existsSync(content) && (await readdir(content)).length > 0;
}
