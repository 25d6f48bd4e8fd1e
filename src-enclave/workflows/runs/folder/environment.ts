// Describes the machine and the software versions that produced a result.

import { availableParallelism, cpus } from 'node:os';
import { productVersion } from '../../../common/base/assets.ts';
import type { RunResult } from '../../../common/schemas/results/run-events.ts';

export function environment(engine: string, threads: number): RunResult['environment'] {
  return {
    machine: cpus()[0]?.model.trim() ?? 'unknown',
    cores: availableParallelism(),
    threads,
    platform: `${process.platform}-${process.arch}`,
    node: process.version,
    engine,
    cloister: productVersion(),
  };
}
