// Tests the GPU and its driver in a separate process before the first simulation. The enclave, which cannot start processes, reads the
// result.

import { availableParallelism } from 'node:os';
import { createSerialQueue } from '../../src-enclave/common/base/serial-queue.ts';
import { probeGpu } from '../../src-enclave/workflows/host/probes.ts';
import { usualThreads } from '../../src-enclave/common/options/threads.ts';
import type { Shell } from './shell.ts';

export function gpuProbe(
  { fork, probeModule }: Pick<Shell, 'fork' | 'probeModule'>,
  storeRoot: string,
): () => Promise<void> {
  // Probes run one at a time, because concurrent probes would each measure the device as slow.
  const inTurn = createSerialQueue();
  return async () => {
    if (probeModule === undefined) return;
    await inTurn(() => probeGpu(storeRoot, usualThreads(availableParallelism()), { fork, modulePath: probeModule }));
  };
}
