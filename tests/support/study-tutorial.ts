// Runs the commands of docs/first-study.md in bash. Only the port differs, and Ash joins on the command line, as the page allows.
// tests/e2e/electron/whole-design.spec.ts takes the page's steps in the app.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { freePort } from './free-port.ts';
import { temporaryFolder } from './temporary-folder.ts';

const root = join(import.meta.dirname, '../..');
const page = readFileSync(join(root, 'docs/first-study.md'), 'utf8');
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
  const start = server === 'ordinary' ? ['The short way'] : ['2.', '3.', '4.'];
  const end = server === 'ordinary' ? ['A second study', '7.'] : ['7.'];
  const joinAsAsh = 'take_part ash\nwait $! || true\n';
  const train = commandsOf('6.').replace('cloister office', 'take_part ash --members-code "$code"\ncloister office');
  return [...['1.', ...start, '5.'].map(commandsOf), joinAsAsh, train, ...end.map(commandsOf)].join('');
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
    'birch.log': 'Patients in this file: 168 consented, 8 refused',
    'ash.log': 'Consent: 180 of 189 patients',
  };
  for (const [log, text] of Object.entries(consent)) {
    expect(page).toContain(text);
    expect(read(log)).toContain(text);
  }
  expect(read('birch.log').match(/^warning: .*/gim)).toBeNull();
  expect(read('birch.log').match(/is stored as the dataset|is unchanged since its import/g)).toEqual([
    'is stored as the dataset',
    'is unchanged since its import',
  ]);
  const commands = read('shell.log').match(/^\++ node \S+\/cloister\.js /gm) ?? [];
  // A hospital's trace goes to its own log.
  const joins = ['ash', 'birch', 'cedar'].flatMap((name) => read(`${name}.log`).match(/cloister\.js join /g) ?? []);
  // The office's command for the second study comes on top.
  expect(commands.length + joins.length).toBe(server === 'ordinary' ? 11 : 10);
  if (server === 'ordinary') {
    const known = /^Every hospital has the identity .*/m.exec(page)?.[0];
    for (const name of ['ash', 'birch', 'cedar']) expect(read(`${name}-second.log`)).toContain(known);
  }
  expect(page).not.toContain('jq');
  const results = ['pilot/results/report.html', 'pilot/results/final'];
  expect(results.filter((path) => !page.includes(path) || !existsSync(join(cwd, path)))).toEqual([]);
  return read('birch.log');
}
