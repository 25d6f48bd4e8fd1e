// Obtains attestation documents in an AWS Nitro enclave. /dev/nsm requires ioctl, which Node cannot call without native code, so a small
// helper supplied by the operator does that and writes the document to its standard output (docs/server.md#choose-an-evidence-provider).
// The helper runs without a shell and with an empty environment, and its output is limited in size.

import { execFile } from 'node:child_process';
import { access, constants, stat } from 'node:fs/promises';
import { resolve as absolute } from 'node:path';
import { toHex } from '../../../security/attestation/bytes.ts';
import { kindOfEvidence } from '../../../security/attestation/evidence-file.ts';
import { Failure } from '../../../common/base/failure.ts';
import type { EvidenceProvider, ProviderOptions } from './provider.ts';

const defaultHelperMs = 10_000;
const maxDocumentBytes = 1 << 16;

async function run(helper: string, args: readonly string[], timeoutMs: number): Promise<Uint8Array> {
  return await new Promise((resolve, reject) => {
    const limits = { timeout: timeoutMs, maxBuffer: maxDocumentBytes, killSignal: 'SIGKILL' } as const;
    execFile(helper, [...args], { ...limits, encoding: 'buffer', env: {}, shell: false }, (error, output) => {
      if (error === null && output.length > 0) return resolve(new Uint8Array(output));
      reject(
        new Failure(
          'server-failed',
          'The helper program for /dev/nsm did not return an attestation document. Run the helper manually to see why.',
          {
            cause: error,
          },
        ),
      );
    });
  });
}

/** @throws Failure option-invalid if no executable helper was given. */
export async function nsmProvider(
  { nsmHelper }: Pick<ProviderOptions, 'nsmHelper'>,
  timeoutMs = defaultHelperMs,
): Promise<EvidenceProvider> {
  const missing = (error?: unknown): Failure =>
    new Failure(
      'option-invalid',
      'The nsm evidence provider needs a helper program that accesses /dev/nsm. Pass the program with --nsm-helper (see docs/server.md#choose-an-evidence-provider).',
      { cause: error },
    );
  if (nsmHelper === null) throw missing();
  // A bare name would be looked up in the search path, and could resolve to a different program from the one that is checked here.
  const helper = absolute(nsmHelper);
  try {
    await access(helper, constants.X_OK);
    // Directories also pass the check for execute permission.
    if (!(await stat(helper)).isFile()) throw new TypeError('not a file');
  } catch (error) {
    throw missing(error);
  }
  return {
    name: 'nsm',
    make: async (reportData, peerNonce = reportData.subarray(0, 32)) => {
      const args = ['--user-data', toHex(reportData), '--nonce', toHex(peerNonce)];
      const evidence = await run(helper, args, timeoutMs);
      // Detect a wrong format (text, base64 or the module's whole response) here, rather than leaving every hospital to reject it.
      if (kindOfEvidence(evidence) !== 'aws-nitro')
        throw new Failure(
          'server-failed',
          'The output of the helper program for /dev/nsm is not an attestation document. The helper must write only the document’s raw bytes.',
        );
      return { kind: 'aws-nitro', evidence, collateral: [] };
    },
  };
}
