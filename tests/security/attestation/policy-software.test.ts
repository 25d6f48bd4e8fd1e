import { describe, expect, it } from 'vitest';
import { isWithin, softwareOfPolicy } from '../../../src-enclave/security/attestation/policy-software.ts';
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

  it('is said by release, and whether this computer has it', () => {
    const releases = [true, false].map((isOwn, index) => ({
      version: `0.${index}.0`,
      digest: `${index}`.repeat(64),
      isOwn,
    }));
    expect(saySoftware({ releases, hasUnnamed: true, isSimulated: false, digest: '', isApproved: true }, 'en')).toBe(
      'Cloister 0.0.0 (000000000000), the same release as on this computer. Cloister 0.1.0 (111111111111), a different release from the one on this computer. The attestation policy does not name a release for this software. Ask the study office what it is.',
    );
  });
});
