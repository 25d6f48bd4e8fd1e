// Runs a hospital's part in a study inside its enclave process: checks that the invitation's terms were approved, opens the data and the
// model, and trains until the study ends. It reaches the network only through its parent process.

import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { hasCode } from '../../common/base/failure.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { termsHash } from '../../security/channel/invitation.ts';
import type { Transport } from '../../security/channel/transport.ts';
import { adapterHash } from '../../federation/shared/adapter-hash.ts';
import { modelToValidate, type CountEvent } from '../../federation/counts/count-part.ts';
import { Participant, type Conversation, type ParticipantEvent } from '../../federation/participants/participant.ts';
import { summingOf } from '../../federation/participants/secure-participant.ts';
import { forgetNoiseKey } from '../../security/privacy/noise-key.ts';
import type { HospitalEvent, EventListener } from '../../common/schemas/study/hospital-events.ts';
import { encodeTensorFrame } from '../../common/wire/tensor-frame.ts';
import type { HospitalJob } from '../../common/schemas/study/hospital-job.ts';
import { decodeTerms, type InvitationBody, type TermsIn, type WaitNote } from '../../common/schemas/study/study.ts';
import { evaluationBatch, evaluateModel, evenlySpread } from '../../ml/training/evaluation/evaluation.ts';
import type { ModelSession } from '../../ml/training/model-session.ts';
import { numberPeople } from '../../ml/training/activations/cut-parts.ts';
import { hiddenStatesFolder, removeParts } from '../../security/storage/sent-states.ts';
import { CutFolder, cutInputs } from './cut-folder.ts';
import { describeRows } from './describe-rows.ts';
import type { DisclosureGate, GateOptions } from './disclosure-gate.ts';
import { expectFileUsable, gateOf } from './hospital-gate.ts';
import type { HospitalFolder } from './hospital-folder.ts';
import { adapterShapes, type HospitalModel } from './hospital-model.ts';
import { expectConnectable, hospitalLink, toHospitalEvent, verified, type Route } from './hospital-link.ts';
import { HospitalConnection, type HospitalConnectionEvent } from './hospital-connection.ts';
import { withinHours } from './within-hours.ts';
import { FallbackWatch } from '../../workflows/runs/compute/fallback-warning.ts';
import { HospitalStatusFile } from './hospital-status-file.ts';
import { effectivePrivacy, hospitalSite, linearHostOf } from './hospital-site.ts';
import { keyExchanger, type Credentials, type KeyedLink } from './key-exchange.ts';
import { clear } from './message-contents.ts';
import { checkPadSupply, ownPadSizes } from './pad-supply.ts';
import { journalledRound } from './round-training.ts';
import { HospitalCounts } from './hospital-counts.ts';
import { HospitalResult } from './hospital-result.ts';
import { takeBack, takeSplitPart, withDeltas, type SplitEvent } from './split-part.ts';
import { SwapPause } from './swap-warning.ts';
import { StandingWatch } from './standing-watch.ts';
import { stepAnswers } from './synchronous-training.ts';
import { whileOpen, type ParentServices, type Opened } from './open-study-resources.ts';
import { roundParts } from '../../federation/local/trainer.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { SumGuard } from './sum-guard.ts';
import { expectDefined } from '../../common/base/expect.ts';

export type HospitalSurroundings = ParentServices &
  Route & {
    /** Waits for this hospital's turn to compute, and resolves to the function that ends the turn. */
    readonly takeTurn: () => Promise<() => void>;
    readonly emit: EventListener;
    /** Writes disclosures to the audit log. */
    readonly log: GateOptions['log'];
    readonly onCheckServer?: (check: () => void) => void;
    readonly signal: AbortSignal;
  };

type LocalEvent =
  | Extract<HospitalEvent, { kind: 'step' | 'evaluation' | 'status' | 'warning' }>
  | SplitEvent
  | CountEvent;

