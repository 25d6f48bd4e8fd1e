// Implements `cloister accelerator`, which does matrix multiplications for shielded runs on other computers until it is stopped. It sees
// only public weights and integers hidden by one-time pads, so it does not need to be trusted.

import { createPrivateKey } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { formatAcceleratorAddress } from '../../../common/base/accelerator-address.ts';
import { asError, Failure, hasCode } from '../../../common/base/failure.ts';
import { formatHostPort } from '../../../common/base/host-port.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { gpuProvidersOn } from '../../../common/options/gpu-providers.ts';
import { acceleratorIdentity, type AcceleratorIdentity } from '../../../ml/engine/shielded/accelerator-identity.ts';
import { GpuProduct } from '../../../ml/engine/shielded/gpu-product.ts';
import { listenAsAccelerator } from '../../../ml/engine/shielded/accelerator-server.ts';
import { openRing } from '../../../ml/engine/shielded/ring-choice.ts';
import type { Invocation } from '../invocation.ts';
import { optionalText, requiredAddress, wholeNumber } from '../read-flags.ts';
import { watchInterrupts } from '../interrupts.ts';
import { threadsInMemory } from '../../../ml/engine/engine-threads.ts';
import { usualThreads } from '../../../common/options/threads.ts';

/** Reads the accelerator's key, after creating it if the file is missing. @throws Failure option-invalid. */
function identityIn(path: string): AcceleratorIdentity {
  try {
    if (!existsSync(path)) writeFileSync(path, acceleratorIdentity().key, { flag: 'wx', mode: 0o600, flush: true });
    return acceleratorIdentity(createPrivateKey(readFileSync(path)));
  } catch (cause) {
    throw failureFor('option-invalid', 'acceleratorKeyUnusable', { path }, { cause });
  }
}

/** Explains why the CPU computes. @param named The value of CLOISTER_GPU. */
function withoutGpu(named = ''): string {
  return named === '' || named === 'none'
    ? `The CPU computes. To use a GPU, set CLOISTER_GPU to one of: ${gpuProvidersOn(process.platform).join(', ')}.`
    : `warning: The CPU computes, because the GPU “${named}” is missing or does not multiply exactly. Run cloister doctor.`;
}

/** @throws Failure option-invalid, or engine-failed if no available backend multiplies integers exactly. */
export async function runAccelerator({ given, context, tell }: Invocation): Promise<void> {
  const asked = requiredAddress(given, 'listen');
  const threads = wholeNumber(given, 'threads', 256) ?? Math.min(usualThreads(context.cores), threadsInMemory());
  const keyFile = optionalText(given, 'key');
  const identity = keyFile === null ? null : identityIn(keyFile);
  const ring = await openRing(threads, 'any');
  await ring.dispose();
  const watch = watchInterrupts(context, () => undefined);
  const onError = (error: unknown): void =>
    void context.stderr.write(`A connection ended: ${asError(error).message}\n`);
  const server = await listenAsAccelerator(formatHostPort(asked), threads, { identity, onError }).catch(
    (error: unknown) => {
      if (hasCode(error, 'EADDRINUSE', 'EADDRNOTAVAIL', 'EACCES', 'ENOTFOUND'))
        throw new Failure(
          'option-invalid',
          `Cannot listen on ${formatHostPort(asked)}. Choose another address with --listen.`,
          {
            cause: error,
          },
        );
      throw error;
    },
  );
  const bound = server.address();
  // With port 0 the system picks a free port, so report the one that was actually bound.
  const port = typeof bound === 'object' && bound !== null ? bound.port : asked.port;
  const place = formatHostPort({ host: asked.host, port });
  const address = formatAcceleratorAddress(place, identity?.fingerprint ?? null);
  tell({ kind: 'listening', address, multiplier: ring.name, threads }, [
    `Accelerator listening on ${place} (${ring.name}, ${threads} threads). Press Ctrl-C to stop.`,
    `On the computer with the data, run: cloister train --shielded --accelerator ${address}`,
    identity
      ? 'Connections are encrypted with TLS 1.3.'
      : 'Connections are not encrypted. To encrypt them, pass --key.',
    ...(ring instanceof GpuProduct ? [] : [withoutGpu(process.env['CLOISTER_GPU'])]),
  ]);
  if (!watch.signal.aborted) await once(watch.signal, 'abort');
  watch.stop();
  server.close();
}
