// Implements `cloister egress`, which reports from the audit log what has left this computer. It changes nothing.

import { dataFolders } from '../base/data-root.ts';
import { egressOf } from '../ledger/egress.ts';
import type { StudyEgress } from '../protocol/datasets/data-view.ts';
import { formatBytes } from '../report/format.ts';
import type { Invocation } from './asked.ts';
import { type ExitCode, exitCodes } from './exit-codes.ts';

/** @throws Failure run-invalid, state-newer, no-permission. */
export async function runEgressCommand({ context, print }: Invocation): Promise<ExitCode> {
  const studies = await egressOf(dataFolders(context.dataRoot).ledger);
  const mismatches = studies.reduce((sum, study) => sum + study.mismatches, 0);
  const lines = studies.length === 0 ? ['Nothing has left this computer through a study.'] : studies.flatMap(describe);
  print({ studies, mismatches }, lines);
  return mismatches === 0 ? exitCodes.ok : exitCodes.evidenceBad;
}

/**
 * Describes how much data was sent, and whether it included anything equivalent to records.
 * @param hasStates True if hidden states of this hospital's texts were sent, as in a split study.
 */
export function describeEgress(bytes: number, sealing: string, hasStates: boolean): string {
  const records = hasStates
    ? '. Hidden states of texts are among them, which are worth what records are: nearly every word can be recovered.'
    : '; 0 bytes of records.';
  return `${formatBytes(bytes)}, ${sealing}${records}`;
}

function describe(egress: StudyEgress): readonly string[] {
  const { study, sent, enclaveTotal, relayTotal, firstAt, lastAt, mismatches } = egress;
  return [
    `${study}, ${firstAt.slice(0, 10)} to ${lastAt.slice(0, 10)}: ${describeEgress(enclaveTotal, 'sealed unless the study runs on Flower', sent.activations > 0)}`,
    `  adapters ${formatBytes(sent.adapters)}, activations ${formatBytes(sent.activations)}, counts ${formatBytes(sent.counts)}, handshakes ${formatBytes(sent.handshake)}, heartbeats ${formatBytes(sent.heartbeats)}`,
    mismatches === 0
      ? `  The enclave and the relay counted the same ${enclaveTotal} bytes.`
      : `  The enclave counted ${enclaveTotal} bytes and the relay ${relayTotal}. Something else may have left: tell your IT department, and keep the audit log.`,
  ];
}
