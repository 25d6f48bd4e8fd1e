// The server's side of the key exchange. It stores the hospitals' public keys and the boxes with their secret, and passes them on, so that
// hospitals need not be online together. It cannot open a box, and hospitals check all that it sends (programs/hospital/key-exchange.ts).

import { z } from 'zod';
import { hasModel, remainingOf, type CoordinatorState } from '../coordinators/coordinator-snapshot.ts';
import { keyGroupOf, type KeyGroup } from '../../common/schemas/study/members.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';
import { encodeFrame } from '../../common/wire/federation-messages.ts';
import {
  keyMessageIn,
  memberKeySchema,
  secretBoxSchema,
  type KeyMessage,
  type SecretBox,
} from '../../common/wire/key-messages.ts';
import { hospitalNameIn } from '../../common/i18n/hospital-names.ts';
import { sentence, renderMessage } from '../../common/i18n/sentence.ts';
import type { DurableRounds } from './durable-rounds.ts';
import type { StudyCounts } from './study-counts.ts';
import type { StudyDatabase } from './study-database.ts';

const boardSchema = z.object({ keys: z.array(memberKeySchema), boxes: z.array(secretBoxSchema) });
/** What the server stores for one group. The keys are in the order of their arrival, and all boxes hold the same secret. */
type Board = z.infer<typeof boardSchema>;
const keptSchema = z.object({ training: boardSchema, validation: boardSchema });
const empty: Board = { keys: [], boxes: [] };

/** Stops one hospital from filling the server's disk. Each lost folder costs one key. */
const maxKeysOfHospital = 16;

type Listener = {
  readonly group: KeyGroup;
  readonly connection: string;
  readonly seal: string;
  sentKeys: number;
  /** The rest of the last update, so that it is not sent twice. */
  sent: string;
  isWaiting: boolean;
};

type KeyRelayOptions = {
  readonly terms: StudyTerms;
  readonly database: Pick<StudyDatabase, 'history' | 'hospitals'>;
  readonly rounds: Pick<DurableRounds, 'state' | 'isFinished'>;
  /** Absent on Flower, which has no counts. */
  readonly counts?: Pick<StudyCounts, 'validates' | 'hasSumsAhead'>;
  readonly send: (hospital: string, frame: Uint8Array) => void;
};

export class KeyRelay {
  readonly #options: KeyRelayOptions;
  readonly #listeners = new Map<string, Listener>();
  #kept: z.infer<typeof keptSchema>;

  constructor(options: KeyRelayOptions) {
    this.#options = options;
    const saved = options.terms.ownKeys ? options.database.history.kept('member_keys') : null;
    this.#kept = saved === null ? { training: empty, validation: empty } : keptSchema.parse(JSON.parse(saved));
  }

  /** Handles a frame from an authenticated hospital. Returns false if it is not part of the key exchange. */
  receive(hospital: string, frame: Uint8Array): boolean {
    const message = this.#options.terms.ownKeys ? keyMessageIn(frame) : null;
    if (message === null) return false;
    if (message.kind === 'own-key') this.#takeKey(hospital, message);
    if (message.kind === 'secret-boxes') this.#takeBoxes(hospital, message.boxes);
    this.#update();
    return true;
  }

  /** Drops a hospital's per-connection state when its connection ends or is replaced. */
  forget(hospital: string): void {
    this.#listeners.delete(hospital);
  }

