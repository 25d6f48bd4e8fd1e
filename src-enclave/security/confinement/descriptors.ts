// Passes an open file descriptor from one process to another over a Unix socket (unix(7), SCM_RIGHTS). Landlock checks access when a file
// is opened, so a confined receiver can still read the file.

import { fixedMemory, type Libc } from './libc.ts';

/**
 * Offsets in a single buffer, which holds a struct msghdr, a struct iovec, a struct cmsghdr with one descriptor, and one byte of payload.
 */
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

/** Sent in place of an errno to say that the user has not chosen the requested file. */
export const notChosen = 255;

/** An open file, or the errno that explains why there is none. An errno of 0 means success for a request that returns no file. */
export type BrokerReply = { readonly descriptor: number } | { readonly errno: number };
/** The first word of a request to the file broker (host/file-broker.ts). It is followed by a path and a zero byte. */
export type BrokerRequest = 'read' | 'remove' | 'mark';

export function sendDescriptor(libc: Libc, socket: number, handed: BrokerReply): void {
  const memory = message(libc, 'descriptor' in handed);
  if ('descriptor' in handed) {
    memory.writeUInt32LE(descriptorAt + 4 - controlAt, controlAt);
    for (const [index, value] of [socketLevel, rights, handed.descriptor].entries())
      memory.writeInt32LE(value, controlAt + 8 + 4 * index);
  } else memory[saidAt] = handed.errno;
  libc.call('sendmsg', socket, memory, noSignal);
}

/** Blocks until a descriptor or an errno arrives. */
export function receiveDescriptor(libc: Libc, socket: number): BrokerReply {
  const memory = message(libc, true);
  if (libc.call('recvmsg', socket, memory, closeOnExec) === 0) return { errno: notChosen };
  const hasOne = memory.readInt32LE(controlAt + 12) === rights;
  return hasOne ? { descriptor: memory.readInt32LE(descriptorAt) } : { errno: memory.readUInt8(saidAt) };
}
