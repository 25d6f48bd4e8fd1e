// Implements `cloister egress`, which reports from the audit log what has left this computer. It changes nothing.

import { dataFolders } from '../../../common/base/data-root.ts';
import { egressOf } from '../../../security/ledger/egress.ts';
import type { StudyEgress } from '../../../common/schemas/datasets/data-view.ts';
import { formatBytes } from '../../../reports/format.ts';
import type { Invocation } from '../invocation.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { localDate } from '../../../reports/local-time.ts';

/** @throws Failure run-invalid, state-newer, no-permission. */
export async function runEgressCommand({ context, print }: Invocation): Promise<ExitCode> {
  const studies = await egressOf(dataFolders(context.dataRoot).ledger);
  const mismatches = studies.reduce((sum, study) => sum + study.mismatches, 0);
  const lines = studies.length === 0 ? ['No study has sent any data from this computer.'] : studies.flatMap(describe);
  print({ studies, mismatches }, lines);
  return mismatches === 0 ? exitCodes.ok : exitCodes.evidenceBad;
}

/**
 * Describes how much data was sent, and whether it included anything equivalent to records.
 * @param hasStates True if hidden states of this hospital's texts were sent, as in a split study.
 */
export function describeEgress(bytes: number, sealing: string, hasStates: boolean): string {
  const records = hasStates
    ? '. This includes hidden states, which are as sensitive as the records: nearly every word of a text can be recovered from them.'
    : '; no records were sent.';
  return `${formatBytes(bytes)}, ${sealing}${records}`;
}

function describe(egress: StudyEgress): readonly string[] {
  const { study, sent, enclaveTotal, relayTotal, firstAt, lastAt, mismatches } = egress;
  return [
    `${study}, ${localDate(firstAt)} to ${localDate(lastAt)}: ${describeEgress(enclaveTotal, 'end-to-end encrypted unless the study runs on Flower', sent.activations > 0)}`,
    `  adapters ${formatBytes(sent.adapters)}, activations ${formatBytes(sent.activations)}, counts ${formatBytes(sent.counts)}, handshakes ${formatBytes(sent.handshake)}, heartbeats ${formatBytes(sent.heartbeats)}`,
    mismatches === 0
      ? `  The enclave and the network relay both counted ${enclaveTotal} bytes.`
      : `  The enclave counted ${enclaveTotal} bytes, but the network relay counted ${relayTotal}. Other data may have been sent. Tell your IT department and keep the audit log.`,
  ];
}
