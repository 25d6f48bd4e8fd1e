// A real study's office key is never stored plain unless a flag says so.

import { generateKeyPairSync } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import {
  hasPassphrase,
  officeKeyText,
  protectOfficeKey,
  unlockOfficeKey,
} from '../../../src-enclave/federation/server/office-key.ts';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import { noKeystore, systemKeystore } from '../../../src-enclave/security/storage/keystore.ts';
import { fakeContext } from '../../programs/cli/support/fake-context.ts';
import { memoryKeystore } from '../../support/memory-keystore.ts';
import { passphrase, writePassphrase } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

const keyIn = (folder: string): string => readFileSync(join(folder, 'office-key.pem'), 'utf8');

async function office() {
  const root = temporaryFolder();
  const folder = join(root, 'wards');
  const run = async (words: readonly string[], environment = {}) => {
    const context = fakeContext({ dataRoot: join(root, 'home'), nowMs: Date.now(), environment });
    return { exitCode: await runProgram([...words, '--json'], context), text: context.stdout.text };
  };
  const about = '--title Wards --office Office --purpose Test --task classification --labels no,yes --licence none';
  const parties = '--hospitals ash,birch,cedar --unattested --server ws://127.0.0.1:7443';
  const model = await writeTinyModel(join(root, 'tiny'));
  const study = ['study', folder, '--model', model, ...`${about} ${parties} --meanings yes=fever`.split(' ')];
  return { root, folder, run, study };
}

it('wraps a real study’s key with the stored data’s passphrase, which later commands read too', async () => {
  const { root, folder, run, study } = await office();
  const environment = { CLOISTER_PASSPHRASE_FILE: writePassphrase(root) };
  expect(await run(study, environment)).toMatchObject({ exitCode: 0 });
  expect(keyIn(folder)).not.toContain('PRIVATE KEY');
  expect(existsSync(join(folder, 'send/ash.cloister-study'))).toBe(true);
  const invite = ['invite', '--study', folder, '--hospital', 'ash', '--out', join(root, 'again')];
  expect((await run(invite)).text).toContain('office-locked');
  expect(await run(invite, environment)).toMatchObject({ exitCode: 0 });
});

it.skipIf(await systemKeystore().isAvailable())(
  'creates nothing without a protection, unless a flag declines it',
  async () => {
    const { folder, run, study } = await office();
    expect(await run(study)).toMatchObject({ exitCode: 2, text: expect.stringContaining('--plain-office-key') });
    expect(existsSync(folder)).toBe(false);
    expect(await run([...study, '--plain-office-key'])).toMatchObject({ exitCode: 0 });
    expect(keyIn(folder)).toContain('PRIVATE KEY');
  },
);

it('opens a key in the keystore only on its computer, until it is given a passphrase', async () => {
  const [folder, keystore] = [temporaryFolder(), memoryKeystore()];
  const { privateKey } = generateKeyPairSync('ed25519');
  writeFileSync(join(folder, 'office-key.pem'), await officeKeyText(privateKey, { passphrase: null, keystore }));
  expect(keyIn(folder)).not.toContain('PRIVATE KEY');
  expect(hasPassphrase(folder)).toBe(false);
  expect(privateKey.equals(await unlockOfficeKey(folder, [], keystore))).toBe(true);
  await expect(unlockOfficeKey(folder, [], noKeystore)).rejects.toThrow('give the key a passphrase there');
  await protectOfficeKey(folder, [], passphrase, keystore);
  expect(privateKey.equals(await unlockOfficeKey(folder, [passphrase], noKeystore))).toBe(true);
});

it('gives a further study the same protected key, and changes the passphrase in both folders', async () => {
  const { root, folder, run, study } = await office();
  const environment = { CLOISTER_PASSPHRASE_FILE: writePassphrase(root) };
  const [second, next] = [join(root, 'second'), join(root, 'next-passphrase')];
  await run(study, environment);
  const further = [...study.with(1, second), '--after', folder];
  expect((await run([...further, '--plain-office-key'], environment)).text).toContain('keeps the protection');
  expect((await run([...further, '--simulated'], environment)).exitCode).not.toBe(0);
  expect(await run(further, environment)).toMatchObject({ exitCode: 0 });
  const before = keyIn(folder);
  expect(keyIn(second)).toBe(before);
  writeFileSync(next, 'another long passphrase');
  await run(['office', 'passphrase', second, '--new-passphrase-file', next], environment);
  expect([keyIn(folder) === before, keyIn(folder) === keyIn(second)]).toEqual([false, true]);
});
