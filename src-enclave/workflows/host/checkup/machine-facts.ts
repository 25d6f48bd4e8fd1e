// Reads this computer's resources from the operating system and defines when they are too low. The app and the command line share it so
// that their checks use the same thresholds. Nothing here throws.

import { readFileSync } from 'node:fs';
import { availableParallelism, cpus, freemem, totalmem } from 'node:os';
import type { CheckState } from './check.ts';
import { detectCpuFeature } from '../../../common/base/cpu-features.ts';

export const lowDiskBytes = 2e9;
const minDiskBytes = 2e8;
const lowMemoryBytes = 1.5e9;

export function diskState(freeBytes: number): CheckState {
  return freeBytes < minDiskBytes ? 'failed' : freeBytes < lowDiskBytes ? 'caution' : 'ok';
}

/** Returns the memory that is available without swapping. On Linux, MemAvailable is a better estimate than free memory. */
function availableMemoryBytes(): number {
  try {
    const [, kilobytes] = /^MemAvailable:\s+(\d+) kB$/m.exec(readFileSync('/proc/meminfo', 'utf8')) ?? [];
    return kilobytes === undefined ? freemem() : 1024 * Number(kilobytes);
  } catch {
    return freemem();
  }
}

export type MemoryFacts = { readonly state: CheckState; readonly freeBytes: number; readonly totalBytes: number };

export function memoryFacts(): MemoryFacts {
  const freeBytes = availableMemoryBytes();
  return { state: freeBytes < lowMemoryBytes ? 'caution' : 'ok', freeBytes, totalBytes: totalmem() };
}

export type ProcessorFacts = {
  readonly state: CheckState;
  readonly cores: number;
  /** The CPU's model name. Empty if the system does not report it. */
  readonly model: string;
  readonly avx2: 'yes' | 'no' | 'unknown';
};

export function processorFacts(): ProcessorFacts {
  const cores = availableParallelism();
  const wide = detectCpuFeature('avx2');
  return {
    state: cores < 2 || wide === false ? 'caution' : 'ok',
    cores,
    model: cpus()[0]?.model.trim() ?? '',
    avx2: wide === null ? 'unknown' : wide ? 'yes' : 'no',
  };
}
