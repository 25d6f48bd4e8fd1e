// The studies whose office this computer is: a process for each holds the key, follows the study to its end and keeps its results.
// Main is its relay, as for a hospital, and hands on what it tells.

import { createHash } from 'node:crypto';
import { readFile, stat } from 'node:fs/promises';
import { basename, dirname, resolve } from 'node:path';
import { dataFolders } from '../../../src-enclave/base/data-root.ts';
import { Failure } from '../../../src-enclave/base/failure.ts';
import { startHospital, type HospitalProcess } from '../../../src-enclave/host/hospital-host.ts';
import type { SealedClass } from '../../../src-enclave/protocol/study/hospital-events.ts';
import type { OfficeNews, OfficeOrder, OfficeTask } from '../../../src-enclave/protocol/study/office.ts';
import type { OfficeRecord, OfficeWish } from '../../../src-enclave/protocol/study/office-record.ts';
import type { FailureRecord } from '../../../src-enclave/protocol/results/run-record.ts';
import { forgetOffice, knownOffices, rememberOffice } from '../../../src-enclave/host/known-offices.ts';
import type { Saved } from '../../contract/index.ts';
import type { Shell } from '../shell.ts';

type OfficeRunsOptions = {
  readonly shell: Pick<Shell, 'fork' | 'hospitalModule' | 'proxyOf'>;
  readonly dataRoot: string;
  readonly onChanged: (record: OfficeRecord) => void;
  readonly onRemoved: (id: string) => void;
  readonly onTraffic: (host: string, use: SealedClass | null, up: number, down: number) => void;
  readonly onConnect: (host: string) => void;
  readonly onOutput: (line: string) => void;
  readonly describe: (error: unknown) => FailureRecord;
};

type Answer = { readonly resolve: () => void; readonly reject: (error: Failure) => void };
type Office = {
  readonly folder: string;
  record: OfficeRecord;
  process: HospitalProcess | null;
  /** Orders that the server has not answered yet, in their order. */
  asked: Answer[];
};

const largestPolicyBytes = 1_000_000;
const invitedDays = 14;

export class OfficeRuns {
  readonly #options: OfficeRunsOptions;
  readonly #offices = new Map<string, Office>();
  readonly #loaded: Promise<void>;
  #isOver = false;

  constructor(options: OfficeRunsOptions) {
    this.#options = options;
    this.#loaded = this.#load();
  }

  async list(): Promise<OfficeRecord[]> {
    await this.#loaded;
    return [...this.#offices.values()].map(({ record }) => record);
  }

  /** @param path The folder that cloister study made. @throws Failure study-invalid, and why it cannot be read. */
  async open(path: string): Promise<OfficeRecord> {
    await this.#loaded;
    const office = this.#add(resolve(path));
    if (office.process === null) this.#start(office);
    await this.#hasBegun(office);
    const { record } = office;
    if (record.study === null) {
      this.#offices.delete(record.id);
      this.#options.onRemoved(record.id);
      const { detail = 'There is no study in this folder.' } = record.failure ?? {};
      throw new Failure('study-invalid', detail);
    }
    await rememberOffice(this.#options.dataRoot, office.folder);
    return record;
  }

  /** Off the list; its folder stays. */
  async remove(id: string): Promise<void> {
    const office = await this.#find(id);
    await this.#stop(office);
    await forgetOffice(this.#options.dataRoot, office.folder);
    this.#offices.delete(id);
    this.#options.onRemoved(id);
  }

  async tryAgain(id: string): Promise<void> {
    const office = await this.#find(id);
    if (office.process === null) this.#start(office);
  }

  /** Resolves when the server has done it. @throws Failure server-unreachable, and why the server refused it. */
  async order(id: string, wish: OfficeWish): Promise<void> {
    await this.#order(
      await this.#find(id),
      wish.kind === 'wait' ? { kind: 'wait', until: new Date(Date.now() + wish.minutes * 60_000).toISOString() } : wish,
    );
  }

  async renewPolicy(id: string, path: string): Promise<void> {
    const { size } = await stat(path);
    if (size > largestPolicyBytes) throw new Failure('option-invalid', 'This file is too large for a policy.');
    await this.#order(await this.#find(id), { kind: 'policy', renewal: await readFile(path, 'utf8') });
  }

  /** Into `send`, in the folder of the study. */
  async invite(id: string, hospital: string): Promise<Saved> {
    const { folder } = await this.#find(id);
    let file: string | null = null;
    await this.#run(folder, { kind: 'invite', hospital, days: invitedDays }, (news) => {
      if (news.kind === 'invited') ({ file } = news);
    }).ended;
    const made = file as string | null;
    if (made === null) throw new TypeError('the office process made no invitation');
    return { folderName: basename(dirname(made)), fileName: basename(made), checkedAccuracy: null };
  }

