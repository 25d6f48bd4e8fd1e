// The TLS identity of an accelerator. Clients pin its public key, so its certificate only carries that key and needs no authority.

import { createHash, createPublicKey, generateKeyPairSync, sign, X509Certificate, type KeyObject } from 'node:crypto';

/** `key` and `cert` are in PEM format. */
export type AcceleratorIdentity = { readonly key: string; readonly cert: string; readonly fingerprint: string };

const tags = { integer: 0x02, bits: 0x03, id: 0x06, text: 0x0c, time: 0x17, longTime: 0x18, sequence: 0x30, set: 0x31 };

/** Encodes a DER value of less than 64 KiB (X.690, section 8.1). */
function der(tag: keyof typeof tags, ...parts: readonly Uint8Array[]): Buffer {
  const content = Buffer.concat(parts);
  const { length } = content;
  const digits = length < 0x1_00 ? [length] : [length >> 8, length & 0xff];
  const head = length < 0x80 ? digits : [0x80 + digits.length, ...digits];
  return Buffer.concat([Buffer.of(tags[tag], ...head), content]);
}

/** Returns a self-signed certificate that never expires (RFC 5280, section 4.1). */
function certificateOf(privateKey: KeyObject): X509Certificate {
  const ecdsaWithSha256 = der('sequence', der('id', Buffer.from('2a8648ce3d040302', 'hex')));
  const commonName = der('id', Buffer.from('550403', 'hex'));
  const name = der('sequence', der('set', der('sequence', commonName, der('text', Buffer.from('accelerator')))));
  const validity = der(
    'sequence',
    der('time', Buffer.from('200101000000Z')),
    der('longTime', Buffer.from('99991231235959Z')),
  );
  const publicKey = createPublicKey(privateKey).export({ format: 'der', type: 'spki' });
  const signed = der('sequence', der('integer', Buffer.of(1)), ecdsaWithSha256, name, validity, name, publicKey);
  const signature = der('bits', Buffer.of(0), sign('sha256', signed, privateKey));
  return new X509Certificate(der('sequence', signed, ecdsaWithSha256, signature));
}

export const fingerprintOf = ({ publicKey }: X509Certificate): string =>
  createHash('sha256')
    .update(publicKey.export({ format: 'der', type: 'spki' }))
    .digest('hex');

/** @param privateKey A P-256 key, because every TLS 1.3 library supports that curve. By default, a new key is generated. */
export function acceleratorIdentity(
  privateKey = generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey,
): AcceleratorIdentity {
  if (privateKey.asymmetricKeyDetails?.namedCurve !== 'prime256v1') throw new TypeError('expected a P-256 key');
  const certificate = certificateOf(privateKey);
  const key = String(privateKey.export({ format: 'pem', type: 'pkcs8' }));
  return { key, cert: certificate.toString(), fingerprint: fingerprintOf(certificate) };
}
