// The server enclave of one study. It admits the study's hospitals, drives the rounds and serves the study office. It has no sockets: each
// connection is a transport of whole messages.

import { join } from 'node:path';
import { Failure } from '../../common/base/failure.ts';
import { AttestedConnection, handshakeMs, runHandshake } from '../../security/channel/attested-connection.ts';
import { officePolicyId, policyIdOf, ServerHandshake } from '../../security/channel/handshake.ts';
import { termsHash, transferKeyOf } from '../../security/channel/invitation.ts';
import type { OpenPad } from '../../security/channel/pad-book.ts';
import type { PadRequest } from '../../security/channel/pad-greeting.ts';
import { answerRenewal } from '../../security/channel/policy-renewal.ts';
import {
  directBytesOf,
  PartialTransfers,
  Slots,
  stallMs,
  TransferTransport,
} from '../../security/channel/transfers.ts';
import type { Transport } from '../../security/channel/transport.ts';
import { adapterHash } from '../shared/adapter-hash.ts';
import { rowsOf } from '../coordinators/adaptive-schedule.ts';
import { isCancelled, reportedRows } from '../coordinators/coordinator-snapshot.ts';
import type { CoordinatorStep, OutgoingFrame } from '../coordinators/coordinator-step.ts';
import { expectAllowedByTerms } from '../coordinators/office-orders.ts';
import type { OfficeOrder, OfficeView } from '../../common/schemas/study/office.ts';
import type { PadShortage } from '../../common/schemas/study/pad-use.ts';
import { everyoneIn } from '../../common/schemas/study/count-terms.ts';
import { frameBytesUpperBound } from '../../common/wire/tensor-frame.ts';
import { maxPartBytes } from '../../ml/training/activations/cut-parts.ts';
import { Admission, type Admitted, type AdmittedHospital } from './admission.ts';
import { ServerLayers, serverLayersId } from './server-layers.ts';
import { HiddenStates } from './hidden-states.ts';
import { ServerPads } from './server-pads.ts';
import { KeyRelay } from './key-relay.ts';
import { DurableRounds } from './durable-rounds.ts';
import { expectOffered, serveOffice } from './office-requests.ts';
import { describeOutcome, officeView } from './office-view.ts';
import { participationNotes } from './participation.ts';
import { Presence } from './presence.ts';
import { Saving } from './saving.ts';
import { logged } from './server-log.ts';
import { StandingNotes } from './standing-notes.ts';
import { StudyDatabase, studyDatabaseFile } from './study-database.ts';
import { StudyPolicy } from './study-policy.ts';
import { StudyCounts } from './study-counts.ts';
import type { StudyServerOptions } from './study-server-options.ts';
import { decodeTerms, summedStageOf } from '../../common/schemas/study/study.ts';
import { DeltaFiles } from '../shared/sparse-deltas.ts';
import { deltaReply } from './delta-requests.ts';
import { queryBudget } from './query-budget.ts';

/** The maximum number of transfers held in memory at once, in each direction. */
const transfersAtOnce = 8;

export class StudyServer {
  readonly #options: StudyServerOptions;
  readonly #database: StudyDatabase;
  readonly #admission: Admission;
  readonly #policy: StudyPolicy;
  readonly #presence: Presence;
  readonly #tellParticipation: ReturnType<typeof participationNotes>;
  readonly #standing: StandingNotes;
  readonly #saving: Saving;
  readonly #rounds: DurableRounds;
  readonly #counts: StudyCounts;
  readonly #keys: KeyRelay;
  readonly #pads: ServerPads;
  readonly #incoming = new Slots(transfersAtOnce);
  readonly #outgoing = new Slots(transfersAtOnce);
  readonly #partials = new Map<string, PartialTransfers>();
  readonly #serverLayers: ServerLayers | null;
  #counted = 0;
  #outliers = 0;
  #isClosed = false;