  async closeGate(): Promise<void> {
    const open = [...this.#offices.values()].filter(({ process }) => process !== null);
    for (const { process } of open) process?.cut();
    await Promise.all(open.map(async (office) => await this.#stop(office)));
    for (const office of open) this.#change(office, { state: 'stopped', failure: null });
  }

  async dispose(): Promise<void> {
    this.#isOver = true;
    await this.#loaded;
    await Promise.all([...this.#offices.values()].map(async (office) => await this.#stop(office)));
  }

  async #load(): Promise<void> {
    for (const folder of await knownOffices(this.#options.dataRoot)) {
      const office = this.#add(folder);
      if (!this.#isOver) this.#start(office);
    }
  }

  #add(folder: string): Office {
    const id = createHash('sha256').update(folder).digest('hex').slice(0, 16);
    const known = this.#offices.get(id);
    if (known !== undefined) return known;
    const record = { id, folderName: basename(folder), study: null, view: null, failure: null } as const;
    const office: Office = {
      folder,
      record: { ...record, state: 'connecting', sinceMs: Date.now() },
      process: null,
      asked: [],
    };
    this.#offices.set(id, office);
    return office;
  }

  async #find(id: string): Promise<Office> {
    await this.#loaded;
    const office = this.#offices.get(id);
    if (office !== undefined) return office;
    throw new Failure('study-invalid', 'This study is not on the list any more. Open its folder again.');
  }

  #start(office: Office): void {
    this.#change(office, { state: 'connecting', failure: null });
    const running = this.#run(office.folder, null, (news) => this.#take(office, news));
    office.process = running;
    running.ended
      .then(
        () => this.#change(office, { state: office.record.view === null ? 'connecting' : 'over', failure: null }),
        (error: unknown) => {
          if (!running.wasStopped) this.#change(office, { state: 'failed', failure: this.#options.describe(error) });
        },
      )
      .finally(() => {
        office.process = null;
        for (const { reject } of office.asked.splice(0)) reject(unreachable());
      })
      .catch(() => {});
  }

  /** A task of its own, or following the study to its end. */
  #run(folder: string, order: OfficeTask | null, onOffice: (news: OfficeNews) => void): HospitalProcess {
    const { shell, dataRoot, onTraffic, onConnect, onOutput } = this.#options;
    let host = '';
    return startHospital({
      job: {
        isOffice: true,
        folder,
        storeRoot: dataFolders(dataRoot).models,
        threads: 1,
        follows: order === null,
        savesResults: order === null,
        results: null,
        order,
      },
      fork: shell.fork,
      modulePath: shell.hospitalModule,
      ...(shell.proxyOf === null ? {} : { proxyOf: shell.proxyOf }),
      onOffice: (news) => {
        if (news.kind === 'study') ({ host } = new URL(news.study.server));
        onOffice(news);
      },
      onOutput,
      onConnect: () => onConnect(host),
      onBytes: (up, down, use) => onTraffic(host, use, up, down),
    });
  }

  #take(office: Office, news: OfficeNews): void {
    switch (news.kind) {
      case 'study':
        return this.#change(office, { study: news.study });
      case 'view':
        return this.#change(office, { view: news.view, state: 'connected', failure: null });
      case 'offline':
        for (const { reject } of office.asked.splice(0)) reject(unreachable());
        return this.#change(office, {
          state: 'offline',
          failure: { code: news.code, detail: news.message },
        });
      case 'carried-out':
        return office.asked.shift()?.resolve();
      case 'refused':
        return office.asked.shift()?.reject(new Failure(news.code, news.reason));
      case 'saved':
      case 'invited':
    }
  }

  async #order(office: Office, order: OfficeOrder): Promise<void> {
    const { process, record } = office;
    if (process === null || record.state !== 'connected') throw unreachable();
    await new Promise<void>((resolve_, reject) => {
      office.asked.push({ resolve: resolve_, reject });
      process.order(order);
    });
  }

  #change(office: Office, change: Partial<OfficeRecord>): void {
    const { record } = office;
    const isSame = change.state === undefined || change.state === record.state;
    office.record = { ...record, ...change, sinceMs: isSame ? record.sinceMs : Date.now() };
    if (this.#offices.get(record.id) === office) this.#options.onChanged(office.record);
  }

  /** Until its folder has been read, or could not be. */
  async #hasBegun(office: Office): Promise<void> {
    while (office.record.study === null && office.process !== null)
      await new Promise((resolve_) => setTimeout(resolve_, 50));
  }

  async #stop({ process }: Office): Promise<void> {
    process?.stop();
    await process?.ended.catch(() => {});
  }
}

const unreachable = (): Failure =>
  new Failure('server-unreachable', 'The server of this study does not answer now. Try again when it is there.');
