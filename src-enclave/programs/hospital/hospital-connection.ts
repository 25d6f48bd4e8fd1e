// Manages a hospital's connection to a study's server. It verifies the server's attestation, runs the protocol, and reconnects whenever the
// connection is lost. It gives up on a refusal, which needs the user's attention.

import { randomBytes, type KeyObject } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { isNewerPolicy } from '../../security/attestation/policy-file.ts';
import type { Check } from '../../security/attestation/proved.ts';
import type { Clock } from '../../common/base/clock.ts';
import { Failure, isAbort } from '../../common/base/failure.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { AttestedConnection, handshakeMs, runHandshake } from '../../security/channel/attested-connection.ts';
import { makeDeviceEvidence } from '../../security/channel/device-evidence.ts';
import { ChannelError } from '../../security/channel/errors.ts';
import { ClientHandshake, policyIdOf } from '../../security/channel/handshake.ts';
import { transferKeyOf } from '../../security/channel/invitation.ts';
import type { PadBook } from '../../security/channel/pad-book.ts';
import { requestRenewal, readRenewal } from '../../security/channel/policy-renewal.ts';
import {
  directBytesOf,
  PartialTransfers,
  Slots,
  stallMs,
  TransferTransport,
} from '../../security/channel/transfers.ts';
import type { Conversation, ParticipantEvent } from '../../federation/participants/participant.ts';
import {
  waitNoteSchema,
  type InvitationBody,
  type ProgressNote,
  type WaitNote,
} from '../../common/schemas/study/study.ts';
import { padWantedCode } from '../../common/schemas/study/pad-use.ts';
import type { DisclosureGate } from './disclosure-gate.ts';
import { clear } from './message-contents.ts';
import { isNetworkFailure, type Connected } from './relay-pipe.ts';
import { serverCheck, ServerRefused, type SeenEvidence, type VerifiedServer } from './server-check.ts';
import { routeToStudy } from '../../security/channel/route.ts';
import type { Card } from '../../common/schemas/study/consortium.ts';

const firstRetryMs = 500;
const maxRetryMs = 30_000;

export type Connect = (server: string, signal: AbortSignal) => Promise<Connected>;

export type HospitalConnectionOptions<Event, Result = NamedTensors> = {
  readonly invitation: InvitationBody;
  readonly device: { readonly privateKey: KeyObject; readonly publicKey: KeyObject };
  /** The hospital's card, which the server passes on to the study office. */
  readonly card?: Card | null | undefined;
  /** The protocol to run once both sides are authenticated. It is restarted after a lost connection. */
  readonly takePart: Conversation<Event, Result>;
  /** Checks that everything `takePart` sends is declared in the terms and permitted, and records it in the audit log. */
  readonly gate: DisclosureGate;
  readonly connect: Connect;
  /** Opens this hospital's side of its current pad book. Null if the study does not use one-time pads. */
  readonly openPad: (() => Promise<PadBook>) | null;
  readonly lastPolicyVersion: number;
  /** Allows a newer policy from the server to be accepted if `officeKey` has signed it. If absent, only the invitation's policy is used. */
  readonly renewal?: { readonly officeKey: string; readonly keep: (text: string) => Promise<void> };
  /** Called before each connection with the current policy. It throws if the policy's software has not been approved. */
  readonly expectApproved?: (policy: string) => Promise<void>;
  readonly onChecked?: (seen: SeenEvidence) => Promise<void>;
  readonly onVerifiedAgain?: (proved: VerifiedServer) => Promise<void>;
  readonly onWaiting?: (note: WaitNote) => void;
  /** The interval at which the server must pass attestation again. */
  readonly reattestEveryMs: number;
  readonly clock: Clock;
  /** Replaces the attested channel with another route to the server, such as Flower. Returns the protocol's result. */
  readonly connected?: (
    takePart: Conversation<Event, Result>,
    signal: AbortSignal,
  ) => AsyncGenerator<HospitalConnectionEvent<Event>, Result, void>;
};

