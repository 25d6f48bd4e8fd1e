// Runs a server's image under QEMU with a software TPM (build/server/emulate.sh), on loopback.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { serverFileSuffix } from '../../src-enclave/federation/server/server-file.ts';

const emulate = join(import.meta.dirname, '../../build/server/emulate.sh');
const env = { ...process.env, PATH: `${process.env['PATH']}:/usr/sbin` };

/** Creates the machine's TPM unless it exists, and returns its attestation key. */
export const tpmKeyOfMachine = (machine: string): string =>
  execFileSync(emulate, [machine, 'key'], { env, encoding: 'utf8' }).trim();

/** Gives the machine a blank state disk, and the operator's folder as its study disk. */
export function attachStudy(machine: string, forOperator: string, studyId: string): void {
  for (const name of ['study', 'state.img']) rmSync(join(machine, name), { recursive: true, force: true });
  cpSync(forOperator, join(machine, 'study'), { recursive: true });
  const settings = { serve: studyId + serverFileSuffix, evidence: 'tpm', address: '10.0.2.15/24', stateDisk: 'vdc' };
  writeFileSync(join(machine, 'study/machine.json'), JSON.stringify(settings));
}

/** Writes a copy of an image that differs in one byte, and still boots. */
export function alterImage(image: string, target: string): void {
  const bytes = readFileSync(image);
  bytes.write('K', bytes.indexOf('NAME=Cloister') + 'NAME='.length);
  writeFileSync(target, bytes);
}

/** Boots the image, does the work once it serves, and cuts the power. */
export async function whileServing(
  machine: string,
  image: string,
  port: number,
  work: () => Promise<void>,
): Promise<void> {
  const emulator = spawn(emulate, [machine, 'serve', image, String(port)], {
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(emulator, 'exit');
  let output = '';
  try {
    await new Promise<void>((resolve, reject) => {
      emulator.stdout.on('data', (chunk) => {
        output += String(chunk);
        if (output.includes('Serving')) resolve();
      });
      emulator.once('exit', () => reject(new Error(`The image did not serve:\n${output}`)));
    });
    await work();
  } finally {
    emulator.kill();
    await ended;
  }
}
