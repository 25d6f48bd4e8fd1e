import { describe, expect, it } from 'vitest';
import {
  isWithin,
  softwareOfPolicy,
  weakestServer,
} from '../../../src-enclave/security/attestation/policy-software.ts';
import { saySoftware } from '../../../src-enclave/common/i18n/software-messages.ts';

const dates = { validFrom: '2026-01-01T00:00:00Z', validUntil: '2027-01-01T00:00:00Z' };
const accept = { measurement: ['aa', 'bb'], pcrs: { 4: ['cc'] }, akPublicSha256: ['dd'], allowVmpl: [0] };

const softwareOf = (changed: object, more: object = {}) =>
  softwareOfPolicy(
    Buffer.from(
      JSON.stringify({
        schema: 1,
        signatures: [],
        policy: { name: 'A', version: 1, ...dates, accept: { ...accept, ...changed }, ...more },
      }),
    ),
  );

describe('the software of a policy', () => {
  it.each<[string, object, object?]>([
    ['other dates', {}, { name: 'B', version: 2, validUntil: '2028-01-01T00:00:00Z' }],
    ['the same values, written otherwise', { measurement: ['BB', 'aa', 'aa'] }],
    ['fewer programs', { measurement: ['aa'] }],
    ['newer firmware', { minTcb: { snp: 24 } }],
  ])('stays approved with %s', (_, changed, more) => {
    expect(isWithin(softwareOf(changed, more), softwareOf({}))).toBe(true);
  });

  it.each<[string, object, object?]>([
    ['another program', { measurement: ['aa', 'ee'] }],
    ['a list that is left out', { measurement: undefined }],
    ['another register in place of one', { pcrs: { 7: ['cc'] } }],
    ['another kind of machine', { mrEnclave: ['aa'] }],
    ['debugging', { allowDebug: true }],
    ['simulated evidence', { allowSimulated: true }],
    ['another TPM', { akPublicSha256: ['dd', 'ee'] }],
    ['any privilege level', { allowVmpl: undefined }],
    ['software of hospitals', {}, { hospitals: { measurement: ['aa'] } }],
  ])('needs a new approval with %s', (_, changed, more) => {
    expect(isWithin(softwareOf(changed, more), softwareOf({}))).toBe(false);
  });

  it('is described by release, with whether this computer runs the same one', () => {
    const releases = [true, false].map((isOwn, index) => ({
      version: `0.${index}.0`,
      digest: `${index}`.repeat(64),
      isOwn,
    }));
    const software = {
      releases,
      hasUnnamed: true,
      server: 'tpm',
      isSimulated: false,
      digest: '',
      isApproved: true,
    } as const;
    expect(saySoftware(software, 'en')).toMatch(
      /^Cloister 0.0.0 \(0{12}\), the same release .* Cloister 0.1.0 \(1{12}\), a different release .* office’s claim.* does not name a release .* The operator can read/,
    );
  });

  it.each([
    ['tpm', {}],
    ['debug', { akPublicSha256: undefined, allowDebug: true }],
    ['confidential', { akPublicSha256: undefined }],
  ])('reports %s as the weakest accepted server with %j', (kind, changed) => {
    expect(weakestServer(softwareOf(changed))).toBe(kind);
  });
});
