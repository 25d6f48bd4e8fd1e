// A consortium whose adapters are a few numbers, on loopback. The server, the office's submission, the offers and the key exchange are the
// product's own; only the training is not.

import { createPublicKey, generateKeyPairSync, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { WebSocket } from 'ws';
import { systemClock } from '../../../src-enclave/common/base/clock.ts';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { openJournal } from '../../../src-enclave/common/base/journal.ts';
import type { NamedTensors } from '../../../src-enclave/common/base/named-tensors.ts';
import type { FetchedOffers } from '../../../src-enclave/common/schemas/study/consortium.ts';
import type { MembersView } from '../../../src-enclave/common/schemas/study/members.ts';
import { simulatedBook, type BookStore } from '../../../src-enclave/data/registry/member-book.ts';
import type { Train } from '../../../src-enclave/federation/participants/participant.ts';
import { summingOf } from '../../../src-enclave/federation/participants/secure-participant.ts';
import { readDirectory, writeDirectory } from '../../../src-enclave/federation/server/office-directory.ts';
import {
  invitationOf,
  readOfficeFolder,
  writeForOperator,
  type UnlockedFolder,
} from '../../../src-enclave/federation/server/office-folder.ts';
import { officeKeyText } from '../../../src-enclave/federation/server/office-key.ts';
import { listeningAddress, serveStudy } from '../../../src-enclave/federation/server/serve-study.ts';
import { socketPipe } from '../../../src-enclave/federation/server/socket-pipe.ts';
import { readStudyFiles } from '../../../src-enclave/federation/server/study-files.ts';
import { adapterHash } from '../../../src-enclave/federation/shared/adapter-hash.ts';
import { shapesOf } from '../../../src-enclave/federation/shared/tensor-checks.ts';
import { memberQuestions } from '../../../src-enclave/programs/hospital/data-questions.ts';
import { fetchOffers } from '../../../src-enclave/programs/hospital/fetch-offers.ts';
import { HospitalConnection, type Connect } from '../../../src-enclave/programs/hospital/hospital-connection.ts';
import { keyExchanger } from '../../../src-enclave/programs/hospital/key-exchange.ts';
import { failureOf } from '../../../src-enclave/programs/hospital/relay-pipe.ts';
import { offerStudy } from '../../../src-enclave/programs/office/offer-study.ts';
import { readInvitation, type CheckedInvitation } from '../../../src-enclave/security/channel/invitation.ts';
import type { Transport } from '../../../src-enclave/security/channel/transport.ts';
import { fetchKeeper, studyKeeper } from '../../../src-enclave/workflows/runs/consortium/membership.ts';
import { takeOffers } from '../../../src-enclave/workflows/runs/consortium/take-offers.ts';
import { StudyFolder } from '../../../src-enclave/workflows/runs/study-folder.ts';
import { writeStudy } from '../../../src-enclave/workflows/studies/create-study.ts';
import { freePort } from '../free-port.ts';
import type { TermsChange } from './changed-terms.ts';
import { openGate } from './open-gate.ts';
import { sampleTerms } from './sample-terms.ts';
import { simulatedPolicy as policy } from './study-on-disk.ts';
import { takingPart } from './taking-part.ts';

export const threeHospitals = ['ash', 'birch', 'cedar'];

export const adapterOf = (value: number, length = 4): NamedTensors =>
  new Map([['a', { shape: [length], values: new Float32Array(length).fill(value) }]]);

/** Adds `step` to every number in each round. */
export const adding = (step: number, before?: (round: number) => Promise<void>): Train<never> =>
  async function* (round, _rounds, adapter) {
    yield* [];
    await before?.(round);
    const moved = [...adapter].map(
      ([name, one]) => [name, { ...one, values: one.values.map((x) => x + step) }] as const,
    );
    return { adapter: new Map(moved), examples: 20, loss: 1 };
  };

export const connectByLoopback: Connect = async (server) => {
  const socket = new WebSocket(server);
  const pipe = socketPipe(socket);
  await once(socket, 'open').catch(() => Promise.reject(failureOf('server-unreachable', 'The server is down.')));
  return { pipe, clockSkewMs: null };
};

export type ToyStudy = UnlockedFolder & { readonly initialAdapter: NamedTensors };

export type Joining = {
  /** The code that the user has confirmed. Without one, the hospital asks for it. */
  readonly answer?: string;
  readonly train?: Train<never>;
  /** Changes the messages inside the channel, as a dishonest server or hospital could. */
  readonly wrap?: (transport: Transport) => Transport;
};

export class ToyHospital {
  readonly name: string;
  readonly dataRoot: string;
  /** What the hospital has shown about the members of its latest study. */
  views: MembersView[] = [];
  book: BookStore;
  readonly #officeKey: string;
  readonly #signal: AbortSignal;
  readonly #devices = new Map<string, ReturnType<typeof generateKeyPairSync>>();

  constructor(name: string, dataRoot: string, officeKey: string, signal: AbortSignal) {
    this.name = name;
    this.dataRoot = dataRoot;
    this.book = simulatedBook(dataRoot, name);
    this.#officeKey = officeKey;
    this.#signal = signal;
  }

  get id() {
    return { officeKey: this.#officeKey, hospital: this.name, isSimulated: true };
  }

  async fetch(): Promise<FetchedOffers> {
    const member = memberQuestions(fetchKeeper(this.book, this.id));
    return await fetchOffers({ member }, connectByLoopback, this.#signal);
  }

  async take(fetched: FetchedOffers, nowMs = (): number => Date.now()) {
    return await takeOffers(this.book, this.id, fetched, { dataRoot: this.dataRoot, nowMs });
  }

  /** Fetches the only new offer, and returns its invitation. */
  async offer(): Promise<CheckedInvitation> {
    const { studies } = await this.take(await this.fetch());
    return await StudyFolder.of(this.dataRoot, expectDefined(studies[0], 'offer')).invitation();
  }

  /** Takes part to the end, and returns the final adapter's first number. */
  async join(checked: CheckedInvitation, { answer = 'ask', train = adding(1), wrap }: Joining = {}): Promise<number> {
    const { invitation, termsHash, officeKey } = checked;
    const path = join(this.dataRoot, 'work', termsHash);
    mkdirSync(path, { recursive: true });
    const device = this.#devices.get(termsHash) ?? generateKeyPairSync('ed25519');
    this.#devices.set(termsHash, device);
    const keeper = memberQuestions(studyKeeper(this.book, checked, null, Date.now));
    const member = await keeper.grant();
    const journal = await openJournal(path, 'sums');
    const views = (this.views = new Array<MembersView>());
    const exchange = keyExchanger({
      invitation,
      member,
      folder: { path, memberKey: device.privateKey, officeKey },
      job: { membersCode: answer },
      show: async (view) => await Promise.resolve(void views.push(view)),
      remember: async (members) => await keeper.tell({ kind: 'confirmed', members }),
    });
    const expectedShapes = shapesOf(adapterOf(0, invitation.terms.adapterBytes / 4));
    const running = new HospitalConnection<never>({
      invitation,
      card: member?.card,
      device: { privateKey: device.privateKey, publicKey: createPublicKey(device.privateKey) },
      gate: openGate(invitation),
      clock: systemClock,
      connect: connectByLoopback,
      openPad: null,
      lastPolicyVersion: 0,
      reattestEveryMs: 3_600_000,
      takePart: async function* (given, signal) {
        const { transport, credentials } = await exchange(wrap?.(given) ?? given, signal);
        const { membership, peersSecret = null } = credentials;
        const summing = summingOf(invitation.terms, { journal, peersSecret, membership });
        const own = { hasFarewell: true, id: invitation.hospital, termsHash, expectedShapes, train };
        return yield* takingPart({ ...own, ...summing })(transport, signal);
      },
    }).run(this.#signal);
    for (;;) {
      const next = await running.next();
      if (next.done === true) return expectDefined(next.value.get('a')?.values[0], 'number');
    }
  }
}

export async function toyConsortium(root: string, signal: AbortSignal, hospitals = threeHospitals) {
  const server = `ws://127.0.0.1:${await freePort()}`;
  const office = generateKeyPairSync('ed25519').privateKey;
  const studies: ToyStudy[] = [];

  /** Creates a study in the office's folder. Every study but the first is a further one. */
  async function create(change: TermsChange = {}, initialAdapter = adapterOf(0)): Promise<ToyStudy> {
    const earlier = studies.at(-1);
    const path = join(root, `study-${studies.length + 1}`);
    const terms = sampleTerms({
      hospitals,
      minimumHospitals: 3,
      rounds: 1,
      aggregation: { rule: 'mean', secure: true },
      ownKeys: true,
      initialAdapter: adapterHash(initialAdapter),
      adapterBytes: initialAdapter.get('a')?.values.byteLength ?? 0,
      consortium: earlier ? { nonce: randomBytes(32).toString('hex'), isSubmitted: true } : {},
      ...change,
    });
    mkdirSync(path, { recursive: true });
    await writeStudy(path, terms, initialAdapter, randomBytes(32), await officeKeyText(office, null));
    await writeForOperator(readOfficeFolder(path), server, policy);
    if (earlier) await writeDirectory(path, readDirectory(earlier.path));
    studies.push({ ...readOfficeFolder(path), office, initialAdapter });
    return expectDefined(studies.at(-1), 'study');
  }

  const first = await create();
  const state = join(root, 'server');
  const hospital = (name: string, home = name) => new ToyHospital(name, join(root, home), first.officeKey, signal);
  const members = hospitals.map((name) => hospital(name));
  const invite = (study: ToyStudy, name: string): CheckedInvitation =>
    readInvitation(Buffer.from(invitationOf(study, { hospital: name, server, policy, days: 1 }).text));
  const offer = async (study: ToyStudy, change: Partial<Parameters<typeof offerStudy>[1]> = {}) =>
    await offerStudy(
      study,
      { kind: 'offer', server, policy, days: 1, byFile: [], ...change },
      connectByLoopback,
      signal,
    );

  return {
    server,
    state,
    first,
    members,
    hospital,
    create,
    invite,
    offer,
    submit: async (...given: Parameters<typeof create>) => {
      const study = await create(...given);
      await offer(study);
      return study;
    },
    serveHere: async () =>
      await serveStudy({
        files: readStudyFiles(first.path),
        policyBytes: Buffer.from(policy),
        state,
        evidence: 'simulated',
        provider: { tsmFolder: '', collateralFiles: [], nsmHelper: null },
        address: listeningAddress(server),
        metricsAddress: { host: '127.0.0.1', port: 0 },
        tls: null,
        pads: null,
        log: () => {},
        openServerLayers: async () => await Promise.reject(new TypeError('no toy study is split')),
      }),
    /** Runs the first study, in which the hospitals confirm their code. */
    found: async (): Promise<void> => {
      const invitations = members.map(({ name }) => invite(first, name));
      const joinAll = (answer: string) =>
        members.map(async (one, at) => await one.join(expectDefined(invitations[at], 'invitation'), { answer }));
      // A hospital that stops sees only the keys that have arrived by then, so all ask until every key is there.
      const isWhole = (): boolean => members.every(({ views }) => views.at(-1)?.awaited.length === 0);
      while (!isWhole()) await Promise.allSettled(joinAll('ask'));
      await Promise.all(joinAll(expectDefined(members[0]?.views.at(-1), 'view').code));
    },
  };
}
