// cloister policy, and what hospitals and servers then accept by its file. The TPMs are made up: RSA keys that sign a quote.

import { createHash, createPublicKey, generateKeyPairSync, sign } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { acceptedSoftware, acceptPolicy } from '../../../src-enclave/security/attestation/policy-file.ts';
import { systemClock } from '../../../src-enclave/common/base/clock.ts';
import { sha256Hex } from '../../../src-enclave/common/base/digest.ts';
import { encodeEvidence } from '../../../src-enclave/security/channel/evidence-message.ts';
import { hospitalEvidence } from '../../../src-enclave/programs/cli/server/evidence-flags.ts';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import { serverCheck } from '../../../src-enclave/programs/hospital/server-check.ts';
import { readImage } from '../../../src-enclave/programs/server/image/unified-image.ts';
import { simulatedProvider } from '../../../src-enclave/federation/server/evidence/simulated.ts';
import { expectAttestedHospital } from '../../../src-enclave/federation/server/hospital-evidence.ts';
import { expectUsable } from '../../../src-enclave/federation/server/office-folder.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { madeUpFirmware, madeUpImage, madeUpParts } from '../../support/made-up-image.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fakeContext } from './support/fake-context.ts';

const reportData = Buffer.alloc(64, 1);
const terms = { ...sampleTerms(), isSimulated: false, attestsHospitals: true } as const;
const signer = generateKeyPairSync('ed25519').privateKey;

function madeUpTpm() {
  const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const der = publicKey.export({ format: 'der', type: 'spki' });
  const quote = (image = madeUpImage(), answers = reportData): Uint8Array => {
    const started: Record<number, string> = readImage(image, 'image').pcrs;
    const pcrs = Array.from({ length: 16 }, (_, index) => started[index] ?? '00'.repeat(32));
    const digest = createHash('sha256').update(pcrs.join(''), 'hex').digest('hex');
    const attest = `ff544347801800000020${sha256Hex(answers)}${'00'.repeat(25)}00000001000b03ffff000020${digest}`;
    const message = Buffer.from(attest, 'hex');
    const [signed, signature] = [message, sign('sha256', message, privateKey)].map((bytes) => bytes.toString('base64'));
    const evidence = { ak_public: der.toString('base64'), tpm_quote: { message: signed, signature, pcrs } };
    return encodeEvidence({ kind: 'tpm2', evidence: Buffer.from(JSON.stringify(evidence)), collateral: [] });
  };
  return { key: sha256Hex(der), quote };
}
const [server, ward] = [madeUpTpm(), madeUpTpm()];
const changed = madeUpImage({ initrd: Buffer.from('an initrD') });

/** An argument `@name` is one of the files. */
async function policy(...args: readonly string[]) {
  const folder = temporaryFolder();
  const files = {
    'cloister.efi': madeUpImage(),
    firmware: madeUpFirmware(),
    signer: signer.export({ format: 'pem', type: 'pkcs8' }),
    rules: '{"minTcb": {"snp": 23}, "pcrs": {"0": ["00"]}}',
    software: '{"measurement": ["00"]}',
  };
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  const context = { ...fakeContext(), nowMs: Date.now };
  const given = ['--out', '@policy.json', ...args].map((arg) => arg.replace(/^@/, `${folder}/`));
  const exitCode = await runProgram(['policy', folder, ...given], context);
  const text = exitCode === 0 ? readFileSync(join(folder, 'policy.json'), 'utf8') : '';
  return { exitCode, said: context.stderr.text, text, bytes: Buffer.from(text) };
}

it('signs a policy that names the release of each measurement, and keeps further rules', async () => {
  const snp = ['--snp-firmware', '@firmware', '--vcpus', '4', '--vcpu-type', 'EPYC-Genoa'];
  const { bytes } = await policy('--tpm-key', server.key, ...snp, '--rules', '@rules', '--sign', '@signer');
  const trust = { keys: [createPublicKey(signer)], threshold: 1 };
  expect(acceptPolicy(bytes, { trust, atMs: Date.now(), lastVersion: 0 }).policy).toMatchObject({
    measurement: [expect.stringMatching(/^6145395d/)],
    minTcb: { snp: 23 },
    pcrs: { 0: ['00'], 4: [readImage(madeUpImage(), 'image').pcrs[4]] },
  });
  expect(acceptedSoftware(bytes)).toEqual({ releases: [madeUpParts.release], hasUnnamed: false });
});

it('lets hospitals accept that image on that machine, and nothing else', async () => {
  const { text } = await policy('--tpm-key', server.key, '--hospital-tpm-key', ward.key);
  const check = serverCheck({ policy: text, terms }, 0, systemClock, async () => {});
  expect(await check(server.quote(), reportData, null)).toMatchObject({ kind: 'tpm2' });
  await expect(check(server.quote(changed), reportData, null)).rejects.toThrow(/measurement-not-allowed/);
  await expect(check(ward.quote(), reportData, null)).rejects.toThrow(/identity-pin-mismatch/);
});

it('lets the server admit that image on a hospital’s machine, and nothing else', async () => {
  const { bytes } = await policy('--tpm-key', server.key, '--hospital-tpm-key', ward.key);
  const admit = (message?: Uint8Array, atMs = Date.now()): void =>
    expectAttestedHospital(message && Buffer.from(message).toString(), reportData, bytes, atMs);
  expect(() => admit(ward.quote())).not.toThrow();
  for (const [message, code, atMs] of [
    [ward.quote(changed), 'measurement-not-allowed'],
    [server.quote(), 'identity-pin-mismatch'],
    [ward.quote(undefined, Buffer.alloc(64)), 'binding-mismatch'],
    [encodeEvidence(await simulatedProvider().make(reportData)), 'simulated-not-allowed'],
    [ward.quote(), 'policy-expired', Date.now() + 91 * 86_400_000],
  ] as const)
    expect(() => admit(message, atMs)).toThrow(
      expect.objectContaining({ code: 'machine-refused', cause: expect.objectContaining({ code }) }),
    );
  expect(() => admit()).toThrow(/did not pass attestation/);
});

it('fails early for the office and the hospital if hospital attestation is not set up as the terms require', async () => {
  const { text } = await policy('--tpm-key', server.key);
  expect(() => expectUsable(terms, 'ws://127.0.0.1:1', text)).toThrow(/--hospital-tpm-key/);
  await expect(hospitalEvidence(terms, {})).rejects.toThrow(/requires each hospital’s machine to pass attestation/);
  await expect(hospitalEvidence(sampleTerms(), { evidence: 'tpm' })).rejects.toThrow(/Remove --evidence/);
});

it.each([
  [[], /--tpm-key or --snp-firmware/],
  [['--tpm-key', 'abc'], /64 hexadecimal digits/],
  [['--snp-firmware', '@firmware'], /--vcpus is required/],
  [['--tpm-key', server.key, '--sign', '@rules'], /not an unencrypted Ed25519 private key/],
  [['--tpm-key', server.key, '--rules', '@software'], /must not contain measurements/],
  [['--tpm-key', server.key, '--out', '@rules'], /already exists/],
])('refuses invalid options with a reason (%#)', async (args, sentence) => {
  expect(await policy(...args)).toMatchObject({ exitCode: 2, said: expect.stringMatching(sentence) });
});