  /** Updates the hospitals that wait for the secret. Call it when the study's state may have changed. */
  recheck(): void {
    if ([...this.#listeners.values()].some(({ isWaiting }) => isWaiting)) this.#update();
  }

  /** Returns the hospitals that must connect before those that wait can get the secret, or null if there are none. */
  awaited(): readonly string[] | null {
    const group = [...this.#listeners.values()].find(({ isWaiting }) => isWaiting)?.group;
    if (group === undefined) return null;
    const [seals, holders] = [this.#seals(group), this.#holders(group)];
    if (seals.size < group.fewest) return group.named.filter((hospital) => !seals.has(hospital)).toSorted();
    return holders.length === 0 || holders.some((hospital) => this.#listeners.has(hospital))
      ? null
      : holders.toSorted();
  }

  /** Returns a status sentence if the study is waiting for the key exchange, and otherwise null. */
  status(): string | null {
    const hospitals = this.awaited()?.map((hospital) => hospitalNameIn(this.#options.terms, hospital));
    return hospitals === undefined ? null : `${renderMessage(sentence('members.waiting', { hospitals }))}.`;
  }

  #takeKey(hospital: string, { own: key, connection }: Extract<KeyMessage, { kind: 'own-key' }>): void {
    const { terms, counts } = this.#options;
    const group = keyGroupOf(terms, hospital, counts?.validates(hospital));
    if (group === null || key.hospital !== hospital) return;
    const { keys } = this.#kept[group.name];
    const own = keys.filter((other) => other.hospital === hospital);
    if (!own.some(({ seal }) => seal === key.seal)) {
      if (own.length >= maxKeysOfHospital) return;
      this.#keep(group, { keys: [...keys, key] });
    }
    this.#listeners.set(hospital, { group, connection, seal: key.seal, sentKeys: 0, sent: '', isWaiting: true });
  }

  #takeBoxes(hospital: string, sent: readonly SecretBox[]): void {
    const listener = this.#listeners.get(hospital);
    if (listener === undefined) return;
    const { group, seal } = listener;
    const { boxes, wanted } = this.#secret(group);
    const [id, open] = [(boxes[0] ?? sent[0])?.secretId, new Set(wanted)];
    const added = sent.filter(({ secretId, from, to }) => secretId === id && from === seal && open.delete(to));
    if (added.length > 0) this.#keep(group, { boxes: [...boxes, ...added] });
  }

  /** Returns each hospital's current `seal` key. */
  #seals({ name }: KeyGroup): ReadonlyMap<string, string> {
    const { keys } = this.#kept[name];
    return new Map(keys.map(({ hospital, seal }) => [hospital, this.#listeners.get(hospital)?.seal ?? seal]));
  }

  /** Returns which hospitals train and which have left. The rounds of a split study know only the server. */
  #members(): Pick<CoordinatorState, 'participants' | 'left' | 'quorum'> {
    const { terms, rounds, database } = this.#options;
    if (terms.recipe.federation.mode !== 'split') return rounds.state;
    const left = database.hospitals().flatMap(({ hospital, hasWithdrawn }) => (hasWithdrawn ? hospital : []));
    return { participants: terms.hospitals, left, quorum: terms.minimumHospitals };
  }

  /** Returns the hospitals that can pass the secret on, except those that the study no longer waits for. */
  #holders(group: KeyGroup): readonly string[] {
    const [{ left }, { steering }] = [this.#members(), this.#options.rounds.state];
    const served = new Set(this.#kept[group.name].boxes.map(({ to }) => to));
    const gone = new Set([...left, ...steering.excused.filter((hospital) => !this.#listeners.has(hospital))]);
    return [...this.#seals(group)].flatMap(([name, seal]) => (served.has(seal) && !gone.has(name) ? name : []));
  }

  /** Returns the boxes, and the keys that lack one. A secret that nobody can pass on is given up, and the hospitals make a new one. */
  #secret(group: KeyGroup): { readonly boxes: readonly SecretBox[]; readonly wanted: string[] } {
    const boxes = this.#holders(group).length > 0 ? this.#kept[group.name].boxes : [];
    const [seals, served] = [[...this.#seals(group).values()], new Set(boxes.map(({ to }) => to))];
    return { boxes, wanted: seals.length < group.fewest ? [] : seals.filter((seal) => !served.has(seal)) };
  }

  #update(): void {
    const groups = new Map([...this.#listeners.values()].map(({ group }) => [group.name, group]));
    for (const group of groups.values()) this.#updateGroup(group);
  }

  #updateGroup(group: KeyGroup): void {
    const { rounds, counts, send } = this.#options;
    const members = this.#members();
    const [{ round }, { quorum, left }] = [rounds.state, members];
    const [{ keys }, { boxes, wanted }] = [this.#kept[group.name], this.#secret(group)];
    const boxOf = new Map(boxes.map((box) => [box.to, box]));
    const hasSums = counts?.hasSumsAhead(group) ?? !rounds.isFinished;
    const remaining = remainingOf(members).length;
    for (const [hospital, listener] of this.#listeners) {
      if (listener.group.name !== group.name) continue;
      const [box, isOver] = [boxOf.get(listener.seal) ?? null, !hasSums || left.includes(hospital)];
      listener.isWaiting = box === null && !isOver;
      // The coordinator reports this only to the hospitals that have joined it.
      if (listener.isWaiting && !hasModel(rounds.state) && group.name === 'training' && remaining < group.fewest)
        send(hospital, encodeFrame({ kind: 'too-few', round, remaining, quorum }, null));
      const update = { box, wanted: box !== null || boxes.length === 0 ? wanted : [], isOver };
      const [added, text] = [keys.slice(listener.sentKeys), JSON.stringify(update)];
      if (added.length === 0 && text === listener.sent) continue;
      [listener.sentKeys, listener.sent] = [keys.length, text];
      const { connection } = listener;
      send(hospital, encodeFrame({ kind: 'member-keys', connection, keys: added, ...update }, null));
    }
  }

  #keep({ name }: KeyGroup, change: Partial<Board>): void {
    const kept = { ...this.#kept, [name]: { ...this.#kept[name], ...change } };
    this.#options.database.history.keep('member_keys', JSON.stringify(kept));
    this.#kept = kept;
  }
}
