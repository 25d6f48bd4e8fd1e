// Hospitals under masks and their coordinator, with every frame in the test's hand: it can be dropped, delayed or changed on its way.

import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import type { NamedTensors } from '../../src-enclave/common/base/named-tensors.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import type { MessageOf } from '../../src-enclave/federation/coordinators/common-coordinator.ts';
import type { SteppingPlan } from '../../src-enclave/federation/coordinators/coordinator-options.ts';
import type { CoordinatorEvent } from '../../src-enclave/federation/coordinators/coordinator-step.ts';
import { SecureFedSgdCoordinator } from '../../src-enclave/federation/coordinators/secure-fedsgd-coordinator.ts';
import type {
  MaskingOptions,
  DistributedDpSgd,
} from '../../src-enclave/federation/participants/secure-fedsgd-participant.ts';
import { FedSgdParticipant } from '../../src-enclave/federation/participants/fedsgd-participant.ts';
import { sumTensor, fixedPointOf } from '../../src-enclave/federation/shared/sum-tensor.ts';
import { shapesOf } from '../../src-enclave/federation/shared/tensor-checks.ts';
import { decodeFrame, encodeFrame } from '../../src-enclave/common/wire/federation-messages.ts';
import { addTo } from '../../src-enclave/security/secagg/masks.ts';
import type { Draw } from '../../src-enclave/ml/training/federated/step-gradients.ts';
import { invited } from '../security/secagg/step-views.ts';
import { deliver, fakeClock, planHash } from './toy-federation.ts';

export const width = 512;
export const deadlineMs = 1000;

export const adapterOf = (value: number): NamedTensors =>
  new Map([['w', { shape: [width], values: new Float32Array(width).fill(value) }]]);

export type Question = { readonly message: MessageOf<'step'>; readonly values: NamedTensors };

/** Its gradient is a random direction for each draw, and nothing where the weights are 0: as with dead units. */
export class ToyHospital {
  readonly id: string;
  readonly draws: Draw[] = [];
  /** The last, before weight and masks. */
  gradient = new Float32Array(width);
  /** As if rows were not drawn anew. */
  ignoresDraws = false;
  readonly #rows: number;
  readonly #masking: MaskingOptions;
  #part: FedSgdParticipant;

  constructor(id: string, rows: number, masking: MaskingOptions) {
    this.id = id;
    this.#rows = rows;
    this.#masking = masking;
    this.#part = this.#connect();
  }

  #connect(): FedSgdParticipant {
    const rows = this.#rows;
    const stepping = { rows, labels: [rows - 3, 3], masking: this.#masking };
    return new FedSgdParticipant(stepping, { participant: this.id, planHash }, shapesOf(adapterOf(1)));
  }

