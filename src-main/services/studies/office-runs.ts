// Manages the studies for which this computer is the study office, and the servers that they share.

import { readFile, stat } from 'node:fs/promises';
import { basename, dirname, resolve } from 'node:path';
import { dataFolders } from '../../../src-enclave/common/base/data-root.ts';
import { cancellation, failureFromRecord } from '../../../src-enclave/common/base/failure.ts';
import { failureFor } from '../../../src-enclave/common/i18n/failure-messages.ts';
import type { OfficeRecord, OfficeAction } from '../../../src-enclave/common/schemas/study/office-record.ts';
import {
  forgetOffice,
  knownOffices,
  rememberOffice,
  removedOffices,
  watchOffices,
} from '../../../src-enclave/workflows/host/known-offices.ts';
import { runOfficeWork } from '../../../src-enclave/workflows/host/office-host.ts';
import { slugOf } from '../../../src-enclave/common/schemas/datasets/record-ids.ts';
import { invitedDays } from '../../../src-enclave/common/schemas/study/invited-days.ts';
import {
  maxPolicyBytes,
  type StudyDraft,
  type StudyForm,
} from '../../../src-enclave/common/schemas/study/study-form.ts';
import type { Saved } from '../../contract/index.ts';
import { freeName } from '../../../src-enclave/workflows/host/save-place.ts';
import { invitedHospital, readNames, writeNames } from './added-hospitals.ts';
import { Office, officeIdOf, type OfficeSurroundings } from './office-entry.ts';
import { filesToSend } from './office-files.ts';
import { padCalls, type PadCalls } from './office-pads.ts';
import { passphraseCalls, type PassphraseCalls } from './office-passphrase.ts';
import { hostOf } from './shared-servers.ts';

type OfficeRunsOptions = OfficeSurroundings & {
  readonly onChanged: (record: OfficeRecord) => void;
  readonly onRemoved: (id: string) => void;
};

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
    this.#add(folder).change({ notes: done.notes });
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
    await Promise.all(served.map(async (one) => await one.restart()));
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
    await office.loaded();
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
    await Promise.all([office.stop(), office.server.stop()]);
    await forgetOffice(this.#options.dataRoot, office.folder);
    this.#offices.delete(id);
    this.#options.onRemoved(id);
    this.#showSharedServers();
  }

  async listRemoved(): Promise<Pick<OfficeRecord, 'id' | 'folderName'>[]> {
    const folders = await removedOffices(this.#options.dataRoot);
    return folders.map((folder) => ({ id: officeIdOf(folder), folderName: basename(folder) }));
  }

  /** Puts a removed study back on the list. @throws Failure as for `open`. */
  async restore(id: string): Promise<OfficeRecord> {
    const folder = (await removedOffices(this.#options.dataRoot)).find((path) => officeIdOf(path) === id);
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
    await (
      await this.#find(id)
    ).order(
      wish.kind === 'wait' ? { kind: 'wait', until: new Date(Date.now() + wish.minutes * 60_000).toISOString() } : wish,
    );
  }

  async renewPolicy(id: string, path: string): Promise<void> {
    const { size } = await stat(path);
    if (size > maxPolicyBytes) throw failureFor('option-invalid', 'policyTooLarge');
    await (await this.#find(id)).order({ kind: 'policy', renewal: await readFile(path, 'utf8') });
  }

  /** Creates an invitation in the study's `send` folder. */
  async invite(id: string, typed: string, validates = false): Promise<Saved> {
    const office = await this.#find(id);
    const { folder } = office;
    const { hospital, newName } = invitedHospital(office.record, typed);
    let file: string | null = null;
    await office.run({ kind: 'invite', hospital, days: invitedDays, ...(validates && { validates }) }, (news) => {
      if (news.kind === 'invited') ({ file } = news);
    }).ended;
    const made = file as string | null;
    if (made === null) throw new TypeError('the office process returned no invitation');
    if (newName !== undefined) {
      office.change({ names: { ...office.record.names, [hospital]: newName } });
      await writeNames(folder, office.record.names ?? {});
    }
    office.change({ files: await filesToSend(folder) });
    // A study that had ended now waits for the invited hospital, so the office follows it again.
    if (office.record.state === 'over' && office.process === null) office.start();
    return { folderName: basename(dirname(made)), fileName: basename(made), checkedAccuracy: null };
  }

  async closeGate(): Promise<void> {
    this.#disconnections++;
    const open = [...this.#offices.values()].filter(
      ({ process, record }) => process !== null || (record.serving !== null && record.servedBy === undefined),
    );
    for (const { process } of open) process?.cut();
    await Promise.all(open.flatMap((office) => [office.stop(), office.server.stop()]));
    for (const office of open) office.change({ state: 'stopped', failure: null });
  }

  async dispose(): Promise<void> {
    this.#isOver = true;
    this.#unwatch();
    await this.#loaded;
    await Promise.all([...this.#offices.values()].flatMap((office) => [office.stop(), office.server.stop()]));
  }

  async #load(): Promise<void> {
    for (const folder of await knownOffices(this.#options.dataRoot)) {
      if (!this.#isOver && !this.#offices.has(officeIdOf(folder))) void this.#begin(this.#add(folder));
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
    const [files, names] = await Promise.all([filesToSend(office.folder), readNames(office.folder)]);
    office.change({ files, names: { ...names, ...office.record.names } });
    if (!this.#isOver) await this.#hostOf(office).server.resume();
    if (!this.#isOver && office.process === null && this.#offices.has(office.record.id)) office.start();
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
      if (servedBy !== record.servedBy || serving !== record.serving) office.change({ servedBy, serving });
    }
  }

  /** Submits a study to its consortium's server, and then follows it. It never throws; a failure appears in the record. */
  async #submit(office: Office): Promise<void> {
    const disconnections = this.#disconnections;
    const isWanted = (): boolean =>
      !this.#isOver && disconnections === this.#disconnections && this.#offices.has(office.record.id);
    office.change({ offering: { failure: null } });
    try {
      const host = this.#hostOf(office);
      if (host.server.hasRunHere) await host.server.setWanted(true);
      await office.stop();
      if (!isWanted()) throw cancellation();
      office.change({ state: 'connecting', failure: null });
      const running = office.run({ kind: 'offer', days: invitedDays, byFile: [] }, () => {});
      office.process = running;
      await running.ended.finally(() => {
        if (office.process === running) office.process = null;
      });
      if (running.wasStopped) throw cancellation();
      office.change({ offering: undefined, files: await filesToSend(office.folder) });
    } catch (error) {
      office.change({ offering: { failure: this.#options.describe(error) } });
    }
    if (isWanted() && office.process === null) office.start();
  }

  #add(folder: string): Office {
    const id = officeIdOf(folder);
    const known = this.#offices.get(id);
    if (known !== undefined) return known;
    const office: Office = new Office(folder, this.#options, (change) => {
      if (this.#offices.get(id) === office) this.#options.onChanged(office.record);
      if ('serving' in change || 'study' in change) this.#showSharedServers();
    });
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
      await one.restart();
    }
  }
}
