// Builds the settings that every connection from a hospital to its study needs, whichever protocol runs over it: the invitation, the device
// key, the policy and the pad book.

import { systemClock } from '../../common/base/clock.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { expectServerAllowed } from '../../security/channel/attestation-rule.ts';
import { termsHash } from '../../security/channel/invitation.ts';
import type { Owner } from '../../security/channel/pad-book.ts';
import { openNextBook } from '../../security/channel/pad-shelf.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import type { HospitalJob, LeavingJob } from '../../common/schemas/study/hospital-job.ts';
import type { InvitationBody } from '../../common/schemas/study/study.ts';
import { expectSoftwareApproved } from '../../workflows/runs/study-software.ts';
import type { FlowerLink } from './flower-link.ts';
import type { HospitalFolder } from './hospital-folder.ts';
import type { Connect, HospitalConnectionEvent, HospitalConnectionOptions } from './hospital-connection.ts';
import type { VerifiedServer } from './server-check.ts';

/** A hospital's way to its server. Only a study process supplies `loadFlower`, so that the app's enclave holds no HTTP code. */
export type Route = { readonly connect: Connect; readonly loadFlower?: () => Promise<typeof FlowerLink> };

export const ownerOf = ({ terms, hospital }: InvitationBody): Owner => ({ termsHash: termsHash(terms), hospital });

/** @throws Failure pad-unusable if the study requires a pad book and the job names none. */
export function hospitalLink(
  invitation: InvitationBody,
  {
    padFolder,
    server = null,
    reattestEveryMs,
  }: Pick<LeavingJob, 'padFolder' | 'reattestEveryMs'> & Partial<Pick<LeavingJob, 'server'>>,
  folder: HospitalFolder,
  route: Route,
): Omit<HospitalConnectionOptions<never, never>, 'takePart' | 'gate' | 'connected'> & OverFlower {
  const { channel, waitsForPads } = invitation.terms;
  const isPadded = channel === 'pad';
  if (isPadded && padFolder === null) throw failureFor('pad-unusable', 'padNotGiven');
  return {
    invitation: {
      ...invitation,
      // The address may be overridden without a signature, because the server there must still pass attestation or hold the server's key.
      server: server ?? invitation.server,
      policy: folder.policy(invitation),
    },
    ...(!invitation.terms.unattested && {
      renewal: { officeKey: folder.officeKey, keep: async (text: string) => await folder.keepRenewal(text) },
    }),
    expectApproved: async (policy) => await expectSoftwareApproved(folder.path, policy),
    device: folder.device,
    connect: route.connect,
    openPad:
      isPadded && padFolder !== null
        ? async () => await openNextBook(padFolder, ownerOf(invitation), waitsForPads === true)
        : null,
    lastPolicyVersion: folder.policyVersion,
    onChecked: async (seen) => await folder.keepEvidence(seen),
    reattestEveryMs,
    clock: systemClock,
    ...(invitation.terms.flower === undefined ? {} : overFlower(invitation, folder.path, route)),
  };
}

/** Checks, before the data and the model are opened, that the hospital may connect and has what it needs to. @throws Failure. */
export function expectConnectable(
  invitation: InvitationBody,
  job: HospitalJob,
  folder: HospitalFolder,
  connect: Connect,
): void {
  // A virtual hospital, which is assigned its rows, connects only to a server of its own simulation.
  if (job.data.rows === null) expectServerAllowed(invitation.terms);
  hospitalLink(invitation, job, folder, { connect });
}

/** The extra connection options for a study that runs on a Flower SuperLink. */
type OverFlower = Partial<Pick<FlowerLink, 'connected' | 'reportEvaluation'>>;

/** Returns the options for connecting through Flower. The HTTP code is loaded only when such a study connects. */
function overFlower(invitation: InvitationBody, folder: string, { connect, loadFlower }: Route): OverFlower {
  let link: FlowerLink | null = null;
  return {
    connected: async function* (takePart, signal) {
      const Link = await expectDefined(loadFlower, 'Flower link')();
      link = new Link(invitation, folder, connect);
      return yield* link.connected(takePart, signal);
    },
    reportEvaluation: (judged) => link?.reportEvaluation(judged),
  };
}

/** The events about the connection itself, independent of the protocol that runs over it. */
type LinkEvent = Extract<
  HospitalConnectionEvent<never>,
  { readonly kind: 'connecting' | 'offline' | 'refused' | 'verified' | 'pad-burned' }
>;

/** Converts a connection event to the form in which events leave this process. */
export function toHospitalEvent(event: LinkEvent): HospitalEvent {
  switch (event.kind) {
    case 'connecting':
    case 'offline':
      return event;
    case 'refused':
      return { ...event, checks: event.checks.map((check) => ({ ...check })) };
    case 'verified':
      return verified(event.proved, event.isAgain);
    case 'pad-burned':
      return { kind: 'warning', code: event.code, message: event.message };
  }
}

export function verified(
  { kind, class: evidenceClass, facts, validUntilMs, checks }: VerifiedServer,
  isAgain: boolean,
): HospitalEvent {
  const proof = { kind, class: evidenceClass, facts, validUntilMs, checks: checks.map((check) => ({ ...check })) };
  return { kind: 'verified', proof, isAgain };
}
