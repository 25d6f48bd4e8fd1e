// Neither the stored data nor the audit log forgets anything when the other is restored, replaced or lost.

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { sha256Hex } from '../../../src-enclave/common/base/digest.ts';
import { Failure } from '../../../src-enclave/common/base/failure.ts';
import { releasesCloseToRun } from '../../../src-enclave/data/registry/close-releases.ts';
import { eraseDataset } from '../../../src-enclave/data/registry/erase-dataset.ts';
import { openHospitalData } from '../../../src-enclave/data/registry/hospital-data.ts';
import { privacyAccount, setPrivacyBudget, spendPrivacy } from '../../../src-enclave/data/registry/privacy-account.ts';
import { certificateText, listCertificates, verifyCertificate } from '../../../src-enclave/data/registry/withdrawal.ts';
import { describeWithdrawal } from '../../../src-enclave/programs/cli/data/withdrawal-messages.ts';
import { segmentPath } from '../../../src-enclave/security/ledger/segments.ts';
import { noKeystore } from '../../../src-enclave/security/storage/keystore.ts';
import { areVoided } from '../../../src-enclave/security/storage/sent-states.ts';
import { createVault, openVaultBeside } from '../../../src-enclave/security/storage/vault.ts';
import { storedHistory } from '../../../src-enclave/workflows/runs/release/withdrawals.ts';
import { cliHere } from '../../support/cli-here.ts';
import { patients, Site } from '../../support/restored-site.ts';
import { passphrase, writePassphrase } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const unlock = { passphrase, keystore: noKeystore };
const done = { role: 'steward', outcome: 'done' } as const;
const absent = async (site: Site) => {
  const inUse = await site.inUse();
  return patients.filter((patient) => !inUse.includes(patient));
};
const cloister = async (site: Site, ...words: string[]) =>
  await site.whileClosed(
    async () => await cliHere([...words, '--passphrase-file', writePassphrase(site.home)], site.home, site.home),
  );
const logText = (site: Site): string => readFileSync(segmentPath(join(site.home, 'ledger'), 1), 'utf8');

describe('stored data that is older than the log', () => {
  it('recovers a withdrawal with the same certificate, and does not reuse its number', async () => {
    const site = await Site.create();
    const tape = await site.save('vault');
    const signed = await site.withdraw('dill');
    await site.putBack('vault', tape);
    expect(site.data.recovered.certificates).toEqual(['WC-0001']);
    expect(await absent(site)).toEqual(['dill']);
    expect(listCertificates(site.data.vault)).toEqual([signed]);
    const { certificate } = await site.withdraw('kale');
    expect([certificate.id, certificate.historyUnknownSinceMs]).toEqual(['WC-0002', undefined]);

    const folder = join(site.home, 'ledger', 'attachments');
    const files =
      logText(site) +
      readdirSync(folder)
        .map((name) => readFileSync(join(folder, name), 'latin1'))
        .join();
    for (const entry of site.data.datasets.consent.register.entries) expect(files).not.toContain(entry.patients);
  });

  it('lists later runs on a certificate, including a killed one and one on a lost version', async () => {
    const site = await Site.create();
    const tape = await site.save('vault');
    await site.train('first');
    await (await site.open()).begin({ run: 'killed', folder: temporaryFolder(), isResumed: false });
    await site.import('letters', [...patients, 'yarrow']);
    await site.train('grown');
    await site.putBack('vault', tape);
    expect((await site.withdraw('dill')).certificate.notUndone).toMatchObject([
      { run: 'first', study: 'pilot', firstRound: 1, models: [sha256Hex(Buffer.from('first'))] },
      { run: 'killed', firstRound: 1 },
      { run: 'grown', isOnlyLogged: true },
    ]);
    expect(await site.train('grown')).toBe('grown.2');
  });

  it('erases a dataset again, but not a later import of the same file', async () => {
    const site = await Site.create();
    const { contentSha256 } = site.data.datasets.version('letters', 1).card;
    const backup = await site.backUp();
    await eraseDataset(site.data, 'letters', Date.now());
    expect((await site.restore(backup)).recovered.erased).toEqual(['letters']);
    expect(site.data.vault.content.has(contentSha256)).toBe(false);
    await site.import();
    await site.putBack('ledger', null);
    expect(await absent(site)).toEqual([]);
  });

  it('withdraws a permission again', async () => {
    const site = await Site.create();
    const tape = await site.save('vault');
    await site.data.log.append({
      action: 'consent.withdrawn',
      ...done,
      object: { kind: 'consent', id: 'letters-v1-pilot' },
    });
    await site.putBack('vault', tape);
    await expect(site.open()).rejects.toThrow(/letters-v1-pilot.*withdrawn/);
  });
});

