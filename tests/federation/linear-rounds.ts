// Real participants and their coordinator in a study in rounds with a linear stage. The test decides who is online.

import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { memoryTransport } from '../../src-enclave/security/channel/transport.ts';
import {
  coordinatorStateSchema,
  type SavedCoordinator,
} from '../../src-enclave/federation/coordinators/coordinator-snapshot.ts';
import type { CoordinatorStep } from '../../src-enclave/federation/coordinators/coordinator-step.ts';
import type { LinearOptions } from '../../src-enclave/federation/participants/linear-participant.ts';
import { openCoordinator, type AnyCoordinator } from '../../src-enclave/federation/coordinators/open-coordinator.ts';
import { Participant, type Train } from '../../src-enclave/federation/participants/participant.ts';
import { shapesOf } from '../../src-enclave/federation/shared/tensor-checks.ts';
import { maxSumBytes } from '../../src-enclave/ml/training/linear/fit-vocabulary.ts';
import { unpackModel, type PublishedModel } from '../../src-enclave/ml/training/linear/published-model.ts';
import { LinearSite } from '../../src-enclave/ml/training/linear/text-site.ts';
import { invited } from '../security/secagg/step-views.ts';
import { initialAdapter, linearRows, linearTask, shapes, toyEncoder, width } from '../support/linear-rows.ts';
import { deliver, fakeClock, memoryJournal, planHash } from './toy-federation.ts';

export const shape = shapes.binary;
export const deadlineMs = 600_000;

type Setting = {
  readonly isSecure: boolean;
  readonly words?: boolean;
  readonly abstaining?: number;
  readonly maxServerRate?: number;
};

const termsOf = ({ words = false, maxServerRate }: Setting) =>
  ({ words, maxServerRate, revision: 4, maxBytes: maxSumBytes({ outputs: 2, width, words }) }) as const;

/** A hospital whose training raises the adapter's gain by 1, which makes the model better in each round. */
function toyHospital(place: number, setting: Setting) {
  const id = `h${place}`;
  const membership = invited(id);
  const [rows, validation] = [linearRows(shape, 60, 100 * place, 0.6), linearRows(shape, 25, 1000 + 100 * place, 0.6)];
  const termKey = Buffer.from(membership.shared, 'base64');
  const site = new LinearSite({ ...shape, train: rows, validation, termKey, encoder: toyEncoder });
  const seen = { sums: 0, warnings: new Array<string>(), trained: new Array<{ gain: number; afterLinear: unknown }>() };
  const linear: LinearOptions<never> = {
    terms: termsOf(setting),
    membership,
    rule: { fewest: 3 },
    validationRows: validation.length,
    rowsSha256: () => Promise.resolve(id),
    journal: memoryJournal(),
    keyJournal: memoryJournal(),
    contribute: async function* (question, takes) {
      yield* [];
      seen.sums++;
      return await site.contribute(question, {}, takes);
    },
  };
  const train: Train<never> = async function* (_round, _rounds, start, _signal, _labels, afterLinear) {
    yield* [];
    const gain = start.get('gain')?.values[0] ?? 0;
    seen.trained.push({ gain, afterLinear });
    const adapter = new Map([...start, ...[...initialAdapter(shape, gain + 1)].slice(0, 1)]);
    return { adapter, examples: rows.length, loss: 0.5 };
  };
  const options = {
    id,
    termsHash: planHash,
    expectedShapes: shapesOf(initialAdapter(shape)),
    train,
    linear: place < (setting.abstaining ?? 0) ? null : linear,
    ...(setting.isSecure && { summing: { fewest: 3, journal: memoryJournal(), peersSecret: null, clip: undefined } }),
  };
  const connect = () => {
    const ends = memoryTransport(100);
    return { ...ends, events: new Participant({ ...options, transport: ends.client }).run() };
  };
  let link: ReturnType<typeof connect> | null = null;
  return Object.assign(seen, {
    id,
    rows,
    disconnect: () => void (link = null),
    receive: async (frame: Uint8Array) => await link?.server.send(frame),
    /** Connects, or handles one message. Returns the frames that were sent, or null if there was nothing to do. */
    async move(): Promise<readonly Uint8Array[] | null> {
      if (link?.client.pendingFrames() === 0) return null;
      const { events, server } = (link ??= connect());
      for (let next = await events.next(); !next.done && next.value.kind !== 'waiting'; next = await events.next())
        if (next.value.kind === 'warning') seen.warnings.push(next.value.code);
      const sent = [];
      while (server.pendingFrames() > 0) sent.push(await server.receive());
      return sent;
    },
  });
}

export class LinearRounds {
  readonly hospitals;
  readonly models: PublishedModel[] = [];
  coordinator: AnyCoordinator;
  readonly #clock = fakeClock();
  readonly #open: (saved: SavedCoordinator | null) => AnyCoordinator;

  constructor(setting: Setting) {
    this.hospitals = [0, 1, 2, 3].map((place) => toyHospital(place, setting));
    const options = {
      participants: this.hospitals.map(({ id }) => id),
      rounds: 3,
      quorum: 3,
      planHash,
      initialAdapter: initialAdapter(shape),
      deadlineMs,
      clock: this.#clock,
      aggregation: { rule: 'mean', ...(setting.isSecure && { secure: true as const }) },
      linear: { ...termsOf(setting), task: linearTask(shape), initial: initialAdapter(shape) },
    } as const;
    this.#open = (saved) => openCoordinator(options, null, saved);
    this.coordinator = this.#open(null);
  }

  hospital(place: number) {
    return expectDefined(this.hospitals[place], 'hospital');
  }

  get stage(): string | undefined {
    return this.coordinator.state.linearStage?.stage;
  }

  restartServer(): void {
    const { state, ...rest } = this.coordinator.snapshot();
    this.coordinator = this.#open({ ...rest, state: coordinatorStateSchema.parse(JSON.parse(JSON.stringify(state))) });
    for (const hospital of this.hospitals) hospital.disconnect();
  }

  async wait(milliseconds: number): Promise<void> {
    this.#clock.advance(milliseconds);
    await this.#take(this.coordinator.tick());
  }

  /** Runs the hospitals that are online until `isReached`, or until none has anything to do. */
  async together(isReached = () => false, online = this.hospitals): Promise<void> {
    for (let idle = 0, turn = 0; idle < online.length && !isReached(); turn++) {
      const hospital = expectDefined(online[turn % online.length], 'hospital');
      const sent = await hospital.move();
      idle = sent === null ? idle + 1 : 0;
      for (const frame of sent ?? []) await this.#take(deliver(this.coordinator, hospital.id, frame));
    }
  }

  /** Lets one hospital be online at a time until the study has finished. */
  async inTurns(): Promise<void> {
    for (let turn = 0; this.models.length < 3; turn++) {
      if (turn > 200) throw new Error(this.coordinator.status());
      for (const hospital of this.hospitals) hospital.disconnect();
      await this.together(() => false, [this.hospital(turn % 4)]);
    }
  }

  async #take({ frames, events }: CoordinatorStep): Promise<void> {
    for (const event of events) if (event.kind === 'round-completed') this.models.push(unpackModel(event.adapter, 2));
    for (const { to, frame } of frames) await this.hospitals.find(({ id }) => id === to)?.receive(frame);
  }
}
