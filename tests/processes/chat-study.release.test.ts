// Conversations in a study on real processes: its terms say system prompt and earlier adapter, and each hospital measures what is written.

import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { readInvitation } from '../../src-enclave/security/channel/invitation.ts';
import { termRows } from '../../src-enclave/common/schemas/study/term-rows.ts';
import { builtProgram } from '../support/built-programs.ts';
import { cliHere, runHere } from '../support/cli-here.ts';
import { resultOf } from '../support/cli-process.ts';
import { writeChats } from '../support/tiny-chats.ts';
import { startServer } from '../support/federation/server-process.ts';
import { simulatedPolicy } from '../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { wordsOf } from '../support/command-words.ts';

it('continues from an earlier adapter, at a hospital that holds the model in 8 bits', async () => {
  const folder = temporaryFolder();
  await writeChats(folder);
  const path = join(folder, 'rows.jsonl');
  const reasoned = readFileSync(path, 'utf8').replaceAll('"Take 5 mg."', '$&,"reasoning_content":"It is usual."');
  writeFileSync(path, reasoned.replace('{', '{"label":false,'));
  const cloister = async (line: string) => await cliHere(wordsOf(line), folder, join(folder, 'store'));
  const rows = `--data ${path} --threads 1`;
  const earlier = `--model ${join(folder, 'tiny')} --rank 2 --epochs 1 --answers 0 --out letters`;
  resultOf(await runHere(wordsOf(`train --task pretraining ${rows} ${earlier}`), folder));

  const who =
    '--title Ward --office Office --purpose Test --hospitals ash,birch --licence MIT --simulated --results none';
  const made = await cloister(`study study ${who} --task chat --from letters --system Briefly. --thinking --rounds 1`);
  expect(made).toMatchObject({ exitCode: 0 });
  const [study, policyFile] = [join(folder, 'study'), join(folder, 'policy.json')];
  writeFileSync(policyFile, simulatedPolicy);
  const server = await startServer({ study, policyFile, state: join(folder, 'state') });
  onTestFinished(async () => void (await server.end('SIGKILL')));
  const address = `--server ws://127.0.0.1:${server.port}`;
  const takePart = async (hospital: string, flags: string): Promise<string> => {
    const hash = /[\da-f]{64}/.exec((await cloister(`join ${hospital}.cloister-study`)).lines.at(-1) ?? '')?.[0];
    return `join ${hospital}.cloister-study --approve ${hash} ${rows} --state ${hospital} ${flags}`;
  };
  for (const hospital of ['ash', 'birch'])
    await cloister(
      `invite --study study --policy policy.json --hospital ${hospital} ${address} --out ${hospital}.cloister-study`,
    );
  const lines = [await takePart('ash', '--weights int8'), await takePart('birch', '--engine onnx')];
  const place = { cwd: folder, env: { ...process.env, CLOISTER_HOME: join(folder, 'store') } };
  const joins = lines.map((line) =>
    promisify(execFile)(process.execPath, [builtProgram('cloister'), ...wordsOf(line)], place),
  );
  for (const { stdout, stderr } of await Promise.all(joins)) {
    expect(stdout).toMatch(/test set: ROUGE-1 [\d.]+% \([\d.]+% before training/);
    expect(stdout + stderr).toContain('1 row is marked as a bad response');
    expect(stdout + stderr).not.toContain('The reasoning of');
  }
  expect(
    JSON.stringify(termRows(readInvitation(readFileSync(join(folder, 'ash.cloister-study'))).invitation.terms)),
  ).toMatch(/letters \([\da-f]{12}\).*Briefly\..*(?:thinking|Reasoning is trained)/);
  expect(JSON.parse(readFileSync(join(folder, 'ash/SIMULATED-adapter/cloister.json'), 'utf8'))).toMatchObject({
    task: 'chat',
    system: 'Briefly.',
    thinking: true,
  });
});
