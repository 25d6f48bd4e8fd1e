// Manages the studies for which this computer is the study office. Each has its own process, which holds the key, follows the study to its
// end and saves the results. The main process relays that process's traffic, as for a hospital, and forwards its events.

import { createHash } from 'node:crypto';
import { cp, readdir, readFile, stat } from 'node:fs/promises';
import { basename, dirname, extname, join, resolve } from 'node:path';
import { dataFolders } from '../../../src-enclave/common/base/data-root.ts';
import { asFailure, cancellation, failureFromRecord, type Failure } from '../../../src-enclave/common/base/failure.ts';
import { failureFor } from '../../../src-enclave/common/i18n/failure-messages.ts';
import { startHospital, type HospitalProcess } from '../../../src-enclave/workflows/host/hospital-host.ts';
import type { SealedClass } from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import type { OfficeNews, OfficeOrder, OfficeTask } from '../../../src-enclave/common/schemas/study/office.ts';
import type { OfficeRecord, OfficeAction } from '../../../src-enclave/common/schemas/study/office-record.ts';
import type { FailureRecord } from '../../../src-enclave/common/schemas/results/run-record.ts';
import {
  forgetOffice,
  knownOffices,
  rememberOffice,
  removedOffices,
  watchOffices,
} from '../../../src-enclave/workflows/host/known-offices.ts';
import { runOfficeWork, startOfficeWork } from '../../../src-enclave/workflows/host/office-host.ts';
import { slugOf } from '../../../src-enclave/common/schemas/datasets/record-ids.ts';
import { officeFolders } from '../../../src-enclave/common/schemas/study/office-work.ts';
import { invitedDays } from '../../../src-enclave/common/schemas/study/invited-days.ts';
import type { StudyDraft, StudyForm } from '../../../src-enclave/common/schemas/study/study-form.ts';
import type { Saved } from '../../contract/index.ts';
import { freeName } from '../../../src-enclave/workflows/host/save-place.ts';
import type { Shell } from '../shell.ts';
import { invitedHospital, readNames, writeNames } from './added-hospitals.ts';
import { padCalls, type PadCalls } from './office-pads.ts';
import { passphraseCalls, type PassphraseCalls } from './office-passphrase.ts';
import { OfficeServer } from './office-server.ts';
import { hostOf } from './shared-servers.ts';

type OfficeRunsOptions = {
  readonly shell: Pick<Shell, 'fork' | 'proxyOf' | 'chooseSaveFolder'>;
  readonly dataRoot: string;
  readonly onChanged: (record: OfficeRecord) => void;
  readonly onRemoved: (id: string) => void;
  readonly onTraffic: (host: string, use: SealedClass | null, up: number, down: number) => void;
  readonly onConnect: (host: string) => void;
  readonly onOutput: (line: string) => void;
  readonly describe: (error: unknown) => FailureRecord;
};

type PendingOrder = { readonly resolve: () => void; readonly reject: (error: Failure) => void };
type Office = {
  readonly folder: string;
  readonly server: OfficeServer;
  record: OfficeRecord;
  /** Empty unless the key has a passphrase and was unlocked. */
  passphrase: string[];
  process: HospitalProcess | null;
  /** The pending promises of commands that the server has not answered yet, oldest first. */
  asked: PendingOrder[];
};

const maxPolicyBytes = 1_000_000;

export class OfficeRuns {
  readonly padCalls: PadCalls;
  readonly passphraseCalls: PassphraseCalls;
  readonly #options: OfficeRunsOptions;
  readonly #offices = new Map<string, Office>();
  readonly #unwatch: () => void;
  #loaded: Promise<void>;
  #isOver = false;
  /** Counts the times that the user has disconnected, so that work which began earlier opens no connection. */
  #disconnections = 0;

