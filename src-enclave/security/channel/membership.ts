// Lets hospitals authenticate each other through an untrusted server during synchronous training with secure aggregation. The study office
// certifies a signing key for each hospital and includes it in the invitation. A server that holds one invitation, for example because a
// hospital runs it, can therefore speak for that hospital only. The office can speak for all of them, so under terms with `ownKeys` this key
// serves only for admission, and sums are signed with keys that the hospitals made (secagg/own-keys.ts).

import { createPublicKey, hkdfSync, sign, verify, type KeyObject } from 'node:crypto';
import type { Membership } from '../../common/wire/masked-steps.ts';
import { devicePublicBytes, ed25519PrivateKey, ed25519PublicKey, makeDeviceEvidence } from './device-evidence.ts';

const [keyBytes, signatureBytes] = [32, 64];

const base64 = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64');
const certified = (hospital: string, signer: Uint8Array): Buffer =>
  Buffer.from(`cloister/1 member ${JSON.stringify([hospital, base64(signer)])}`);

/** Derives a hospital's membership credentials from a private key of the office that belongs to a single study. */
export function membershipOf(office: KeyObject, hospital: string): Membership {
  const officeBytes = office.export({ format: 'der', type: 'pkcs8' });
  const derive = (purpose: string): Uint8Array =>
    new Uint8Array(hkdfSync('sha256', officeBytes, new Uint8Array(), `cloister/1 ${purpose}`, 32));
  const seed = derive(`member ${hospital}`);
  const signer = devicePublicBytes(createPublicKey(ed25519PrivateKey(seed)));
  return {
    shared: base64(derive('members')),
    own: base64(seed),
    office: base64(devicePublicBytes(createPublicKey(office))),
    certificate: base64(sign(null, certified(hospital, signer), office)),
  };
}

/** Signs a statement. The proof consists of the public signing key, the signature and the key's certificate if it has one, in base64. */
export function signAsMember({ own, certificate }: Membership, statement: string): string {
  const signer = ed25519PrivateKey(Buffer.from(own, 'base64'));
  const signed = makeDeviceEvidence(signer, createPublicKey(signer), Buffer.from(statement));
  return base64(Buffer.concat([signed, Buffer.from(certificate, 'base64')]));
}

/** Returns true if the named hospital signed the statement with one of `signers` or, without them, with a key that the office certified. */
export function isSignedByMember(
  { office, signers }: Pick<Membership, 'office' | 'signers'>,
  hospital: string,
  statement: string,
  proof: string,
): boolean {
  const bytes = Buffer.from(proof, 'base64');
  const signer = bytes.subarray(0, keyBytes);
  const signature = bytes.subarray(keyBytes, keyBytes + signatureBytes);
  const certificate = bytes.subarray(keyBytes + signatureBytes);
  const isMember = signers
    ? signers.get(hospital)?.includes(base64(signer)) === true
    : verify(null, certified(hospital, signer), ed25519PublicKey(Buffer.from(office, 'base64')), certificate);
  return isMember && verify(null, Buffer.from(statement), ed25519PublicKey(signer), signature);
}
