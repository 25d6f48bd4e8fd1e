// A hospital's computer whose stored data and audit log can be saved, put back and lost separately. Runs and exports go through the
// registry and the log, without a model.

import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { sha256Hex } from '../../src-enclave/common/base/digest.ts';
import { makeBackup, restoreBackup } from '../../src-enclave/data/registry/backup.ts';
import { datasetAccess } from '../../src-enclave/data/registry/dataset-access.ts';
import { settleWithdrawal } from '../../src-enclave/data/registry/history/missing-withdrawals.ts';
import { openHospitalData, type HospitalData } from '../../src-enclave/data/registry/hospital-data.ts';
import { openAuditLog } from '../../src-enclave/security/ledger/audit-log.ts';
import { releaseClosedDatabases } from '../../src-enclave/security/storage/closed-databases.ts';
import { noKeystore } from '../../src-enclave/security/storage/keystore.ts';
import { openVault } from '../../src-enclave/security/storage/vault.ts';
import { letterFile } from './growing-dataset.ts';
import { importFile, openStewardData, passphrase, pilotApproval, pilotStudy, questionAnswers } from './steward.ts';
import { temporaryFolder } from './temporary-folder.ts';
import { withdraw, type WithdrawalRequest } from './withdraw.ts';

/** Each patient has one letter, which begins with the same word as their ID. */
export const patients =
  'acorn barley cumin dill endive fennel garlic hemp kale leek millet nutmeg oat parsnip quince radish spelt turnip vetch wheat'.split(
    ' ',
  );

type Part = 'vault' | 'ledger';

/** Confirms as a steward that restored data lacks no withdrawal, if that is asked. */
export async function settleRestore(data: HospitalData): Promise<void> {
  for (const { id, kind } of data.records.missingWithdrawals())
    if (kind === 'restore') await settleWithdrawal(data, id);
}

/** Restores a backup on a new computer, where a steward confirms that no withdrawal is missing. */
export async function restoreAndSettle(home: string, backup: string, nowMs: () => number): Promise<void> {
  await restoreBackup(home, backup, { passphrase }, nowMs);
  const data = await openHospitalData(home, await openVault(home, { passphrase, keystore: noKeystore }), nowMs);
  await settleRestore(data);
  data.close();
}

export class Site {
  home: string;
  data: HospitalData;
  /** True if a steward confirms at once that no withdrawal is missing, whenever the stored data has lost its log. */
  settlesRestores = true;

  private constructor(home: string, data: HospitalData) {
    this.home = home;
    this.data = data;
    onTestFinished(() => this.data.close());
  }

  /** Returns a site with the dataset `letters`. */
  static async create(): Promise<Site> {
    const home = temporaryFolder();
    const site = new Site(home, await openStewardData(home));
    await site.import();
    return site;
  }

  /** The log as a program sees it that does not open the stored data. */
  get plainLog() {
    return openAuditLog(join(this.home, 'ledger'), Date.now);
  }

  async import(dataset = 'letters', ids = patients): Promise<void> {
    const { records } = this.data;
    for (const record of [pilotStudy, pilotApproval]) if (!records.find(record.id)) records.add(record, Date.now());
    const rows = ids.map((patient, at) => ({ patient, note: `${patient} allergy`, label: at % 2 ? 'yes' : 'no' }));
    const answers = questionAnswers({
      task: { task: 'classification', dataset, title: dataset, noun: 'letter', description: '', licence: '' },
      fields: { columns: { patient: 'person', note: 'text', label: 'answer' } },
    });
    await importFile(this.data, letterFile(rows), answers);
  }

  async open(dataset = 'letters') {
    return await datasetAccess(this.data, Date.now)({ dataset, study: 'pilot', kind: 'train' });
  }

  /** Returns the patients whose letters a run would get, with the training set first. */
  async inUse(dataset = 'letters'): Promise<string[]> {
    const { train, validation, test } = (await (await this.open(dataset)).read()).examples;
    return [...train, ...validation, ...test].map(({ first }) => first.split(' ')[0] ?? '');
  }

  async train(name: string, dataset = 'letters'): Promise<string> {
    const opened = await this.open(dataset);
    const run = await opened.begin({ run: name, folder: join(this.home, name), isResumed: false });
    opened.roundTrained(1, sha256Hex(Buffer.from(run)));
    await opened.end('done');
    return run;
  }

  async export(run: string): Promise<void> {
    const counts = { listsWords: 1 };
    await this.plainLog.append({
      action: 'adapter.exported',
      role: 'researcher',
      outcome: 'done',
      ids: { run },
      counts,
    });
  }

  async withdraw(what: string | WithdrawalRequest) {
    const request: WithdrawalRequest =
      typeof what === 'string' ? { scope: 'person', keys: [what], dataset: null } : what;
    const options = { ...this.data, hospital: 'Ash', nowMs: Date.now };
    return (await this.data.log.use(async (log) => await withdraw(request, { ...options, log }))).signed;
  }

  async whileClosed<Result>(work: () => Result | Promise<Result>): Promise<Result> {
    this.data.close();
    await releaseClosedDatabases();
    const result = await work();
    this.data = await openStewardData(this.home);
    if (this.settlesRestores) await settleRestore(this.data);
    return result;
  }

  /** Copies a folder, as backup software does. */
  async save(part: Part): Promise<string> {
    const copy = temporaryFolder();
    await this.whileClosed(() => cpSync(join(this.home, part), copy, { recursive: true }));
    return copy;
  }

  /** @param copy Null if the folder is lost. */
  async putBack(part: Part, copy: string | null): Promise<void> {
    await this.whileClosed(() => {
      rmSync(join(this.home, part), { recursive: true, force: true });
      if (copy !== null) cpSync(copy, join(this.home, part), { recursive: true });
    });
  }

  async backUp(): Promise<string> {
    const to = join(temporaryFolder(), 'backup');
    const unlock = { passphrase, keystore: noKeystore };
    await this.whileClosed(async () => await makeBackup(this.home, { unlock, to, passphrase }, Date.now));
    return to;
  }

  /** @param home The data folder of the computer on which the site continues. */
  async restore(backup: string, home = this.home) {
    return await this.whileClosed(async () => {
      this.home = home;
      const keyFile = join(home, 'vault', 'vault.json');
      rmSync(join(home, 'vault'), { recursive: true, force: true });
      const restored = await restoreBackup(home, backup, { passphrase }, Date.now);
      // The tests' own key file holds the same data key, and is quicker to open.
      rmSync(keyFile);
      return restored;
    });
  }
}
