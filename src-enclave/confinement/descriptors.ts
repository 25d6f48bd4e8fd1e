// An open file, handed from one process to another over a Unix socket (unix(7), SCM_RIGHTS). Landlock judges a file when it is
// opened, so the one who gets it can read it.

import { fixedMemory, type Libc } from './libc.ts';

/** Offsets in one piece of memory: struct msghdr, struct iovec, struct cmsghdr with one descriptor, the one byte that is said. */
const [vectorAt, controlAt, descriptorAt, saidAt] = [56, 72, 88, 96];
const [socketLevel, rights, noSignal, closeOnExec] = [1, 1, 0x4000, 0x4000_0000];

function message({ addressOf }: Libc, hasDescriptor: boolean): Buffer {
  const memory = fixedMemory(saidAt + 1);
  const start = addressOf(memory);
  const words = [
    [16, start + BigInt(vectorAt)],
    [24, 1n],
    [32, hasDescriptor ? start + BigInt(controlAt) : 0n],
    [40, hasDescriptor ? BigInt(saidAt - controlAt) : 0n],
    [vectorAt, start + BigInt(saidAt)],
    [vectorAt + 8, 1n],
  ] as const;
  for (const [at, value] of words) memory.writeBigUInt64LE(value, at);
  return memory;
}

/** Said in place of an error's number: nobody has chosen that file. */
export const notChosen = 255;

/** An open file, or why there is none; 0: none was asked for, and it is done. */
export type Handed = { readonly descriptor: number } | { readonly errno: number };
/** The first word of a question at the door; a path and a zero byte follow. */
export type Wish = 'read' | 'remove' | 'mark';

export function sendDescriptor(libc: Libc, socket: number, handed: Handed): void {
  const memory = message(libc, 'descriptor' in handed);
  if ('descriptor' in handed) {
    memory.writeUInt32LE(descriptorAt + 4 - controlAt, controlAt);
    for (const [index, value] of [socketLevel, rights, handed.descriptor].entries())
      memory.writeInt32LE(value, controlAt + 8 + 4 * index);
  } else memory[saidAt] = handed.errno;
  libc.call('sendmsg', socket, memory, noSignal);
}

/** Waits for it. */
export function receiveDescriptor(libc: Libc, socket: number): Handed {
  const memory = message(libc, true);
  if (libc.call('recvmsg', socket, memory, closeOnExec) === 0) return { errno: notChosen };
  const hasOne = memory.readInt32LE(controlAt + 12) === rights;
  return hasOne ? { descriptor: memory.readInt32LE(descriptorAt) } : { errno: memory.readUInt8(saidAt) };
}
