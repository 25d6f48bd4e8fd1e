// Uses a seccomp filter to permanently restrict all threads of this process, and its children, to sockets of the given address families.
// The structure layouts and constants follow seccomp(2), linux/filter.h and linux/audit.h.

import { fixedMemory, type Libc } from './libc.ts';

const [load, ifEqual, ifAtLeast, answer] = [0x20, 0x15, 0x35, 0x06];
/** Offsets in struct seccomp_data. For the first argument, this is the offset of its lower 32 bits. */
const [callAt, architectureAt, firstArgumentAt] = [0, 4, 16];
const allow = 0x7fff_0000;
/** SECCOMP_RET_ERRNO with EACCES. */
const refuse = 0x0005_000d;
const architecture = process.arch === 'arm64' ? 0xc000_00b7 : 0xc000_003e;
/** Marks a system call of the x32 ABI, which offers the same calls under different numbers. */
const x32Bit = 0x4000_0000;
export const unixFamily = 1;
/** The address families that a relay keeps: Unix, IPv4, IPv6, and netlink, which the C library uses for name lookups. */
export const relayFamilies = [unixFamily, 2, 10, 16];
const [setNoNewPrivileges, setFilter, onAllThreads] = [38, 1, 1];

type Instruction = readonly [code: number, value: number, skipIfTrue?: number, skipIfFalse?: number];

/** @throws if the kernel does not support seccomp filters. */
export function closeNetwork({ call, numberOf, addressOf }: Libc, families: readonly number[] = [unixFamily]): void {
  const { length } = families;
  const program: readonly Instruction[] = [
    [load, architectureAt],
    [ifEqual, architecture, 0, 6 + length],
    [load, callAt],
    [ifAtLeast, x32Bit, 4 + length, 0],
    // io_uring is refused, because it can create sockets without the `socket` system call.
    [ifEqual, numberOf('io_uring_setup'), 3 + length, 0],
    [ifEqual, numberOf('socket'), 0, 1 + length],
    [load, firstArgumentAt],
    ...families.map((family, place): Instruction => [
      ifEqual,
      family,
      length - 1 - place,
      place === length - 1 ? 1 : 0,
    ]),
    [answer, allow],
    [answer, refuse],
  ];
  // The buffer holds a struct sock_fprog, followed by the instructions that it points to.
  const memory = fixedMemory(16 + 8 * program.length);
  memory.writeUInt16LE(program.length, 0);
  memory.writeBigUInt64LE(addressOf(memory) + 16n, 8);
  for (const [index, [code, value, skipIfTrue = 0, skipIfFalse = 0]] of program.entries()) {
    const at = 16 + 8 * index;
    memory.writeUInt16LE(code, at);
    memory.set([skipIfTrue, skipIfFalse], at + 2);
    memory.writeUInt32LE(value, at + 4);
  }
  call('prctl', setNoNewPrivileges, 1);
  if (call('seccomp', setFilter, onAllThreads, memory) !== 0)
    throw new RangeError('the seccomp filter could not be applied to a thread');
}
