// Produces simulated evidence, which attests nothing. Its measurement is the same in every release.

import { expectBytes } from '../../../common/base/expect.ts';
import { createHash } from 'node:crypto';
import { makeSimulated } from '../../../security/attestation/simulated/verify.ts';
import type { EvidenceProvider } from './provider.ts';

/** The text must not follow the product's version, because the policies of interrupted simulations hold its hash. */
export function simulatedMeasurement(): Uint8Array {
  return new Uint8Array(createHash('sha256').update('cloister 0.1.0 simulated server').digest());
}

/** @param measurement 32 bytes. */
export function simulatedProvider(measurement = simulatedMeasurement()): EvidenceProvider {
  expectBytes(measurement, 32, 'measurement');
  return {
    name: 'simulated',
    make: async (reportData) => ({
      kind: 'simulated',
      evidence: makeSimulated(measurement, reportData),
      collateral: [],
    }),
  };
}
