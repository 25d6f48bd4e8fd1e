// The verifiers of Nitro documents and of entries of a transparency log, on makers that do not exist.

import { createHash, generateKeyPairSync, sign } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { verifyNitro } from '../../../src-enclave/security/attestation/aws-nitro/verify.ts';
import type { VerifyContext } from '../../../src-enclave/security/attestation/context.ts';
import { AttestationError } from '../../../src-enclave/security/attestation/errors.ts';
import { pinnedRoots } from '../../../src-enclave/security/attestation/pinned-roots.ts';
import { verifyRekor } from '../../../src-enclave/security/attestation/rekor/verify.ts';
import { makeNitroDocument, nitroRoot } from '../../support/attestation/made-nitro.ts';

const atMs = Date.UTC(2026, 5, 1);
const refusal = (code: string): unknown => expect.objectContaining({ code });

describe('a Nitro document', () => {
  const document = makeNitroDocument({ nonce: Uint8Array.of(1, 2) });
  const context = { roots: [nitroRoot], atMs, binding: { nonce: '0102' }, policy: { pcrs: { 0: ['ab'.repeat(48)] } } };

  it('proves its registers and its nonce', () => {
    expect(verifyNitro(document, context).facts).toMatchObject({ nonce: '0102', pcrs: { 2: 'ab'.repeat(48) } });
  });

  it.each<[string, Partial<VerifyContext>]>([
    ['root-not-pinned', { roots: pinnedRoots('aws') }],
    ['certificate-expired', { atMs: Date.UTC(2041, 0, 1) }],
    ['binding-mismatch', { binding: { nonce: '0103' } }],
    ['measurement-not-allowed', { policy: { pcrs: { 0: ['cd'.repeat(48)] } } }],
  ])('is refused with %s', (code, change) => {
    expect(() => verifyNitro(document, { ...context, ...change })).toThrow(refusal(code));
  });

  it('is refused if the enclave is in debug mode', () => {
    expect(() => verifyNitro(makeNitroDocument({ image: 0 }), { ...context, binding: {} })).toThrow(
      refusal('debug-enabled'),
    );
  });

  it('is refused if a bit is flipped or it is truncated', () => {
    for (let index = 0; index < document.length; index += 41)
      for (const altered of [document.with(index, (document[index] ?? 0) ^ 1), document.slice(0, index)])
        expect(() => verifyNitro(altered, context)).toThrow(AttestationError);
  });
});

describe('an entry of a transparency log', () => {
  const sha256 = (...parts: readonly Uint8Array[]): Buffer =>
    createHash('sha256').update(Buffer.concat(parts)).digest();
  const makeKey = () => {
    const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    return {
      pem: Buffer.from(publicKey.export({ format: 'pem', type: 'spki' })),
      id: sha256(publicKey.export({ format: 'der', type: 'spki' })),
      sign: (bytes: string | Buffer) => sign('sha256', Buffer.from(bytes), privateKey),
    };
  };
  const [log, endorser] = [makeKey(), makeKey()];
  const validity = { notBefore: '2026-01-01T00:00:00Z', notAfter: '2027-01-01T00:00:00Z' };
  const subject = 'ab'.repeat(32);
  const payload = Buffer.from(JSON.stringify({ subject: [{ digest: { sha256: subject } }], predicate: { validity } }));
  const signature = endorser.sign(payload);
  const spec = {
    data: { hash: { algorithm: 'sha256', value: sha256(payload).toString('hex') } },
    signature: { content: signature.toString('base64'), publicKey: { content: endorser.pem.toString('base64') } },
  };
  const body = Buffer.from(JSON.stringify({ kind: 'hashedrekord', spec }));
  const sibling = Buffer.alloc(32, 5);
  const root = sha256(Uint8Array.of(1), sibling, sha256(Uint8Array.of(0), body));
  const note = `made-up\n2\n${root.toString('base64')}\n`;
  const entry = { body: body.toString('base64'), integratedTime: 1, logID: log.id.toString('hex'), logIndex: 1 };

  const judged = (proof: object = {}, context: object = {}) => {
    const inclusionProof = {
      checkpoint: `${note}\n— made-up ${Buffer.concat([log.id.subarray(0, 4), log.sign(note)]).toString('base64')}\n`,
      hashes: [sibling.toString('hex')],
      logIndex: 1,
      rootHash: root.toString('hex'),
      treeSize: 2,
      ...proof,
    };
    const verification = { inclusionProof, signedEntryTimestamp: log.sign(JSON.stringify(entry)).toString('base64') };
    return verifyRekor(
      { logEntry: Buffer.from(JSON.stringify({ id: { ...entry, verification } })), payload, signature },
      { atMs, logKey: log.pem, endorserKey: endorser.pem, policy: { subjectSha256: [subject] }, ...context },
    );
  };

  it('proves what was endorsed', () => {
    expect(judged().facts).toMatchObject({ subjectSha256: subject, treeSize: 2 });
  });

  it.each([
    ['root-not-pinned', {}, { logKey: endorser.pem }],
    ['inclusion-proof-invalid', { logIndex: 0 }, {}],
    ['checkpoint-invalid', { checkpoint: `${note}\n` }, {}],
    ['endorser-mismatch', {}, { endorserKey: log.pem }],
    ['endorsement-expired', {}, { atMs: Date.UTC(2028, 0, 1) }],
    ['measurement-not-allowed', {}, { policy: { subjectSha256: [] } }],
  ])('is refused with %s', (code, proof, context) => {
    expect(() => judged(proof, context)).toThrow(refusal(code));
  });
});
