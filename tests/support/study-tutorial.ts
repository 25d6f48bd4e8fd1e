// Runs the commands of docs/tutorials/first-study.md in bash. Only the port differs, and Ash joins on the command line, as the page allows.
// tests/e2e/electron/whole-design.spec.ts takes the page's steps in the app.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { freePort } from './free-port.ts';
import { temporaryFolder } from './temporary-folder.ts';

const root = join(import.meta.dirname, '../..');
const page = readFileSync(join(root, 'docs/tutorials/first-study.md'), 'utf8');
const PATH = `${dirname(process.execPath)}:${process.env['PATH']}:/usr/sbin`;

export const hasPrograms = (...programs: readonly string[]): boolean =>
  spawnSync('bash', ['-c', 'type "$@"', '-', ...programs], { env: { PATH } }).status === 0;

/** Returns the commands of the section whose heading begins with this text. */
function commandsOf(heading: string): string {
  const section = page.split(/^## /m).find((text) => text.startsWith(heading));
  if (section === undefined) throw new Error(`The tutorial has no section "${heading}".`);
  return [...section.matchAll(/^```sh\n(.*?)^```/gms)].map(([, block]) => block).join('');
}

type Server = 'attested' | 'ordinary';

function scriptFor(server: Server): string {
  const start =
    server === 'attested'
      ? ['2.', '3.', '4.'].map(commandsOf)
      : [
          commandsOf('3.').replace('--policy policy.json', '--unattested --no-differential-privacy'),
          commandsOf('The short way'),
        ];
  const joinAsAsh = 'register ash\ntake_part ash\nwait $! || true\n';
  const train = commandsOf('6.').replace('cloister office', 'take_part ash --members-code "$code"\ncloister office');
  return [commandsOf('1.'), ...start, commandsOf('5.'), joinAsAsh, train, commandsOf('7.')].join('');
}

/** Follows the tutorial until a command fails, checks what the page promises, and returns the output of one hospital. */
export async function followStudyTutorial(server: Server): Promise<string> {
  const cwd = temporaryFolder();
  const read = (name: string): string => readFileSync(join(cwd, name), 'utf8');
  const script = scriptFor(server).replaceAll('7443', String(await freePort()));
  const env = { ...process.env, PATH, checkout: root };
  const shell = spawn('bash', ['-exc', `exec > shell.log 2>&1\n${script}`], {
    cwd,
    env,
    detached: true,
    stdio: 'ignore',
  });
  onTestFinished(() => void spawnSync('kill', ['--', `-${shell.pid}`]));
  const [code] = await once(shell, 'exit');
  expect(code, read('shell.log').slice(-4000)).toBe(0);

  const consent = {
    'shell.log': 'Patients in this file: 168 consented, 8 refused',
    'ash.log': 'Consent: 180 of 189 patients',
  };
  for (const [log, text] of Object.entries(consent)) {
    expect(page).toContain(text);
    expect(read(log)).toContain(text);
  }
  expect(read('birch.log').match(/^warning: .*/gim)).toBeNull();
  const results = ['pilot/results/report.html', 'pilot/results/final'];
  expect(results.filter((path) => !page.includes(path) || !existsSync(join(cwd, path)))).toEqual([]);
  return read('birch.log');
}
