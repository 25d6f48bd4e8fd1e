// In a study with real processes, the checks of a hospital's data warn that hospital and nobody else. Swapped labels pause it.

import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { dataFolders } from '../../src-enclave/common/base/data-root.ts';
import { readEntries } from '../../src-enclave/security/ledger/read-chain.ts';
import { builtProgram } from '../support/built-programs.ts';
import { cliHere } from '../support/cli-here.ts';
import { startServer } from '../support/federation/server-process.ts';
import { simulatedPolicy } from '../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { wordsOf } from '../support/command-words.ts';

it('pauses the hospital whose labels are swapped until they are confirmed, and warns the one whose test patients are in training', async () => {
  const folder = temporaryFolder();
  const [store, policyFile, state] = [join(folder, 'store'), join(folder, 'policy.json'), join(folder, 'state')];
  const here = async (line: string) => (await cliHere(wordsOf(line), folder, store)).lines.at(-1) ?? '';
  await here(`model add ${await writeTinyModel(join(folder, 'tiny'))}`);
  writeFileSync(policyFile, simulatedPolicy);
  const who =
    '--title Clots --office Office --purpose Test --hospitals ash,elm --licence MIT --simulated --results none';
  const created = await here(`study study ${who} --task classification --labels no,yes --model tiny --adapter head`);
  const { termsHash } = z.object({ termsHash: z.string() }).parse(JSON.parse(created));
  const server = await startServer({ study: join(folder, 'study'), policyFile, state });
  onTestFinished(async () => void (await server.end('SIGKILL')));
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  const place = { cwd: folder, env: { ...process.env, CLOISTER_HOME: store }, signal: stop.signal };
  const commands: string[] = [];
  for (const [name, length] of Object.entries({ ash: 100, elm: 50 })) {
    const rows = Array.from({ length }, (_, row) => row);
    const lines = rows.map((row) => {
      const isCase = row % 3 === 0;
      return `p${row % 60},The scan showed ${isCase ? 'a clot' : 'nothing'} after ${row} hours,${isCase === (name === 'ash') ? 'yes' : 'no'}`;
    });
    writeFileSync(join(folder, `${name}.csv`), ['patient,note,label', ...lines].join('\n'));
    writeFileSync(
      join(folder, `${name}.json`),
      JSON.stringify({ train: rows.slice(20), val: [], test: rows.slice(0, 20) }),
    );
    await here(
      `invite --study study --hospital ${name} --policy policy.json --server ws://127.0.0.1:${server.port} --out ${name}.cloister-study`,
    );
    const data = `--data ${name}.csv --text note --label label --person patient --split ${name}.json`;
    commands.push(`join ${name}.cloister-study --approve ${termsHash} ${data} --threads 1 --engine onnx --json`);
  }
  const run = (line: string) =>
    promisify(execFile)(process.execPath, [builtProgram('cloister'), ...wordsOf(line)], place);
  const [ash = '', elm = ''] = commands;
  const pauseAndConfirm = async () => {
    const paused = { code: 4, stdout: expect.stringMatching(/labels-not-confirmed.*--confirm-labels/) as unknown };
    const first: unknown = await run(elm).catch((error: unknown) => error);
    expect(first).toMatchObject(paused);
    expect(first).not.toMatchObject({ stdout: expect.stringContaining('"published"') as unknown });
    await expect(run(elm)).rejects.toMatchObject(paused);
    return await run(`${elm} --confirm-labels`);
  };
  const ends = await Promise.all([run(ash), pauseAndConfirm()]);
  expect(ends.map(({ stdout }) => new Set(stdout.match(/(?<="code":")(labels-swapped|test-people-known)/g)))).toEqual([
    new Set(['test-people-known']),
    new Set(['labels-swapped']),
  ]);
  expect(ends.map(({ stdout }) => stdout.includes('"leakage":{"rows":20,"samePatient":20,'))).toEqual([true, false]);
  expect(ends[1]?.stdout).toMatch(/labels in the training set: no, yes.*"published".*labels in the test set/s);
  expect(readFileSync(join(state, 'status.json'), 'utf8')).not.toContain('swapped');
  const entries = await readEntries(dataFolders(store).ledger, { limit: 1000 });
  expect(entries.filter(({ event }) => 'action' in event && event.action === 'labels.confirmed')).toHaveLength(1);
});