describe('a log that lacks events that the stored data has', () => {
  it('gets the exports, descendants and withdrawals on a new computer', async () => {
    const site = await Site.create();
    const monday = await site.save('vault');
    const [her = '', other = ''] = await site.inUse();
    await site.train('first');
    await site.withdraw(her);
    await site.export('first');
    await site.plainLog.append({
      action: 'adapter.continued',
      ...done,
      object: { kind: 'run', id: 'child' },
      ids: { ancestor: 'first' },
    });
    await site.restore(await site.backUp(), temporaryFolder());
    await site.putBack('vault', monday);
    expect(await absent(site)).toEqual([her]);
    expect(await releasesCloseToRun(await site.train('second'), site.data)).toEqual([
      { run: 'first', hasComparableWords: true },
    ]);
    expect((await site.withdraw(other)).certificate.notUndone.map(({ run }) => run)).toEqual([
      'first',
      'second',
      'child',
    ]);
  });

  it('makes a certificate say since when the history is unknown', async () => {
    const site = await Site.create();
    const tape = await site.save('vault');
    const savedAtMs = Date.now();
    await site.train('unknown');
    site.home = temporaryFolder();
    await site.putBack('vault', tape);
    const signed = await site.withdraw('dill');
    expect(signed.certificate.historyUnknownSinceMs).toBeLessThanOrEqual(savedAtMs);
    expect(verifyCertificate(Buffer.from(certificateText(signed)), null).isGenuine).toBe(true);
    const text = describeWithdrawal(signed.certificate, null).join();
    expect(text).toContain('may be incomplete');
    expect(text).not.toContain('No run had used');
  });

  it.each(['lost', 'rolled back'])('gets the budget and its spending once if it was %s', async (how) => {
    const site = await Site.create();
    await setPrivacyBudget(site.data.log, 'letters', { epsilon: 8, delta: 1e-5 });
    const tape = await site.save('ledger');
    await setPrivacyBudget(site.data.log, 'letters', { epsilon: 3, delta: 1e-5 });
    const learner = { dataset: 'letters', run: 'first' };
    await spendPrivacy(site.data.log, learner, {
      party: 'ash',
      sharesPeople: false,
      noiseMultiplier: 4,
      sampleRate: 0.1,
      steps: 5,
    });
    await site.putBack('ledger', how === 'lost' ? null : tape);
    // A process that is killed before it moves the bookmark repeats the comparison.
    site.data.vault.database.run(`update log_bookmark set hash = ''`);
    expect(await privacyAccount(site.data.log, 'letters')).toMatchObject({
      budget: 3,
      runs: [{ run: 'first', steps: 5 }],
    });
    await expect(spendPrivacy(site.data.log, learner, null)).rejects.toMatchObject({ code: 'not-permitted' });
  });

  it('is completed once when several programs open the data together', async () => {
    const site = await Site.create();
    await site.withdraw('dill');
    rmSync(join(site.home, 'ledger'), { recursive: true });
    const open = async () => await openHospitalData(site.home, await openVaultBeside(site.home, unlock), Date.now);
    for (const data of await Promise.all([open(), open(), open()])) data.close();
    expect(logText(site).match(/records\.withdrawn|data\.reconciled/g)).toEqual([
      'data.reconciled',
      'records.withdrawn',
    ]);
  });

  it('keeps both withdrawals if two computers gave them the same number', async () => {
    const site = await Site.create();
    const { home } = site;
    const tape = await site.save('vault');
    await site.withdraw('dill');
    site.home = temporaryFolder();
    await site.putBack('vault', tape);
    // Releases up to 0.5.0 started no new series.
    site.data.vault.database.run(`update history_entry set event = json_remove(event, '$.counts.certificateSeries')`);
    await site.withdraw('kale');
    const other = await site.save('vault');
    site.home = home;
    await site.putBack('vault', other);
    expect(await absent(site)).toEqual(['dill', 'kale']);
    expect(listCertificates(site.data.vault)).toHaveLength(2);
  });
});

