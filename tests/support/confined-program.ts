// A process that confines itself as an enclave does, and says what it can still do: on its main thread, on libuv's pool and in a
// worker. Arguments: its data folder, a folder outside with a file `letter`, the port of the test's listener, and what kernel to play.

import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { join } from 'node:path';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { confineEnclave } from '../../src-enclave/programs/support/confined.ts';
import { openParentPort } from '../../src-enclave/common/base/enclave-port.ts';
import { confine } from '../../src-enclave/security/confinement/confine.ts';
import { closeFiles } from '../../src-enclave/security/confinement/landlock.ts';
import { closeNetwork } from '../../src-enclave/security/confinement/seccomp.ts';
import { fixedMemory, openLibc } from '../../src-enclave/security/confinement/libc.ts';
import { programPlaces } from '../../src-enclave/security/confinement/allowed-paths.ts';
import { openFilesIn } from './open-files.ts';

const args: readonly string[] = isMainThread ? process.argv.slice(2) : workerData;
const [own = '', outside = '', port = '', kernel = ''] = args;

async function outcome(work: () => unknown): Promise<string> {
  try {
    await work();
    return 'works';
  } catch (error) {
    return String(Reflect.get(Object(error), 'code'));
  }
}

async function tried(): Promise<object> {
  const letter = join(outside, 'letter');
  const onPool = await Promise.all(Array.from({ length: 64 }, async () => await outcome(() => readFile(letter))));
  return {
    socket: await outcome(async () => {
      const socket = connect(Number(port), '127.0.0.1');
      await once(socket, 'connect');
      socket.destroy();
    }),
    read: await outcome(() => readFileSync(letter)),
    readOnPool: [...new Set(onPool)].join(),
    write: await outcome(() => writeFileSync(join(outside, 'copy'), '')),
    writeOwn: await outcome(() => writeFileSync(join(own, 'kept'), '', { flush: true })),
  };
}

/** A seccomp filter that answers the call with ENOSYS, as a kernel without it does. */
async function lack(name: 'seccomp' | 'landlock_create_ruleset' | 'landlock_add_rule'): Promise<void> {
  const { call, numberOf, addressOf } = await openLibc();
  const words = [4, 0, 0, 0, 0x20, 0, 0x0100_0015, numberOf(name), 0x06, 0x0005_0026, 0x06, 0x7fff_0000];
  const memory = fixedMemory(4 * words.length);
  for (const [index, word] of words.entries()) memory.writeUInt32LE(word, 4 * index);
  memory.writeBigUInt64LE(addressOf(memory) + 16n, 8);
  call('prctl', 38, 1);
  call('seccomp', 1, 1, memory);
}

/** Returns what `confine` says if its rules have no effect, as on a file system that Landlock cannot follow. */
async function withoutRules(): Promise<string> {
  await lack('landlock_add_rule');
  return await outcome(() => confine({ reads: [join(outside, 'letter')] }));
}

async function confined(): Promise<unknown> {
  if (kernel === 'seccomp' || kernel === 'landlock_create_ruleset') await lack(kernel);
  if (!/^\d$/.test(kernel)) return await confineEnclave(own);
  const [libc, program] = [await openLibc(), programPlaces()];
  closeNetwork(libc);
  await closeFiles(libc, { reads: program.reads, own: [...program.own, own] }, Number(kernel));
  return null;
}

if (isMainThread) {
  const parent = openParentPort();
  parent?.onMessage(() => {});
  if (kernel === 'landlock_add_rule') parent?.send({ found: await withoutRules() });
  else {
    const found = await confined();
    const [inWorker] = await once(new Worker(new URL(import.meta.url), { workerData: args }), 'message');
    parent?.send({ found, here: await tried(), inWorker, held: openFilesIn(own) });
  }
} else parentPort?.postMessage(await tried());
