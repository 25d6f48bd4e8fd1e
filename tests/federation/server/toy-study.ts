// A study whose adapter is a few numbers, served and joined in this process over memory pipes: for what a server decides.

import { createPublicKey, generateKeyPairSync, randomBytes } from 'node:crypto';
import { expect, onTestFinished } from 'vitest';
import type { Clock } from '../../../src-enclave/common/base/clock.ts';
import { systemClock } from '../../../src-enclave/common/base/clock.ts';
import type { Journal } from '../../../src-enclave/common/base/journal.ts';
import type { NamedTensors } from '../../../src-enclave/common/base/named-tensors.ts';
import { devicePublicBytes } from '../../../src-enclave/security/channel/device-evidence.ts';
import { encodeEvidence } from '../../../src-enclave/security/channel/evidence-message.ts';
import { makeInvitation, readInvitation, termsHash } from '../../../src-enclave/security/channel/invitation.ts';
import { memoryTransport, type Transport } from '../../../src-enclave/security/channel/transport.ts';
import { adapterHash } from '../../../src-enclave/federation/shared/adapter-hash.ts';
import { leaving } from '../../../src-enclave/federation/participants/leaving.ts';
import type { Train } from '../../../src-enclave/federation/participants/participant.ts';
import { takingPart } from '../../support/federation/taking-part.ts';
import { summingOf } from '../../../src-enclave/federation/participants/secure-participant.ts';
import { shapesOf } from '../../../src-enclave/federation/shared/tensor-checks.ts';
import {
  HospitalConnection,
  type HospitalConnectionEvent,
  type HospitalConnectionOptions,
} from '../../../src-enclave/programs/hospital/hospital-connection.ts';
import type { InvitationBody, StudyTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import { simulatedProvider } from '../../../src-enclave/federation/server/evidence/simulated.ts';
import { StudyServer } from '../../../src-enclave/federation/server/study-server.ts';
import type { StudyServerOptions } from '../../../src-enclave/federation/server/study-server-options.ts';
import { openGate } from '../../support/federation/open-gate.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { simulatedPolicy } from '../../support/federation/study-on-disk.ts';
import { toyAdapter } from '../toy-federation.ts';
import type { TermsChange } from '../../support/federation/changed-terms.ts';

export const studySecret = randomBytes(32);
export const office = generateKeyPairSync('ed25519').privateKey;
export const officeKey = Buffer.from(devicePublicBytes(createPublicKey(office))).toString('hex');
export const initialAdapter = toyAdapter();

export function toyTerms(change: TermsChange = {}): StudyTerms {
  return sampleTerms({ minimumHospitals: 1, rounds: 2, initialAdapter: adapterHash(initialAdapter), ...change });
}

export function openToyServer(folder: string, change: Partial<StudyServerOptions> = {}): StudyServer {
  const provider = simulatedProvider();
  return StudyServer.open({
    terms: toyTerms(),
    initialAdapter,
    policyBytes: Buffer.from(simulatedPolicy),
    studySecret,
    officeKey,
    folder,
    padsFolder: null,
    makeEvidence: async (reportData) => encodeEvidence(await provider.make(reportData)),
    clock: systemClock,
    log: () => undefined,
    serverLayers: null,
    ...change,
  });
}

export function invitationFor(
  hospital: string,
  change: Partial<InvitationBody> = {},
  secret = studySecret,
): InvitationBody {
  const given = {
    terms: toyTerms(),
    server: 'ws://memory:1',
    hospital,
    expiresAt: new Date(Date.now() + 60_000).toISOString(),
    policy: simulatedPolicy,
    ...change,
  };
  return readInvitation(Buffer.from(makeInvitation(given, secret, office))).invitation;
}

/** Adds the round to every number. */
export const toyTrain: Train<never> = async function* (round, _rounds, adapter) {
  yield* [];
  return await Promise.resolve({
    adapter: new Map(
      [...adapter].map(([name, { shape, values }]) => [name, { shape, values: values.map((value) => value + round) }]),
    ),
    examples: 10,
    loss: 1 / round,
  });
};

export type Device = HospitalConnectionOptions<never>['device'];
export const newDevice = (): Device => generateKeyPairSync('ed25519');

export type ToyJoin = {
  readonly invitation: InvitationBody;
  readonly device?: Device;
  readonly clock?: Clock;
  readonly train?: Train<never>;
  /** What it remembers of sums that hide their parts; nothing unless given. */
  readonly sums?: Pick<Journal, 'read' | 'write'>;
  readonly change?: Partial<HospitalConnectionOptions<never>>;
  /** How far this computer's clock is ahead. */
  readonly clockSkewMs?: number;
  /** What the server's side of the pipe ends with. */
  readonly onServed?: (error: unknown) => void;
  readonly wrap?: (pipe: Transport) => Transport;
};

function toyLink(
  server: () => StudyServer,
  join: ToyJoin,
): Omit<HospitalConnectionOptions<never, never>, 'takePart' | 'connected'> {
  const { invitation, device = newDevice(), clock = systemClock, onServed = () => {}, wrap = (pipe) => pipe } = join;
  return {
    invitation,
    device,
    gate: openGate(invitation),
    clock,
    connect: async () => {
      const { client, server: end } = memoryTransport();
      server().serve(end).catch(onServed);
      return await Promise.resolve({ pipe: wrap(client), clockSkewMs: join.clockSkewMs ?? null });
    },
    openPad: null,
    lastPolicyVersion: 0,
    reattestEveryMs: 3_600_000,
  };
}

const planOf = ({ hospital, terms }: InvitationBody) => ({ id: hospital, termsHash: termsHash(terms) });

/** A hospital that joins a server in this process. A server that refuses is told of as a relay would. */
export function toyHospital(server: () => StudyServer, join: ToyJoin): HospitalConnection<never> {
  const { terms, peersSecret = null } = join.invitation;
  return new HospitalConnection<never>({
    ...toyLink(server, join),
    takePart: takingPart({
      hasFarewell: true,
      ...planOf(join.invitation),
      expectedShapes: shapesOf(initialAdapter),
      train: join.train ?? toyTrain,
      ...summingOf(terms, { journal: join.sums ?? null, peersSecret }),
    }),
    ...join.change,
  });
}

/** Resolves once the server has taken the hospital out. */
export async function leaveToyStudy(
  server: () => StudyServer,
  join: ToyJoin,
  takePart: HospitalConnectionOptions<never, void>['takePart'] = leaving(planOf(join.invitation)),
): Promise<void> {
  const node = new HospitalConnection<never, void>({ ...toyLink(server, join), takePart });
  for await (const _event of node.run(new AbortController().signal));
}

export async function toEnd(
  node: HospitalConnection<never>,
  signal: AbortSignal,
): Promise<{ readonly adapter: NamedTensors; readonly events: readonly HospitalConnectionEvent<never>[] }> {
  const events: HospitalConnectionEvent<never>[] = [];
  const running = node.run(signal);
  for (;;) {
    const next = await running.next();
    if (next.done === true) return { adapter: next.value, events };
    events.push(next.value);
  }
}

export const refusalOf = (code: string, message = /./): unknown =>
  expect.objectContaining({ code, message: expect.stringMatching(message) });

/** Closed with the test. */
export function openedToyServer(folder: string, change: Partial<StudyServerOptions> = {}): StudyServer {
  const server = openToyServer(folder, change);
  onTestFinished(() => server.close());
  return server;
}

/** What the server's side ends with, for one attempt that cannot end well. */
export async function refusedBy(server: StudyServer, attempt: ToyJoin): Promise<unknown> {
  const stop = new AbortController();
  return await new Promise((resolve) => {
    const node = toyHospital(() => server, {
      ...attempt,
      onServed: (error) => {
        stop.abort();
        resolve(error);
      },
    });
    toEnd(node, stop.signal).catch(() => undefined);
  });
}
