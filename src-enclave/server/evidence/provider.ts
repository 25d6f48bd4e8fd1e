// Where the server's evidence comes from.

import type { EvidenceMessage } from '../../channel/evidence-message.ts';

export type EvidenceProvider = {
  readonly name: ProviderName;
  /**
   * @param reportData 64 bytes that the evidence must answer.
   * @param peerNonce 32 bytes; only Nitro documents have a place for them. The start of the report data where it is absent, as
   *   the hospitals expect: the report data is over both nonces already.
   * @throws Failure server-failed; option-invalid for a file of the operator's that is gone.
   */
  readonly make: (reportData: Uint8Array, peerNonce?: Uint8Array) => Promise<EvidenceMessage>;
};

export const providerNames = ['tsm', 'tpm', 'nsm', 'simulated'] as const;
type ProviderName = (typeof providerNames)[number];

export type ProviderOptions = {
  readonly tsmFolder: string;
  /** Device or socket of the TPM; `defaultTpm` where it is absent. */
  readonly tpm?: string;
  /** Files with what the maker says of this machine, read again for each evidence, so that they can be renewed. */
  readonly collateralFiles: readonly string[];
  /** The program that speaks to /dev/nsm; see docs/evidence-providers.md. */
  readonly nsmHelper: string | null;
  /** 32 bytes; what simulated servers of this version measure as where it is absent. */
  readonly simulatedMeasurement?: Uint8Array;
};

/** The kernel's resource manager: several programs can use the TPM through it. */
export const defaultTpm = '/dev/tpmrm0';
export const defaultTsmFolder = '/sys/kernel/config/tsm/report';
