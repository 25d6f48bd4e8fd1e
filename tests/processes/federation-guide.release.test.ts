// docs/create-a-study.md and docs/join-a-study.md, command by command, on real processes. Added to what the pages say: a small model, an address
// on this computer, and as flags what a person would be asked. tests/bench/unattested.sh runs the section on unattested servers.

import { spawn } from 'node:child_process';
import { cpSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { builtProgram } from '../support/built-programs.ts';
import { cliHere } from '../support/cli-here.ts';
import { simulatedPolicy } from '../support/federation/study-on-disk.ts';
import { freePort } from '../support/free-port.ts';
import { refusingPort } from '../support/refusing-port.ts';
import { openStewardData, prepareStore, writePassphrase } from '../support/steward.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';

const page = (name: string): string => readFileSync(join(import.meta.dirname, '../../docs', name), 'utf8');
const guide =
  page('create-a-study.md').replace(/^## Use an unattested server$.*?(?=^## )/ms, '') + page('join-a-study.md');
const commands = (guide.match(/^ *cloister .*/gm) ?? []).map((line) => line.trim());
const unrun = new Set(commands);

/** The words of the first command of the pages that has this in it. */
function command(part: string): readonly string[] {
  const line = commands.find((one) => one.includes(part));
  if (line === undefined) throw new Error(`the guide has no command with ${part}`);
  unrun.delete(line);
  return (line.match(/"[^"]*"|\S+/g) ?? []).slice(1).map((word) => word.replaceAll('"', ''));
}

it('runs the commands of the federation guide from start to finish', async () => {
  const folder = temporaryFolder();
  const home = join(folder, 'home');
  prepareStore(home);
  const unlock = ['--passphrase-file', writePassphrase(folder)];
  const here = async (words: readonly string[], cwd = folder) => {
    const { exitCode, lines } = await cliHere(words, cwd, home);
    return { exitCode, ...z.looseObject({}).parse(JSON.parse(lines.at(-1) ?? '{}')) };
  };
  const start = (words: readonly string[], cwd = folder) => {
    const env = { ...process.env, CLOISTER_HOME: home };
    const child = spawn(process.execPath, [builtProgram('cloister'), ...words], { cwd, env });
    let said = '';
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => (said += text));
    const ended = new Promise<number | null>((resolve) => void child.on('close', resolve));
    const stop = async (): Promise<void> => void (child.kill('SIGINT'), await ended);
    onTestFinished(stop);
    return {
      stop,
      says: async (wanted: RegExp): Promise<void> => {
        await expect.poll(() => child.exitCode !== null || wanted.test(said), { timeout: 120_000 }).toBe(true);
        expect(said).toMatch(wanted);
      },
      succeeds: async () => expect(await ended, said).toBe(0),
    };
  };
  const small = ['--model', await writeTinyModel(join(folder, 'tiny')), '--licence', 'none', '--max-tokens', '16'];
  const study = async (part: string, port: number): Promise<readonly string[]> => {
    const words = command(part).map((word) => word.replace(/^wss?:.*/, `ws://127.0.0.1:${port}`));
    const made = await here([...words, ...small, '--rounds', '1', '--epochs', '1', '--learning-rate', '0.01']);
    expect(made).toMatchObject({ exitCode: 0 });
    return ['--approve', z.object({ termsHash: z.string() }).parse(made).termsHash, '--threads', '1'];
  };
  const rows = Array.from({ length: 40 }, (_, at) => `p${at},Day ${at} showed ${at % 2 ? 'a clot,yes' : 'nothing,no'}`);
  writeFileSync(join(folder, 'letters.csv'), ['patient,letter,thrombosis', ...rows].join('\n'));

  const approve = await study('study pilot', await freePort());
  cpSync(join(folder, 'pilot/send'), folder, { recursive: true });
  await start(command('cloister serve')).says(/Serving Thrombosis/);
  const office = start(command('office follow'));
  const withFile = (hospital: string, part = 'join ash'): readonly string[] => [
    ...command(part).map((word) => word.replace(/^ash\./, `${hospital}.`)),
    ...approve,
  ];
  const birch = start(withFile('birch'));

  const ash = start([...command('--committee'), ...unlock, ...approve]);

  // No sum is possible without cedar, so the key exchange waits for it, and no deadline has begun.
  await ash.says(/Waiting for cedar since .*; there is no deadline/);
  const status = async () => await here(['status', join(home, 'studies/thrombosis-ash')]);
  await expect
    .poll(status)
    .toMatchObject({ sentence: expect.stringContaining('ash has been waiting for cedar since') });
  expect(await here(['invite', '--study', 'pilot', '--hospital', 'dahlia'])).toMatchObject({ exitCode: 0 });
  const cedar = start(withFile('cedar'));
  for (const party of [ash, birch, cedar, office]) await party.succeeds();
  expect(readdirSync(join(folder, 'pilot/results'))).toContain('SIMULATED-round-1');
  await start(withFile('birch', '--alone')).succeeds();

  // No machine here can prove itself: a real study gets as far as looking for its server.
  writeFileSync(
    join(folder, 'policy.json'),
    simulatedPolicy.replace('"allowSimulated":true', `"measurement":["${'ab'.repeat(48)}"]`),
  );
  const approveReal = await study('study real', await refusingPort());
  const sent = join(folder, 'real/send');
  const fromFile = command('join ash').map((word) => word.replace(/^ash\./, `${sent}/ash.`));
  expect(await here([...fromFile, ...approveReal, ...unlock])).toMatchObject({
    exitCode: 4,
    message: expect.stringContaining('--sign STEWARD'),
  });
  const real = start([...command('--dataset letters --reference'), ...unlock, ...approveReal], sent);
  await real.says(/Signed a permission for these terms[^]*Offline/);
  await real.stop();
  await study('study pairs', 0);
  const quick = [...small.slice(0, 2), '--max-tokens', '16', '--adapter', 'head', '--no-local'];
  expect(await here([...command('cloister simulate'), ...quick])).toMatchObject({ exitCode: 0 });
  expect(await here([...command('--like'), '--licence', 'none'])).toMatchObject({ exitCode: 0, differences: [] });
  expect([...unrun]).toEqual([]);

  const data = await openStewardData(home);
  onTestFinished(() => data.close());
  expect(data.records.list('study')).toHaveLength(1);
  expect(data.datasets.usesOf('letters')).toContainEqual(expect.objectContaining({ kind: 'join', lastRound: 1 }));
});
