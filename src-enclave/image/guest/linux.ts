// The system calls that the first process of the image needs and Node has not, on x86-64. Numbers and layouts are those of Linux'
// headers, which each function names.

import { closeSync, mkdirSync, openSync } from 'node:fs';
import { getSystemErrorName } from 'node:util';
import koffi from 'koffi';
import { Failure } from '../../base/failure.ts';

const libc = koffi.load('libc.so.6');

/** @throws Failure server-failed, whose cause is the name of the error. */
function call(name: string, ...values: readonly (number | string | Buffer)[]): number {
  const types = values.map((value) =>
    typeof value === 'number' ? 'long' : typeof value === 'string' ? 'str' : 'void *',
  );
  const result = Number(libc.func(name, 'int', types)(...values));
  if (result >= 0) return result;
  const cause = getSystemErrorName(-koffi.errno());
  throw new Failure('server-failed', `The kernel refused ${name} with ${cause}.`, { cause });
}

/** <linux/mount.h> */
export const mountFlags = { readOnly: 1, noSetuid: 2, noDevices: 4, noPrograms: 8, again: 32, noLinks: 256 } as const;

export function mount(source: string, target: string, type: string, flags: number, options = ''): void {
  mkdirSync(target, { recursive: true });
  call('mount', source, target, type, flags, options);
}

/** finit_module(2). A driver for hardware that is not there is passed over. */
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

/** Programs that this one starts as another user keep CAP_DAC_OVERRIDE, and no other right of root (capabilities(7)). */
export function handOnFileOverride(): void {
  const capability = 1;
  const header = Buffer.from(Uint32Array.of(0x20080522, 0).buffer);
  const sets = Buffer.alloc(24);
  call('capget', header, sets);
  // Inheritable.
  sets.writeUInt32LE(1 << capability, 8);
  call('capset', header, sets);
  // PR_CAP_AMBIENT_RAISE; then SECBIT_NO_SETUID_FIXUP, without which the change of user would drop it.
  call('prctl', 47, 2, capability, 0, 0);
  call('prctl', 28, 1 << 2, 0, 0, 0);
}

/** struct sockaddr_in */
const socketAddress = (bytes: readonly number[]): Buffer => Buffer.concat([Buffer.of(2, 0, 0, 0, ...bytes)], 16);
const bytesOf = (address: string): readonly number[] => address.split('.').map(Number);

/** netdevice(7) and <linux/route.h>. @param network Such as 10.0.2.15/24. */
export function bringUp(device: string, network: string, gateway?: string): void {
  const socket = call('socket', 2, 2, 0);
  const set = (request: number, value: Buffer): void =>
    void call('ioctl', socket, request, Buffer.concat([Buffer.from(device.padEnd(16, '\0')), value], 40));
  const [address = '', bits] = network.split('/');
  const mask = 2 ** 32 - 2 ** (32 - Number(bits));
  try {
    set(0x8916, socketAddress(bytesOf(address)));
    set(0x891c, socketAddress([mask >>> 24, mask >> 16, mask >> 8, mask]));
    // IFF_UP
    set(0x8914, Buffer.of(1));
    if (gateway === undefined) return;
    const [anywhere, upThroughGateway] = [socketAddress([]), Buffer.of(3)];
    const route = [Buffer.alloc(8), anywhere, socketAddress(bytesOf(gateway)), anywhere, upThroughGateway];
    call('ioctl', socket, 0x890b, Buffer.concat(route, 120));
  } finally {
    closeSync(socket);
  }
}

/** <linux/dm-ioctl.h>: the one mapped device of this machine, with one target. @returns Its path. */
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
