// What a provider's own layer adds to the chip's report: who may vouch for a virtual TPM, and what a token has to say.

import { createHash, generateKeyPairSync, sign } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { verifySnp } from '../../../src-enclave/security/attestation/amd-snp/verify.ts';
import { readAzureEvidence } from '../../../src-enclave/security/attestation/azure-vtpm/evidence.ts';
import { verifyAzure } from '../../../src-enclave/security/attestation/azure-vtpm/verify.ts';
import type { Policy } from '../../../src-enclave/security/attestation/context.ts';
import { kindOfEvidence, noDcap } from '../../../src-enclave/security/attestation/evidence-file.ts';
import {
  readPinnedKeys,
  verifyConfidentialSpace,
} from '../../../src-enclave/security/attestation/google-confidential-space/verify.ts';
import { genuine, hasGenuineEvidence } from '../../support/genuine-evidence.ts';
import { chip, chipId, makeReport, measurement } from '../../support/attestation/made-snp-reports.ts';

const atMs = Date.parse('2026-12-01T00:00:00Z');
const refusal = (code: string): unknown => expect.objectContaining({ code });

describe('a report whose host masks the chip ID', () => {
  const judged = (policy: Policy) =>
    verifySnp(
      new Uint8Array(makeReport({ chipId: new Uint8Array(64) })),
      { ...chip, vlek: null },
      { roots: [chip.root], atMs, binding: {}, policy },
    );

  it('takes the chip ID from its certificate', () => {
    expect(judged({}).facts['chipId']).toBe(chipId.toString('hex'));
    expect(judged({ chipId: [chipId.toString('hex')] }).checks).toContainEqual({ id: 'machine', verdict: 'proved' });
    expect(() => judged({ chipId: ['08'.repeat(64)] })).toThrow(refusal('identity-pin-mismatch'));
  });

  it('that names another chip is refused', () => {
    const report = new Uint8Array(makeReport({ chipId: new Uint8Array(64).fill(8) }));
    expect(() =>
      verifySnp(report, { ...chip, vlek: null }, { roots: [chip.root], atMs, binding: {}, policy: {} }),
    ).toThrow(refusal('chip-id-mismatch'));
  });
});

it('requires each mitigation that the policy names, at launch and now', () => {
  const judging =
    (minMitigations: Required<Policy>['minMitigations'], report = makeReport({ mitigations: [5n, 7n] })) =>
    () =>
      verifySnp(
        new Uint8Array(report),
        { ...chip, vlek: null },
        { roots: [chip.root], atMs, binding: {}, policy: { minMitigations } },
      );
  expect(judging({ launch: 4, current: 3 })).not.toThrow();
  for (const required of [{ launch: 2 }, { current: 8 }])
    expect(judging(required)).toThrow(refusal('tcb-below-minimum'));
  expect(judging({ current: 1 }, makeReport())).toThrow(refusal('tcb-below-minimum'));
});

