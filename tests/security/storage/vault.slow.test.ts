import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { openGrantRequest, sealGrant } from '../../../src-enclave/security/storage/key-grant.ts';
import { noKeystore, systemKeystore } from '../../../src-enclave/security/storage/keystore.ts';
import { personHash } from '../../../src-enclave/security/storage/person-key.ts';
import { openVaultDatabase } from '../../../src-enclave/security/storage/vault-database.ts';
import { createVault, openVault, vaultStatus } from '../../../src-enclave/security/storage/vault.ts';
import { memoryKeystore } from '../../support/memory-keystore.ts';

const passphrase = 'correct horse battery';
const byPassphrase = { passphrase, keystore: noKeystore };
let root = '';

beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), 'cloister-vault-'));
});
afterEach(async () => rm(root, { recursive: true, force: true }));

async function allBytes(folder: string): Promise<Buffer> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  return Buffer.concat(await Promise.all(files.map((file) => readFile(file))));
}

const textRow = z.object({ text: z.string() });

describe('a vault', () => {
  it('keeps a database and content that nobody can read without the passphrase', async () => {
    expect(await vaultStatus(root, noKeystore)).toEqual({
      state: 'absent',
      protection: null,
      isKeystoreAvailable: false,
    });
    const vault = await createVault(root, byPassphrase);
    vault.database.run('create table probe (text text)');
    vault.database.run('insert into probe values (?)', ['CANARY-IN-DATABASE']);
    const writer = await vault.content.create();
    await writer.write(Buffer.from('CANARY-IN-CONTENT'));
    const { sha256 } = await writer.finish();
    // The write-ahead log is still there: nothing was checkpointed.
    const open = await allBytes(root);
    expect(open.includes('CANARY') || open.includes(passphrase) || open.includes(sha256)).toBe(false);
    vault.close();
    expect((await allBytes(root)).includes('CANARY')).toBe(false);
    expect((await vaultStatus(root, noKeystore)).protection).toBe('passphrase');

    const again = await openVault(root, byPassphrase);
    expect(again.database.one('select text from probe', [], textRow)).toEqual({ text: 'CANARY-IN-DATABASE' });
    const pieces: Uint8Array[] = [];
    for await (const piece of again.content.read(sha256)) pieces.push(piece);
    expect(Buffer.concat(pieces).toString()).toBe('CANARY-IN-CONTENT');
    await again.content.remove(sha256);
    expect(again.content.has(sha256)).toBe(false);
    again.close();
  });

  it('says that it is locked, that a passphrase is wrong or too short, and that it is in use', async () => {
    await expect(openVault(root, byPassphrase)).rejects.toMatchObject({ code: 'vault-locked' });
    await expect(createVault(root, { passphrase: 'short', keystore: noKeystore })).rejects.toMatchObject({
      code: 'option-invalid',
    });
    const vault = await createVault(root, byPassphrase);
    await expect(openVault(root, byPassphrase)).rejects.toMatchObject({ code: 'data-folder-in-use' });
    vault.close();
    vault.close();
    await expect(openVault(root, { passphrase: 'another passphrase', keystore: noKeystore })).rejects.toMatchObject({
      code: 'passphrase-wrong',
    });
    await expect(openVault(root, { passphrase: null, keystore: noKeystore })).rejects.toMatchObject({
      code: 'vault-locked',
    });
  });

  it('is opened by the keystore alone where there is one, and can be moved to a passphrase', async () => {
    const keystore = memoryKeystore();
    (await createVault(root, { passphrase: null, keystore })).close();
    expect(keystore.entries.size).toBe(1);
    const vault = await openVault(root, { passphrase: null, keystore });
    const before = Buffer.from(vault.subkey('person-key')).toString('hex');
    await vault.replaceKey({ passphrase, keystore });
    vault.close();
    expect(keystore.entries.size).toBe(0);
    const again = await openVault(root, byPassphrase);
    expect(Buffer.from(again.subkey('person-key')).toString('hex')).toBe(before);
    again.close();
  });

  it('opens with its newest recovery code, even if the keystore is lost, until the passphrase changes', async () => {
    const keystore = memoryKeystore();
    const vault = await createVault(root, { passphrase: null, keystore });
    const first = await vault.makeRecoveryCode();
    const code = await vault.makeRecoveryCode();
    expect(code).toMatch(/^([2-9A-HJ-NP-Z]{4}-){6}[2-9A-HJ-NP-Z]{4}$/);
    vault.close();
    expect((await allBytes(root)).includes(code.replaceAll('-', ''))).toBe(false);
    keystore.entries.clear();
    await expect(openVault(root, { passphrase: first, keystore })).rejects.toMatchObject({ code: 'vault-locked' });
    const opened = await openVault(root, { passphrase: code.toLowerCase().replaceAll('-', ' '), keystore });
    await opened.replaceKey(byPassphrase);
    (await openVault(root, byPassphrase)).close();
    await expect(openVault(root, { passphrase: code, keystore })).rejects.toMatchObject({ code: 'passphrase-wrong' });
  });

  it('refuses a key file that is damaged or newer, and touches nothing', async () => {
    (await createVault(root, byPassphrase)).close();
    const path = join(root, 'vault', 'vault.json');
    const text = await readFile(path, 'utf8');
    await writeFile(path, text.slice(0, 40));
    await expect(openVault(root, byPassphrase)).rejects.toMatchObject({ code: 'run-invalid' });
    await writeFile(path, text.replace('"schema": 1', '"schema": 3'));
    await expect(openVault(root, byPassphrase)).rejects.toMatchObject({ code: 'state-newer' });
    // Parameters that would take all memory are not tried.
    await writeFile(path, text.replace('131072', '1073741824'));
    await expect(openVault(root, byPassphrase)).rejects.toMatchObject({ code: 'run-invalid' });
  });

  it('checks whether the system keystore is available without throwing', async () => {
    expect(typeof (await systemKeystore().isAvailable())).toBe('boolean');
  });
});

