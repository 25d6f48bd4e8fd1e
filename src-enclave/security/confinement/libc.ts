// Makes the Linux system calls that Node has no API for, through this process's C library.

import { getSystemErrorName } from 'node:util';

/** A system call's argument: a number, or a buffer that the kernel reads or writes. */
type Argument = number | Buffer;

/** The system call numbers on x86-64 and on ARM64, from the kernel's unistd_64.h and asm-generic/unistd.h. */
const numbers = {
  write: [1, 64],
  socket: [41, 198],
  connect: [42, 203],
  sendmsg: [46, 211],
  recvmsg: [47, 212],
  prctl: [157, 167],
  getdents64: [217, 61],
  dup3: [292, 24],
  pipe2: [293, 59],
  seccomp: [317, 277],
  io_uring_setup: [425, 425],
  landlock_create_ruleset: [444, 444],
  landlock_add_rule: [445, 445],
  landlock_restrict_self: [446, 446],
} as const;

type CallName = keyof typeof numbers;

export type Libc = {
  readonly numberOf: (name: CallName) => number;
  /** Makes a system call on the current thread. @throws An error with the system's error `code`. */
  readonly call: (name: CallName, ...args: readonly Argument[]) => number;
  /** Makes a system call on a thread of libuv's pool. Resolves to -1 if the call fails. */
  readonly callInPool: (name: CallName, ...args: readonly Argument[]) => Promise<number>;
  /** Returns a buffer's address, for use as a pointer inside a structure. Keep `memory` alive while the pointer is in use. */
  readonly addressOf: (memory: Buffer) => bigint;
};

export const hasLibc = process.platform === 'linux' && (process.arch === 'x64' || process.arch === 'arm64');

/** Allocates a buffer whose address never changes, which V8 does not guarantee for a small array. */
export const fixedMemory = (bytes: number): Buffer => Buffer.from(new ArrayBuffer(bytes));

export const systemError = (number: number, syscall: string): Error =>
  Object.assign(new Error(`the system call ${syscall} failed`), {
    code: getSystemErrorName(-number),
    errno: -number,
    syscall,
  });

let opened: Promise<Libc> | undefined;

/** @throws if koffi's native module fails to load. */
export const openLibc = async (): Promise<Libc> => await (opened ??= load());

async function load(): Promise<Libc> {
  const { default: koffi } = await import('koffi');
  const syscall = koffi.load(null).func('long syscall(long, long, long, long, long, long)');
  const numberOf = (name: CallName): number => numbers[name][process.arch === 'arm64' ? 1 : 0];
  const five = (args: readonly Argument[]): readonly (number | bigint)[] =>
    Array.from({ length: 5 }, (_, index) => args[index] ?? 0).map((one) =>
      typeof one === 'number' ? one : koffi.address(one),
    );
  return {
    numberOf,
    call: (name, ...args) => {
      for (;;) {
        const result = Number(syscall(numberOf(name), ...five(args)));
        if (result >= 0) return result;
        if (koffi.errno() !== koffi.os.errno['EINTR']) throw systemError(koffi.errno(), name);
      }
    },
    callInPool: async (name, ...args) =>
      await new Promise((resolve) => {
        syscall.async(numberOf(name), ...five(args), (error: unknown, result: unknown) =>
          resolve(error instanceof Error ? -1 : Number(result)),
        );
      }),
    addressOf: (memory) => koffi.address(memory),
  };
}
