// Opens one attested connection for a visitor who does not train: the study office, or a hospital at a consortium's desk. The server is
// verified before the visitor's key is sent.

import { createPublicKey, type KeyObject } from 'node:crypto';
import { systemClock } from '../../common/base/clock.ts';
import { AttestedConnection, handshakeMs, runHandshake } from '../../security/channel/attested-connection.ts';
import { makeDeviceEvidence } from '../../security/channel/device-evidence.ts';
import { ClientHandshake, officePolicyId } from '../../security/channel/handshake.ts';
import type { Transport } from '../../security/channel/transport.ts';
import type { Connect } from './hospital-connection.ts';
import { serverCheck, type CheckedTerms, type VerifiedServer } from './server-check.ts';

type Visit = {
  readonly address: string;
  readonly policy: string;
  readonly terms: CheckedTerms;
  /** Tells the server whom the connection is for. */
  readonly route: (pipe: Transport) => Promise<void>;
  readonly key: KeyObject;
  /** The fields that identify the visitor. They are sent with the proof of its key. */
  readonly claim: object;
  readonly enrolmentSecret: Uint8Array | null;
  /** If it is given, the server must pass attestation again at this interval. */
  readonly reattestEveryMs?: number;
};

/**
 * The caller closes the pipe.
 * @throws Failure server-unreachable, attestation-refused, policy-refused, server-key-wrong, enrolment-refused; ChannelError.
 */
export async function visitServer(visit: Visit, connect: Connect, signal: AbortSignal) {
  const { key, claim, enrolmentSecret, reattestEveryMs: everyMs } = visit;
  const check = serverCheck(visit, 0, systemClock, async () => {});
  const { pipe, clockSkewMs } = await connect(visit.address, signal);
  try {
    await visit.route(pipe);
    const deadline = AbortSignal.any([signal, AbortSignal.timeout(handshakeMs)]);
    const verifyPeer = async (evidence: Uint8Array, reportData: Uint8Array) =>
      await check(evidence, reportData, clockSkewMs);
    const handshake = new ClientHandshake<VerifiedServer>({
      policyId: officePolicyId,
      makeEvidence: async (reportData) => {
        const device = Buffer.from(makeDeviceEvidence(key, createPublicKey(key), reportData)).toString('base64');
        return await Promise.resolve(Buffer.from(JSON.stringify({ schema: 1, ...claim, device })));
      },
      verifyPeer,
      enrolmentSecret,
    });
    const session = await runHandshake(pipe, handshake, deadline);
    const verify = async (...given: Parameters<typeof verifyPeer>): Promise<void> => void (await verifyPeer(...given));
    const reattest = everyMs === undefined ? null : { everyMs, withinMs: handshakeMs, verify };
    const options = { pad: null, makeEvidence: null, reattest };
    return { pipe, session, connection: await AttestedConnection.open(pipe, session, options, deadline) };
  } catch (error) {
    pipe.close();
    throw error;
  }
}