describe('the database of a vault', () => {
  const key = Buffer.alloc(32, 3);

  it('refuses a database with a newer schema', () => {
    const path = join(root, 'a.db');
    openVaultDatabase(path, key, [{ version: 9, sql: 'create table later (id integer);' }]).close();
    expect(() => openVaultDatabase(path, key, [{ version: 1, sql: '' }])).toThrow(
      expect.objectContaining({ code: 'state-newer' }),
    );
  });

  it('skips a migration that another process has applied in the meantime', () => {
    const path = join(root, 'c.db');
    const step = { version: 1, sql: 'create table one (id integer); insert into one values (4);' };
    const overtaken = {
      version: 1,
      get sql() {
        openVaultDatabase(path, key, [step]).close();
        return step.sql;
      },
    };
    const database = openVaultDatabase(path, key, [overtaken]);
    expect(database.all('select id from one', [], z.object({ id: z.number() }))).toEqual([{ id: 4 }]);
    database.close();
  });

  it('applies each migration once and atomically', () => {
    const path = join(root, 'b.db');
    const first = { version: 1, sql: 'create table one (id integer);' };
    openVaultDatabase(path, key, [first]).close();
    const broken = { version: 2, sql: 'create table two (id integer); insert into nowhere values (1);' };
    expect(() => openVaultDatabase(path, key, [first, broken])).toThrow('nowhere');
    const whole = { version: 2, sql: 'create table two (id integer);' };
    const database = openVaultDatabase(path, key, [first, whole]);
    database.run('insert into two values (?)', [4]);
    expect(database.all('select id from two', [], z.object({ id: z.number() }))).toEqual([{ id: 4 }]);
    database.close();
  });

  it('rolls back a transaction that fails', () => {
    const database = openVaultDatabase(join(root, 'c.db'), key, [{ version: 1, sql: 'create table t (id integer);' }]);
    expect(() =>
      database.transaction(() => {
        database.run('insert into t values (1)');
        throw new TypeError('stop');
      }),
    ).toThrow('stop');
    expect(database.all('select id from t', [], z.object({ id: z.number() }))).toEqual([]);
    database.close();
  });

  it('refuses a wrong key', () => {
    const path = join(root, 'd.db');
    openVaultDatabase(path, key, [{ version: 1, sql: 'create table t (id integer);' }]).close();
    expect(() => openVaultDatabase(path, Buffer.alloc(32, 4), [])).toThrow(
      expect.objectContaining({ code: 'run-invalid' }),
    );
  });
});

describe('a key that is passed to another process', () => {
  it('can be decrypted only by the requester, and only if it is unaltered', () => {
    const asked = openGrantRequest();
    const sealed = sealGrant(asked.publicKey, Buffer.from('the key of one file'));
    expect(Buffer.from(sealed, 'base64').includes('the key')).toBe(false);
    expect(asked.open(sealed).toString()).toBe('the key of one file');
    expect(() => openGrantRequest().open(sealed)).toThrow(expect.objectContaining({ code: 'message-invalid' }));
    const bytes = Buffer.from(sealed, 'base64');
    for (let bit = 0; bit < bytes.length * 8; bit += 5) {
      const changed = Buffer.from(bytes);
      changed[bit >> 3] = (changed[bit >> 3] ?? 0) ^ (1 << (bit & 7));
      // X25519 leaves out the top bit of a public key; both keys are bound in as they were sent.
      expect(() => asked.open(changed.toString('base64')), `bit ${bit}`).toThrow('could not be passed');
    }
    expect(() => sealGrant('AAAA', Buffer.from('x'))).toThrow(expect.objectContaining({ code: 'message-invalid' }));
  });
});

describe('a person’s pseudonym', () => {
  it('ignores surrounding spaces and the Unicode form of the ID, and depends on the secret', () => {
    const secret = Buffer.alloc(32, 1);
    expect(personHash(secret, ' P-00é1 ')).toBe(personHash(secret, 'P-00e\u03011'));
    expect(personHash(secret, 'P-001')).not.toBe(personHash(Buffer.alloc(32, 2), 'P-001'));
    expect(personHash(secret, '  ')).toBeNull();
    expect(personHash(secret, 'P-001')).toMatch(/^[0-9a-f]{64}$/);
  });
});
