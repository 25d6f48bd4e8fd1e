// Opens one connection from a study office to its server. The server passes attestation as it does for a hospital, and the office
// authenticates with its key.

import { createPublicKey, type KeyObject } from 'node:crypto';
import { systemClock } from '../../common/base/clock.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { AttestedConnection, handshakeMs, runHandshake } from '../../security/channel/attested-connection.ts';
import { makeDeviceEvidence } from '../../security/channel/device-evidence.ts';
import { ClientHandshake, officePolicyId } from '../../security/channel/handshake.ts';
import { officeSecretOf, transferKeyOf } from '../../security/channel/invitation.ts';
import {
  directBytesOf,
  PartialTransfers,
  Slots,
  stallMs,
  TransferTransport,
} from '../../security/channel/transfers.ts';
import {
  officeAnswerSchema,
  type OfficeOrder,
  type OfficeQuestion,
  type OfficeView,
} from '../../common/schemas/study/office.ts';
import { decodeTensorFrame, encodeTensorFrame, largestResultBytes } from '../../common/wire/tensor-frame.ts';
import type { UnlockedFolder } from '../../federation/server/office-folder.ts';
import type { Connect } from '../hospital/hospital-connection.ts';
import { serverCheck, type VerifiedServer } from '../hospital/server-check.ts';
import { routeToStudy } from '../../security/channel/route.ts';

const reattestEveryMs = 30 * 60_000;

export type OfficeLink = {
  readonly view: () => Promise<OfficeView>;
  /** Returns a round's adapter, or one of the deltas that it refers to. @throws Failure option-invalid if the server has none. */
  readonly adapterOf: (round: number, delta?: number) => Promise<NamedTensors>;
  /** @throws Failure option-invalid, policy-refused, disk-full or no-permission if the order cannot be carried out. */
  readonly order: (order: OfficeOrder) => Promise<OfficeView>;
  readonly close: () => void;
};

function claimOf(study: string, office: KeyObject, reportData: Uint8Array): Uint8Array {
  const evidence = makeDeviceEvidence(office, createPublicKey(office), reportData);
  const claim = { schema: 1, study, isOffice: true, device: Buffer.from(evidence).toString('base64') };
  return new Uint8Array(Buffer.from(JSON.stringify(claim)));
}

/** @throws Failure server-unreachable, attestation-refused, policy-refused, enrolment-refused, transport-closed; ChannelError. */
export async function openOfficeLink(
  { terms, studySecret, office }: UnlockedFolder,
  { server, policy }: { readonly server: string; readonly policy: string },
  connect: Connect,
  signal: AbortSignal,
): Promise<OfficeLink> {
  const check = serverCheck({ policy, terms }, 0, systemClock, async () => {});
  const enrolmentSecret = officeSecretOf(studySecret, terms.id);
  const { pipe, clockSkewMs } = await connect(server, signal);
  try {
    await routeToStudy(pipe, terms);
    const withinMs = AbortSignal.any([signal, AbortSignal.timeout(handshakeMs)]);
    const handshake = new ClientHandshake<VerifiedServer>({
      policyId: officePolicyId,
      makeEvidence: async (reportData) => await Promise.resolve(claimOf(terms.id, office, reportData)),
      verifyPeer: async (evidence, reportData) => await check(evidence, reportData, clockSkewMs),
      enrolmentSecret,
    });
    const session = await runHandshake(pipe, handshake, withinMs);
    const verify = async (evidence: Uint8Array, reportData: Uint8Array): Promise<void> => {
      await check(evidence, reportData, clockSkewMs);
    };
    const reattest = { everyMs: reattestEveryMs, withinMs: handshakeMs, verify };
    const connection = await AttestedConnection.open(
      pipe,
      session,
      { pad: null, makeEvidence: null, reattest },
      withinMs,
    );
    const transport = new TransferTransport(connection, {
      key: transferKeyOf(enrolmentSecret),
      partials: new PartialTransfers(),
      incoming: new Slots(1),
      outgoing: new Slots(1),
      stallMs,
      directBytes: directBytesOf(terms),
    });
    const ask = async (question: OfficeQuestion) => {
      await transport.send(encodeTensorFrame(question, null), 'counts');
      const { message, tensors } = decodeTensorFrame(await transport.receive(signal), largestResultBytes);
      const answer = officeAnswerSchema.parse(message);
      if (answer.kind === 'refused') throw failureFor(answer.code, 'serverReported', { reason: answer.reason });
      return { answer, tensors };
    };
    const viewAfter = async (question: OfficeQuestion): Promise<OfficeView> => {
      const { answer } = await ask(question);
      if (answer.kind === 'view') return answer.view;
      throw failureFor('message-invalid', 'officeResponseUnexpected');
    };
    return {
      view: async () => await viewAfter({ kind: 'view' }),
      order: async (order) => await viewAfter({ kind: 'order', order }),
      adapterOf: async (round, delta) => {
        const { tensors } = await ask({ kind: 'adapter', round, delta });
        if (tensors !== null) return tensors;
        throw failureFor('message-invalid', 'officeAdapterNotSent');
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
