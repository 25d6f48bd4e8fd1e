// Hospitals and their coordinator in a study with a linear stage. The test holds every frame, so it can delay or drop it.

import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import type { NamedTensors } from '../../src-enclave/common/base/named-tensors.ts';
import type { MessageOf } from '../../src-enclave/federation/coordinators/common-coordinator.ts';
import type { SteppingPlan } from '../../src-enclave/federation/coordinators/coordinator-options.ts';
import type { CoordinatorEvent, CoordinatorStep } from '../../src-enclave/federation/coordinators/coordinator-step.ts';
import { LinearParticipant, type LinearOptions } from '../../src-enclave/federation/participants/linear-participant.ts';
import type { MaskingOptions } from '../../src-enclave/federation/participants/secure-fedsgd-participant.ts';
import { openCoordinator, type AnyCoordinator } from '../../src-enclave/federation/coordinators/open-coordinator.ts';
import { FedSgdParticipant } from '../../src-enclave/federation/participants/fedsgd-participant.ts';
import { shapesOf } from '../../src-enclave/federation/shared/tensor-checks.ts';
import { decodeFrame, encodeFrame, type FederationFrame } from '../../src-enclave/common/wire/federation-messages.ts';
import type { EncodedText } from '../../src-enclave/ml/training/batching/encode.ts';
import { LinearSite } from '../../src-enclave/ml/training/linear/text-site.ts';
import { invited } from '../security/secagg/step-views.ts';
import { initialAdapter, linearRows, linearTask, shapes, toyEncoder } from '../support/linear-rows.ts';
import { deliver, fakeClock, memoryJournal, planHash } from './toy-federation.ts';
import { filledTexts, surgeryForm } from '../support/filled-forms.ts';

export const shape = shapes.binary;
export const [stepDeadlineMs, startMs] = [1000, 60_000];
const ids = ['h0', 'h1', 'h2', 'h3'];

type Setting = {
  readonly isSecure?: boolean;
  readonly words?: boolean;
  readonly rounds?: number;
  readonly isOfForm?: boolean;
};

export class LinearHospital {
  readonly id: string;
  train: readonly EncodedText[];
  readonly validation: readonly EncodedText[];
  inbox: FederationFrame[] = [];
  /** For each sum that it added to: the validation rows that counted, or undefined if all rows did. */
  readonly takes: (readonly boolean[] | undefined)[] = [];
  onMemberRows: MaskingOptions['onMemberRows'];
  readonly #setting: Required<Setting>;
  readonly #journal = memoryJournal();
  #parts: { readonly linear: LinearParticipant<never>; readonly step: FedSgdParticipant } | null = null;

  constructor(place: number, setting: Required<Setting>) {
    this.id = expectDefined(ids[place], 'name');
    this.train = setting.isOfForm ? filledTexts(10) : linearRows(shape, 60, 100 * place, 0.6);
    this.validation = linearRows(shape, 25, 1000 + 100 * place, 0.6);
    this.#setting = setting;
  }