  private constructor(options: StudyServerOptions, database: StudyDatabase) {
    this.#options = options;
    this.#database = database;
    const { terms, studySecret, officeKey = null, clock, folder, log, initialAdapter, policyBytes } = options;
    this.#admission = new Admission({ terms, studySecret, officeKey, clock, database });
    this.#policy = new StudyPolicy({ policyBytes, terms, officeKey, history: database.history });
    this.#presence = new Presence(clock);
    this.#pads = new ServerPads(options);
    this.#tellParticipation = participationNotes(terms, database.history, this.#presence);
    this.#saving = new Saving({ folder, neededBytes: 2 * terms.adapterBytes + 1_000_000, clock, log });
    this.#rounds = new DurableRounds({
      terms,
      initialAdapter,
      clock,
      folder,
      database,
      saving: this.#saving,
      policyVersion: () => this.#policy.version,
      contributionsOf: () => this.#serverLayers?.contributions() ?? null,
      onStep: (step) => this.#dispatch(step),
      onForgotten: () => {
        this.#serverLayers?.close();
        for (const hospital of this.#presence.names) this.#presence.close(hospital);
      },
    });
    this.#database.nameHospitals(everyoneIn(terms));
    const [places, send] = [() => this.#places(), this.#sendTo.bind(this)];
    this.#counts = new StudyCounts({ terms, clock, database, places, send, rounds: this.#rounds });
    this.#keys = new KeyRelay({ terms, database, send, rounds: this.#rounds, counts: this.#counts });
    this.#standing = new StandingNotes({
      terms,
      presence: this.#presence,
      rounds: this.#rounds,
      trainers: () => places().filter(({ hospital }) => !this.#counts.validates(hospital)),
    });
    this.#serverLayers = this.#openServerLayers();
    // Ending such a study leaves its office the last model, and deletes the hidden states of a split study.
    if (terms.isRetired && this.view().state !== 'finished')
      this.#rounds.take((coordinator) => coordinator.steer({ kind: 'end', isRetired: true }));
    if (this.isFinished) this.#endServerLayers();
    this.#rounds.armDeadline();
  }

  /**
   * Opens a study's saved state, or creates it.
   * @throws Failure state-newer, run-invalid, plan-mismatch, policy-refused, disk-full, no-permission.
   */
  static open(options: StudyServerOptions): StudyServer {
    if (adapterHash(options.initialAdapter) !== options.terms.initialAdapter)
      throw new Failure(
        'study-invalid',
        'The study’s initial adapter does not match the hash in its terms. Create the study again.',
      );
    const database = StudyDatabase.open(join(options.folder, studyDatabaseFile));
    try {
      return new StudyServer(options, database);
    } catch (error) {
      database.close();
      throw error;
    }
  }

  /** True if training has ended, or the study was cancelled. */
  get isFinished(): boolean {
    return this.#rounds.isFinished || isCancelled(this.#rounds.state);
  }

  /** The current problem with saving the state, or null if there is none. */
  get trouble(): Saving['trouble'] {
    return this.#saving.trouble;
  }

  get hospitalCount(): number {
    return this.#database.hospitals().length;
  }

  /** True if the hospital could still join with an invitation. */
  awaitsEnrolment(hospital: string): boolean {
    return !this.#admission.isTaken(hospital) && (!this.isFinished || this.#counts.validates(hospital));
  }

  /** If saving has failed, checks whether it works again. */
  recheckDisk = async (): Promise<void> => await this.#saving.expectWritable().catch(() => {});

  /** Describes the study's current state in one sentence. */
  status(): string {
    return this.view().sentence;
  }

  #describeProgress(): string {
    if (this.trouble !== null) return this.trouble.sentence;
    const { round, rounds } = this.#rounds.state;
    const ofPart = this.#keys.status() ?? this.#counts.status() ?? this.#serverLayers?.status(round, rounds);
    return ofPart ?? this.#rounds.coordinator.status(this.#options.terms);
  }

  facts() {
    const { round, rounds, receipts, waitingSinceMs } = this.#rounds.state;
    return {
      round,
      rounds,
      contributed: receipts.length,
      counted: this.#counted,
      standouts: this.#outliers,
      connected: this.#presence.names.length,
      waitingSinceMs,
      awaited: this.#awaited(),
      canSave: this.trouble === null,
      policyUntilMs: Date.parse(this.#policy.summary?.validUntil ?? ''),
    };
  }

  announceWaiting = (): void => {
    this.#keys.recheck();
    this.#presence.announceWaiting(this.#rounds.state, this.#awaited());
  };
  reportedRowCounts = (): ReadonlyMap<string, number> => reportedRows(this.#rounds.coordinator.state);

  hospitals(): readonly (ReturnType<Presence['statusOf']>[number] & { readonly hasLeft: boolean })[] {
    const places = this.#places();
    const left = new Set(places.flatMap(({ hospital, hasLeft }) => (hasLeft ? [hospital] : [])));
    const known = this.#presence.statusOf(places.map(({ hospital }) => hospital));
    return known.map((one) => ({ ...one, hasLeft: left.has(one.hospital) }));
  }

  /** Reads the pad books, and returns the hospitals that need one. */
  async padShortages(): Promise<ReadonlyMap<string, PadShortage>> {
    const { stepping } = this.#rounds.state;
    const hospitals = this.#places().map(({ hospital }) => hospital);
    return await this.#pads.shortages(hospitals, stepping === undefined || stepping.steps === 0 ? 0 : rowsOf(stepping));
  }

  view(padShortages: ReadonlyMap<string, PadShortage> = new Map()): OfficeView {
    const view = officeView({
      padShortages,
      terms: this.#options.terms,
      sentence: this.#describeProgress(),
      coordinator: this.#rounds.coordinator,
      history: this.#database.history,
      presence: this.#presence,
      trouble: this.trouble,
      policy: this.#policy.summary,
      places: this.#places(),
      awaited: this.#awaited(),
    });
    const whole = this.#counts.within(view, this.#keys.awaited());
    return { ...whole, sentence: describeOutcome(this.#options.terms, whole) ?? whole.sentence };
  }

  /**
   * Serves one connection until it ends, and then closes it.
   * @param onNamed Receives the hospital's name as soon as it is claimed, possibly before the hospital has authenticated.
   * @param onAdmitted Called once a hospital or the study office has authenticated.
   * @throws ChannelError or Failure with the reason why the connection ended.
   */
  async serve(
    given: Transport,
    onNamed: (hospital: string) => void = () => {},
    onAdmitted = (): void => {},
  ): Promise<void> {
    const { makeEvidence } = this.#options;
    let pad: OpenPad | undefined;
    try {
      const withinMs = AbortSignal.timeout(handshakeMs);
      const pipe = await answerRenewal(given, this.#policy.renewal, withinMs);
      if (pipe === null) return;
      const handshake = new ServerHandshake<Admitted>({
        policyId: policyIdOf(this.#policy.bytes),
        otherPolicyIds: [officePolicyId],
        makeEvidence,
        verifyPeer: async (evidence, reportData) => {
          const peer = this.#admission.check(evidence, reportData, this.#policy.bytes);
          if (peer.hospital === null) return peer;
          onNamed(peer.hospital);
          await this.#saving.expectWritable();
          return peer;
        },
        enrolmentSecret: (admitted) => admitted.enrolmentSecret,
      });
      const session = await runHandshake(pipe, handshake, withinMs);
      const { hospital } = session.peer;
      if (hospital !== null) {
        this.#admit(session.peer);
        // Close any earlier connection, because a pad book can be open only once at a time.
        this.#presence.close(hospital);
      }
      onAdmitted();
      if (hospital !== null && session.peer.card?.hospital === hospital)
        await this.#options.onCard?.(session.peer.card);
      const isPadded = hospital !== null && this.#options.terms.channel === 'pad';
      const openPad = isPadded
        ? async (request: PadRequest | null) => (pad = await this.#pads.open(hospital, request))
        : null;
      const options = { pad: openPad, reattest: null, makeEvidence };
      const connection = await AttestedConnection.open(pipe, session, options, AbortSignal.timeout(handshakeMs));
      if (hospital === null)
        await serveOffice(connection, this.#transferOptions(session.peer), {
          view: async () => this.view(await this.padShortages()),
          adapterOf: (round) => this.#database.history.adapterOf(round),
          deltas: new DeltaFiles(this.#options.folder),
          applyOrder: (order) => this.#applyOrder(order),
        });
      else await this.#serveHospital(hospital, connection, session.peer);
    } finally {
      given.close();
      await pad?.close();
    }
  }

  /** Closes all connections. Everything that was acknowledged is already on disk. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#rounds.close();
    this.#counts.close();
    this.#serverLayers?.close();
    for (const hospital of this.#presence.names) this.#presence.close(hospital);
    this.#database.close();
  }

  /** Enrols a hospital. This must follow the handshake, in which the hospital proves that it has the invitation's secret. */
  #admit({ hospital, deviceKey, process, validates }: AdmittedHospital): void {
    const isNew = !this.#places().some((place) => place.hospital === hospital);
    this.#admission.enrol(hospital, deviceKey);
    this.#presence.expectAlone(hospital, process);
    if (!isNew) return;
    if (validates) this.#counts.addValidator(hospital);
    else this.#rounds.take((coordinator) => coordinator.steer({ kind: 'add', hospital }));
    this.#database.nameHospitals([hospital]);
    this.#options.log('hospital-added', { hospital });
  }

  #places() {
    const { left } = this.#rounds.state;
    return this.#database.hospitals().map(({ hospital, hasWithdrawn }) => ({
      hospital,
      isTaken: this.#admission.isTaken(hospital),
      resetAt: this.#admission.resetAt(hospital),
      hasLeft: hasWithdrawn || left.includes(hospital),
    }));
  }

  #awaited(): readonly string[] {
    return this.#keys.awaited() ?? this.#serverLayers?.awaited() ?? this.#rounds.coordinator.awaited();
  }

  #openServerLayers(): ServerLayers | null {
    const { terms, serverLayers: work, initialAdapter, folder, clock, log } = this.#options;
    const { split } = decodeTerms(terms);
    if (split === undefined) return null;
    if (work === null) throw new TypeError('a split study needs a trainer for the server’s layers');
    return new ServerLayers(
      {
        terms,
        termsHash: termsHash(terms),
        split,
        initialAdapter,
        cache: new HiddenStates(join(folder, 'hidden-states'), work.limits),
        work,
        clock,
        charge: queryBudget(this.#database.history, terms.queriesPerDay),
        withdrawn: this.#database.hospitals().flatMap(({ hospital, hasWithdrawn }) => (hasWithdrawn ? [hospital] : [])),
        onWithdrawal: (hospital, hasWithdrawn) => {
          this.#database.withdraw(hospital, hasWithdrawn);
          this.#standing.tell();
        },
        send: (hospital, frame) => this.#sendTo(hospital, frame),
        rounds: () => this.#rounds.coordinator,
        deliver: (frame) => this.#rounds.receive(serverLayersId, frame),
        endRounds: (left) => this.#rounds.take((coordinator) => coordinator.steer({ kind: 'end', left })),
        onFault: (error) => log('training-failed', { code: error instanceof Failure ? error.code : 'internal' }),
      },
      this.isFinished,
    );
  }

  #endServerLayers(): void {
    // Hidden states that cannot be removed now are removed at the next start.
    this.#serverLayers?.finish().catch(() => this.#options.log('states-not-removed', {}));
  }

  #transferOptions({ enrolmentSecret }: Admitted) {
    const [key, directBytes] = [transferKeyOf(enrolmentSecret), directBytesOf(this.#options.terms)];
    return { key, incoming: this.#incoming, outgoing: this.#outgoing, stallMs, directBytes, isBounded: true };
  }

  /** @throws Failure option-invalid if the order cannot be carried out. */
  #applyOrder(order: OfficeOrder): void {
    if ('hospital' in order && !this.#places().some(({ hospital }) => hospital === order.hospital))
      throw new Failure('option-invalid', `${order.hospital} is not a hospital in this study.`);
    expectAllowedByTerms(order, this.#options.terms, this.#rounds.isFinished);
    expectOffered(order, this.#options.terms, this.view());
    if (order.kind === 'policy') this.#policy.renew(order.renewal);
    else if (!this.#counts.applyOrder(order)) {
      const steering = order.kind === 'wait' ? { kind: order.kind, untilMs: Date.parse(order.until) } : order;
      this.#rounds.take((coordinator) => coordinator.steer(steering));
    }
    if (order.kind === 'free') {
      this.#admission.free(order.hospital);
      this.#presence.close(order.hospital);
    }
    this.#options.log('office-order', { order: order.kind, hospital: 'hospital' in order ? order.hospital : null });
    this.#rounds.take((coordinator) => coordinator.tick());
    this.#serverLayers?.recheck();
    this.#standing.tell();
  }

  async #serveHospital(hospital: string, connection: AttestedConnection<Admitted>, peer: Admitted): Promise<void> {
    const { terms, serverLayers: work, initialAdapter, log } = this.#options;
    const partials = this.#partials.get(hospital) ?? new PartialTransfers();
    this.#partials.set(hospital, partials);
    const linearBytes = summedStageOf(terms)?.maxBytes ?? 0;
    const largestBytes = work === null ? frameBytesUpperBound(initialAdapter) + linearBytes : maxPartBytes(work.limits);
    const onNote = (bytes: Uint8Array): void => this.#presence.note(hospital, bytes);
    const options = { ...this.#transferOptions(peer), partials, largestBytes, onNote };
    const transport = new TransferTransport(connection, options);
    for (const part of [this.#counts, this.#keys]) part.forget(hospital);
    this.#presence.enter(hospital, transport);
    this.#tellParticipation(this.#rounds.state, [hospital]);
    this.#standing.tell([hospital]);
    log('hospital-connected', { hospital });
    try {
      for (;;) await this.#takeNext(hospital, transport);
    } finally {
      this.#presence.ended(hospital, transport);
      if (this.#presence.of(hospital) === undefined)
        for (const part of [this.#serverLayers, this.#counts, this.#keys]) part?.forget(hospital);
      transport.close();
      log('hospital-disconnected', { hospital });
    }
  }

  /** Handles one frame. Inlined in the loop, it would keep each hospital's last adapter in memory until the next one arrived. */
  async #takeNext(hospital: string, transport: TransferTransport): Promise<void> {
    const frame = await transport.receive();
    this.#presence.hear(hospital);
    const delta = deltaReply(frame, this.#options, this.isFinished ? this.#rounds.coordinator.adapter : null);
    if (delta !== null) return this.#sendTo(hospital, delta);
    if (this.#keys.receive(hospital, frame) || this.#counts.receive(hospital, frame)) return;
    if (this.#serverLayers === null) this.#rounds.receive(hospital, frame);
    else await this.#serverLayers.receive(hospital, frame);
  }

  /** Sends the frames and logs the events of a coordinator transition, after any necessary save. */
  #dispatch({ frames, events }: CoordinatorStep): void {
    if (events.some(({ kind }) => kind === 'participant-left' || kind === 'round-completed')) this.announceWaiting();
    if (events.some(({ kind }) => kind === 'round-completed')) this.#tellParticipation(this.#rounds.state);
    this.#standing.tellIfChanged();
    const leavers = new Set(events.flatMap((event) => (event.kind === 'participant-left' ? event.participant : [])));
    for (const frame of frames)
      if (leavers.has(frame.to)) queueMicrotask(() => this.#confirmDeparture(frame));
      else this.#send(frame);
    this.#keys.recheck();
    for (const event of events) {
      const line = logged(event);
      if (line !== null) this.#options.log(...line);
      if (event.kind === 'contribution-accepted' || event.kind === 'part-counted') this.#counted++;
      if (event.kind === 'contribution-stands-out') this.#outliers++;
      if (event.kind === 'message-refused') {
        const { participant: hospital, round, code, reason } = event;
        const at = new Date(this.#options.clock.now()).toISOString();
        this.#database.history.addRefusal({ at, hospital, round, code, reason });
      }
      if (event.kind === 'round-completed') this.#sendResult();
    }
  }

  /** Runs after the tick that follows a departure, so that the hospital learns whether the study has ended, and with which model. */
  #confirmDeparture(frame: OutgoingFrame): void {
    if (this.#isClosed) return;
    this.#standing.tell([frame.to]);
    this.#send(frame);
  }

  #send({ to, frame }: OutgoingFrame): void {
    if (this.#serverLayers !== null) return this.#serverLayers.take(frame);
    this.#sendTo(to, frame);
  }

  #sendTo(to: string, frame: Uint8Array): void {
    const transport = this.#presence.of(to);
    // A hospital that lost its connection is sent the message again when it rejoins.
    transport?.send(frame).catch(() => transport.close());
  }

  #sendResult(): void {
    if (this.isFinished) this.#endServerLayers();
    const result = this.#serverLayers?.lastResult() ?? null;
    if (result !== null) for (const hospital of this.#presence.names) this.#sendTo(hospital, result);
  }
}
