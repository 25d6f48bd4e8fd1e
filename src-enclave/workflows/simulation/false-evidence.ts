// Makes a simulated server's evidence, either honest or falsified in a way that hospitals must detect.

import { randomBytes } from 'node:crypto';
import { makeSimulated } from '../../security/attestation/simulated/verify.ts';
import { encodeEvidence } from '../../security/channel/evidence-message.ts';
import type { Tampering } from '../../common/schemas/results/run-links.ts';
import { simulatedMeasurement } from '../../federation/server/evidence/simulated.ts';

export type FalseKind = 'honest' | Tampering | 'wrong-policy';

function evidenceOf(kind: FalseKind, reportData: Uint8Array): Uint8Array {
  switch (kind) {
    case 'wrong-software':
      return makeSimulated(new Uint8Array(32).fill(7), reportData);
    case 'other-connection':
      return makeSimulated(simulatedMeasurement(), new Uint8Array(randomBytes(64)));
    case 'altered-evidence': {
      const text = Buffer.from(makeSimulated(simulatedMeasurement(), reportData)).toString('utf8');
      return new Uint8Array(
        Buffer.from(
          text.replace(/"signature":"(.)/, (_, digit: string) => `"signature":"${digit === '0' ? '1' : '0'}`),
        ),
      );
    }
    case 'honest':
    case 'wrong-policy':
      return makeSimulated(simulatedMeasurement(), reportData);
  }
}

/** Returns the evidence message for a handshake. */
export function falseEvidence(kind: FalseKind, reportData: Uint8Array): Uint8Array {
  return encodeEvidence({ kind: 'simulated', evidence: evidenceOf(kind, reportData), collateral: [] });
}
