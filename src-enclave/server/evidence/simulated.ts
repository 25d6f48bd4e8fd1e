// Produces simulated evidence, which attests nothing. Its measurement is a hash of the product's name and version.

import { expectBytes } from '../../base/expect.ts';
import { createHash } from 'node:crypto';
import { makeSimulated } from '../../attestation/simulated/verify.ts';
import { productVersion } from '../../base/assets.ts';
import type { EvidenceProvider } from './provider.ts';

export function simulatedMeasurement(): Uint8Array {
  return new Uint8Array(createHash('sha256').update(`cloister ${productVersion()} simulated server`).digest());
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
