// The stops of the tour: what a steward, an office and a hospital do, each with the commands that they would type.

import assert from 'node:assert/strict';
import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { open, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { writeFileAtomically } from '../../src-enclave/common/base/atomic-file.ts';
import { systemClock } from '../../src-enclave/common/base/clock.ts';
import { enclaveProgram } from '../../src-enclave/common/base/enclave-program.ts';
import { readInvitation } from '../../src-enclave/security/channel/invitation.ts';
import { EnclaveHost } from '../../src-enclave/workflows/host/enclave-host.ts';
import { programFork } from '../../src-enclave/workflows/host/node-fork.ts';
import { scrubbedEnvironment } from '../../src-enclave/workflows/host/scrubbed-environment.ts';
import { shortRows } from '../support/cli-data.ts';
import { pilotApproval, pilotStudy, questionAnswers } from '../support/steward.ts';
import { cloister, folder, resultOf, root, start } from './commands.ts';

export type Stop = readonly [name: string, visit: () => Promise<void>];

function write(name: string, content: string | object): string {
  writeFileSync(join(folder, name), typeof content === 'string' ? content : JSON.stringify(content));
  return name;
}

const table = write('Fragen März.csv', ['pid,chq,faq,entails', ...shortRows(60), ''].join('\r\n'));
const data = ['--data', table, '--text', 'chq', '--pair', 'faq', '--label', 'entails', '--split', '0.6/0.2/0.2'];
const small = ['--task', 'pair', '--max-tokens', '16'];
const secret = ['--backup-passphrase-file', write('backup.txt', 'another long passphrase')];
const training = ['train', '--dataset', 'questions', '--study', 'pilot', '--max-tokens', '16', '--epochs', '1'];

const program = join(folder, enclaveProgram);

/** As the app starts it on Windows. */
async function inEnclave(work: (client: EnclaveHost['client']) => Promise<void>): Promise<void> {
  if (!existsSync(program)) copyFileSync(process.execPath, program);
  const host = new EnclaveHost({
    fork: programFork(program),
    modulePath: join(root, 'src-enclave/programs/desktop/client-enclave.ts'),
    dataRoot: join(folder, 'app'),
    environment: scrubbedEnvironment(process.env),
    helloTimeoutMs: 300_000,
    silenceMs: 300_000,
    endTimeoutMs: 8000,
    clock: systemClock,
    onOutput: (line) => process.stderr.write(`${line}\n`),
  });
  await host.start();
  try {
    await work(host.client);
  } finally {
    await host.end();
  }
}

async function study(): Promise<void> {
  const hospitals = ['ash', 'birch'];
  const about = ['--title', 'Pairs', '--office', 'Office', '--purpose', 'Match questions', '--simulated'];
  const plan = ['--hospitals', hospitals.join(), '--rounds', '1', '--server', 'ws://127.0.0.1:17443'];
  await resultOf(['study', 'pilot', ...about, ...plan, ...small, '--labels', 'false,true']);
  const server = start(['serve', 'pilot/send/pairs.cloister-server']);
  try {
    const joining = hospitals.map(async (name) => {
      const file = `pilot/send/${name}.cloister-study`;
      const { termsHash } = readInvitation(readFileSync(join(folder, file)));
      return await resultOf(['join', file, '--approve', termsHash, '--state', name, '--threads', '1', ...data]);
    });
    const [ash, birch] = await Promise.all(joining);
    assert.match(String(ash?.['adapterHash']), /^[\da-f]{64}$/);
    assert.equal(ash?.['adapterHash'], birch?.['adapterHash']);
    await resultOf(['office', 'result', 'pilot']);
    assert.ok(existsSync(join(folder, 'pilot/results')));
  } finally {
    server.kill();
    await server.ended;
  }
}

export const stops: readonly Stop[] = [
  [
    'doctor finds the engine and the keystore',
    async () => {
      const printed = JSON.stringify((await cloister(['doctor'])).last);
      for (const id of ['engine', 'system-keystore'])
        assert.match(printed, new RegExp(`"id":"${id}"[^}]*"state":"ok"`));
    },
  ],
  [
    'a file is replaced while another reads it',
    async () => {
      const path = join(folder, write('held.txt', 'old'));
      const reader = await open(path);
      await Promise.all([writeFileAtomically(path, 'new'), wait(500).then(() => reader.close())]);
      assert.equal(await readFile(path, 'utf8'), 'new');
    },
  ],
  [
    'import, under a key of the Credential Manager',
    async () => {
      for (const record of [pilotStudy, pilotApproval])
        await resultOf(['record', 'add', '--from', write('record.json', record)]);
      await resultOf(['import', table, '--answers', write('answers.json', questionAnswers())]);
      assert.equal((await resultOf(['vault', 'status']))['protection'], 'keystore');
    },
  ],
  [
    'backup, and restore on another computer',
    async () => {
      await resultOf(['vault', 'backup', 'backup', ...secret]);
      await resultOf(['vault', 'restore', 'backup', ...secret], 'other');
      await resultOf(['dataset', 'verify', 'questions', '--passphrase-file', 'backup.txt'], 'other');
    },
  ],
  [
    'training on the dataset, in int16',
    async () => {
      await resultOf([...training, '--arithmetic', 'int16', '--out', 'run']);
      assert.ok(existsSync(join(folder, 'run/adapter/adapter_model.safetensors')));
    },
  ],
  [
    'a simulation with a killed and a sleeping hospital',
    async () => {
      const plan = ['--hospitals', '2', '--rounds', '1', '--no-local', '--faults', 'kill-hospital,sleep'];
      const { exitCode, printed } = await cloister(['simulate', ...data, ...small, ...plan]);
      assert.equal(exitCode, 0, printed);
      assert.match(printed, /fault kill-hospital: the process/);
      assert.match(printed, /fault sleep: skipped/);
    },
  ],
  ['a study of an office, a server and two hospitals', study],
  [
    'the app’s enclave, as a program of its own',
    async () =>
      await inEnclave(async (client) => {
        const lines = await client.process.checkup();
        assert.equal(lines.find(({ id }) => id === 'engine')?.verdict, 'proved');
        assert.equal(lines.find(({ id }) => id === 'isolation')?.cause, 'firewall-none');
      }),
  ],
];

/** For a Windows that lacks the Visual C++ runtime. */
export const stopsWithoutRuntime: readonly Stop[] = [
  [
    'without the Visual C++ runtime: commands name it',
    async () => {
      const passphrase = ['--passphrase-file', 'backup.txt'];
      const { last } = await cloister(['record', 'add', '--from', write('record.json', pilotStudy), ...passphrase]);
      assert.match(String(last['message']), /Install Microsoft's Visual C\+\+ runtime/);
      assert.match((await cloister(['doctor'])).printed, /Visual C\+\+ runtime/);
    },
  ],
  [
    '… the enclave starts, and names it',
    async () =>
      await inEnclave(async (client) => {
        await assert.rejects(client.vault.unlock({ passphrase: 'another long passphrase' }), {
          code: 'library-missing',
        });
      }),
  ],
  [
    '… training goes on, and keeps no verdict on integers',
    async () => {
      await resultOf(['train', ...data, ...small, '--epochs', '1']);
      assert.ok(!existsSync(join(folder, 'home/models/.arithmetic.json')));
    },
  ],
];
