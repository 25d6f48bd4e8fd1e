// A new passphrase replaces the stored data's key, and loses nothing.

import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { writeFileAtomically } from '../../../src-enclave/common/base/atomic-file.ts';
import { readStored } from '../../../src-enclave/common/base/read-if-exists.ts';
import { keyIdOf, keyWithId } from '../../../src-enclave/common/base/sealed-bytes.ts';
import { sealFolder } from '../../../src-enclave/common/base/sealed-folders.ts';
import { restoreBackup } from '../../../src-enclave/data/registry/backup.ts';
import { openHospitalData } from '../../../src-enclave/data/registry/hospital-data.ts';
import { readTexts, writeTexts } from '../../../src-enclave/programs/desktop/papers/stored-texts.ts';
import { folderKeyIn, rootKeysOf, subkeyOf, type DataKeys } from '../../../src-enclave/security/storage/data-keys.ts';
import { noKeystore, type Keystore } from '../../../src-enclave/security/storage/keystore.ts';
import { readSealedFile } from '../../../src-enclave/security/storage/sealed-file.ts';
import { openVaultDatabase } from '../../../src-enclave/security/storage/vault-database.ts';
import { openDataKeys, readVaultFile } from '../../../src-enclave/security/storage/vault-key.ts';
import { openVault, openVaultBeside } from '../../../src-enclave/security/storage/vault.ts';
import { cliHere } from '../../support/cli-here.ts';
import { letterFile } from '../../support/growing-dataset.ts';
import { serviceIn } from '../../support/label-service.ts';
import { memoryKeystore } from '../../support/memory-keystore.ts';
import { recordWrites, stateOf, writeState } from '../../support/record-writes.ts';
import { patients, Site } from '../../support/restored-site.ts';
import { passphrase, writePassphrase } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const next = 'another long passphrase';
const byOld = { passphrase, keystore: noKeystore };

async function reopen(site: Site, secret: string | null, keystore: Keystore = noKeystore): Promise<void> {
  site.data.close();
  site.data = await openHospitalData(site.home, await openVault(site.home, { passphrase: secret, keystore }), Date.now);
}

async function absent(site: Site): Promise<string[]> {
  const inUse = await site.inUse();
  return patients.filter((patient) => !inUse.includes(patient));
}

/** Returns a site with a withdrawal and an unfinished import. */
async function usedSite(): Promise<Site> {
  const site = await Site.create();
  await site.withdraw('dill');
  await site.data.imports.begin(letterFile([{ patient: 'yarrow', note: 'yarrow allergy', label: 'no' }]), {});
  return site;
}

async function expectWhole(site: Site): Promise<void> {
  const { vault, imports } = site.data;
  expect(await absent(site)).toEqual(['dill']);
  expect(await imports.list()).toHaveLength(1);
  expect(vault.database.all('pragma integrity_check', [], z.unknown())).toEqual([{ integrity_check: 'ok' }]);
  const left = [...stateOf(join(site.home, 'vault')).keys()];
  expect(left.filter((name) => /^(registry\.next|(content|drafts).*\.tmp)$/.test(name))).toEqual([]);
}

/** Returns the files of the vault that this data key opens. */
async function openedBy([key]: DataKeys, vault: string): Promise<string[]> {
  const opened = [];
  for (const name of stateOf(vault).keys())
    try {
      const purpose = /^(content|drafts)/.exec(name)?.[0];
      if (name === 'registry.db') openVaultDatabase(join(vault, name), subkeyOf(key, 'database')).close();
      else await readSealedFile(join(vault, name), subkeyOf(key, purpose ?? ''));
      opened.push(name);
    } catch {
      // The key does not open this file.
    }
  return opened;
}

it('opens whole, with the old or the new protection, after a kill at any write', async () => {
  const site = await usedSite();
  const { keys: oldKeys } = await openDataKeys(join(site.home, 'vault/vault.json'), byOld);
  // The keystore takes the place of the new passphrase, whose derivation would take half a second for each state.
  const keystore = memoryKeystore();
  const { home } = site;
  const states = await recordWrites(
    join(home, 'vault'),
    async () => await site.data.vault.replaceKey({ passphrase: null, keystore }),
  );
  const protections = [];
  for (const state of states) {
    site.home = temporaryFolder();
    const vault = join(site.home, 'vault');
    writeState(vault, state);
    cpSync(join(home, 'ledger'), join(site.home, 'ledger'), { recursive: true });
    const isNew = (await readVaultFile(join(vault, 'vault.json')))?.protection.kind === 'keystore';
    protections.push(isNew ? 'new' : 'old');
    await reopen(site, isNew ? null : passphrase, keystore);
    await expectWhole(site);
    site.data.close();
    expect((await openedBy(oldKeys, vault)).length === 0).toBe(isNew);
  }
  expect(protections.join(' ')).toMatch(/^(old ){5,}(new ){10,}new$/);
});

it.each([
  ['the key file', 'vault\\.json$', passphrase],
  ['the database', 'registry\\.db$', next],
  ['a file of rows', 'content.[0-9a-f]{40}$', next],
])('opens whole after a real kill before it replaces %s', async (_file, pattern, secret) => {
  const site = await usedSite();
  site.data.close();
  const moved = temporaryFolder();
  cpSync(site.home, moved, { recursive: true });
  site.home = moved;
  const program = join(import.meta.dirname, 'killed-key-change.ts');
  const { status, stderr } = spawnSync(process.execPath, [program, moved, passphrase, next, pattern]);
  expect([status === 0, String(stderr)]).toEqual([false, '']);
  await reopen(site, secret);
  await expectWhole(site);
});

