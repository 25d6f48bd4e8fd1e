// Asks the servers of this hospital's consortia for offers. It does so only when the user asks, or hourly if the user has turned that on.
// The main process relays encrypted bytes, and the enclave opens the offers.

import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { createSerialQueue } from '../../../src-enclave/common/base/serial-queue.ts';
import { failureFor } from '../../../src-enclave/common/i18n/failure-messages.ts';
import type { Client } from '../../../src-enclave/common/ipc/contract.ts';
import type { EnclaveContract } from '../../../src-enclave/common/ipc/enclave-contract.ts';
import type { FailureRecord } from '../../../src-enclave/common/schemas/results/run-record.ts';
import type { FetchedOffers } from '../../../src-enclave/common/schemas/study/consortium.ts';
import type { SealedClass } from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import {
  egressNameOf,
  type ConsortiumId,
  type ConsortiumView,
} from '../../../src-enclave/common/schemas/study/known-members.ts';
import { startHospital, type HospitalProcess } from '../../../src-enclave/workflows/host/hospital-host.ts';
import type { Consortia, ServerCheck } from '../../contract/consortium-calls.ts';
import type { Shell } from '../shell.ts';

const intervalMs = 3_600_000;

type OfferChecksOptions = {
  readonly shell: Pick<Shell, 'fork' | 'hospitalModule' | 'proxyOf'>;
  readonly enclave: Pick<Client<EnclaveContract>, 'consortia' | 'audit'>;
  /** Adds the studies whose invitations were saved to the app's list. */
  readonly onSaved: (ids: readonly string[]) => Promise<void>;
  /** Called for each study that a check found without the user having asked for it. */
  readonly onOffered: (id: string) => void;
  readonly onChanged: () => void;
  readonly onTraffic: (host: string, use: SealedClass | null, up: number, down: number) => void;
  readonly onConnect: (host: string) => void;
  readonly onOutput: (line: string) => void;
  readonly describe: (error: unknown) => FailureRecord;
};

export class OfferChecks {
  readonly #options: OfferChecksOptions;
  readonly #inTurn = createSerialQueue();
  #process: HospitalProcess | null = null;
  #timer: NodeJS.Timeout | undefined;
  #last: Consortia['last'] = null;
  #isChecking = false;
  #isSuspended = false;

  constructor(options: OfferChecksOptions) {
    this.#options = options;
  }

  async get(): Promise<Consortia> {
    const consortia = await this.#options.enclave.consortia.list();
    return { consortia, isChecking: this.#isChecking, isSuspended: this.#isSuspended, last: this.#last };
  }

  /** Turns the hourly check on or off. The first check follows at once. */
  setHourly(isOn: boolean): void {
    if (isOn === (this.#timer !== undefined)) return;
    clearInterval(this.#timer);
    this.#timer = isOn ? setInterval(() => this.checkIfHourly(), intervalMs).unref() : undefined;
    this.checkIfHourly();
  }

  /** Checks now if the hourly check is on, for example because the stored data has been unlocked. */
  checkIfHourly(): void {
    const check = async (): Promise<void> => {
      if (this.#timer === undefined || this.#isSuspended) return;
      const servers = await this.#check(await this.#options.enclave.consortia.list(), this.#last?.servers);
      for (const id of servers.flatMap(({ studies }) => studies)) this.#options.onOffered(id);
    };
    // If the consortia cannot be listed, `get` reports the same failure on the page.
    this.#inTurn(check).catch(() => {});
  }

  async check(): Promise<ServerCheck[]> {
    this.#isSuspended = false;
    return await this.#inTurn(async () => await this.#check(await this.#options.enclave.consortia.list()));
  }

  /** Returns one result for each server that must get the revocation. Every later check sends it again. */
  async replaceIdentity(consortium: ConsortiumId): Promise<ServerCheck[]> {
    const { consortia } = this.#options.enclave;
    const sharesIdentity = ({ isSimulated, hospital }: ConsortiumId): boolean =>
      isSimulated === consortium.isSimulated && (!isSimulated || hospital === consortium.hospital);
    this.#isSuspended = false;
    return await this.#inTurn(async () => {
      await consortia.replaceIdentity({ consortium });
      return await this.#check((await consortia.list()).filter(sharesIdentity));
    });
  }

  /** Closes the connection at once, and opens no other until the user asks for one. */
  async closeGate(): Promise<void> {
    this.#isSuspended = true;
    this.#process?.shut();
    this.#process?.stop();
    await this.#inTurn(async () => await Promise.resolve());
    this.#options.onChanged();
  }

  async dispose(): Promise<void> {
    this.setHourly(false);
    await this.closeGate();
  }

  /** @param unseen Results that the user may not have seen. A revocation is reported only once, so those in them are kept. */
  async #check(all: readonly ConsortiumView[], unseen: readonly ServerCheck[] = []): Promise<ServerCheck[]> {
    if (all.length === 0) return [];
    this.#isChecking = true;
    this.#options.onChanged();
    const servers: ServerCheck[] = [];
    for (const consortium of all) servers.push(await this.#ask(consortium));
    const revocations = unseen.flatMap(({ office, problems }) => {
      const kept = problems.filter(({ code }) => code === 'memberRevoked');
      return kept.length === 0 ? [] : { office, studies: [], problems: kept, failure: null };
    });
    this.#last = { atMs: Date.now(), servers: [...servers, ...revocations] };
    this.#isChecking = false;
    this.#options.onChanged();
    return servers;
  }

  async #ask(consortium: ConsortiumView): Promise<ServerCheck> {
    const { enclave, onSaved, describe } = this.#options;
    const { office } = consortium;
    try {
      const outcome = await enclave.consortia.takeOffers({ consortium, fetched: await this.#fetch(consortium) });
      await onSaved(outcome.studies);
      return { office, ...outcome, failure: null };
    } catch (error) {
      return { office, studies: [], problems: [], failure: describe(error) };
    }
  }

  /** @throws Failure cancelled if the user has disconnected, and those of the connection and of the audit log. */
  async #fetch(consortium: ConsortiumView): Promise<FetchedOffers> {
    if (this.#isSuspended) throw failureFor('cancelled', 'studyStopped');
    const { shell, enclave, onTraffic, onConnect, onOutput } = this.#options;
    const { host } = new URL(consortium.server);
    const fetched: FetchedOffers[] = [];
    const counts: Promise<void>[] = [];
    const running = startHospital({
      job: { isFetching: true },
      member: async (question) => await enclave.consortia.askMember({ consortium, question }),
      fork: shell.fork,
      modulePath: shell.hospitalModule,
      ...(shell.proxyOf === null ? {} : { proxyOf: shell.proxyOf }),
      onOffers: (offers) => fetched.push(offers),
      onOutput,
      onConnect: () => onConnect(host),
      onBytes: (up, down, use) => onTraffic(host, use, up, down),
      onCounted: async (counted) => {
        const of = { study: egressNameOf(consortium), process: running.processId ?? 0 };
        counts.push(enclave.audit.countEgress({ ...of, ...counted }));
        await counts.at(-1);
      },
    });
    this.#process = running;
    try {
      await running.ended;
    } finally {
      this.#process = null;
      await Promise.all(counts);
    }
    if (running.wasStopped) throw failureFor('cancelled', 'studyStopped');
    return expectDefined(fetched[0], 'offers');
  }
}
