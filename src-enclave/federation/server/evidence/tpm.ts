// Uses a TPM 2.0 for attestation quotes, and for a key that only the currently running software can obtain. Both rely on primary keys,
// which a TPM derives from its seed and a template, so they are the same at every start and nothing needs to be stored.

import { createPublicKey, randomBytes } from 'node:crypto';
import { type Bytes, toHex } from '../../../security/attestation/bytes.ts';
import { shortReportData } from '../../../security/attestation/connection-binding.ts';
import { sha256Hex } from '../../../common/base/digest.ts';
import { Failure } from '../../../common/base/failure.ts';
import { createSerialQueue } from '../../../common/base/serial-queue.ts';
import type { EvidenceProvider } from './provider.ts';
import { sized, u16, u32, withTpm, type Tpm } from './tpm-commands.ts';

// The constants come from TCG, "Trusted Platform Module Library, Part 2: Structures": TPM_ALG_ID, TPM_RH and TPMA_OBJECT.
const algorithm = { rsa: 0x01, hmac: 0x05, keyedHash: 0x08, sha256: 0x0b, none: 0x10, rsassa: 0x14 } as const;
const permanent = { owner: 0x40000001, none: 0x40000007, password: 0x40000009, endorsement: 0x4000000b } as const;
/**
 * The attributes fixedTPM, fixedParent, sensitiveDataOrigin, noDA and sign. The key is generated inside the TPM, never leaves it, and is
 * not locked out after power cuts.
 */
const signingKey = 0x2 | 0x10 | 0x20 | 0x400 | 0x40000;
const userWithAuth = 0x40;
const adminWithPolicy = 0x80;
/** A restricted key signs only structures that the TPM itself has produced. */
const restricted = 0x10000;

/** PCR 10 is omitted because Linux extends it at run time, so it could change between reading and quoting. */
const quotedPcrs = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 11, 12, 13, 14, 15];
const pcrsAtOnce = 8;

const takeSized = (answer: Bytes): Uint8Array => answer.take(answer.u16be());

/** Encodes a TPML_PCR_SELECTION for the SHA-256 bank. */
function selection(pcrs: readonly number[]): Buffer {
  const map = pcrs.reduce((bits, index) => bits | (1 << index), 0);
  return Buffer.concat([u32(1), u16(algorithm.sha256), Buffer.of(3, map, map >> 8, map >> 16)]);
}

/** Runs `work` with the handle at the start of a response, and then flushes the handle, because a TPM has room for only three. */
async function withLoaded<Result>(tpm: Tpm, answer: Bytes, work: (handle: number) => Promise<Result>): Promise<Result> {
  const handle = answer.u32be();
  try {
    return await work(handle);
  } finally {
    await tpm('FlushContext', { parameters: [u32(handle)] });
  }
}

async function createPrimary(tpm: Tpm, hierarchy: number, template: readonly Uint8Array[]): Promise<Bytes> {
  const parameters = [sized(sized(), sized()), sized(...template), sized(), u32(0)];
  return await tpm('CreatePrimary', { handles: [hierarchy], session: permanent.password, parameters });
}

/** `publicKey` is a SubjectPublicKeyInfo. `context` reloads the key, which is much faster than deriving it again. */
type AttestationKey = { readonly publicKey: Buffer; readonly context: Uint8Array };

async function attestationKey(tpm: Tpm): Promise<AttestationKey> {
  const answer = await createPrimary(tpm, permanent.endorsement, [
    ...[algorithm.rsa, algorithm.sha256].map(u16),
    u32(signingKey | userWithAuth | restricted),
    sized(),
    ...[algorithm.none, algorithm.rsassa, algorithm.sha256, 2048].map(u16),
    u32(0),
    sized(),
  ]);
  return await withLoaded(tpm, answer, async (handle) => {
    answer.u32be();
    const n = Buffer.from(takeSized(answer).subarray(-256)).toString('base64url');
    const key = createPublicKey({ key: { kty: 'RSA', n, e: 'AQAB' }, format: 'jwk' });
    const saved = await tpm('ContextSave', { handles: [handle] });
    return { publicKey: key.export({ format: 'der', type: 'spki' }), context: saved.take(saved.left) };
  });
}

