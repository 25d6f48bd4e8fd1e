// Reads how much memory a program could still get without swapping. Caches that the system would give up count as available.

import { readFileSync } from 'node:fs';
import { freemem, totalmem } from 'node:os';

/** Returns a file's text, or an empty string if it cannot be read. */
function readSystemFile(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

/** Returns the bytes of cached files that count towards this process's control group (Linux, admin-guide/cgroup-v2 and cgroup-v1/memory). */
function groupCacheBytes(read: typeof readSystemFile): number {
  const groups = read('/proc/self/cgroup');
  const inVersion1 = /^\d+:memory:(.*)$/m.exec(groups)?.[1];
  const root = inVersion1 === undefined ? '/sys/fs/cgroup' : '/sys/fs/cgroup/memory';
  const group = inVersion1 ?? /^0::(.*)$/m.exec(groups)?.[1] ?? '';
  // A container may have its own group mounted at the root.
  const statistics = read(`${root}${group}/memory.stat`) || read(`${root}/memory.stat`);
  return [...statistics.matchAll(/^(?:in)?active_file (\d+)$/gm)].reduce((sum, [, bytes]) => sum + Number(bytes), 0);
}

/**
 * On macOS, `freemem` counts only unused pages (libuv, src/unix/darwin.c), of which a healthy Mac has few. This reads the available
 * percentage that the command `memory_pressure` shows.
 */
async function availableOnMac(): Promise<number> {
  const { default: koffi } = await import('koffi');
  const library = koffi.load('/usr/lib/libSystem.B.dylib');
  const sysctl = library.func('int sysctlbyname(const char *, void *, _Inout_ size_t *, void *, size_t)');
  const percent = Buffer.alloc(4);
  if (sysctl('kern.memorystatus_level', percent, [percent.length], null, 0) !== 0) return freemem();
  return Math.floor((totalmem() * percent.readInt32LE()) / 100);
}

/** Returns the memory that is left below a container's limit, or Infinity if there is no limit. */
export function availableInContainer(read = readSystemFile): number {
  const limit = process.constrainedMemory();
  if (limit === 0 || limit >= totalmem()) return Infinity;
  // libuv subtracts the group's whole usage from the limit, including its cached files (src/unix/linux.c).
  return Math.min(limit, process.availableMemory() + groupCacheBytes(read));
}

export async function availableMemoryBytes(): Promise<number> {
  // On Linux, `freemem` is MemAvailable of /proc/meminfo, which describes the host even inside a container.
  const onComputer = process.platform === 'darwin' ? await availableOnMac().catch(freemem) : freemem();
  return Math.min(onComputer, availableInContainer());
}
