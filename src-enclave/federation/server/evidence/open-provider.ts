// Opens the provider of attestation evidence. It is chosen by name and never detected automatically, so that a server meant for attested
// hardware cannot fall back to simulation because a device is missing.

import { Failure } from '../../../common/base/failure.ts';
import { nsmProvider } from './nsm.ts';
import { simulatedProvider } from './simulated.ts';
import { tpmProvider } from './tpm.ts';
import { tsmProvider } from './tsm.ts';
import { defaultTpm, providerNames, type EvidenceProvider, type ProviderOptions } from './provider.ts';

/**
 * The maximum number of pending requests for evidence. Any peer triggers one before it is authenticated, so without a limit a stranger who
 * connects and leaves could block the hospitals indefinitely. Further peers are told to retry, which hospitals do.
 */
const maxPending = 64;

export function bounded({ name, make }: EvidenceProvider): EvidenceProvider {
  let waiting = 0;
  return {
    name,
    make: async (reportData, peerNonce) => {
      if (waiting >= maxPending)
        throw new Failure(
          'server-failed',
          'The server has too many pending attestation requests. Try again in a moment.',
        );
      waiting++;
      try {
        return await make(reportData, peerNonce);
      } finally {
        waiting--;
      }
    },
  };
}

/** @throws Failure option-invalid if the provider cannot work on this machine. */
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