describe('a restore on a new computer', () => {
  it('names the backup’s date, and blocks rows and models until a steward has dealt with later withdrawals', async () => {
    const site = await Site.create();
    const backup = await site.backUp();
    await site.withdraw('dill');
    site.settlesRestores = false;
    const { createdAtMs, missing } = await site.restore(backup, temporaryFolder());
    expect(missing).toMatchObject([{ kind: 'restore', id: 'after-restore', atMs: createdAtMs }]);
    const exportTable = async () => await cloister(site, 'dataset', 'export', 'letters', '--out', 'table.csv');
    await site.withdraw('dill');
    await expect(site.open()).rejects.toThrow(/data of .*\d{4}.* may lack later withdrawals/);
    expect((await exportTable()).lines.at(-1)).toContain('cloister consent settle after-restore');
    expect(await storedHistory(null, site.data)).toMatchObject({ unsettledSinceMs: createdAtMs });
    await cloister(site, 'consent', 'settle', 'after-restore');
    expect(await absent(site)).toEqual(['dill']);
    expect((await exportTable()).exitCode).toBe(0);
  });

  it('asks nothing beside the backup’s own log', async () => {
    const site = await Site.create();
    site.settlesRestores = false;
    expect((await site.restore(await site.backUp())).missing).toEqual([]);
  });

  it('numbers its certificates in a new series', async () => {
    const site = await Site.create();
    await site.withdraw('dill');
    await site.restore(await site.backUp(), temporaryFolder());
    const { id } = (await site.withdraw('kale')).certificate;
    expect(id).toMatch(/^WC-\d{2,4}0001$/);
    await site.withdraw('leek');
    const ids = listCertificates(site.data.vault).map(({ certificate }) => certificate.id);
    expect(ids).toEqual(['WC-0001', id, id.replace(/1$/, '2')]);
  });
});

describe('an entry that cannot be applied', () => {
  it.each([
    ['WC-0001', { action: 'records.withdrawn', ids: { certificate: 'WC-0001' } }],
    ['letters', { action: 'dataset.removed', object: { kind: 'dataset', id: 'letters' } }],
  ] as const)('blocks the rows until a steward settles %s of an earlier release', async (id, event) => {
    const site = await Site.create();
    const tape = await site.save('vault');
    await site.plainLog.append({ ...event, ...done });
    await expect(site.open()).rejects.toThrow(`the stored data lacks (${id})`);
    await site.withdraw('dill');
    await expect(site.open()).rejects.toThrow(`the stored data lacks (${id})`);
    await cloister(site, 'consent', 'settle', id);
    await site.putBack('vault', tape);
    expect(await absent(site)).toEqual(['dill']);
  });

  it('blocks the rows if its attachment is lost', async () => {
    const site = await Site.create();
    const tape = await site.save('vault');
    await site.withdraw('dill');
    rmSync(join(site.home, 'ledger', 'attachments'), { recursive: true });
    await site.putBack('vault', tape);
    await expect(site.open()).rejects.toThrow('WC-0001');
  });

  it('does not affect stored data that was set up later with another key', async () => {
    const site = await Site.create();
    await site.withdraw({ scope: 'hospital' });
    await site.whileClosed(async () => {
      rmSync(join(site.home, 'vault'), { recursive: true });
      (await createVault(site.home, unlock)).close();
    });
    await site.import();
    expect(await absent(site)).toEqual([]);
  });
});

it('completes a withdrawal that was logged when the disk became full', async () => {
  const site = await Site.create();
  const full = vi.spyOn(site.data.vault.database, 'transaction').mockImplementation(() => {
    throw new Failure('disk-full', 'The disk is full.');
  });
  await expect(site.withdraw('dill')).rejects.toThrow(/recorded in the audit log, but is not yet in effect/);
  await expect(site.open()).rejects.toMatchObject({ code: 'disk-full' });
  full.mockRestore();
  expect(await absent(site)).toEqual(['dill']);
  expect(listCertificates(site.data.vault)).toMatchObject([{ certificate: { id: 'WC-0001', rows: 1 } }]);
});

it('opens the data without locking the log, and even with a damaged log, which blocks runs', async () => {
  const site = await Site.create();
  await site.plainLog.use(async () => await site.whileClosed(() => undefined));
  await site.whileClosed(() => writeFileSync(segmentPath(join(site.home, 'ledger'), 1), `damaged\n${logText(site)}`));
  expect(site.data.datasets.names()).toEqual(['letters']);
  await expect(site.train('first')).rejects.toMatchObject({ code: 'run-invalid' });
});

it('names the split study whose server still has hidden states of an erased dataset', async () => {
  const site = await Site.create();
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'hidden-states'));
  const use = { version: 1, kind: 'join', study: 'pilot', startedAtMs: 1, rowsUsed: 20, again: null } as const;
  site.data.datasets.recordUse('letters', { ...use, run: 'study-clots-ash', folder });
  site.data.datasets.recordUse('letters', { ...use, run: 'study-wards-ash', folder: temporaryFolder() });
  const printed = JSON.stringify(await cloister(site, 'dataset', 'remove', 'letters'));
  expect(printed).toContain('study-clots-ash');
  expect(printed).not.toContain('study-wards-ash');
  expect(areVoided(join(folder, 'hidden-states'))).toBe(true);
});
