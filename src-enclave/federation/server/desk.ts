// The consortium's desk, which belongs to no study. The study office submits further studies there, and hospitals collect their offers.

import { asFailure, Failure } from '../../common/base/failure.ts';
import { jsonOrNull } from '../../common/base/json.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import {
  deskClaimSchema,
  deskQuestionSchema,
  offersRequestSchema,
  type DeskAnswer,
  type FetchedOffers,
  type Offer,
  type Submission,
} from '../../common/schemas/study/consortium.ts';
import { decodeTensorFrame, encodeTensorFrame, largestResultBytes } from '../../common/wire/tensor-frame.ts';
import { AttestedConnection, handshakeMs, runHandshake } from '../../security/channel/attested-connection.ts';
import { verifyDeviceEvidence } from '../../security/channel/device-evidence.ts';
import { ChannelError, expectPeer } from '../../security/channel/errors.ts';
import { officePolicyId, ServerHandshake } from '../../security/channel/handshake.ts';
import { answerRenewal } from '../../security/channel/policy-renewal.ts';
import { singleUseTransport } from '../../security/channel/transfers.ts';
import type { Transport } from '../../security/channel/transport.ts';
import type { DeskRecords } from './desk-records.ts';

/** The size limit of a submitted study, which consists mostly of its initial adapter. */
export const maxSubmissionBytes = 1 << 28;
const maxRequestBytes = 1 << 15;

type Desk = {
  readonly officeKey: string | null;
  readonly makeEvidence: (reportData: Uint8Array) => Promise<Uint8Array>;
  readonly records: DeskRecords;
  /** Called once the study office has authenticated. Anybody can make an identity, so a hospital's connection earns no such standing. */
  readonly onAdmitted: () => void;
  readonly offersFor: (identity: string) => readonly Offer[];
  /** @throws Failure if the study is refused. */
  readonly submit: (submission: Submission, initialAdapter: NamedTensors) => Promise<void>;
};

/** The identity of a hospital, or null for the study office. */
type Visitor = string | null;

function visitorOf(evidence: Uint8Array, reportData: Uint8Array, officeKey: string | null): Visitor {
  const { data: claim } = deskClaimSchema.safeParse(jsonOrNull(Buffer.from(evidence).toString()));
  if (claim === undefined) throw new ChannelError('message-malformed');
  const key = verifyDeviceEvidence(Buffer.from(claim.device, 'base64'), reportData);
  if (claim.party === 'hospital') return Buffer.from(key, 'hex').toString('base64');
  if (key === officeKey) return null;
  throw new Failure('enrolment-refused', 'The key does not belong to this server’s study office.');
}

/** Serves one connection until it ends. @throws ChannelError or Failure with the reason why it ended. */
export async function serveDesk(given: Transport, desk: Desk): Promise<void> {
  const { makeEvidence, officeKey, records } = desk;
  const withinMs = AbortSignal.timeout(handshakeMs);
  const pipe = await answerRenewal(given, records.renewal, withinMs);
  if (pipe === null) return;
  const handshake = new ServerHandshake<Visitor>({
    policyId: officePolicyId,
    makeEvidence,
    verifyPeer: async (evidence, reportData) => await Promise.resolve(visitorOf(evidence, reportData, officeKey)),
    enrolmentSecret: null,
  });
  const session = await runHandshake(pipe, handshake, withinMs);
  const connection = await AttestedConnection.open(
    pipe,
    session,
    { pad: null, reattest: null, makeEvidence },
    withinMs,
  );
  const { peer, exporter } = session;
  const transport = singleUseTransport(connection, exporter, peer === null ? maxSubmissionBytes : maxRequestBytes);
  const reply = async (message: DeskAnswer | FetchedOffers): Promise<void> =>
    await transport.send(encodeTensorFrame(message, null, false, largestResultBytes));
  try {
    if (peer === null) {
      desk.onAdmitted();
      for (;;) await reply(await answerOffice(await transport.receive(), desk));
    }
    await reply(await answerHospital(peer, await transport.receive(withinMs), desk));
    // The hospital closes the connection once it has the reply.
    await transport.receive(AbortSignal.timeout(handshakeMs));
  } finally {
    transport.close();
  }
}

async function answerHospital(identity: string, frame: Uint8Array, desk: Desk): Promise<FetchedOffers> {
  const { records, offersFor } = desk;
  const { data: request } = offersRequestSchema.safeParse(decodeTensorFrame(frame).message);
  expectPeer(request !== undefined, 'message-malformed');
  await records.revoke(request.revocations);
  const { cards, revocations } = records.directory;
  const isRevoked = revocations.some((one) => one.identity === identity);
  const offers = isRevoked ? [] : offersFor(identity).filter(({ expiresAt }) => Date.parse(expiresAt) > Date.now());
  const isMember = isRevoked || offers.length > 0 || cards.some((card) => card.identity === identity);
  return { offers, revocations: isMember ? revocations : [] };
}

async function answerOffice(frame: Uint8Array, { records, submit }: Desk): Promise<DeskAnswer> {
  const { message, tensors } = decodeTensorFrame(frame, largestResultBytes);
  const { data: asked } = deskQuestionSchema.safeParse(message);
  expectPeer(asked !== undefined, 'message-malformed');
  try {
    if (asked.kind === 'submit') await submit(asked, tensors ?? new Map());
    return { kind: 'directory', ...records.directory };
  } catch (thrown) {
    const error = asFailure(thrown, 'saving the study', 'try again');
    if (error instanceof Failure) return { kind: 'refused', code: error.code, reason: error.message };
    throw error;
  }
}