export type HospitalConnectionEvent<Event> =
  | { readonly kind: 'connecting'; readonly server: string }
  | { readonly kind: 'verified'; readonly proved: VerifiedServer; readonly isAgain: boolean }
  | { readonly kind: 'refused'; readonly code: string; readonly checks: readonly Check[] }
  | {
      readonly kind: 'offline';
      readonly code: string;
      readonly message: string;
      readonly sinceMs: number;
      readonly retryInMs: number;
      /** Present if the hospital waits for a pad book. */
      readonly lacking?: 'empty' | 'missing';
    }
  | { readonly kind: 'pad-burned'; readonly code: 'pad-restored' | 'pad-skipped'; readonly message: string }
  | ParticipantEvent<Event>;

/** The channel errors that mean a lost connection, which is retried. Other channel errors count as refusals. */
const transientCodes = new Set<string>([
  'evidence-late',
  'record-forged',
  'record-malformed',
  'record-missing',
  'record-reflected',
  'record-replayed',
  'session-closed',
  'transfer-stalled',
]);

/**
 * Refusals that occur before both sides are authenticated. Anybody who relays the messages could cause them, or forge the server's reason
 * for closing, so they are final only when they occur repeatedly.
 */
const unauthenticatedCodes = new Set<string>([
  'channel-refused',
  'enrolment-refused',
  'evidence-forged',
  'finished-invalid',
  'folder-copied',
  'invitation-expired',
  'key-exchange-invalid',
  'machine-refused',
  'message-malformed',
  'message-too-large',
  'message-unexpected',
  'pad-other-book',
  'policy-refused',
  'version-unsupported',
]);
const maxRefusals = 3;

const isUnauthenticatedRefusal = (error: unknown): boolean =>
  (error instanceof ChannelError || error instanceof Failure) && unauthenticatedCodes.has(error.code);

function isTransient(error: unknown): boolean {
  if (error instanceof ChannelError) return transientCodes.has(error.code);
  if (error instanceof Failure) return isNetworkFailure(error);
  return error instanceof Error && error.name === 'TimeoutError';
}

/** Returns what would let the hospital continue: another pad book (`empty`), or the server's side of this one (`missing`). */
function lackOfPads(error: unknown): 'empty' | 'missing' | null {
  const code = error instanceof ChannelError ? error.code : error instanceof Failure && error.cause;
  return code === 'pad-empty' ? 'empty' : code === 'pad-missing' ? 'missing' : null;
}

/** True if the server failed the policy or uses a different one. In both cases the study office may have renewed the policy. */
const isPolicyFailure = (error: unknown): boolean =>
  error instanceof Failure && (error.code === 'policy-refused' || error.code === 'attestation-refused');

export function asRefusal(error: unknown): unknown {
  if (!(error instanceof ChannelError)) return error;
  const code = error.code.startsWith('pad-') ? 'pad-unusable' : 'channel-refused';
  return failureFor(code, 'channelFailed', { reason: error.message, code: error.code }, { cause: error });
}

export class HospitalConnection<Event, Result = NamedTensors> {
  readonly #options: HospitalConnectionOptions<Event, Result>;
  readonly #partials = new PartialTransfers();
  #note: ((note: ProgressNote) => void) | null = null;
  #checkNow: (() => void) | null = null;
  #hasVerified = false;
  /** The current attestation policy: the invitation's, or a newer one from the same study office. */
  #policy: string;
  /** A random id of this process. Two ids in use at once with the same device key tell the server that there are two computers. */
  readonly #process = randomBytes(16).toString('base64');

  constructor(options: HospitalConnectionOptions<Event, Result>) {
    this.#options = options;
    this.#policy = options.invitation.policy;
  }

  /** Reports training progress to the server, if connected. */
  async reportProgress(note: ProgressNote): Promise<void> {
    // The number of steps reveals the number of rows, so the report is sent only if the terms declare row counts, and is logged as a
    // disclosure.
    await this.#options.gate.report(clear('row-count'), () => this.#note?.(note));
  }

