// Who may speak for the firmware of a platform, and for which machines a hospital asks.

import { sign } from 'node:crypto';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { verifyTcbInfo } from '../../../src-enclave/security/attestation/intel-dcap/collateral.ts';
import { casesNamed, verifyCase } from './evidence-cases.ts';
import { makeCertificate, pemOf, type Made } from '../../support/attestation/made-certificates.ts';

it('accepts TCB info only from the root’s signing certificate, not from a platform’s key', () => {
  const root = makeCertificate('root', true);
  const signer = makeCertificate('signing', false, root);
  const platforms = makeCertificate('platforms', true, root);
  const platform = makeCertificate('platform', false, platforms);
  const text = Buffer.from(
    JSON.stringify({
      id: 'TDX',
      version: 3,
      issueDate: '2026-01-01T00:00:00Z',
      nextUpdate: '2027-01-01T00:00:00Z',
      fmspc: '00',
      pceId: '00',
      tcbEvaluationDataNumber: 1,
      tcbLevels: [],
    }),
  );
  const stated = (by: Made, ...chain: readonly Made[]) => {
    const signature = sign('sha256', text, { key: by.key, dsaEncoding: 'ieee-p1363' });
    const context = { roots: [root.certificate], atMs: Date.parse('2026-06-01T00:00:00Z'), binding: {}, policy: {} };
    return () => verifyTcbInfo({ text, signature }, pemOf(by, ...chain), context);
  };
  const refused = expect.objectContaining({ code: 'collateral-signature-invalid' });
  expect(stated(signer, root)().value.id).toBe('TDX');
  expect(stated(platform, platforms, root)).toThrow(refused);
  expect(stated(platforms, root)).toThrow(refused);
});

it.runIf(casesNamed('tdx-v4-up-to-date').length > 0)(
  'accepts only a listed machine if the policy lists machines',
  () => {
    const [one] = casesNamed('tdx-v4-up-to-date');
    if (one === undefined) throw new TypeError('no such case');
    const { facts } = verifyCase(one);
    const judged = (ppid: string) => verifyCase({ ...one, policy: { ...one.policy, ppid: [ppid] } });
    expect(judged(z.string().parse(facts['ppid'])).checks).toContainEqual({ id: 'machine', verdict: 'proved' });
    expect(() => judged('00'.repeat(16))).toThrow(expect.objectContaining({ code: 'identity-pin-mismatch' }));
  },
);
