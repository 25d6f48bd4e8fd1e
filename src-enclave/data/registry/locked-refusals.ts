// Tells from the audit log, which is not encrypted, whether stored data that is locked may hold a refusal or a data period. In any
// doubt it may.

import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { dataFolders } from '../../common/base/data-root.ts';
import { Failure } from '../../common/base/failure.ts';
import { readRecords } from '../../security/ledger/read-chain.ts';
import { decodeLine, type RecordEvent } from '../../security/ledger/record.ts';
import { listSegments, readSegment } from '../../security/ledger/segments.ts';
import { pathsIn } from '../../security/storage/vault-paths.ts';

/** A restore or a reconciliation brings in decisions whose own entries are in another log. */
const refusingActions = /^(?:records\.withdrawn|withdrawal\.|data\.)/;

const mayRefuse = (event: RecordEvent): boolean =>
  event.kind === 'event' &&
  (refusingActions.test(event.action) || (event.ids?.['refusals'] ?? event.ids?.['periods']) !== undefined);

export async function mayHoldRefusals(dataRoot: string): Promise<boolean> {
  const { ledger, vault } = dataFolders(dataRoot);
  const { content } = pathsIn(vault);
  let [entries, hasImport] = [0, false];
  try {
    for await (const { index, event } of (await listSegments(ledger)).length === 0 ? [] : readRecords(ledger)) {
      if (index !== ++entries || mayRefuse(event)) return true;
      hasImport ||= event.kind === 'event' && event.action === 'dataset.imported';
    }
  } catch (error) {
    if (error instanceof Failure) return true;
    throw error;
  }
  // Stored rows that the log does not mention show that the log is not complete.
  return !hasImport && existsSync(content) && (await readdir(content)).length > 0;
}

function mayBeRefusal(line: Uint8Array): boolean {
  const record = decodeLine(line);
  return record === null || record === 'newer' || mayRefuse(record.event);
}

/** Returns a test of whether a refusal may have been recorded since this call. It decodes only new entries, so a run can use it at every step. */
export async function watchForRefusals(dataRoot: string): Promise<() => Promise<boolean>> {
  const { ledger } = dataFolders(dataRoot);
  const last = (await listSegments(ledger)).at(-1) ?? 0;
  let seen = { segment: last, lines: last === 0 ? 0 : ((await readSegment(ledger, last))?.lines.length ?? 0) };
  let isFound = false;
  return async () => {
    const from = seen;
    for (const segment of (await listSegments(ledger)).filter((one) => one >= from.segment)) {
      const lines = (await readSegment(ledger, segment))?.lines;
      isFound ||= lines?.slice(segment === from.segment ? from.lines : 0).some(mayBeRefusal) ?? true;
      seen = { segment, lines: lines?.length ?? 0 };
    }
    return isFound;
  };
}
