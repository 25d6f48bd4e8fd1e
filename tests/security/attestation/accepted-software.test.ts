import { expect, it } from 'vitest';
import { acceptedSoftware } from '../../../src-enclave/security/attestation/policy-file.ts';

const first = { version: '0.1.0', digest: 'a'.repeat(64) };
const second = { version: '0.2.0', digest: 'b'.repeat(64) };
const releases = [
  { ...first, measurements: ['02', 'A4', 'a5'] },
  { ...second, measurements: ['02', 'b4'] },
];
const dates = { validFrom: '2026-01-01T00:00:00Z', validUntil: '2027-01-01T00:00:00Z' };

it.each([
  [{ accept: { allowSimulated: true } }, [], false],
  [{ accept: { measurement: ['a5'] } }, [], true],
  [{ accept: { pcrs: { 0: ['ff'], 2: ['02'], 4: ['a4'] }, measurement: ['a5'] }, releases }, [first], false],
  [{ accept: { pcrs: { 4: ['a4', 'b4'] } }, releases }, [first, second], false],
  [{ accept: { pcrs: { 4: ['a4'] }, measurement: ['ff'] }, releases }, [first], true],
])('names the releases whose measurements are accepted: %j', (parts, named, hasUnnamed) => {
  const file = { schema: 1, policy: { name: 'servers', version: 1, ...dates, ...parts }, signatures: [] };
  expect(acceptedSoftware(Buffer.from(JSON.stringify(file)))).toEqual({ releases: named, hasUnnamed });
});
