// Implements `cloister accelerator`, which does matrix multiplications for shielded runs on other computers until it is stopped. It sees
// only public weights and integers hidden by one-time pads, so it does not need to be trusted.

import { once } from 'node:events';
import { Failure, hasCode } from '../../common/base/failure.ts';
import { formatHostPort } from '../../common/base/host-port.ts';
import { listenAsAccelerator } from '../../ml/engine/shielded/accelerator-server.ts';
import { openRing } from '../../ml/engine/shielded/ring-choice.ts';
import type { Invocation } from './invocation.ts';
import { requiredAddress, wholeNumber } from './read-flags.ts';
import { watchInterrupts } from './interrupts.ts';
import { threadsInMemory } from '../../ml/engine/engine-threads.ts';
import { usualThreads } from '../../common/options/threads.ts';

/** @throws Failure option-invalid, or engine-failed if no available backend multiplies integers exactly. */
export async function runAccelerator({ given, context, tell }: Invocation): Promise<void> {
  const asked = requiredAddress(given, 'listen');
  const threads = wholeNumber(given, 'threads', 256) ?? Math.min(usualThreads(context.cores), threadsInMemory());
  const ring = await openRing(threads, 'any');
  await ring.dispose();
  const watch = watchInterrupts(context, () => undefined);
  const server = await listenAsAccelerator(formatHostPort(asked), threads).catch((error: unknown) => {
    if (hasCode(error, 'EADDRINUSE', 'EADDRNOTAVAIL', 'EACCES', 'ENOTFOUND'))
      throw new Failure(
        'option-invalid',
        `Cannot listen on ${formatHostPort(asked)}. Choose another address with --listen.`,
        {
          cause: error,
        },
      );
    throw error;
  });
  const bound = server.address();
  // With port 0 the system picks a free port, so report the one that was actually bound.
  const port = typeof bound === 'object' && bound !== null ? bound.port : asked.port;
  const address = formatHostPort({ host: asked.host, port });
  tell({ kind: 'listening', address, multiplier: ring.name, threads }, [
    `Accelerator listening on ${address} (${ring.name}, ${threads} threads). Press Ctrl-C to stop.`,
    `On the computer with the data, run: cloister train --shielded --accelerator ${address}`,
  ]);
  if (!watch.signal.aborted) await once(watch.signal, 'abort');
  watch.stop();
  server.close();
}