/** @throws Failure if the user must decide something; the signal's reason if it is stopped. */
export async function runHospital(job: HospitalJob, surroundings: HospitalSurroundings): Promise<void> {
  await whileOpen(job, surroundings, {
    expect: (invitation, folder) => {
      if (invitation.terms.isRetired) throw failureFor('study-invalid', 'studyRetired');
      expectConnectable(invitation, job, folder, surroundings.connect);
    },
    work: async (opened) => {
      await new HospitalRun(opened, surroundings).run().catch(async (error: unknown) => {
        // The study was called off, so it will not resume.
        if (hasCode(error, 'study-too-small')) await opened.folder.deleteSecrets();
        throw error;
      });
      await opened.folder.deleteSecrets();
    },
  });
}

class HospitalRun {
  readonly #opened: Opened;
  readonly #job: HospitalJob;
  readonly #surroundings: HospitalSurroundings;
  readonly #folder: HospitalFolder;
  readonly #model: HospitalModel;
  readonly #invitation: InvitationBody;
  readonly #status: HospitalStatusFile;
  readonly #result: HospitalResult;
  readonly #gate: DisclosureGate;
  readonly #swapPause: SwapPause;
  readonly #sums: SumGuard;
  readonly #counts: HospitalCounts;
  readonly #standing: StandingWatch;
  readonly #fallback = new FallbackWatch();
  readonly #exchangeKeys: ReturnType<typeof keyExchanger>;
  /** The last round whose result has been reported. The server sends a result again to a hospital that reconnects. */
  #lastPublished = 0;
  /** This hospital's part in the stage record, which the server sends before each result. */
  #recorded: Pick<WaitNote, 'participation'> = {};

