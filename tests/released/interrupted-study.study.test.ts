// A study of a released version whose server and hospitals were killed in its second round goes on to its end, with the commands
// of that version.

import { execFile } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { readInvitation } from '../../src-enclave/security/channel/invitation.ts';
import { startProxy } from '../workflows/host/checkup/servers.ts';
import { cliHere } from '../support/cli-here.ts';
import { builtProgram } from '../support/built-programs.ts';
import { startServer } from '../support/federation/server-process.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

it('an interrupted study of an earlier release resumes and finishes', async () => {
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
  const joining = (hospital: string, hash: string): string[] =>
    `join ${hospital}.cloister-study --approve ${hash} --data pairs.csv --text first --pair second --label same --threads 1 --state ${hospital}-state`.split(
      ' ',
    );
  const refused = await cliHere(joining('ash', '00'), folder, join(folder, 'ash-home'));
  expect(refused.lines.at(-1)).toContain(termsHash);
  const ends = await Promise.all(
    ['ash', 'birch'].map(async (hospital) => {
      const { stdout } = await promisify(execFile)(
        process.execPath,
        [builtProgram('cloister'), ...joining(hospital, termsHash), '--json'],
        { cwd: folder, env: { ...process.env, ...environment, CLOISTER_HOME: join(folder, `${hospital}-home`) } },
      );
      const printed: { readonly kind: string; readonly [name: string]: unknown }[] = stdout
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line));
      return printed;
    }),
  );
  const results = ends.map((lines) => lines.at(-1));
  expect(results).toMatchObject([
    { kind: 'result', hospital: 'ash' },
    { kind: 'result', hospital: 'birch' },
  ]);
  expect(results[0]?.['adapterHash']).toBe(results[1]?.['adapterHash']);
  expect(new Set(targets)).toEqual(new Set(['127.0.0.1:47443']));
});