/**
 * Returns the hash of the attestation key, by which a policy enrols this TPM (`akPublicSha256`).
 * @throws Failure option-invalid, server-failed.
 */
export async function tpmKeyOf(path: string): Promise<string> {
  return sha256Hex((await withTpm(path, attestationKey)).publicKey);
}

/** Returns the PCR values by index, with an empty string for those that are not quoted. */
async function readPcrs(tpm: Tpm): Promise<readonly string[]> {
  const pcrs = Array.from({ length: 16 }, () => '');
  for (let at = 0; at < quotedPcrs.length; at += pcrsAtOnce) {
    const asked = quotedPcrs.slice(at, at + pcrsAtOnce);
    const answer = await tpm('PCR_Read', { parameters: [selection(asked)] });
    answer.u32be();
    if (!selection(asked).equals(answer.take(selection(asked).length)))
      throw new Failure(
        'option-invalid',
        'This TPM has no active SHA-256 PCR bank. Enable the bank in the firmware settings.',
      );
    answer.u32be();
    for (const index of asked) pcrs[index] = toHex(takeSized(answer));
  }
  return pcrs;
}

async function quote(tpm: Tpm, { publicKey, context }: AttestationKey, nonce: Uint8Array): Promise<Uint8Array> {
  const pcrs = await readPcrs(tpm);
  return await withLoaded(tpm, await tpm('ContextLoad', { parameters: [context] }), async (handle) => {
    const parameters = [sized(nonce), u16(algorithm.none), selection(quotedPcrs)];
    const answer = await tpm('Quote', { handles: [handle], session: permanent.password, parameters });
    answer.u32be();
    const message = Buffer.from(takeSized(answer)).toString('base64');
    // Skip the signature's scheme and hash algorithm, which are those of the key.
    answer.u32be();
    const signature = Buffer.from(takeSized(answer)).toString('base64');
    return Buffer.from(
      JSON.stringify({ ak_public: publicKey.toString('base64'), tpm_quote: { message, signature, pcrs } }),
    );
  });
}

/** @throws Failure option-invalid, server-failed. */
export async function tpmProvider(path: string): Promise<EvidenceProvider> {
  const key = await withTpm(path, async (tpm) => {
    await readPcrs(tpm);
    return await attestationKey(tpm);
  });
  const inTurn = createSerialQueue();
  return {
    name: 'tpm',
    make: async (reportData) => {
      const ask = async () => await withTpm(path, async (tpm) => await quote(tpm, key, shortReportData(reportData)));
      return { kind: 'tpm2', evidence: await inTurn(ask), collateral: [] };
    },
  };
}

/**
 * Derives 32 bytes from `purpose`, this TPM and the current values of `pcrs`. They are an HMAC with a key that the TPM uses only while the
 * PCRs have these values. A sealed blob would not be enough, because anyone can seal a key of their own choice to the same values and
 * substitute it.
 * @throws Failure option-invalid, server-failed.
 */
export async function sealedKey(path: string, pcrs: readonly number[], purpose: Uint8Array): Promise<Uint8Array> {
  return await withTpm(path, async (tpm) => {
    const policySession = Buffer.of(1);
    const started = await tpm('StartAuthSession', {
      handles: [permanent.none, permanent.none],
      parameters: [sized(randomBytes(32)), sized(), policySession, u16(algorithm.none), u16(algorithm.sha256)],
    });
    return await withLoaded(tpm, started, async (session) => {
      await tpm('PolicyPCR', { handles: [session], parameters: [sized(), selection(pcrs)] });
      const policy = takeSized(await tpm('PolicyGetDigest', { handles: [session] }));
      const created = await createPrimary(tpm, permanent.owner, [
        ...[algorithm.keyedHash, algorithm.sha256].map(u16),
        u32(signingKey | adminWithPolicy),
        sized(policy),
        ...[algorithm.hmac, algorithm.sha256].map(u16),
        sized(),
      ]);
      return await withLoaded(tpm, created, async (key) => {
        const parameters = [sized(purpose), u16(algorithm.sha256)];
        const answer = await tpm('HMAC', { handles: [key], session, parameters });
        answer.u32be();
        return takeSized(answer);
      });
    });
  });
}