  readonly #takePart: Conversation<Event, Result> = (transport, signal) =>
    this.#options.takePart(this.#options.gate.guard(transport), signal);

  /** Asks the server for a fresh attestation now, if connected. */
  checkServer(): void {
    this.#checkNow?.();
  }

  /**
   * Runs the protocol to completion, reconnecting when the connection drops, and returns its result.
   * @throws Failure if the user must decide something; the signal's reason if it is aborted.
   */
  async *run(signal: AbortSignal): AsyncGenerator<HospitalConnectionEvent<Event>, Result, void> {
    const { clock, invitation, connected } = this.#options;
    let sinceMs: number | null = null;
    let attempts = 0;
    let refusals = 0;
    for (;;) {
      yield { kind: 'connecting', server: invitation.server };
      try {
        const session = connected?.(this.#takePart, signal) ?? this.#connected(signal);
        for (;;) {
          const next = await session.next();
          if (next.done === true) return next.value;
          if (next.value.kind === 'announced' || next.value.kind === 'round-completed')
            [sinceMs, attempts, refusals] = [null, 0, 0];
          // The linear stage before rounds announces nothing, but the hospital is online again all the same.
          if (next.value.kind === 'verified') sinceMs = null;
          yield next.value;
        }
      } catch (error) {
        if (isAbort(error, signal)) throw error;
        if (isPolicyFailure(error) && (await this.#renewPolicy(signal))) {
          yield {
            kind: 'notice',
            message: 'The study office has renewed the attestation policy that the server must satisfy.',
          };
          continue;
        }
        if (error instanceof ServerRefused) yield { kind: 'refused', code: error.reason, checks: error.checks };
        const isDoubtful = isUnauthenticatedRefusal(error) && ++refusals < maxRefusals;
        const lacking = invitation.terms.waitsForPads ? lackOfPads(error) : null;
        if (!isDoubtful && !lacking && !isTransient(error)) throw asRefusal(error);
        sinceMs ??= clock.now();
        const retryInMs = Math.min(maxRetryMs, firstRetryMs * 2 ** Math.min(attempts++, 10));
        const { code, message } = described(error);
        yield { kind: 'offline', code, message, sinceMs, retryInMs, ...(lacking && { code: padWantedCode, lacking }) };
        // An abort ends the pause. Its generic error is discarded, so that the next line throws the signal's own reason.
        await pause(retryInMs, undefined, { signal }).catch(() => {});
        signal.throwIfAborted();
      }
    }
  }

  async *#connected(signal: AbortSignal): AsyncGenerator<HospitalConnectionEvent<Event>, Result, void> {
    const { invitation, connect, clock, lastPolicyVersion, openPad, reattestEveryMs } = this.#options;
    const { onChecked = async () => {}, onVerifiedAgain = async () => {} } = this.#options;
    const policy = this.#policy;
    await this.#options.expectApproved?.(policy);
    const check = serverCheck({ ...invitation, policy }, lastPolicyVersion, clock, onChecked);
    const enrolmentSecret = new Uint8Array(Buffer.from(invitation.enrolmentSecret, 'base64'));
    const { pipe, clockSkewMs, prove } = await connect(invitation.server, signal);
    let pad: PadBook | null = null;
    try {
      await routeToStudy(pipe, invitation.terms);
      const handshake = new ClientHandshake<VerifiedServer>({
        policyId: policyIdOf(Buffer.from(policy, 'utf8')),
        makeEvidence: async (reportData) =>
          this.#claim(reportData, invitation.terms.attestsHospitals && (await prove?.(reportData))),
        verifyPeer: async (evidence, reportData) => await check(evidence, reportData, clockSkewMs),
        enrolmentSecret,
      });
      const withinMs = AbortSignal.any([signal, AbortSignal.timeout(handshakeMs)]);
      const session = await runHandshake(pipe, handshake, withinMs);
      yield { kind: 'verified', proved: session.peer, isAgain: this.#hasVerified };
      this.#hasVerified = true;
      pad = openPad === null ? null : await openPad();
      const connection = await AttestedConnection.open(
        pipe,
        session,
        {
          pad,
          namesBook: invitation.terms.waitsForPads === true,
          makeEvidence: null,
          reattest: {
            everyMs: reattestEveryMs,
            withinMs: handshakeMs,
            verify: async (evidence, reportData) => {
              await onVerifiedAgain(await check(evidence, reportData, clockSkewMs));
            },
          },
        },
        withinMs,
      );
      if (connection.hadForgottenPad)
        yield {
          kind: 'pad-burned',
          code: 'pad-restored',
          message:
            'This pad book was copied or restored from a backup: the server has already used one-time pads that this copy lists as unused. Those pads were skipped and will not be reused.',
        };
      else if (pad?.wasAbandoned === true)
        yield {
          kind: 'pad-burned',
          code: 'pad-skipped',
          message: 'Part of the pad book was skipped after a crash, so that no one-time pad is used twice.',
        };
      const transport = new TransferTransport(connection, {
        key: transferKeyOf(enrolmentSecret),
        partials: this.#partials,
        incoming: new Slots(1),
        outgoing: new Slots(1),
        stallMs,
        directBytes: directBytesOf(invitation.terms),
        onNote: (bytes) => this.#options.onWaiting?.(readWaitNote(bytes)),
      });
      this.#checkNow = () => void connection.checkNow();
      this.#note = (note) => {
        transport.note(Buffer.from(JSON.stringify(note))).catch(() => {});
      };
      try {
        return yield* this.#takePart(transport, signal);
      } finally {
        this.#note = null;
        this.#checkNow = null;
        transport.close();
      }
    } finally {
      pipe.close();
      await pad?.close();
    }
  }

  /** Asks the server, on a separate connection, for a newer policy signed by the study office. Returns true if one was adopted. */
  async #renewPolicy(signal: AbortSignal): Promise<boolean> {
    const { invitation, connect, renewal } = this.#options;
    if (renewal === undefined) return false;
    try {
      const { pipe } = await connect(invitation.server, signal);
      await routeToStudy(pipe, invitation.terms);
      const told = await requestRenewal(pipe, AbortSignal.any([signal, AbortSignal.timeout(handshakeMs)]));
      const text = told === null ? null : readRenewal(told, invitation.terms.id, renewal.officeKey);
      if (told === null || text === null || !isNewerPolicy(text, this.#policy)) return false;
      await renewal.keep(Buffer.from(told).toString('utf8'));
      this.#policy = text;
      return true;
    } catch (error) {
      if (isAbort(error, signal)) throw error;
      return false;
    }
  }

  #claim(reportData: Uint8Array, machine: Uint8Array | undefined): Uint8Array {
    const { invitation, device, card } = this.#options;
    const evidence = makeDeviceEvidence(device.privateKey, device.publicKey, reportData);
    const claim = {
      schema: 1,
      study: invitation.terms.id,
      hospital: invitation.hospital,
      issuedAt: invitation.issuedAt,
      expiresAt: invitation.expiresAt,
      nonce: invitation.nonce,
      ...(invitation.validates && { validates: true }),
      device: Buffer.from(evidence).toString('base64'),
      process: this.#process,
      ...(card && { card }),
      ...(machine && { machine: Buffer.from(machine).toString('utf8') }),
    };
    return new Uint8Array(Buffer.from(JSON.stringify(claim)));
  }
}

/** @throws ChannelError transfer-malformed. */
function readWaitNote(bytes: Uint8Array): WaitNote {
  try {
    return waitNoteSchema.parse(parseJsonBytes(bytes));
  } catch (error) {
    throw new ChannelError('transfer-malformed', { cause: error });
  }
}

function described(error: unknown): { readonly code: string; readonly message: string } {
  if (error instanceof Failure || error instanceof ChannelError) return { code: error.code, message: error.message };
  return { code: 'handshake-late', message: 'The server did not finish the handshake in time.' };
}