describe('the virtual TPM of Azure', () => {
  const key = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const runtime = Buffer.from(
    JSON.stringify({ keys: [{ kid: 'HCLAkPub', ...key.publicKey.export({ format: 'jwk' }) }] }),
  );
  const pcrs = Array.from({ length: 24 }, (_, index) => Buffer.alloc(32, index));
  const nonce = Buffer.alloc(32, 9);
  const bigEndian = (value: number, bytes: number): Buffer => {
    const buffer = Buffer.alloc(bytes);
    buffer.writeUIntBE(value, 0, bytes);
    return buffer;
  };
  const message = Buffer.concat([
    bigEndian(0xff544347, 4),
    bigEndian(0x8018, 2),
    bigEndian(0, 2),
    bigEndian(nonce.length, 2),
    nonce,
    Buffer.alloc(25),
    bigEndian(1, 4),
    bigEndian(0xb, 2),
    Buffer.from([3, 255, 255, 255]),
    bigEndian(32, 2),
    createHash('sha256').update(Buffer.concat(pcrs)).digest(),
  ]);
  const quote = { message, signature: sign('sha256', message, key.privateKey), pcrs };

  const judged = (vmpl: number) => {
    const reportData = Buffer.concat([createHash('sha256').update(runtime).digest(), Buffer.alloc(32)]);
    const numbers = Buffer.alloc(20);
    for (const [index, value] of [0, 1, 2, 1, runtime.length].entries()) numbers.writeUInt32LE(value, 4 * index);
    const hclReport = Buffer.concat([
      Buffer.from('HCLA'),
      Buffer.alloc(28),
      makeReport({ vmpl, reportData }),
      numbers,
      runtime,
    ]);
    const policy = { measurement: [measurement.toString('hex')] };
    return verifyAzure(
      { hclReport, quote, tdQuote: null, vcek: chip.vcek },
      {
        snp: chip,
        dcap: noDcap,
      },
      { roots: [chip.root], atMs, binding: { nonce: nonce.toString('hex') }, policy },
    );
  };

  it('is accepted only with a report from the paravisor (VMPL 0), not from the guest', () => {
    expect(judged(0).class).toBe('hardware');
    for (const vmpl of [1, 2, 3]) expect(() => judged(vmpl)).toThrow(refusal('vmpl-not-allowed'));
  });

  it.runIf(hasGenuineEvidence)('is also read in the first evidence format: byte arrays and a PEM certificate', () => {
    const later = genuine('azure-vtpm/az-snp-vtpm-evidence-v1.json');
    const read = readAzureEvidence(later);
    const pem = `-----BEGIN CERTIFICATE-----\n${Buffer.from(read.vcek ?? []).toString('base64')}\n-----END CERTIFICATE-----\n`;
    const first = Buffer.from(
      JSON.stringify({
        quote: {
          signature: [...read.quote.signature],
          message: [...read.quote.message],
          pcrs: read.quote.pcrs.map((register) => [...register]),
        },
        report: [...read.hclReport],
        vcek: pem,
      }),
    );
    expect(kindOfEvidence(first)).toBe('azure-vtpm');
    expect(readAzureEvidence(first)).toEqual(read);
  });
});

describe('a Google attestation token', () => {
  const key = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const jwks = { keys: [{ ...key.publicKey.export({ format: 'jwk' }), kid: 'k' }] };
  const part = (value: unknown): string => Buffer.from(JSON.stringify(value)).toString('base64url');
  const seconds = atMs / 1000;
  const image = `sha256:${'ab'.repeat(32)}`;
  const judged = (claims: object, attributes = ['LATEST', 'STABLE', 'USABLE'], policy: Policy = {}) => {
    const payload = {
      iss: 'https://confidentialcomputing.googleapis.com',
      aud: 'study',
      iat: seconds - 60,
      nbf: seconds - 60,
      exp: seconds + 3000,
      dbgstat: 'disabled-since-boot',
      swname: 'CONFIDENTIAL_SPACE',
      secboot: true,
      hwmodel: 'GCP_INTEL_TDX',
      submods: { container: { image_digest: image }, confidential_space: { support_attributes: attributes } },
      ...claims,
    };
    const input = `${part({ alg: 'RS256', kid: 'k' })}.${part(payload)}`;
    const token = `${input}.${sign('sha256', Buffer.from(input), key.privateKey).toString('base64url')}`;
    return verifyConfidentialSpace(
      new Uint8Array(Buffer.from(token)),
      readPinnedKeys(Buffer.from(part(jwks), 'base64url')),
      {
        roots: [],
        atMs,
        binding: {},
        policy: { imageDigest: [image], ...policy },
      },
    );
  };

  it.each(['GCP_INTEL_TDX', 'GCP_AMD_SEV'])('is accepted from %s with a supported image', (hwmodel) => {
    expect(judged({ hwmodel }).facts).toMatchObject({ hwmodel, supportAttributes: ['LATEST', 'STABLE', 'USABLE'] });
  });

  it('is refused without memory encryption or without secure boot', () => {
    expect(() => judged({ hwmodel: 'GCP_SHIELDED_VM' })).toThrow(refusal('memory-not-encrypted'));
    expect(() => judged({ secboot: false })).toThrow(refusal('workload-not-allowed'));
  });

  it.each([[['USABLE']], [['EXPERIMENTAL']], [[]]])(
    'is refused if the image’s support attributes are %j',
    (attributes) => {
      expect(() => judged({}, attributes)).toThrow(refusal('image-not-supported'));
    },
  );
});
