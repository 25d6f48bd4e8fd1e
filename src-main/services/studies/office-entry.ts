// One study of the study office: its record, and the process that holds its key, follows it to its end and saves the results. The main
// process relays that process's traffic, as for a hospital, and forwards its events.

import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { dataFolders } from '../../../src-enclave/common/base/data-root.ts';
import type { Failure } from '../../../src-enclave/common/base/failure.ts';
import { failureFor } from '../../../src-enclave/common/i18n/failure-messages.ts';
import type { FailureRecord } from '../../../src-enclave/common/schemas/results/run-record.ts';
import type { SealedClass } from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import type { OfficeRecord } from '../../../src-enclave/common/schemas/study/office-record.ts';
import type { OfficeNews, OfficeOrder, OfficeTask } from '../../../src-enclave/common/schemas/study/office.ts';
import { startHospital, type HospitalProcess } from '../../../src-enclave/workflows/host/hospital-host.ts';
import { startOfficeWork } from '../../../src-enclave/workflows/host/office-host.ts';
import type { Shell } from '../shell.ts';
import { filesToSend } from './office-files.ts';
import { OfficeServer } from './office-server.ts';

export type OfficeSurroundings = {
  readonly shell: Pick<Shell, 'fork' | 'proxyOf' | 'chooseSaveFolder'>;
  readonly dataRoot: string;
  readonly onTraffic: (host: string, use: SealedClass | null, up: number, down: number) => void;
  readonly onConnect: (host: string) => void;
  readonly onOutput: (line: string) => void;
  readonly describe: (error: unknown) => FailureRecord;
};

type PendingOrder = { readonly resolve: () => void; readonly reject: (error: Failure) => void };

export const officeIdOf = (folder: string): string => createHash('sha256').update(folder).digest('hex').slice(0, 16);

const unreachable = (): Failure => failureFor('server-unreachable', 'serverSilent');

export class Office {
  readonly folder: string;
  readonly server: OfficeServer;
  record: OfficeRecord;
  /** Empty unless the key has a passphrase and was unlocked. */
  passphrase: string[] = [];
  process: HospitalProcess | null = null;
  /** The orders that the server has not answered yet, oldest first. */
  readonly #asked: PendingOrder[] = [];
  readonly #around: OfficeSurroundings;
  readonly #onChanged: (change: Partial<OfficeRecord>) => void;

  constructor(folder: string, around: OfficeSurroundings, onChanged: (change: Partial<OfficeRecord>) => void) {
    const { shell, dataRoot, onOutput, describe } = around;
    const work = { kind: 'serve', folder, storeRoot: dataFolders(dataRoot).models } as const;
    this.folder = folder;
    this.#around = around;
    this.#onChanged = onChanged;
    this.server = new OfficeServer({
      folder,
      start: () => startOfficeWork(work, shell.fork, onOutput),
      onChanged: (serving) => this.change({ serving }),
      describe,
    });
    this.record = {
      id: officeIdOf(folder),
      folderName: basename(folder),
      study: null,
      view: null,
      failure: null,
      serving: null,
      files: [],
      state: 'connecting',
      sinceMs: Date.now(),
    };
  }

  change(change: Partial<OfficeRecord>): void {
    const { record } = this;
    const isSame = change.state === undefined || change.state === record.state;
    this.record = { ...record, ...change, sinceMs: isSame ? record.sinceMs : Date.now() };
    this.#onChanged(change);
  }

  /** Starts the process that follows the study. */
  start(): void {
    this.change({ state: 'connecting', failure: null });
    const running = this.run(null, (news) => this.#hear(news));
    this.process = running;
    running.ended
      .then(
        () => this.change({ state: this.record.view === null ? 'connecting' : 'over', failure: null }),
        (error: unknown) => {
          if (!running.wasStopped) this.change({ state: 'failed', failure: this.#around.describe(error) });
        },
      )
      .finally(() => {
        if (this.process === running) this.process = null;
        this.#refuseOrders();
      })
      .catch(() => {});
  }

  async stop(): Promise<void> {
    const { process } = this;
    process?.stop();
    await process?.ended.catch(() => {});
  }

  /** A submission in progress is left alone, because it starts the office process when it ends. */
  async restart(): Promise<void> {
    if (this.record.offering?.failure === null) return;
    await this.stop();
    this.start();
  }

  /** Waits until the office process has read the study's folder or has exited. */
  async loaded(): Promise<void> {
    while (this.record.study === null && this.process !== null) await new Promise((resolve) => setTimeout(resolve, 50));
  }

  /** Resolves when the server has carried out the order. @throws Failure server-unreachable, or the server's reason for refusing. */
  async order(order: OfficeOrder): Promise<void> {
    const { process, record } = this;
    if (process === null || record.state !== 'connected') throw unreachable();
    await new Promise<void>((resolve, reject) => {
      this.#asked.push({ resolve, reject });
      process.order(order);
    });
  }

  /** Starts an office process that performs `order` or, if that is null, follows the study to its end. */
  run(order: OfficeTask | null, onOffice: (news: OfficeNews) => void): HospitalProcess {
    const { shell, dataRoot, onTraffic, onConnect, onOutput } = this.#around;
    let host = '';
    return startHospital({
      job: {
        isOffice: true,
        folder: this.folder,
        storeRoot: dataFolders(dataRoot).models,
        threads: 1,
        follows: order === null,
        savesResults: order === null,
        results: null,
        order,
        passphrase: this.passphrase,
      },
      fork: shell.fork,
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

  #refuseOrders(): void {
    for (const { reject } of this.#asked.splice(0)) reject(unreachable());
  }

  #hear(news: OfficeNews): void {
    switch (news.kind) {
      case 'study':
        return this.change({ study: news.study, names: { ...this.record.names, ...news.study.terms.names } });
      case 'view':
        // The command line may have submitted the study, and written its files, since the folder was read.
        if (this.record.study?.terms.consortium?.isSubmitted)
          void filesToSend(this.folder).then((files) => this.change({ files }));
        return this.change({ view: news.view, state: 'connected', failure: null });
      case 'offline':
        this.#refuseOrders();
        return this.change({ state: 'offline', failure: { code: news.code, detail: news.message } });
      case 'carried-out':
        return this.#asked.shift()?.resolve();
      case 'refused':
        return this.#asked.shift()?.reject(failureFor(news.code, 'serverReported', { reason: news.reason }));
      case 'saved':
      case 'reported':
      case 'invited':
      case 'offered':
    }
  }
}
