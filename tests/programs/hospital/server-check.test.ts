// What a hospital lets count as proof of its server, whatever the server brings along.

import { createHash, generateKeyPairSync, sign } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { approvesSoftware, type Policy } from '../../../src-enclave/security/attestation/context.ts';
import type { VerifiedEvidence } from '../../../src-enclave/security/attestation/proved.ts';
import { makeSimulated } from '../../../src-enclave/security/attestation/simulated/verify.ts';
import { systemClock } from '../../../src-enclave/common/base/clock.ts';
import { encodeEvidence } from '../../../src-enclave/security/channel/evidence-message.ts';
import { expectAttested, serverCheck, ServerRefused } from '../../../src-enclave/programs/hospital/server-check.ts';
import type { StudyRecipe } from '../../../src-enclave/common/schemas/study/study.ts';
import { casesNamed, filesOf, verifyCase } from '../../security/attestation/evidence-cases.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';

const reportData = new Uint8Array(64).fill(7);

/** A token that says whatever its maker likes, with the key that it is signed with beside it. */
function selfMadeToken(): Uint8Array {
  const { privateKey, publicKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const part = (value: unknown): string => Buffer.from(JSON.stringify(value)).toString('base64url');
  const now = Math.floor(Date.now() / 1000);
  const claims = {
    iss: 'https://confidentialcomputing.googleapis.com',
    aud: 'anybody',
    exp: now + 3600,
    iat: now - 60,
    nbf: now - 60,
    eat_nonce: createHash('sha256').update(reportData).digest('base64url'),
    dbgstat: 'disabled-since-boot',
    swname: 'CONFIDENTIAL_SPACE',
    hwmodel: 'GCP_INTEL_TDX',
    submods: { container: { image_digest: 'sha256:approved' } },
  };
  const text = `${part({ alg: 'RS256', kid: 'mine' })}.${part(claims)}`;
  const token = `${text}.${sign('sha256', Buffer.from(text), privateKey).toString('base64url')}`;
  const keys = { keys: [{ ...publicKey.export({ format: 'jwk' }), kid: 'mine' }] };
  return encodeEvidence({
    kind: 'google-confidential-space',
    evidence: Buffer.from(token),
    collateral: [Buffer.from(JSON.stringify(keys))],
  });
}

const policyFor = (accept: object): string =>
  JSON.stringify({
    schema: 1,
    policy: { name: 'p', version: 1, validFrom: '2026-01-01T00:00:00Z', validUntil: '2099-01-01T00:00:00Z', accept },
    signatures: [],
  });

const refusalOf = async (accept: object, evidence: Uint8Array, terms = sampleTerms({ isSimulated: false })) =>
  await serverCheck({ policy: policyFor(accept), terms }, 0, systemClock, async () => {})(
    evidence,
    reportData,
    null,
  ).then(
    () => null,
    (error: unknown) => (error instanceof ServerRefused ? error.reason : error),
  );

it('refuses a token that is signed with a key supplied by the server itself', async () => {
  expect(await refusalOf({ imageDigest: ['sha256:approved'] }, selfMadeToken())).toBe('certificate-missing');
});

it('refuses simulated evidence in a real study, whatever the policy allows', async () => {
  const evidence = encodeEvidence({
    kind: 'simulated',
    evidence: makeSimulated(new Uint8Array(32), reportData),
    collateral: [],
  });
  const accept = { allowSimulated: true };
  expect(await refusalOf(accept, evidence)).toBe('simulated-not-allowed');
  expect(await refusalOf(accept, evidence, sampleTerms({ isSimulated: true }))).toBeNull();
});

it('accepts only hardware-signed evidence in a split study', () => {
  const recipe: StudyRecipe = { ...sampleTerms().recipe, split: { cut: 1, format: 'fp16', noise: 0 } };
  const terms = sampleTerms({ isSimulated: false, recipe });
  const judged = (evidenceClass: VerifiedEvidence['class']) => (): void =>
    expectAttested(terms, {
      kind: 'tpm2',
      class: evidenceClass,
      facts: {},
      validUntilMs: null,
      checks: (['root', 'software'] as const).map((id) => ({ id, verdict: 'proved' })),
    });
  for (const other of ['delegated', 'device', 'transparency'] as const)
    expect(judged(other), other).toThrow(expect.objectContaining({ code: 'hardware-not-proved' }));
  expect(judged('hardware')).not.toThrow();
});

it('recognises policies that approve no software, which no server could meet', () => {
  const list = ['ab'];
  for (const policy of [{}, { mrTd: list }, { allowSimulated: true, chipId: list }])
    expect(approvesSoftware(policy)).toBe(false);
  for (const policy of [{ mrTd: list, rtmrs: { 1: list } }, { measurement: list }, { pcrs: { 0: list } }])
    expect(approvesSoftware(policy)).toBe(true);
});

describe.runIf(casesNamed('azure-snp').length > 0)(
  'genuine hardware is accepted only if all its software is approved:',
  () => {
    const judged = (name: string, policy: Policy) => (): void => {
      const [one] = casesNamed(name);
      if (one === undefined) throw new TypeError('no such case');
      expectAttested(sampleTerms({ isSimulated: false }), verifyCase({ ...one, policy: { ...one.policy, ...policy } }));
    };
    const refused = expect.objectContaining({ code: 'measurement-not-allowed' });
    const nitroImage =
      'f4d48b81a460c9916d1e685119074bf24660afd3e34fae9fca0a0d28d9d5599936332687e6f66fc890ac8cf150142d8b';

    it('measurements for another kind of machine do not count', () => {
      const name = 'nitro-leaf-not-before-plus-1s';
      expect(judged(name, { mrTd: [nitroImage], measurement: [nitroImage] })).toThrow(refused);
      expect(judged(name, { pcrs: { 0: [nitroImage] } })).not.toThrow();
    });

    it('a TDX guest needs both its firmware and its kernel approved', () => {
      const [one] = casesNamed('tdx-v4-up-to-date');
      const { mrTd, rtmrs } = z
        .object({ mrTd: z.string(), rtmrs: z.array(z.string()) })
        .parse(one === undefined ? null : verifyCase(one).facts);
      const kernel = rtmrs[1] ?? '';
      expect(judged('tdx-v4-up-to-date', { mrTd: [mrTd] })).toThrow(refused);
      expect(judged('tdx-v4-up-to-date', { mrTd: [mrTd], rtmrs: { 1: [mrTd] } })).toThrow(refused);
      expect(judged('tdx-v4-up-to-date', { mrTd: [mrTd], rtmrs: { 1: [kernel] } })).not.toThrow();
    });

    it('Azure needs both its firmware and its PCRs approved, because any guest can fake a virtual TPM', () => {
      const [one] = casesNamed('azure-snp');
      const { measurement } = z
        .object({ measurement: z.string() })
        .parse(one === undefined ? null : verifyCase(one).facts);
      const register = Buffer.from((one === undefined ? null : filesOf(one).get('pcrs:4')) ?? []).toString('hex');
      expect(judged('azure-snp', { pcrs: { 4: [register] } })).toThrow(refused);
      expect(judged('azure-snp', { measurement: [measurement] })).toThrow(refused);
      expect(judged('azure-snp', { measurement: [measurement], pcrs: { 4: [register] } })).not.toThrow();
    });
  },
);
