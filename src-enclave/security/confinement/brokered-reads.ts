// Lets the app's enclave read files that the user chooses after the enclave was confined. If the system refuses a read, the enclave asks a
// broker in its parent process (host/file-broker.ts), which opens only what the user has chosen. The fallback is patched into Node's `fs`
// functions, because libraries also open files by path.

import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { basename, join, resolve } from 'node:path';
import { hasCode } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { unixFamily } from './seccomp.ts';
import { notChosen, receiveDescriptor, type BrokerReply, type BrokerRequest } from './descriptors.ts';
import { fixedMemory, openLibc, systemError, type Libc } from './libc.ts';

const [stream, closeOnExec] = [1, 0o2_000_000];
const { O_WRONLY, O_RDWR, O_CREAT, O_TRUNC } = fs.constants;

const onlyReads = (flags: unknown): boolean =>
  typeof flags === 'number'
    ? (flags & (O_WRONLY | O_RDWR | O_CREAT | O_TRUNC)) === 0
    : typeof flags !== 'string' || flags === 'r';

function connected(libc: Libc, door: string): number {
  const socket = libc.call('socket', unixFamily, stream | closeOnExec, 0);
  // struct sockaddr_un
  const address = fixedMemory(110);
  address.writeUInt16LE(unixFamily);
  address.write(door, 2, 107);
  libc.call('connect', socket, address, address.length);
  return socket;
}

/** Lists a folder by its descriptor with getdents64(2). Each record has its length at byte 16 and its name from byte 19. */
function namesIn(libc: Libc, folder: number): string[] {
  const names: string[] = [];
  const records = fixedMemory(65_536);
  for (let filled = 0; (filled = libc.call('getdents64', folder, records, records.length)) > 0;)
    for (let at = 0; at < filled; at += records.readUInt16LE(at + 16))
      names.push(records.toString('utf8', at + 19, records.indexOf(0, at + 19)));
  return names.filter((name) => name !== '.' && name !== '..');
}

type Fallback = (path: string, second: unknown) => unknown;

/** Patches `owner[name]` so that `fallback` is called when reading a path fails with EACCES. */
function patchWithFallback(owner: object, name: string, fallback: Fallback): void {
  const plain: (...args: readonly unknown[]) => unknown = Reflect.get(owner, name);
  const withFallback = (...args: readonly unknown[]): unknown => {
    const [path, second] = args;
    const otherwise = (error: unknown): unknown => {
      const isRead = !name.startsWith('open') || onlyReads(second);
      if (typeof path !== 'string' || !isRead || !hasCode(error, 'EACCES')) throw error;
      return fallback(path, second);
    };
    const told = args.at(-1);
    if (typeof told === 'function')
      return plain(...args.slice(0, -1), (error: unknown, value: unknown) => {
        let answer = [error, value];
        try {
          if (error !== null) answer = [null, otherwise(error)];
        } catch (refusal) {
          answer = [refusal];
        }
        told(...answer);
      });
    try {
      const result = plain(...args);
      return result instanceof Promise ? result.catch(otherwise) : result;
    } catch (error) {
      return otherwise(error);
    }
  };
  Reflect.set(owner, name, Object.defineProperties(withFallback, Object.getOwnPropertyDescriptors(plain)));
}

let ask: ((wish: BrokerRequest, path: string) => BrokerReply) | undefined;

/**
 * Asks the file broker in the parent process to delete a path (`remove`) or create an empty marker file (`mark`) that this confined process
 * may not access. A withdrawal of data needs this to clear hidden states and DP noise keys in any run's folder.
 * @param refusal The error that this process got from the system.
 * @throws `refusal`, if it is not a permission error, there is no broker, or the broker does not carry out the request.
 */
export function orAtDoor(refusal: unknown, wish: 'remove' | 'mark', path: string): void {
  const handed = hasCode(refusal, 'EACCES', 'no-permission') ? ask?.(wish, path) : undefined;
  if (handed === undefined || !('errno' in handed) || handed.errno !== 0) throw refusal;
}

/**
 * Routes refused reads on the main thread to the broker from now on.
 * @param door The path of the broker's socket.
 * @throws if nothing listens there.
 */
export async function readThroughDoor(door: string): Promise<void> {
  const libc = await openLibc();
  const socket = connected(libc, door);
  const asked = (wish: BrokerRequest, path: string): BrokerReply => {
    fs.writeSync(socket, `${wish} ${resolve(path)}\0`);
    return receiveDescriptor(libc, socket);
  };
  ask = asked;
  const open = (path: string): number => {
    const handed = asked('read', path);
    if ('descriptor' in handed) return handed.descriptor;
    if (handed.errno !== notChosen) throw systemError(handed.errno, 'open');
    throw failureFor('no-permission', 'fileNotChosen', { name: basename(path) });
  };
  const using = <T>(path: string, use: (descriptor: number) => T): T => {
    const descriptor = open(path);
    try {
      return use(descriptor);
    } finally {
      fs.closeSync(descriptor);
    }
  };
  const read: Fallback = (path, options) => using(path, (file) => Reflect.apply(fs.readFileSync, fs, [file, options]));
  const list: Fallback = (path, options) => {
    const names = using(path, (folder) => namesIn(libc, folder)).sort();
    if (Reflect.get(Object(options), 'withFileTypes') !== true) return names;
    return names.map((name) => Object.assign(fs.lstatSync(join(path, name)), { name, parentPath: path }));
  };
  // Node cannot make a FileHandle from a descriptor, so /dev/null is opened and its descriptor is replaced.
  const handle: Fallback = async (path) => {
    const other = await fs.promises.open('/dev/null');
    try {
      using(path, (file) => libc.call('dup3', file, other.fd, closeOnExec));
      return other;
    } catch (error) {
      await other.close();
      throw error;
    }
  };
  for (const [name, fallback] of Object.entries({ open, openSync: open, readFileSync: read, readdirSync: list }))
    patchWithFallback(fs, name, fallback);
  for (const [name, fallback] of Object.entries({ open: handle, readFile: read, readdir: list }))
    patchWithFallback(fs.promises, name, fallback);
  syncBuiltinESMExports();
}
