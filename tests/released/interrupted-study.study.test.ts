// The server and the hospitals of this study of release 0.1.0 were killed in its second round.

import { execFile } from 'node:child_process';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { readInvitation } from '../../src-enclave/security/channel/invitation.ts';
import { startProxy } from '../workflows/host/checkup/servers.ts';
import { cliHere } from '../support/cli-here.ts';
import { builtProgram } from '../support/built-programs.ts';
import { startServer } from '../support/federation/server-process.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

it('an interrupted study of an earlier release ends, gives its last model, and lets a hospital leave', async () => {
  const folder = temporaryFolder();
  cpSync(join(import.meta.dirname, '../fixtures/released/stored'), folder, { recursive: true });
  const server = await startServer({
    study: join(folder, 'study'),
    policyFile: join(folder, 'policy.json'),
    state: join(folder, 'server-state'),
  });
  onTestFinished(async () => void (await server.end('SIGKILL')));
  // The invitations name the port that the server had then: the proxy that the environment names leads to the one it has, after a login.
  const { port, targets } = await startProxy(null, server.port, 'anna:s3cret@x');
  const environment = {
    HTTP_PROXY: `http://anna:s3cret%40x@127.0.0.1:${port}`,
    http_proxy: '',
    NO_PROXY: '',
    no_proxy: '',
  };

  const { termsHash } = readInvitation(readFileSync(join(folder, 'ash.cloister-study')));
  const atAsh = (line: string) => cliHere(line.split(' '), folder, join(folder, 'ash-home'));
  const data = '--data pairs.csv --text first --pair second --label same';
  const refused = await atAsh(`join ash.cloister-study --approve ${termsHash} ${data} --state ash-state`);
  expect(refused.lines.at(-1)).toContain('was created before Cloister 0.5.0, and cannot continue');

  const atOffice = async (line: string): Promise<unknown> =>
    JSON.parse((await cliHere(line.split(' '), folder, join(folder, 'office-home'))).lines.at(-1) ?? '');
  // This release kept no server address in the office's folder, and a new invitation records one.
  await atOffice(
    `invite --study study --hospital ash --policy policy.json --server ws://127.0.0.1:${server.port} --out unused.cloister-study`,
  );
  expect(await atOffice('office show study')).toMatchObject({
    view: {
      state: 'finished',
      earlyEnd: { isRetired: true },
      sentence: expect.stringMatching(/before Cloister 0\.5\.0.*model of round 1 of 2/),
    },
  });
  await atOffice('office result study');
  expect(readdirSync(join(folder, 'study/results'))).toContainEqual(expect.stringMatching(/round-1$/));

  const leave = [builtProgram('cloister'), ...'leave ash.cloister-study --state ash-state --json'.split(' ')];
  const env = { ...process.env, ...environment, CLOISTER_HOME: join(folder, 'ash-home') };
  await promisify(execFile)(process.execPath, leave, { cwd: folder, env });
  expect(await atOffice('office show study')).toMatchObject({
    view: { hospitals: [{ hospital: 'ash', state: 'left' }, { hospital: 'birch' }] },
  });
  expect(new Set(targets)).toEqual(new Set(['127.0.0.1:47443']));
});
