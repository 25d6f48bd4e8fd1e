// A real study that learns spans of one label: a server and two hospitals, each a process.

import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { builtProgram } from '../support/built-programs.ts';
import { cliHere } from '../support/cli-here.ts';
import { startServer } from '../support/federation/server-process.ts';
import { simulatedPolicy } from '../support/federation/study-on-disk.ts';
import { writeMarkedNotes } from '../support/marked-notes.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { wordsOf } from '../support/command-words.ts';

it('gives each hospital an adapter that marks names', async () => {
  const folder = temporaryFolder();
  const cloister = async (line: string) => await cliHere(wordsOf(line), folder, join(folder, 'store'));
  await cloister(`model add ${await writeTinyModel(join(folder, 'tiny'))}`);
  const who =
    '--title Ward --office Office --purpose Test --hospitals ash,birch --licence MIT --simulated --results none';
  const made = await cloister(`study study ${who} --model tiny --task spans --labels NAME --rounds 1`);
  expect(made).toMatchObject({ exitCode: 0 });
  const [study, policyFile] = [join(folder, 'study'), join(folder, 'policy.json')];
  writeFileSync(policyFile, simulatedPolicy);
  const server = await startServer({ study, policyFile, state: join(folder, 'state') });
  onTestFinished(async () => void (await server.end('SIGKILL')));
  const rows = `--data ${writeMarkedNotes(folder, 30, { only: 'NAME' })} --text text --label spans --threads 1`;
  const lines: string[] = [];
  for (const hospital of ['ash', 'birch']) {
    const invitation = `${hospital}.cloister-study`;
    const address = `--server ws://127.0.0.1:${server.port}`;
    await cloister(`invite --study study --policy policy.json --hospital ${hospital} ${address} --out ${invitation}`);
    const hash = /[\da-f]{64}/.exec((await cloister(`join ${invitation}`)).lines.at(-1) ?? '')?.[0];
    lines.push(`join ${invitation} --approve ${hash} ${rows} --state ${hospital} --engine onnx`);
  }
  const place = { cwd: folder, env: { ...process.env, CLOISTER_HOME: join(folder, 'store') } };
  const joins = lines.map((line) =>
    promisify(execFile)(process.execPath, [builtProgram('cloister'), ...wordsOf(line)], place),
  );
  for (const { stdout } of await Promise.all(joins)) expect(stdout).toMatch(/micro.F1 [\d.]+%/i);
  expect(JSON.parse(readFileSync(join(folder, 'ash/SIMULATED-adapter/cloister.json'), 'utf8'))).toMatchObject({
    task: 'spans',
    pooling: 'tokens',
    labels: ['NAME'],
  });
});
