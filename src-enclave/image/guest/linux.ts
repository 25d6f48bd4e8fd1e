// Wraps the x86-64 Linux system calls that the image's init process needs and Node does not provide. Numbers and layouts come from the
// Linux headers or manual pages that the comments name.

import { closeSync, mkdirSync, openSync } from 'node:fs';
import { getSystemErrorName } from 'node:util';
import koffi from 'koffi';
import { Failure } from '../../base/failure.ts';

const libc = koffi.load('libc.so.6');

/**
 * Calls a libc function.
 * @throws Failure server-failed, with the errno name as its cause.
 */
function call(name: string, ...values: readonly (number | string | Buffer)[]): number {
  const types = values.map((value) =>
    typeof value === 'number' ? 'long' : typeof value === 'string' ? 'str' : 'void *',
  );
  const result = Number(libc.func(name, 'int', types)(...values));
  if (result >= 0) return result;
  const cause = getSystemErrorName(-koffi.errno());
  throw new Failure('server-failed', `The system call ${name} failed with ${cause}.`, { cause });
}

/** The mount flags, from <linux/mount.h>. */
export const mountFlags = { readOnly: 1, noSetuid: 2, noDevices: 4, noPrograms: 8, again: 32, noLinks: 256 } as const;

export function mount(source: string, target: string, type: string, flags: number, options = ''): void {
  mkdirSync(target, { recursive: true });
  call('mount', source, target, type, flags, options);
}

/** Loads a kernel module with finit_module(2). A driver whose hardware is absent is skipped. */
export function loadModule(path: string): void {
  const file = openSync(path, 'r');
  try {
    call('syscall', 313, file, '', 0);
  } catch (error) {
    if (!(error instanceof Failure && error.cause === 'ENODEV')) throw error;
  } finally {
    closeSync(file);
  }
}

export const unmount = (target: string): void => void call('umount', target);

export function powerOff(): void {
  libc.func('sync', 'void', [])();
  call('reboot', 0x4321fedc);
}

/** Lets programs that this process starts as another user keep CAP_DAC_OVERRIDE, but no other capability (capabilities(7)). */
export function inheritDacOverride(): void {
  const capability = 1;
  const header = Buffer.from(Uint32Array.of(0x20080522, 0).buffer);
  const sets = Buffer.alloc(24);
  call('capget', header, sets);
  // Add the capability to the inheritable set.
  sets.writeUInt32LE(1 << capability, 8);
  call('capset', header, sets);
  // PR_CAP_AMBIENT_RAISE makes it ambient, and SECBIT_NO_SETUID_FIXUP stops the change of user from dropping it.
  call('prctl', 47, 2, capability, 0, 0);
  call('prctl', 28, 1 << 2, 0, 0, 0);
}

/** Builds a `struct sockaddr_in`. */
const socketAddress = (bytes: readonly number[]): Buffer => Buffer.concat([Buffer.of(2, 0, 0, 0, ...bytes)], 16);
const bytesOf = (address: string): readonly number[] => address.split('.').map(Number);

/**
 * Configures a network interface and its default route (netdevice(7) and <linux/route.h>).
 * @param network An address with its prefix length, such as 10.0.2.15/24.
 */
export function bringUp(device: string, network: string, gateway?: string): void {
  const socket = call('socket', 2, 2, 0);
  const set = (request: number, value: Buffer): void =>
    void call('ioctl', socket, request, Buffer.concat([Buffer.from(device.padEnd(16, '\0')), value], 40));
  const [address = '', bits] = network.split('/');
  const mask = 2 ** 32 - 2 ** (32 - Number(bits));
  try {
    set(0x8916, socketAddress(bytesOf(address)));
    set(0x891c, socketAddress([mask >>> 24, mask >> 16, mask >> 8, mask]));
    // Set the IFF_UP flag.
    set(0x8914, Buffer.of(1));
    if (gateway === undefined) return;
    const [anywhere, upThroughGateway] = [socketAddress([]), Buffer.of(3)];
    const route = [Buffer.alloc(8), anywhere, socketAddress(bytesOf(gateway)), anywhere, upThroughGateway];
    call('ioctl', socket, 0x890b, Buffer.concat(route, 120));
  } finally {
    closeSync(socket);
  }
}

/**
 * Creates this machine's only device-mapper device, with a single target (<linux/dm-ioctl.h>).
 * @returns The device's path.
 */
export function mapDevice(target: string, sectors: number, parameters: string): string {
  const [headerBytes, targetBytes, wipesAfterUse] = [312, 40, 1 << 15];
  const control = openSync('/dev/mapper/control', 'r+');
  try {
    for (const command of ['create', 'load', 'resume'] as const) {
      const request = Buffer.alloc(2048);
      const header = [4, 0, 0, request.length, headerBytes, command === 'load' ? 1 : 0, 0, wipesAfterUse];
      request.set(Buffer.from(Uint32Array.from(header).buffer));
      request.write('state', 48);
      request.writeBigUInt64LE(BigInt(sectors), headerBytes + 8);
      request.write(target, headerBytes + 24);
      request.write(parameters, headerBytes + targetBytes);
      call('ioctl', control, 0xc138fd00 + { create: 3, load: 9, resume: 6 }[command], request);
    }
  } finally {
    closeSync(control);
  }
  return '/dev/dm-0';
}