  /** Over a new connection. */
  join(): Uint8Array {
    this.#part = this.#connect();
    return encodeFrame({ kind: 'join', participant: this.id, planHash, ...this.#part.joining }, null);
  }

  async answer({ message, values }: Question): Promise<Uint8Array | null> {
    const task = this.#part.taskOf(message, values);
    const draw = task?.asked?.draw;
    if (draw === undefined) return (await task?.frameOf(null)) ?? null;
    this.draws.push(draw);
    const random = createRandom(1, this.id, this.ignoresDraws ? '' : JSON.stringify(draw));
    this.gradient = expectDefined(values.get('w'), 'w').values.map((value) => (value * random.normal()) / 32);
    const gradient = new Map([['w', { shape: [width], values: this.gradient }]]);
    return (await task?.frameOf({ gradient, examples: 4, loss: 0.5 })) ?? null;
  }
}

type Setting = {
  readonly rows?: readonly number[];
  readonly noise?: (id: string) => DistributedDpSgd;
  readonly deadlineFactor?: number;
  readonly plan?: Partial<SteppingPlan>;
};

export class MaskedFederation {
  readonly clock = fakeClock();
  readonly hospitals: readonly ToyHospital[];
  readonly events: CoordinatorEvent[] = [];
  /** The newest for each hospital that it has not answered. */
  readonly questions = new Map<string, Question>();
  coordinator: SecureFedSgdCoordinator;
  readonly #stepping: SteppingPlan;

  constructor({ rows = [40, 40, 40, 40], noise, plan, deadlineFactor }: Setting = {}) {
    const ids = rows.map((_, place) => `h${String(place).padStart(2, '0')}`);
    const masking = { hospitals: ids, fewest: 3, mostRows: undefined };
    this.hospitals = ids.map(
      (id, at) =>
        new ToyHospital(id, rows[at] ?? 0, { ...masking, membership: invited(id), noise: noise?.(id) ?? null }),
    );
    this.#stepping = {
      lengthFor: () => ({ batch: 16, steps: 4, rateShare: 1 }),
      leastRows: 4,
      rateOf: () => 0.01,
      warmupFraction: 0,
      hasNoise: noise !== undefined,
      ...plan,
    };
    const study = { participants: ids, rounds: 2, quorum: 3, planHash, initialAdapter: adapterOf(1), deadlineMs };
    this.coordinator = new SecureFedSgdCoordinator({
      ...study,
      deadlineFactor,
      clock: this.clock,
      stepping: this.#stepping,
    });
    for (const hospital of this.hospitals) this.join(hospital);
  }

  hospital(place: number): ToyHospital {
    return expectDefined(this.hospitals[place], 'hospital');
  }

  questionTo({ id }: ToyHospital): Question {
    return expectDefined(this.questions.get(id), 'question');
  }

  join(hospital: ToyHospital): void {
    this.questions.delete(hospital.id);
    this.send(hospital, hospital.join());
  }

  send({ id }: ToyHospital, frame: Uint8Array): void {
    this.#take(deliver(this.coordinator, id, frame));
  }

  passDeadline(): void {
    this.wait(deadlineMs + 1);
  }

  wait(milliseconds: number): void {
    this.clock.advance(milliseconds);
    this.#take(this.coordinator.tick());
  }

  restartServer(snapshot = this.coordinator.snapshot()): void {
    this.coordinator = SecureFedSgdCoordinator.restore(snapshot, { clock: this.clock, stepping: this.#stepping });
    this.questions.clear();
    for (const hospital of this.hospitals) this.join(hospital);
  }

  /** Each answers what it was asked, if anything. */
  async answer(some = this.hospitals): Promise<void> {
    const asked = some.map((hospital) => [hospital, this.questions.get(hospital.id)] as const);
    for (const [hospital, question] of asked) {
      if (question === undefined) continue;
      if (this.questions.get(hospital.id) === question) this.questions.delete(hospital.id);
      const frame = await hospital.answer(question);
      if (frame !== null) this.send(hospital, frame);
    }
  }

  /** Returns the hash of the result. */
  async finish(some = this.hospitals): Promise<string> {
    while (some.some(({ id }) => this.questions.has(id))) await this.answer(some);
    if (this.coordinator.state.round <= 2) throw new Error(this.coordinator.status());
    return this.coordinator.state.adapterHash;
  }

  #take({ frames, events }: ReturnType<typeof deliver>): void {
    this.events.push(...events);
    for (const { to, frame } of frames) {
      const { message, tensors } = decodeFrame(frame);
      if (message.kind === 'step') this.questions.set(to, { message, values: expectDefined(tensors, 'values') });
    }
  }
}

/** As a server adds up what it was sent; without the place of the loss. */
export function sumOf(frames: readonly (Uint8Array | null)[]): Float64Array {
  const sum = new Uint32Array(width + 1);
  for (const frame of frames)
    addTo(
      sum,
      expectDefined(fixedPointOf(decodeFrame(expectDefined(frame, 'frame')).tensors?.get(sumTensor)), 'words'),
    );
  return Float64Array.from(new Int32Array(sum.buffer, 0, width));
}

export function cosine(left: Float64Array | Float32Array, right: Float64Array | Float32Array): number {
  const dot = (a: ArrayLike<number>, b: ArrayLike<number>): number =>
    Array.from(a).reduce((sum, value, at) => sum + value * (b[at] ?? 0), 0);
  return dot(left, right) / Math.sqrt(dot(left, left) * dot(right, right));
}
