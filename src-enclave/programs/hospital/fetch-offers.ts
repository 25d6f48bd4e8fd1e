// Asks a consortium's server for this hospital's offers. It sends the hospital's identity and any that it has revoked, and reads no data.

import { expectDefined } from '../../common/base/expect.ts';
import { hasCode, isAbort } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { fetchedOffersSchema, type FetchedOffers } from '../../common/schemas/study/consortium.ts';
import type { MemberGrant } from '../../common/schemas/study/known-members.ts';
import { FrameError } from '../../common/wire/tensor-frame.ts';
import { isNewerPolicy } from '../../security/attestation/policy-file.ts';
import { addsNoSoftware } from '../../security/attestation/policy-software.ts';
import { expectServerAllowed } from '../../security/channel/attestation-rule.ts';
import { handshakeMs } from '../../security/channel/attested-connection.ts';
import { readRenewal, requestRenewal } from '../../security/channel/policy-renewal.ts';
import { routeToDesk } from '../../security/channel/route.ts';
import { Identity } from '../../security/consortium/identity.ts';
import type { DataQuestions } from './data-questions.ts';
import { openDeskLink } from './desk-link.ts';
import { asRefusal, type Connect } from './hospital-connection.ts';

const timeoutMs = 120_000;

/** @throws Failure if the server cannot be reached or verified; the signal's reason if it is stopped. */
export async function fetchOffers(
  data: Pick<DataQuestions, 'member'>,
  connect: Connect,
  stop: AbortSignal,
): Promise<FetchedOffers> {
  const grant = expectDefined(await data.member?.grant(), 'member grant');
  const { isSimulated, serverKey } = grant.server;
  expectServerAllowed({ isSimulated, unattested: serverKey === undefined ? undefined : { serverKey } });
  const signal = AbortSignal.any([stop, AbortSignal.timeout(timeoutMs)]);
  try {
    return await ask(grant, connect, signal).catch(async (error: unknown) => {
      const policy = hasCode(error, 'policy-refused', 'attestation-refused') && (await renewed(grant, connect, signal));
      if (typeof policy !== 'string') throw error;
      return await ask({ ...grant, server: { ...grant.server, policy } }, connect, signal);
    });
  } catch (error) {
    if (isAbort(error, stop)) throw error;
    if (error instanceof FrameError) throw failureFor('message-invalid', 'deskResponseUnexpected');
    const isLate = error instanceof Error && error.name === 'TimeoutError';
    throw isLate ? failureFor('server-unreachable', 'deskSilent') : asRefusal(error);
  }
}

async function ask({ seed, server, revocations }: MemberGrant, connect: Connect, signal: AbortSignal) {
  const { signer: key } = new Identity(Buffer.from(seed, 'base64'));
  const link = await openDeskLink({ party: 'hospital', key, server }, connect, signal);
  try {
    const { data: fetched } = fetchedOffersSchema.safeParse(await link.ask({ revocations }));
    if (fetched === undefined) throw failureFor('message-invalid', 'deskResponseUnexpected');
    return fetched;
  } finally {
    link.close();
  }
}

/** Returns a newer policy that the study office has signed, provided that it accepts no software beyond the known one. */
async function renewed({ server, officeKey }: MemberGrant, connect: Connect, signal: AbortSignal) {
  const { pipe } = await connect(server.address, signal);
  await routeToDesk(pipe);
  const told = await requestRenewal(pipe, AbortSignal.any([signal, AbortSignal.timeout(handshakeMs)]));
  const policy = told && readRenewal(told, null, officeKey);
  return policy && isNewerPolicy(policy, server.policy) && addsNoSoftware(policy, server.policy) ? policy : null;
}
