// Delivers a newer attestation policy to hospitals without new invitations. A hospital fetches the renewal from the server before it trusts
// that server, and verifies it with the study office's key from its invitation.

import { createPublicKey, sign, verify, type KeyObject } from 'node:crypto';
import { z } from 'zod';
import { canonicalJson } from '../../common/base/digest.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import { devicePublicBytes, ed25519PublicKey } from './device-evidence.ts';
import { withFirst, type Transport } from './transport.ts';

const renewalSchema = z.strictObject({
  renewal: z.strictObject({
    schema: z.literal(1),
    study: z.string().max(63),
    policy: z.string().min(2).max(1_000_000),
  }),
  signature: z.strictObject({ key: z.base64().max(64), value: z.base64().max(128) }),
});

/** The first bytes of the renewal request and its response. They differ from all handshake message types (see handshake.ts). */
const requestType = 5;
const responseType = 6;

export function makeRenewal(study: string, policy: string, office: KeyObject): string {
  const renewal = { schema: 1, study, policy };
  const value = sign(null, Buffer.from(canonicalJson(renewal)), office).toString('base64');
  const key = Buffer.from(devicePublicBytes(createPublicKey(office))).toString('base64');
  return JSON.stringify({ renewal, signature: { key, value } });
}

/**
 * Returns the text of the renewed policy, or null unless this office signed it for this study.
 * @param study Null accepts the policy of any of the office's studies.
 * @param officeKey 64 hexadecimal digits.
 */
export function readRenewal(bytes: Uint8Array, study: string | null, officeKey: string): string | null {
  let json: unknown;
  try {
    json = parseJsonBytes(bytes);
  } catch {
    return null;
  }
  const parsed = renewalSchema.safeParse(json);
  if (!parsed.success || parsed.data.renewal.study !== (study ?? parsed.data.renewal.study)) return null;
  const { renewal, signature } = parsed.data;
  const key = Buffer.from(officeKey, 'hex');
  const isSigned = verify(
    null,
    Buffer.from(canonicalJson(renewal)),
    ed25519PublicKey(key),
    Buffer.from(signature.value, 'base64'),
  );
  return isSigned ? renewal.policy : null;
}

/**
 * Requests the newest renewal from a server over a separate connection, which it then closes. Returns null if the server has none or the
 * request fails.
 */
export async function requestRenewal(pipe: Transport, signal: AbortSignal): Promise<Uint8Array | null> {
  try {
    await pipe.send(Uint8Array.of(requestType), 'handshake');
    const told = await pipe.receive(signal);
    return told[0] === responseType && told.length > 1 ? told.subarray(1) : null;
  } catch {
    return null;
  } finally {
    pipe.close();
  }
}

/**
 * If the connection starts with a renewal request, responds to it and returns null. Otherwise returns a transport that still delivers the
 * first message.
 */
export async function answerRenewal(
  pipe: Transport,
  renewal: string | null,
  signal: AbortSignal,
): Promise<Transport | null> {
  const first = await pipe.receive(signal);
  if (first.length === 1 && first[0] === requestType) {
    await pipe.send(Buffer.concat([Uint8Array.of(responseType), Buffer.from(renewal ?? '')]), 'handshake');
    return null;
  }
  return withFirst(first, pipe);
}
