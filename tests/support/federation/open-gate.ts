import { DisclosureGate } from '../../../src-enclave/client/hospital/disclosure-gate.ts';
import type { InvitationBody } from '../../../src-enclave/protocol/study/study.ts';

/** Returns the gate of a hospital whose rows are not registered, and which keeps no audit log. */
export function openGate({ terms, hospital, validates }: InvitationBody): DisclosureGate {
  const hasNoise = terms.recipe.privacy !== undefined;
  return new DisclosureGate({ terms, hospital, validates, hasNoise, rows: 'a file', log: async () => {} });
}