  constructor(options: OfficeRunsOptions) {
    this.#options = options;
    const find = async (id: string): Promise<Office> => await this.#find(id);
    this.padCalls = padCalls(options, find);
    this.passphraseCalls = passphraseCalls(options, find, async (office) => await this.#restartWithKey(office));
    this.#loaded = this.#load();
    // `cloister study` also adds studies to this list, so it is watched for changes.
    this.#unwatch = watchOffices(options.dataRoot, () => {
      this.#loaded = this.#loaded.then(async () => await this.#load());
    });
  }

  /** True if this computer is running the server of a study that has not ended. */
  get isServing(): boolean {
    return [...this.#offices.values()].some(
      ({ record }) => record.serving?.state === 'listening' && record.state !== 'over',
    );
  }

  /**
   * Drafts the terms from a form. If `folder` is given, the study is also created there.
   * @throws Failure with the same errors as `cloister study`.
   */
  async draft(form: StudyForm, folder: string | null = null, passphrase: string | null = null): Promise<StudyDraft> {
    const { shell, dataRoot, onOutput } = this.#options;
    const { models: storeRoot, runs: runsRoot } = dataFolders(dataRoot);
    const after = form.after === undefined ? undefined : await this.#find(form.after);
    const earlier = after && { folder: after.folder, passphrase: after.passphrase };
    const work = { kind: 'make', form, folder, storeRoot, runsRoot, passphrase, earlier } as const;
    const done = await runOfficeWork(work, shell.fork, onOutput);
    if (done.kind !== 'made') throw new TypeError('the office process returned no study draft');
    return done.draft;
  }

  /** @throws Failure as for `draft`, or option-invalid if the form is invalid. */
  async make({ passphrase, ...form }: StudyForm & { readonly passphrase?: string | undefined }): Promise<OfficeRecord> {
    const folder = this.#freeFolder(slugOf(form.title) || 'study');
    const made = await this.draft(form, folder, passphrase ?? null);
    if ('problem' in made) throw failureFor('option-invalid', 'studyFormInvalid', { problem: made.problem.code });
    if (form.after !== undefined) return await this.#openFurther(folder, await this.#find(form.after));
    const office = this.#add(folder);
    if (passphrase !== undefined) office.passphrase = [passphrase];
    if (form.serving === 'here') await office.server.setWanted(true);
    return await this.open(folder);
  }

  /** @throws Failure with the same errors as `cloister office continue`. */
  async continue(id: string): Promise<OfficeRecord> {
    const { shell, dataRoot, onOutput } = this.#options;
    const before = await this.#find(id);
    const { view, state, folderName } = before.record;
    if (view === null || state !== 'over') throw failureFor('option-invalid', 'continueRunning');
    const folder = this.#freeFolder(`${folderName}-continued`);
    const earlier = { folder: before.folder, passphrase: before.passphrase };
    const done = await runOfficeWork({ kind: 'continue', earlier, view, folder, dataRoot }, shell.fork, onOutput);
    if (done.kind !== 'continued') throw new TypeError('the office process continued no study');
    this.#change(this.#add(folder), { notes: done.notes });
    return await this.#openFurther(folder, before);
  }

  /** Submits a further study again, with new offers. A failure is reported in the record. */
  async offer(id: string): Promise<OfficeRecord> {
    const office = await this.#find(id);
    if (office.record.offering?.failure !== null) await this.#submit(office);
    return office.record;
  }

  /** Starts or stops the server of a study, or the server that it shares with others of its consortium. */
  async serve(id: string, isOn: boolean): Promise<void> {
    const host = this.#hostOf(await this.#find(id));
    if (isOn && host.record.study?.canServe !== true) throw failureFor('option-invalid', 'serverNeedsOperator');
    await host.server.setWanted(isOn);
    if (!isOn) return;
    // The office processes are restarted so that they connect now rather than at their next retry.
    const served = [...this.#offices.values()].filter(
      (one) => this.#hostOf(one) === host && one.record.state !== 'over',
    );
    await Promise.all(served.map(async (one) => await this.#restart(one)));
  }

  /**
   * Returns the path of a file in the study's `send` folder.
   * @throws Failure option-invalid if there is no such file to send.
   */
  async fileToSend(id: string, file: string): Promise<string> {
    const { folder } = await this.#find(id);
    if ((await filesIn(folder)).includes(file)) return join(folder, officeFolders.send, file);
    throw failureFor('option-invalid', 'invitationFileMissing', { file });
  }

  /** Copies the requested file or folder into `target`, under a name that is not yet taken. */
  async save(id: string, what: 'send' | 'results' | { readonly file: string }, target: string): Promise<Saved> {
    const { folder, record } = await this.#find(id);
    const isFolder = typeof what === 'string';
    const source = isFolder ? join(folder, officeFolders[what]) : await this.fileToSend(id, what.file);
    const extension = extname(source);
    const fileName = freeName(
      target,
      isFolder ? `${record.folderName}-${what}` : basename(source, extension),
      extension,
    );
    await cp(source, join(target, fileName), { recursive: true, errorOnExist: true, force: false }).catch(
      (error: unknown) => {
        throw asFailure(error, 'saving', 'try again');
      },
    );
    return { folderName: basename(target), fileName, checkedAccuracy: null };
  }

  async folderOf(id: string): Promise<string> {
    return (await this.#find(id)).folder;
  }

  async list(): Promise<OfficeRecord[]> {
    await this.#loaded;
    return [...this.#offices.values()].map(({ record }) => record);
  }

  /**
   * @param path A folder created by `cloister study`.
   * @throws Failure study-invalid, with the reason why the folder cannot be read.
   */
  async open(path: string): Promise<OfficeRecord> {
    await this.#loaded;
    const office = this.#add(resolve(path));
    await this.#begin(office);
    await this.#waitUntilLoaded(office);
    const { record } = office;
    if (record.study === null) {
      this.#offices.delete(record.id);
      this.#options.onRemoved(record.id);
      if (record.failure === null) throw failureFor('study-invalid', 'notAStudyFolder');
      throw failureFromRecord({ ...record.failure, code: 'study-invalid' });
    }
    await rememberOffice(this.#options.dataRoot, office.folder);
    return record;
  }

  /** Removes the study from the list without deleting its folder. */
  async remove(id: string): Promise<void> {
    const office = await this.#find(id);
    await Promise.all([this.#stop(office), office.server.stop()]);
    await forgetOffice(this.#options.dataRoot, office.folder);
    this.#offices.delete(id);
    this.#options.onRemoved(id);
    this.#showSharedServers();
  }

  async listRemoved(): Promise<Pick<OfficeRecord, 'id' | 'folderName'>[]> {
    const folders = await removedOffices(this.#options.dataRoot);
    return folders.map((folder) => ({ id: idOf(folder), folderName: basename(folder) }));
  }

  /** Puts a removed study back on the list. @throws Failure as for `open`. */
  async restore(id: string): Promise<OfficeRecord> {
    const folder = (await removedOffices(this.#options.dataRoot)).find((path) => idOf(path) === id);
    if (folder === undefined) throw failureFor('study-invalid', 'officeStudyGone');
    return await this.open(folder);
  }

  async tryAgain(id: string): Promise<void> {
    await this.#begin(await this.#find(id));
  }

  /**
   * Sends a command to the server, and resolves when the server has carried it out.
   * @throws Failure server-unreachable, or the server's reason for refusing the command.
   */
  async order(id: string, wish: OfficeAction): Promise<void> {
    await this.#order(
      await this.#find(id),
      wish.kind === 'wait' ? { kind: 'wait', until: new Date(Date.now() + wish.minutes * 60_000).toISOString() } : wish,
    );
  }

  async renewPolicy(id: string, path: string): Promise<void> {
    const { size } = await stat(path);
    if (size > maxPolicyBytes) throw failureFor('option-invalid', 'policyTooLarge');
    await this.#order(await this.#find(id), { kind: 'policy', renewal: await readFile(path, 'utf8') });
  }

  /** Creates an invitation in the study's `send` folder. */
  async invite(id: string, typed: string, validates = false): Promise<Saved> {
    const office = await this.#find(id);
    const { folder } = office;
    const { hospital, newName } = invitedHospital(office.record, typed);
    let file: string | null = null;
    await this.#run(
      office,
      { kind: 'invite', hospital, days: invitedDays, ...(validates && { validates }) },
      (news) => {
        if (news.kind === 'invited') ({ file } = news);
      },
    ).ended;
    const made = file as string | null;
    if (made === null) throw new TypeError('the office process returned no invitation');
    if (newName !== undefined) {
      this.#change(office, { names: { ...office.record.names, [hospital]: newName } });
      await writeNames(folder, office.record.names ?? {});
    }
    this.#change(office, { files: await filesIn(folder) });
    // A study that had ended now waits for the invited hospital, so the office follows it again.
    if (office.record.state === 'over' && office.process === null) this.#start(office);
    return { folderName: basename(dirname(made)), fileName: basename(made), checkedAccuracy: null };
  }

  async closeGate(): Promise<void> {
    this.#disconnections++;
    const open = [...this.#offices.values()].filter(
      ({ process, record }) => process !== null || (record.serving !== null && record.servedBy === undefined),
    );
    for (const { process } of open) process?.cut();
    await Promise.all(open.flatMap((office) => [this.#stop(office), office.server.stop()]));
    for (const office of open) this.#change(office, { state: 'stopped', failure: null });
  }

  async dispose(): Promise<void> {
    this.#isOver = true;
    this.#unwatch();
    await this.#loaded;
    await Promise.all([...this.#offices.values()].flatMap((office) => [this.#stop(office), office.server.stop()]));
  }

  async #load(): Promise<void> {
    for (const folder of await knownOffices(this.#options.dataRoot)) {
      if (!this.#isOver && !this.#offices.has(idOf(folder))) void this.#begin(this.#add(folder));
    }
  }

  #freeFolder(name: string): string {
    const { offices } = dataFolders(this.#options.dataRoot);
    return resolve(offices, freeName(offices, name, ''));
  }

  /** Opens a study that has just been created with the key of `earlier`, and submits it in the background. */
  async #openFurther(folder: string, earlier: Office): Promise<OfficeRecord> {
    const office = this.#add(folder);
    office.passphrase = earlier.passphrase;
    await this.open(folder);
    void this.#submit(office);
    return office.record;
  }

  /** Starts the study's server, if this computer runs it, and then the office process. */
  async #begin(office: Office): Promise<void> {
    const [files, names] = await Promise.all([filesIn(office.folder), readNames(office.folder)]);
    this.#change(office, { files, names: { ...names, ...office.record.names } });
    if (!this.#isOver) await this.#hostOf(office).server.resume();
    if (!this.#isOver && office.process === null && this.#offices.has(office.record.id)) this.#start(office);
  }

  /** Returns the office that owns this one's server, which is the same office unless its study was submitted. */
  #hostOf(office: Office): Office {
    return hostOf(office, this.#offices.values()) ?? office;
  }

  /** Gives each submitted study the state of the server that it shares. */
  #showSharedServers(): void {
    for (const office of this.#offices.values()) {
      const { record } = office;
      if (record.study?.terms.consortium?.isSubmitted !== true) continue;
      const { id: servedBy, serving = null } = hostOf(office, this.#offices.values())?.record ?? {};
      if (servedBy !== record.servedBy || serving !== record.serving) this.#change(office, { servedBy, serving });
    }
  }

  /** Submits a study to its consortium's server, and then follows it. It never throws; a failure appears in the record. */
  async #submit(office: Office): Promise<void> {
    const disconnections = this.#disconnections;
    const isWanted = (): boolean =>
      !this.#isOver && disconnections === this.#disconnections && this.#offices.has(office.record.id);
    this.#change(office, { offering: { failure: null } });
    try {
      const host = this.#hostOf(office);
      if (host.server.hasRunHere) await host.server.setWanted(true);
      await this.#stop(office);
      if (!isWanted()) throw cancellation();
      this.#change(office, { state: 'connecting', failure: null });
      const running = this.#run(office, { kind: 'offer', days: invitedDays, byFile: [] }, () => {});
      office.process = running;
      await running.ended.finally(() => {
        if (office.process === running) office.process = null;
      });
      if (running.wasStopped) throw cancellation();
      this.#change(office, { offering: undefined, files: await filesIn(office.folder) });
    } catch (error) {
      this.#change(office, { offering: { failure: this.#options.describe(error) } });
    }
    if (isWanted() && office.process === null) this.#start(office);
  }

  #add(folder: string): Office {
    const id = idOf(folder);
    const known = this.#offices.get(id);
    if (known !== undefined) return known;
    const record = { id, folderName: basename(folder), study: null, view: null, failure: null, serving: null } as const;
    const { shell, dataRoot, onOutput, describe } = this.#options;
    const work = { kind: 'serve', folder, storeRoot: dataFolders(dataRoot).models } as const;
    const office: Office = {
      folder,
      server: new OfficeServer({
        folder,
        start: () => startOfficeWork(work, shell.fork, onOutput),
        onChanged: (serving) => this.#change(office, { serving }),
        describe,
      }),
      record: { ...record, files: [], state: 'connecting', sinceMs: Date.now() },
      passphrase: [],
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
    throw failureFor('study-invalid', 'officeStudyGone');
  }

  /** The studies of a consortium share one key, and so its passphrase. */
  async #restartWithKey(office: Office): Promise<void> {
    const sharing = [...this.#offices.values()].filter(
      ({ record }) => record.study !== null && record.study.officeKey === office.record.study?.officeKey,
    );
    for (const one of new Set([office, ...sharing])) {
      one.passphrase = office.passphrase;
      await this.#restart(one);
    }
  }

  /** A submission in progress is left alone, because it starts the office process when it ends. */
  async #restart(office: Office): Promise<void> {
    if (office.record.offering?.failure === null) return;
    await this.#stop(office);
    this.#start(office);
  }

  #start(office: Office): void {
    this.#change(office, { state: 'connecting', failure: null });
    const running = this.#run(office, null, (news) => this.#handleEvent(office, news));
    office.process = running;
    running.ended
      .then(
        () => this.#change(office, { state: office.record.view === null ? 'connecting' : 'over', failure: null }),
        (error: unknown) => {
          if (!running.wasStopped) this.#change(office, { state: 'failed', failure: this.#options.describe(error) });
        },
      )
      .finally(() => {
        if (office.process === running) office.process = null;
        for (const { reject } of office.asked.splice(0)) reject(unreachable());
      })
      .catch(() => {});
  }

  /** Starts an office process that performs `order` or, if that is null, follows the study to its end. */
  #run(
    { folder, passphrase }: Office,
    order: OfficeTask | null,
    onOffice: (news: OfficeNews) => void,
  ): HospitalProcess {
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
        passphrase,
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

  #handleEvent(office: Office, news: OfficeNews): void {
    switch (news.kind) {
      case 'study':
        return this.#change(office, {
          study: news.study,
          names: { ...office.record.names, ...news.study.terms.names },
        });
      case 'view':
        // The command line may have submitted the study, and written its files, since the folder was read.
        if (office.record.study?.terms.consortium?.isSubmitted)
          void filesIn(office.folder).then((files) => this.#change(office, { files }));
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
        return office.asked.shift()?.reject(failureFor(news.code, 'serverReported', { reason: news.reason }));
      case 'saved':
      case 'reported':
      case 'invited':
      case 'offered':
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
    if ('serving' in change || 'study' in change) this.#showSharedServers();
  }

  /** Waits until the office process has read the study's folder or has exited. */
  async #waitUntilLoaded(office: Office): Promise<void> {
    while (office.record.study === null && office.process !== null)
      await new Promise((resolve_) => setTimeout(resolve_, 50));
  }

  async #stop({ process }: Office): Promise<void> {
    process?.stop();
    await process?.ended.catch(() => {});
  }
}

const idOf = (folder: string): string => createHash('sha256').update(folder).digest('hex').slice(0, 16);

async function filesIn(folder: string): Promise<string[]> {
  const names = await readdir(join(folder, officeFolders.send)).catch(() => []);
  return names.filter((name) => /\.cloister-(?:study|server)$/.test(name)).toSorted();
}

const unreachable = (): Failure => failureFor('server-unreachable', 'serverSilent');
