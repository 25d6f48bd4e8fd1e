// Opens one connection to a consortium's desk, for a hospital or the study office. The server is verified before the visitor's key is sent.

import { createPublicKey, type KeyObject } from 'node:crypto';
import { systemClock } from '../../common/base/clock.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import type { ConsortiumServer } from '../../common/schemas/study/known-members.ts';
import { decodeTensorFrame, encodeTensorFrame, largestResultBytes } from '../../common/wire/tensor-frame.ts';
import { AttestedConnection, handshakeMs, runHandshake } from '../../security/channel/attested-connection.ts';
import { makeDeviceEvidence } from '../../security/channel/device-evidence.ts';
import { ClientHandshake, officePolicyId } from '../../security/channel/handshake.ts';
import { routeToDesk } from '../../security/channel/route.ts';
import { singleUseTransport } from '../../security/channel/transfers.ts';
import type { Connect } from './hospital-connection.ts';
import { serverCheck, type CheckedTerms, type VerifiedServer } from './server-check.ts';

export type DeskLink = {
  /** Sends a request, and returns the response without having validated it. */
  readonly ask: (message: object, tensors?: NamedTensors) => Promise<unknown>;
  readonly close: () => void;
};

type Visit = {
  readonly party: 'office' | 'hospital';
  readonly key: KeyObject;
  readonly server: ConsortiumServer;
  /** Present for a study whose mode makes further demands on the server. */
  readonly recipe?: CheckedTerms['recipe'];
};

/** @throws Failure server-unreachable, attestation-refused, policy-refused, server-key-wrong, enrolment-refused; ChannelError. */
export async function openDeskLink(visit: Visit, connect: Connect, signal: AbortSignal): Promise<DeskLink> {
  const { party, key, recipe } = visit;
  const { address, policy, serverKey, isSimulated } = visit.server;
  const terms = { isSimulated, recipe, unattested: serverKey === undefined ? undefined : { serverKey } };
  const check = serverCheck({ policy, terms }, 0, systemClock, async () => {});
  const { pipe, clockSkewMs } = await connect(address, signal);
  try {
    await routeToDesk(pipe);
    const withinMs = AbortSignal.any([signal, AbortSignal.timeout(handshakeMs)]);
    const handshake = new ClientHandshake<VerifiedServer>({
      policyId: officePolicyId,
      makeEvidence: async (reportData) => {
        const device = Buffer.from(makeDeviceEvidence(key, createPublicKey(key), reportData)).toString('base64');
        return await Promise.resolve(Buffer.from(JSON.stringify({ schema: 1, party, device })));
      },
      verifyPeer: async (evidence, reportData) => await check(evidence, reportData, clockSkewMs),
      enrolmentSecret: null,
    });
    const session = await runHandshake(pipe, handshake, withinMs);
    const options = { pad: null, makeEvidence: null, reattest: null };
    const connection = await AttestedConnection.open(pipe, session, options, withinMs);
    const transport = singleUseTransport(connection, session.exporter, largestResultBytes);
    return {
      ask: async (message, tensors) => {
        const frame = encodeTensorFrame(message, tensors ?? null, false, largestResultBytes);
        await transport.send(frame, tensors === undefined ? 'handshake' : 'adapters');
        return decodeTensorFrame(await transport.receive(signal), largestResultBytes).message;
      },
      close: () => {
        transport.close();
        pipe.close();
      },
    };
  } catch (error) {
    pipe.close();
    throw error;
  }
}
