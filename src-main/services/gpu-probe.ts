// The GPU is tried before the first simulation with its driver. The enclave, which starts no process, reads the answer.

import { availableParallelism } from 'node:os';
import { createInTurn } from '../../src-enclave/base/in-turn.ts';
import { probeGpu } from '../../src-enclave/host/probes.ts';
import { usualThreads } from '../../src-enclave/protocol/options/run-options.ts';
import type { Shell } from './shell.ts';

export function gpuProbe(
  { fork, probeModule }: Pick<Shell, 'fork' | 'probeModule'>,
  storeRoot: string,
): () => Promise<void> {
  // Two at once would each find the device slow.
  const inTurn = createInTurn();
  return async () => {
    if (probeModule === undefined) return;
    await inTurn(() => probeGpu(storeRoot, usualThreads(availableParallelism()), { fork, modulePath: probeModule }));
  };
}
