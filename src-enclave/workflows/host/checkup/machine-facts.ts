// Reads this computer's resources from the operating system and defines when they are too low. The app and the command line share it so
// that their checks use the same thresholds. Nothing here throws.

import { availableParallelism, cpus } from 'node:os';
import type { CheckState } from './check.ts';
import { detectCpuFeature } from '../../../common/base/cpu-features.ts';
import { memoryBytes } from '../../../common/base/memory.ts';
import { availableMemoryBytes } from './available-memory.ts';

export const lowDiskBytes = 2e9;
const minDiskBytes = 2e8;
const lowMemoryBytes = 1.5e9;

export function diskState(freeBytes: number): CheckState {
  return freeBytes < minDiskBytes ? 'failed' : freeBytes < lowDiskBytes ? 'caution' : 'ok';
}

export type MemoryFacts = { readonly state: CheckState; readonly freeBytes: number; readonly totalBytes: number };

/** In a container, both sizes respect its memory limit. */
export async function memoryFacts(): Promise<MemoryFacts> {
  const freeBytes = await availableMemoryBytes();
  return { state: freeBytes < lowMemoryBytes ? 'caution' : 'ok', freeBytes, totalBytes: memoryBytes() };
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
