import { DisclosureGate } from '../../../src-enclave/programs/hospital/disclosure-gate.ts';
import { noJournal } from '../../../src-enclave/programs/hospital/response-journal.ts';
import type { InvitationBody } from '../../../src-enclave/common/schemas/study/study.ts';

/** Returns the gate of a hospital whose rows are not registered, and which keeps no audit log. */
export function openGate({ terms, hospital, validates }: InvitationBody): DisclosureGate {
  const hasNoise = terms.recipe.privacy !== undefined;
  return new DisclosureGate({
    terms,
    hospital,
    validates,
    hasNoise,
    rows: 'a file',
    rowsSha256: '',
    journal: noJournal,
    log: async () => {},
  });
}