it('lets an old backup open nothing that was stored later, and blocks its rows until a later withdrawal is entered', async () => {
  const site = await usedSite();
  const backup = await site.backUp();
  const { keys: oldKeys } = await openDataKeys(join(backup, 'vault.json'), byOld);
  await site.import('between');
  const folder = temporaryFolder();
  const writeSealed = async (name: string): Promise<void> => {
    const unseal = sealFolder(folder, site.data.vault.folderKey(), () => false);
    await writeFileAtomically(join(folder, name), name).finally(unseal);
  };
  await writeSealed('before');
  const attachedBefore = stateOf(join(site.home, 'ledger/attachments'));

  site.data.close();
  writeFileSync(join(folder, 'next.txt'), `${next}\n`);
  const flags = ['--passphrase-file', writePassphrase(folder), '--new-passphrase-file', 'next.txt'];
  expect(await cliHere(['vault', 'passphrase', ...flags], folder, site.home)).toMatchObject({ exitCode: 0 });
  await reopen(site, next);
  await site.withdraw({ scope: 'person', keys: ['kale'], dataset: 'letters' });
  await writeSealed('after');
  expect(await absent(site)).toEqual(['dill', 'kale']);
  expect(String(await readStored(join(folder, 'before')))).toBe('before');
  site.data.close();

  const hasOldKey = (scope: string, bytes: Buffer): boolean =>
    keyWithId(folderKeyIn(rootKeysOf(oldKeys), scope), keyIdOf(bytes)) !== undefined;
  expect(await openedBy(oldKeys, join(site.home, 'vault'))).toEqual([]);
  expect(['before', 'after'].map((name) => hasOldKey('runs', readFileSync(join(folder, name))))).toEqual([true, false]);
  for (const [name, bytes] of stateOf(join(site.home, 'ledger/attachments')))
    expect(hasOldKey('audit attachments', bytes)).toBe(attachedBefore.has(name));

  rmSync(join(site.home, 'vault'), { recursive: true });
  const { missing } = await restoreBackup(site.home, backup, { passphrase }, Date.now);
  expect(missing).toMatchObject([{ kind: 'withdrawal', id: 'WC-0002' }]);
  await reopen(site, passphrase);
  await expect(site.inUse()).rejects.toThrow('WC-0002');
});

it('recovers withdrawals from before and after the change with a backup that has the new key', async () => {
  const site = await Site.create();
  const keystore = memoryKeystore();
  const tape = await site.save('vault');
  await site.withdraw('dill');
  // The stored data lacks this withdrawal when its key is replaced, so the log's copy under the former key must still open.
  site.data.close();
  rmSync(join(site.home, 'vault'), { recursive: true });
  cpSync(tape, join(site.home, 'vault'), { recursive: true });
  await (await openVault(site.home, byOld)).replaceKey({ passphrase: null, keystore });
  await (await openVault(site.home, { passphrase: null, keystore })).replaceKey(byOld);
  const backup = await site.backUp();
  await site.withdraw('kale');
  site.data.close();
  rmSync(join(site.home, 'vault'), { recursive: true });
  expect(await restoreBackup(site.home, backup, { passphrase }, Date.now)).toMatchObject({ missing: [] });
  await reopen(site, passphrase);
  expect(await absent(site)).toEqual(['dill', 'kale']);
});

it('turns away a withdrawal that arrives during the change, and keeps it when it is repeated', async () => {
  const site = await usedSite();
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'people.txt'), 'kale\n');
  const words = ['consent', 'withdraw', '--yes', '--keys', 'people.txt', '--passphrase-file', writePassphrase(folder)];
  const withdraw = async () => await cliHere(words, folder, site.home);
  const beforeChange = async (): Promise<void> =>
    expect((await withdraw()).lines.join()).toContain('data-folder-in-use');
  await site.data.vault.replaceKey({ ...byOld, beforeChange });
  expect(await withdraw()).toMatchObject({ exitCode: 0 });
  await reopen(site, passphrase);
  expect(await absent(site)).toEqual(['dill', 'kale']);
});

it('changes nothing while a run has the stored data open', async () => {
  const site = await usedSite();
  const run = await openVaultBeside(site.home, byOld);
  onTestFinished(() => run.close());
  const change = site.data.vault.replaceKey({ passphrase: null, keystore: memoryKeystore() });
  await expect(change).rejects.toMatchObject({ code: 'run-busy' });
  await reopen(site, passphrase);
  await expectWhole(site);
});

it('keeps the app’s data open, and gives the new key to an earlier backup that is restored over it', async () => {
  const site = await usedSite();
  const backup = await site.backUp();
  site.data.close();
  const { service } = await serviceIn(site.home);
  const { changePassphrase, restore } = service.handlers.vault;
  const texts = { ...(await readTexts(site.home, service.vault)), title: 'Allergies' };
  await writeTexts(site.home, service.vault, texts);
  await expect(changePassphrase({ current: next, next })).rejects.toMatchObject({ code: 'passphrase-wrong' });
  await expect(changePassphrase({ current: passphrase, next: 'short' })).rejects.toThrow('12 to 1024');
  expect(await changePassphrase({ current: passphrase, next })).toMatchObject({ state: 'open' });
  expect(await readTexts(site.home, service.vault)).toEqual(texts);
  site.data = service.vault.expectOpen();
  await site.withdraw('kale');

  expect(await restore({ path: backup, passphrase })).toMatchObject({ missing: [] });
  await reopen(site, passphrase);
  expect(await absent(site)).toEqual(['dill', 'kale']);
  site.data.close();
  const { keys } = await openDataKeys(join(backup, 'vault.json'), byOld);
  expect(await openedBy(keys, join(site.home, 'vault'))).toEqual([]);
});
