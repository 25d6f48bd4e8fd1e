// A study office whose key has a passphrase, in the app and on the command line.

import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { builtProgram } from '../../support/built-programs.ts';
import { freePort } from '../../support/free-port.ts';
import { openApp } from '../../support/open-app.ts';
import { studyForm } from '../../support/study-form.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const passphrase = 'a long office passphrase';

it('wraps a real study’s key with the passphrase that is given with its form', async () => {
  const { api, home } = await openApp();
  const server = `ws://127.0.0.1:${await freePort()}`;
  const form = studyForm({ hospitals: 'ash\nbirch\ncedar', serving: 'unattested', server });
  const { id, study } = await api.office.make({ ...form, passphrase });
  expect(study).toMatchObject({ isSimulated: false, hasPassphrase: true });
  expect(readFileSync(join(home, 'offices/wards/office-key.pem'), 'utf8')).not.toContain('PRIVATE KEY');
  expect(await api.office.invite({ id, hospital: 'ash' })).toMatchObject({ fileName: 'ash.cloister-study' });
});

it('lets a copy of the folder reach the server only with the passphrase', async () => {
  const { api, home } = await openApp();
  const labels = ['chest', 'skin'].map((name) => ({ name, meaning: '' }));
  const { id } = await api.office.make(
    studyForm({ labels, serving: 'here', server: `ws://127.0.0.1:${await freePort()}` }),
  );
  const original = join(home, 'offices/wards');
  const plainKey = readFileSync(join(original, 'office-key.pem'), 'utf8');
  const reaches = async (expected: object, office = api.office): Promise<void> =>
    await expect.poll(async () => (await office.list())[0], { timeout: 60_000 }).toMatchObject(expected);

  await expect(api.office.protect({ id, passphrase: 'short' })).rejects.toThrow('12 to 1024 characters');
  await api.office.protect({ id, passphrase });
  expect(readFileSync(join(original, 'office-key.pem'), 'utf8')).not.toContain('PRIVATE KEY');
  // The server on this computer needs only the public key.
  await api.office.serve({ id, isOn: false });
  await api.office.serve({ id, isOn: true });
  await reaches({ state: 'connected', study: { hasPassphrase: true } });
  await api.office.invite({ id, hospital: 'koln' });

  const elsewhere = temporaryFolder();
  cpSync(original, join(elsewhere, 'copy'), { recursive: true, filter: (path) => !path.endsWith('served-by-the-app') });
  const other = await openApp();
  const copy = await other.api.office.open({ ticket: await other.ticket(join(elsewhere, 'copy')) });
  await reaches({ state: 'failed', failure: { code: 'office-locked' }, view: null }, other.api.office);
  await expect(other.api.office.protect({ id: copy.id, passphrase: null })).rejects.toMatchObject({
    code: 'office-locked',
  });
  await expect(other.api.office.unlock({ id: copy.id, passphrase: 'a wrong passphrase' })).rejects.toThrow('Incorrect');
  await other.api.office.unlock({ id: copy.id, passphrase });
  await reaches({ state: 'connected' }, other.api.office);

  writeFileSync(join(elsewhere, 'secret.txt'), `\uFEFF${passphrase}\r\n`);
  const run = (line: string) => {
    const options = { cwd: elsewhere, env: { ...process.env, CLOISTER_HOME: join(elsewhere, 'home') } };
    const { status, stderr } = spawnSync(process.execPath, [builtProgram('cloister'), ...line.split(' ')], options);
    return { status, stderr: String(stderr) };
  };
  for (const line of ['office result copy', 'invite --study copy --hospital koln', 'office passphrase copy --remove']) {
    expect(run(line)).toMatchObject({ status: 2, stderr: expect.stringContaining('--office-passphrase-file') });
    expect(run(`${line.replace('result', 'show')} --office-passphrase-file secret.txt`)).toMatchObject({ status: 0 });
  }
  expect(readFileSync(join(elsewhere, 'copy/office-key.pem'), 'utf8')).toBe(plainKey);
});
