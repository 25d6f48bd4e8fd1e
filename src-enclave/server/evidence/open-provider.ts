// The provider of evidence is chosen by name, never by what happens to be there: a server that was meant to be hardware must not
// become simulated because a device is missing.

import { Failure } from '../../base/failure.ts';
import { nsmProvider } from './nsm.ts';
import { simulatedProvider } from './simulated.ts';
import { tpmProvider } from './tpm.ts';
import { tsmProvider } from './tsm.ts';
import { defaultTpm, providerNames, type EvidenceProvider, type ProviderOptions } from './provider.ts';

/**
 * Whoever connects has the server make evidence, before anything is known of him. Beyond these he is told to come again, as
 * hospitals do: else a stranger who asks and leaves keeps them waiting for ever.
 */
const mostWaiting = 64;

export function bounded({ name, make }: EvidenceProvider): EvidenceProvider {
  let waiting = 0;
  return {
    name,
    make: async (reportData, peerNonce) => {
      if (waiting >= mostWaiting)
        throw new Failure('server-failed', 'Too many ask the server to prove itself at once. Try again in a moment.');
      waiting++;
      try {
        return await make(reportData, peerNonce);
      } finally {
        waiting--;
      }
    },
  };
}

/** @throws Failure option-invalid when the provider cannot work here. */
export async function openProvider(name: string, options: ProviderOptions): Promise<EvidenceProvider> {
  return bounded(await providerOf(name, options));
}

async function providerOf(name: string, options: ProviderOptions): Promise<EvidenceProvider> {
  switch (name) {
    case 'tsm':
      return await tsmProvider(options);
    case 'tpm':
      return await tpmProvider(options.tpm ?? defaultTpm);
    case 'nsm':
      return await nsmProvider(options);
    case 'simulated':
      return simulatedProvider(options.simulatedMeasurement);
    default:
      throw new Failure('option-invalid', `--evidence must be one of ${providerNames.join(', ')}.`);
  }
}
