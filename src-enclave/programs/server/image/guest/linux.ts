// Wraps the x86-64 Linux system calls that the image's init process needs and Node does not provide. Numbers and layouts come from the
// Linux headers or manual pages that the comments name.

import { closeSync, mkdirSync, openSync } from 'node:fs';
import { getSystemErrorName } from 'node:util';
import koffi from 'koffi';
import { Failure } from '../../../../common/base/failure.ts';
import { bytesOf, maskOf } from './dhcp-message.ts';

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

const failedWith = (error: unknown, errno: string): boolean => error instanceof Failure && error.cause === errno;

/** The mount flags, from <linux/mount.h>. */
export const mountFlags = { readOnly: 1, noSetuid: 2, noDevices: 4, noPrograms: 8, again: 32, noLinks: 256 } as const;

export function mount(source: string, target: string, type: string, flags: number, options = ''): void {
  mkdirSync(target, { recursive: true });
  call('mount', source, target, type, flags, options);
}

/** Loads a kernel module with finit_module(2). Returns false if its hardware is absent. */
export function loadModule(path: string): boolean {
  const file = openSync(path, 'r');
  try {
    call('syscall', 313, file, '', 0);
    return true;
  } catch (error) {
    if (failedWith(error, 'ENODEV')) return false;
    throw error;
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

const [inet, packetFamily, datagram, nonBlocking, closeOnExec] = [2, 17, 2, 0x800, 0x80000];

/** Builds a `struct sockaddr_in`. */
const socketAddress = (bytes: Buffer, port = 0): Buffer =>
  Buffer.concat([Buffer.of(inet, 0, port >> 8, port), bytes], 16);
const maskAddress = (network: string): Buffer => socketAddress(maskOf(Number(network.split('/')[1])));
const int = (value: number): Buffer => Buffer.from(Int32Array.of(value).buffer);

/** Returns a struct whose pointer at `offset` leads to `target`. Both are in one buffer, so neither is collected before the other. */
function withPointer(struct: Buffer, offset: number, target: Buffer): Buffer {
  const both = Buffer.alloc(struct.length + target.length, Buffer.concat([struct, target]));
  both.writeBigUInt64LE(koffi.address(both) + BigInt(struct.length), offset);
  return both;
}

function networkControl(request: number, value: Buffer): void {
  const socket = call('socket', inet, datagram, 0);
  try {
    call('ioctl', socket, request, value);
  } finally {
    closeSync(socket);
  }
}

/** Sets one property of a network interface with a `struct ifreq` (netdevice(7)). */
const setProperty = (card: string, request: number, value: Buffer): void =>
  networkControl(request, Buffer.concat([Buffer.from(card.padEnd(16, '\0')), value], 40));

export const setLink = (card: string, state: 'up' | 'down'): void =>
  setProperty(card, 0x8914, int(state === 'up' ? 1 : 0));

export const setMtu = (card: string, mtu: number): void => setProperty(card, 0x8922, int(mtu));

/**
 * Removes a card's address, and with it the card's routes, and then sets the new one.
 * @param network An address with its prefix length, such as 10.0.2.15/24, or null for none.
 */
export function setAddress(card: string, network: string | null): void {
  setProperty(card, 0x8916, socketAddress(Buffer.alloc(4)));
  if (network === null) return;
  setProperty(card, 0x8916, socketAddress(bytesOf(network)));
  setProperty(card, 0x891c, maskAddress(network));
}

/** Adds a route unless it exists (`struct rtentry` in <linux/route.h>). Without a gateway, the network is on the link. */
export function addRoute(card: string, network: string, gateway: string | null): void {
  const addresses = [network, gateway ?? '0.0.0.0'].map((address) => socketAddress(bytesOf(address)));
  // The flags are RTF_UP and RTF_GATEWAY.
  const route = [Buffer.alloc(8), ...addresses, maskAddress(network), Buffer.of(gateway === null ? 1 : 3)];
  try {
    networkControl(0x890b, withPointer(Buffer.concat(route, 120), 88, Buffer.from(`${card}\0`)));
  } catch (error) {
    if (!failedWith(error, 'EEXIST')) throw error;
  }
}

/** Binds a UDP port for the life of this process, without reading from it. */
export function holdUdpPort(port: number): void {
  call('bind', call('socket', inet, datagram | closeOnExec, 0), socketAddress(Buffer.alloc(4), port), 16);
}

/** Builds the `struct sockaddr_ll` of an IPv4 broadcast on the card with this index (packet(7)). */
const linkAddress = (index: number): Buffer =>
  Buffer.concat([Buffer.of(packetFamily, 0, 8, 0), int(index), Buffer.of(0, 0, 0, 6), Buffer.alloc(6, 255)], 20);

/** Opens a non-blocking socket that receives a card's IPv4 packets for one UDP port (Linux, networking/filter). */
export function openPacketSocket(index: number, port: number): number {
  // Each instruction is an opcode, the jumps if true and if false, and an operand.
  const program = [
    [0x30, 0, 0, 9], // Load the protocol.
    [0x15, 0, 4, 17], // Drop the packet unless that is UDP.
    [0xb1, 0, 0, 0], // Load the length of the IP header.
    [0x48, 0, 0, 2], // Load the destination port that follows it.
    [0x15, 0, 1, port], // Drop the packet unless that is our port.
    [0x06, 0, 0, 0xffff], // Accept.
    [0x06, 0, 0, 0], // Drop.
  ] as const;
  const filter = Buffer.concat(
    program.flatMap(([code, yes, no, operand]) => [Buffer.of(code, 0, yes, no), int(operand)]),
  );
  const socket = call('socket', packetFamily, datagram | nonBlocking | closeOnExec, 0);
  try {
    // The option is SO_ATTACH_FILTER, and its value is a `struct sock_fprog`.
    call('setsockopt', socket, 1, 26, withPointer(Buffer.concat([int(program.length)], 16), 8, filter), 16);
    call('bind', socket, linkAddress(index), 20);
    return socket;
  } catch (error) {
    closeSync(socket);
    throw error;
  }
}

export const broadcast = (socket: number, index: number, packet: Buffer): void =>
  void call('sendto', socket, packet, packet.length, 0, linkAddress(index), 20);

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
