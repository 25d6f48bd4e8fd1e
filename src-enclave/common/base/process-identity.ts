// Identifies a process, so that another one can tell later whether it is still running. A process ID is not enough, because IDs are reused.
// The wall clock is no guide either: in WSL2 and Docker Desktop it stops while a laptop sleeps, and is then set forward (microsoft/WSL#4245).
// Each system records when a process started, and does not change that record when the clock is set.

import { readFileSync } from 'node:fs';
import { uptime } from 'node:os';
import { z } from 'zod';
import { hasCode } from './failure.ts';

export const processIdentitySchema = z.object({
  processId: z.int().positive(),
  /** The process's start time, in the system's own unit. Null if the system does not report it. */
  started: z.string().nullable(),
  /** Linux counts start times from the boot, which this random ID identifies (random(4)). */
  bootId: z.string().optional(),
  /** The computer's boot time, in seconds since 1970. It decides only if a start time is unknown. */
  bootedAtSeconds: z.number(),
});
type ProcessIdentity = z.infer<typeof processIdentitySchema>;

/** Two readings of the boot time may differ by this much, because the clock may have been corrected in between. */
const bootToleranceSeconds = 300;

const bootedAtSeconds = (): number => Date.now() / 1000 - uptime();

function readProc(path: string): string | undefined {
  try {
    return readFileSync(`/proc/${path}`, 'utf8').trim();
  } catch {
    return undefined;
  }
}

const bootId = (): string | undefined => readProc('sys/kernel/random/boot_id');

/** Returns the fields of proc_pid_stat(5) from the state onwards. The command name before it may contain any character. */
function statFields(processId: number): readonly string[] {
  const text = readProc(`${processId}/stat`);
  return text?.slice(text.lastIndexOf(')') + 2).split(' ') ?? [];
}

type ReadStart = (processId: number) => string | null;

/** Reads the creation time with OpenProcess and GetProcessTimes (processthreadsapi.h). */
async function windowsReader(): Promise<ReadStart> {
  const { default: koffi } = await import('koffi');
  const library = koffi.load('kernel32.dll');
  const open = library.func('intptr_t OpenProcess(uint32_t, int, uint32_t)');
  const readTimes = library.func('int GetProcessTimes(intptr_t, void *, void *, void *, void *)');
  const close = library.func('int CloseHandle(intptr_t)');
  const queryLimitedInformation = 0x1000;
  return (processId) => {
    const handle: unknown = open(queryLimitedInformation, 0, processId);
    if (handle === 0) return null;
    const created = Buffer.alloc(8);
    const unused = Buffer.alloc(8);
    const isRead = readTimes(handle, created, unused, unused, unused) !== 0;
    close(handle);
    return isRead ? created.toString('hex') : null;
  };
}

/** Reads `struct proc_bsdinfo` (sys/proc_info.h), which has 136 bytes and ends with the start time's seconds and microseconds. */
async function macReader(): Promise<ReadStart> {
  const { default: koffi } = await import('koffi');
  const readInfo = koffi.load('/usr/lib/libSystem.B.dylib').func('int proc_pidinfo(int, int, uint64_t, void *, int)');
  const bsdInfoFlavour = 3;
  return (processId) => {
    const info = Buffer.alloc(136);
    const isRead = readInfo(processId, bsdInfoFlavour, 0, info, info.length) === info.length;
    return isRead ? info.subarray(-16).toString('hex') : null;
  };
}

async function openReader(): Promise<ReadStart> {
  if (process.platform === 'win32') return await windowsReader();
  if (process.platform === 'darwin') return await macReader();
  return (processId) => statFields(processId)[19] ?? null;
}

let reader: Promise<ReadStart | null> | undefined;

/** Returns null if the system does not tell this user when the process started, or if koffi cannot be loaded. */
async function startOf(processId: number): Promise<string | null> {
  reader ??= openReader().catch(() => null);
  return (await reader)?.(processId) ?? null;
}

export async function ownIdentity(): Promise<ProcessIdentity> {
  const started = await startOf(process.pid);
  return { processId: process.pid, started, bootId: bootId(), bootedAtSeconds: bootedAtSeconds() };
}

function isIdInUse(processId: number): boolean {
  try {
    process.kill(processId, 0);
  } catch (error) {
    // EPERM means that the process exists but belongs to another user.
    if (!hasCode(error, 'EPERM')) return false;
  }
  const [state] = statFields(processId);
  return state !== 'Z';
}

/** True if the identified process is running on this computer. */
export async function isRunning(identity: ProcessIdentity): Promise<boolean> {
  if (!isIdInUse(identity.processId)) return false;
  const currentBoot = identity.bootId === undefined ? undefined : bootId();
  if (currentBoot !== undefined && currentBoot !== identity.bootId) return false;
  const started = await startOf(identity.processId);
  if (started !== null && identity.started !== null) return started === identity.started;
  return currentBoot !== undefined || Math.abs(identity.bootedAtSeconds - bootedAtSeconds()) <= bootToleranceSeconds;
}