  /** Starts a new process, which keeps nothing but its journal. */
  join(): Uint8Array {
    const { id, train, validation, takes } = this;
    const [membership, sender] = [invited(id), { participant: id, planHash }];
    const termKey = Buffer.from(membership.shared, 'base64');
    const model = this.#setting.isOfForm
      ? { classes: 5, isMultiLabel: true, form: surgeryForm }
      : { ...shape, encoder: toyEncoder };
    const site = new LinearSite({ ...model, train, validation, termKey });
    const linear: LinearOptions<never> = {
      terms: { words: this.#setting.words, maxBytes: 2 ** 24 },
      membership,
      rule: { fewest: 3 },
      validationRows: validation.length,
      rowsSha256: () => Promise.resolve(String(train.length)),
      journal: this.#journal,
      contribute: async function* (question, taken) {
        yield* [];
        takes.push(taken);
        return await site.contribute(question, {}, taken);
      },
    };
    const masking = this.#setting.isSecure
      ? { hospitals: ids, fewest: 3, mostRows: undefined, membership, noise: null, onMemberRows: this.onMemberRows }
      : undefined;
    const stepping = { rows: train.length, labels: [train.length - 8, 8], masking, linear };
    const step = new FedSgdParticipant(stepping, sender, shapesOf(initialAdapter(shape)));
    this.#parts = { linear: new LinearParticipant(linear, sender), step };
    this.inbox = [];
    return encodeFrame({ kind: 'join', ...sender, ...step.joining, linear: this.#parts.linear.member }, null);
  }

  /** Its gradient raises the adapter's gain, which makes the model better in each round. */
  async answer({ message, tensors }: FederationFrame): Promise<Uint8Array | null> {
    const { linear, step } = expectDefined(this.#parts, 'connection');
    if (message.kind === 'linear-question') return (await linear.answer(message, tensors).next()).value;
    const task = message.kind === 'step' ? step.taskOf(message, expectDefined(tensors, 'values')) : null;
    return task && (await task.frameOf(task.asked && { gradient: initialAdapter(shape, -1), examples: 4, loss: 0.5 }));
  }

  /** Returns the rows that this hospital would take for a step. */
  drawFor(step: MessageOf<'step'>) {
    return expectDefined(this.#parts, 'connection').step.taskOf(step, initialAdapter(shape))?.asked?.draw;
  }

  get question(): FederationFrame & { readonly message: MessageOf<'linear-question'> } {
    const { message, tensors } = expectDefined(this.inbox.at(-1), 'question');
    if (message.kind !== 'linear-question') throw new TypeError(`the last message is a ${message.kind}`);
    return { message, tensors };
  }
}

export class LinearFederation {
  readonly clock = fakeClock();
  readonly hospitals: readonly LinearHospital[];
  readonly events: CoordinatorEvent[] = [];
  /** The number of members of each sum of training rows that was asked for. */
  readonly trainingSums: number[] = [];
  coordinator: AnyCoordinator;
  readonly #open: (saved: ReturnType<AnyCoordinator['snapshot']> | null) => AnyCoordinator;

  constructor(
    { isSecure = true, words = false, rounds = 2, isOfForm = false }: Setting = {},
    Hospital = LinearHospital,
  ) {
    this.hospitals = ids.map((_, place) => new Hospital(place, { isSecure, words, rounds, isOfForm }));
    const stepping: SteppingPlan = {
      lengthFor: () => ({ batch: 16, steps: 3, rateShare: 1 }),
      leastRows: 4,
      rateOf: () => 1,
      warmupFraction: 0,
      restarts: 1,
      startMs,
      head: { steps: 2, rate: 0.1, penalty: 0.1, tensors: ['weight', 'bias'] },
      linear: {
        words,
        maxBytes: 2 ** 24,
        initial: initialAdapter(shape),
        task: { ...linearTask(shape), ...(isOfForm && { form: surgeryForm }) },
      },
    };
    const options = {
      participants: ids,
      rounds,
      quorum: 3,
      planHash,
      initialAdapter: initialAdapter(shape),
      deadlineMs: stepDeadlineMs,
      clock: this.clock,
      aggregation: { rule: 'mean', ...(isSecure && { secure: true as const }) },
    } as const;
    this.#open = (saved) => openCoordinator(options, stepping, saved);
    this.coordinator = this.#open(null);
    for (const hospital of this.hospitals) this.join(hospital);
  }

  hospital(place: number): LinearHospital {
    return expectDefined(this.hospitals[place], 'hospital');
  }

  get stage(): string | undefined {
    return this.coordinator.state.stepping?.linear?.stage;
  }

  get published(): readonly NamedTensors[] {
    return this.events.flatMap((event) => (event.kind === 'round-completed' ? event.adapter : []));
  }

  join(hospital: LinearHospital): void {
    this.send(hospital, hospital.join());
  }

  send({ id }: LinearHospital, frame: Uint8Array): void {
    this.#take(deliver(this.coordinator, id, frame));
  }

  wait(milliseconds: number): void {
    this.clock.advance(milliseconds);
    this.#take(this.coordinator.tick());
  }

  restartServer({ state, ...rest } = this.coordinator.snapshot()): void {
    this.coordinator = this.#open({ ...rest, state: structuredClone(state) });
    for (const hospital of this.hospitals) this.join(hospital);
  }

  /** Each of these hospitals answers what it has been sent so far. */
  async answer(some = this.hospitals): Promise<void> {
    for (const [hospital, frames] of some.map((one) => [one, one.inbox.splice(0)] as const))
      for (const frame of frames) {
        const answer = await hospital.answer(frame);
        if (answer !== null) this.send(hospital, answer);
      }
  }

  async answerUntil(isReached: () => boolean, some = this.hospitals): Promise<void> {
    while (!isReached()) {
      if (some.every(({ inbox }) => inbox.length === 0)) throw new Error(this.coordinator.status());
      await this.answer(some);
    }
  }

  /** Returns the hash of the result. */
  async finish(some = this.hospitals): Promise<string> {
    await this.answerUntil(() => this.coordinator.state.round > this.coordinator.state.rounds, some);
    return this.coordinator.state.adapterHash;
  }

  #take({ frames, events }: CoordinatorStep): void {
    this.events.push(...events);
    for (const { to, frame } of frames) {
      const decoded = decodeFrame(frame);
      const { message } = decoded;
      if (message.kind === 'linear-question' && !('scoredBy' in message.query && message.query.scoredBy === null))
        this.trainingSums.push(message.members.length);
      this.hospitals.find(({ id }) => id === to)?.inbox.push(decoded);
    }
  }
}