  constructor(opened: Opened, surroundings: HospitalSurroundings) {
    const { invitation, job, folder, model } = opened;
    this.#opened = opened;
    this.#invitation = invitation;
    this.#job = job;
    this.#surroundings = surroundings;
    this.#folder = folder;
    this.#model = model;
    this.#status = new HospitalStatusFile(folder.path, invitation);
    this.#standing = new StandingWatch(invitation.terms, async (event) => await this.#emit(event));
    this.#result = new HospitalResult(opened, { ...surroundings, emit: this.#show });
    this.#swapPause = new SwapPause(job);
    this.#gate = gateOf(opened, surroundings, this.#swapPause);
    this.#sums = new SumGuard(
      opened,
      async (sum) => await expectDefined(surroundings.data.recordSum, 'record of sums')(sum),
      async (event) => await this.#emit(event),
    );
    this.#counts = new HospitalCounts(opened, this.#gate, this.#sums);
    this.#exchangeKeys = keyExchanger({
      ...opened,
      show: (view) => this.#emit({ kind: 'members', ...view }),
      remember: async (members) => await surroundings.data.member?.tell({ kind: 'confirmed', members }),
    });
  }

  async run(): Promise<void> {
    const { terms, validates } = this.#invitation;
    await this.#gate.expectStudyAllowed();
    for (const { event, atMs } of await this.#folder.earlierEvents()) {
      if (event.kind === 'published') this.#lastPublished = Math.max(this.#lastPublished, event.round);
      this.#counts.hear(event);
      this.#sums.hear(event);
      this.#swapPause.hear(event);
      this.#standing.remember(event);
      this.#status.remember(event, atMs);
      this.#surroundings.emit(event, atMs, true);
    }
    this.#swapPause.expectConfirmed();
    if (this.#job.evaluatesShared)
      for (const event of [...describeRows(this.#opened), ...this.#counts.warnings()]) await this.#emit(event);
    for await (const event of checkPadSupply(this.#opened, this.#surroundings.signal)) await this.#emit(event);
    if (validates) {
      const { round, tensors } = await this.#runWithReconnect(this.#receiveModel.bind(this));
      return await this.#finish(tensors, round);
    }
    const final = await this.#runWithReconnect(this.#train.bind(this));
    // The study office may have ended the study before its last planned round.
    await this.#finish(final, this.#lastPublished || terms.recipe.federation.rounds);
  }

  /** Waits for the final model, as a hospital that only validates. */
  async *#receiveModel(transport: Transport, signal: AbortSignal) {
    const { round, tensors } = yield* modelToValidate(transport, signal);
    this.#gate.published = { round, adapterHash: adapterHash(tensors) };
    return { round, tensors: yield* withDeltas(tensors, this.#result.deltas, transport, signal) };
  }

  async *#train(
    transport: Transport,
    signal: AbortSignal,
  ): AsyncGenerator<ParticipantEvent<LocalEvent>, NamedTensors | null, void> {
    const terms = decodeTerms(this.#invitation.terms);
    if (terms.mode === 'split') return yield* this.#withHiddenStates(terms, transport, signal);
    return yield* this.#inRounds(yield* this.#beforeTraining(transport, signal), signal);
  }

  /** Exchanges keys, and takes part in any feasibility count. */
  async *#beforeTraining(
    transport: Transport,
    signal: AbortSignal,
  ): AsyncGenerator<ParticipantEvent<CountEvent>, KeyedLink, void> {
    const link = await this.#exchangeKeys(transport, signal);
    yield* this.#counts.beforeTraining(link, signal);
    return link;
  }

  /** Runs the protocol to completion, reconnecting when the connection drops. */
  async #runWithReconnect<Result>(takePart: Conversation<LocalEvent, Result>): Promise<Result> {
    const { onCheckServer } = this.#surroundings;
    const signal = AbortSignal.any([this.#surroundings.signal, this.#standing.cancelled]);
    const { terms } = this.#invitation;
    const link = hospitalLink(this.#invitation, this.#job, this.#folder, this.#surroundings);
    const connection = new HospitalConnection<LocalEvent, Result>({
      ...link,
      gate: this.#gate,
      card: this.#opened.member?.card,
      onVerifiedAgain: async (proved) => await this.#emit(verified(proved, true)),
      onWaiting: ({ participation, standing, ...note }) => {
        if (standing) this.#standing.take(standing);
        else if (participation) this.#recorded = { participation };
        // A validator waits only for the final model, so it is not shown what each step is waiting for.
        else if (!this.#invitation.validates) this.#show({ kind: 'waiting', ...note });
      },
      takePart,
    });
    onCheckServer?.(() => connection.checkServer());
    const running = withinHours(this.#job.hours, (open) => connection.run(open), signal);
    try {
      for (;;) {
        const next = await running.next();
        if (next.done === true) return next.value;
        for await (const event of this.#toEvents(next.value)) {
          // In synchronous training the server already knows the step, so no progress is sent.
          if (event.kind === 'step' && terms.recipe.federation.mode !== 'steps')
            await connection.reportProgress({ round: event.round, step: event.step, steps: event.steps });
          if (event.kind === 'evaluation' && event.isShared)
            await this.#gate.report(clear('validation-metrics'), () => link.reportEvaluation?.(event.metrics));
          await this.#emit(event);
        }
      }
    } catch (error) {
      if (hasCode(error, 'contribution-refused')) await this.#gate.logResponses();
      this.#standing.cancelled.throwIfAborted();
      throw error;
    } finally {
      await this.#standing.stored;
      await this.#status.written;
    }
  }

  #inRounds(
    { transport, credentials: { peersSecret, membership } }: KeyedLink,
    signal: AbortSignal,
  ): AsyncGenerator<ParticipantEvent<LocalEvent>, NamedTensors, void> {
    const { hospital, terms } = this.#invitation;
    const onMembers = effectivePrivacy(terms, this.#job) === null ? this.#sums.expectSafeRound : undefined;
    const participant = new Participant<LocalEvent>({
      hasFarewell: terms.flower === undefined,
      id: hospital,
      transport,
      termsHash: termsHash(terms),
      expectedShapes: adapterShapes(this.#model),
      ...summingOf(terms, { journal: this.#folder.sums, peersSecret: peersSecret ?? null, membership, onMembers }),
      mayBeExact: this.#sums.mayBeExact,
      ...(terms.recipe.federation.mode === 'steps'
        ? {
            train: stepAnswers(
              this.#model,
              { hospital, terms, membership },
              this.#folder,
              this.#show,
              this.#gate.onMemberRows,
            ),
          }
        : this.#roundParts(membership)),
    });
    return participant.run(signal);
  }

  #roundParts(membership: Credentials['membership']) {
    const { definition, train, inputsSha256, frozen } = this.#model;
    const site = hospitalSite({ ...this.#opened, folder: this.#folder.path });
    const runRound = journalledRound<LocalEvent>(
      {
        layout: definition.layout,
        texts: train,
        inputsSha256,
        journal: this.#folder.training,
        drawOfRound: this.#sums.drawOfRound,
        withSession: (work) => this.#inTurn(work),
      },
      {
        step: (round, step) => ({ kind: 'step', round, ...step }),
        after: (round, session, parameters) => this.#evaluateOwn(round, session, parameters),
      },
    );
    const linear = linearHostOf(this.#model, this.#invitation.terms, this.#folder, this.#show);
    return roundParts(site, definition.layout, runRound, { frozen, linear, membership });
  }

  async *#withHiddenStates(
    { split, linear, privacy, keepsModel }: TermsIn<'split'>,
    transport: Transport,
    signal: AbortSignal,
  ): AsyncGenerator<ParticipantEvent<LocalEvent>, NamedTensors | null, void> {
    const { terms } = this.#invitation;
    const { train, heldOut } = this.#model;
    const hasNoise = privacy !== undefined;
    // The validation set is not sent with DP, where hospitals evaluate the model. A simulation sends it only if the server chooses the model.
    const isChosen = (linear ?? terms.recipe.keepsBestRound) !== undefined;
    const texts = { trained: train, heldOut: isChosen || (this.#job.evaluatesShared && !hasNoise) ? heldOut : [] };
    const path = join(this.#folder.path, hiddenStatesFolder);
    const hash = termsHash(terms);
    const { key, madeFor } = await cutInputs(path, this.#folder.device.privateKey, hash, this.#model);
    // Remove stale hidden states here and on the server first, because the key exchange and computing new ones may take hours.
    if (await CutFolder.isStale(path, madeFor)) {
      await removeParts(path);
      yield* takeBack(transport, hash, signal);
    }
    const link = yield* this.#beforeTraining(transport, signal);
    const prepare = async function* (this: HospitalRun): AsyncGenerator<SplitEvent, CutFolder, void> {
      const folder = await CutFolder.open(path, key, madeFor);
      await this.#gate.expectAllowed(clear('hidden-states'));
      const endTurn = await this.#surroundings.takeTurn();
      try {
        const session = this.#model.session();
        const parameters = await this.#model.initial();
        const people = hasNoise || linear ? numberPeople(train) : undefined;
        const options = { ...split, batchSize: terms.recipe.batch, people };
        for await (const progress of folder.fill(session, texts, parameters, options, signal))
          yield { kind: 'states', doing: 'compute', ...progress };
      } finally {
        await this.#model.releaseEngine();
        endTurn();
      }
      return folder;
    };
    return yield* takeSplitPart(
      {
        hospital: this.#invitation.hospital,
        keepsModel,
        transport: link.transport,
        termsHash: hash,
        expectedShapes: adapterShapes(this.#model),
        deltas: this.#result.deltas,
        rounds: terms.recipe.federation.rounds,
        examples: train.length,
        key,
        prepare: prepare.bind(this),
        expectUsable: async () => await expectFileUsable(this.#model),
      },
      signal,
    );
  }

  /** Saves a copy of a round's adapter in a simulation. A real hospital keeps only the latest adapter. */
  async #keepRound(name: string, content: Uint8Array): Promise<void> {
    if (!this.#job.keepsRounds) return;
    const folder = join(this.#folder.path, 'rounds');
    await mkdir(folder, { recursive: true });
    await writeFileAtomically(join(folder, name), content);
  }

  /** Runs `work` during this hospital's turn. Hospitals take turns only when they share a computer. */
  async *#inTurn<T, Result>(
    work: (session: ModelSession) => AsyncGenerator<T, Result, void>,
  ): AsyncGenerator<T, Result, void> {
    const endTurn = await this.#surroundings.takeTurn();
    try {
      return yield* work(this.#model.session());
    } finally {
      endTurn();
    }
  }

  async #finish(adapter: NamedTensors | null, rounds: number): Promise<void> {
    await forgetNoiseKey(this.#folder.path);
    const { adapterHash: hash } = this.#gate.published;
    const tested = adapter && (await this.#result.saveAndTest(adapter));
    if (tested !== null)
      await this.#emit({ kind: 'evaluation', round: rounds, isShared: true, split: 'test', ...tested.evaluation });
    if (this.#counts.wantsTest) {
      const count = this.#counts.afterTesting(tested && (await tested.contenders()), hash);
      const exchange = this.#exchangeKeys;
      await this.#runWithReconnect(async function* (transport, signal) {
        yield* count(await exchange(transport, signal), signal);
      });
      if (this.#result.comparison) await this.#emit(this.#result.comparison);
      await this.#result.deleteLocalOnlyModel();
    }
    await this.#result.deltas.remove();
    const folder = adapter && this.#result.folder;
    await this.#gate.logResponses();
    await this.#emit({ kind: 'finished', adapterHash: hash, rounds, folder, ...this.#recorded });
    await this.#status.written;
  }

  async *#evaluateOwn(
    round: number,
    session: ModelSession,
    parameters: Float32Array,
  ): AsyncGenerator<LocalEvent, void, void> {
    const { validation, evaluator } = this.#model;
    const texts = evenlySpread(validation, this.#job.ownRows);
    if (this.#job.ownRows === 0 || texts.length === 0) return;
    this.#show({ kind: 'working', activity: 'validating' });
    const { signal } = this.#surroundings;
    const evaluation = await evaluateModel(session, texts, evaluator, parameters, evaluationBatch, signal);
    yield { kind: 'evaluation', round, isShared: false, split: 'validation', ...evaluation };
  }

  async *#toEvents(event: HospitalConnectionEvent<LocalEvent>): AsyncGenerator<HospitalEvent, void, void> {
    switch (event.kind) {
      case 'announced':
      case 'contributed':
      case 'warning':
        yield event;
        return;
      case 'offline': {
        const { lacking, ...offline } = event;
        yield lacking
          ? { ...offline, pad: { kind: lacking, neededBytes: ownPadSizes(this.#opened).suggested } }
          : offline;
        return;
      }
      case 'connecting':
      case 'refused':
      case 'verified':
      case 'pad-burned':
        yield toHospitalEvent(event);
        return;
      case 'training':
        yield event.event;
        return;
      case 'round-completed': {
        this.#gate.published = { round: event.round, adapterHash: event.adapterHash };
        if (event.round <= this.#lastPublished) return;
        const { round, hospitals, loss, adapter, adapterHash: hash } = event;
        if (adapter !== null) {
          await this.#keepRound(`${round}.adapter`, encodeTensorFrame(null, adapter));
          if (this.#invitation.terms.deltaBytes === undefined) await this.#result.save(adapter);
        }
        yield { kind: 'published', round, hospitals, loss, adapterHash: hash, ...this.#recorded };
        this.#lastPublished = round;
        // The server of a split study has already evaluated the adapter, unless the study uses differential privacy.
        const { mode, privacy } = decodeTerms(this.#invitation.terms);
        const isMeasured = (mode === 'split' && privacy === undefined) || !this.#job.evaluatesShared;
        if (isMeasured || adapter === null || this.#model.validation.length === 0) return;
        yield {
          kind: 'evaluation',
          round,
          isShared: true,
          split: 'validation',
          ...(await this.#result.validate(adapter)),
        };
        return;
      }
      case 'notice':
        if (!this.#standing.covers(event.order)) yield { kind: 'status', message: event.message };
        return;
      case 'waiting':
    }
  }

  async #emit(event: HospitalEvent): Promise<void> {
    const atMs = Date.now();
    await this.#folder.append(event, atMs);
    this.#counts.hear(event);
    this.#sums.hear(event);
    this.#swapPause.hear(event);
    this.#show(event, atMs);
    if (event.kind === 'evaluation') for (const warning of this.#result.takeWarnings()) await this.#emit(warning);
    const fallback = this.#fallback.check({ name: this.#model.engineName() }, this.#job.engine);
    if (fallback !== null) await this.#emit(fallback);
  }

  /** Reports an event to the parent process and the status file, without storing it. */
  readonly #show = (event: HospitalEvent, atMs = Date.now()): void => {
    this.#surroundings.emit(event, atMs);
    this.#status.apply(event, atMs);
  };
}
