// The interface and options of the providers that produce the server's attestation evidence.

import type { EvidenceMessage } from '../../../security/channel/evidence-message.ts';

export type EvidenceProvider = {
  readonly name: ProviderName;
  /**
   * Produces fresh evidence.
   * @param reportData The 64 bytes that the evidence must be bound to.
   * @param peerNonce 32 bytes, used only in Nitro documents. It defaults to the start of the report data, which is what hospitals expect,
   * because the report data already covers both nonces.
   * @throws Failure server-failed; option-invalid if one of the operator's files is missing.
   */
  readonly make: (reportData: Uint8Array, peerNonce?: Uint8Array) => Promise<EvidenceMessage>;
};

export const providerNames = ['tsm', 'tpm', 'nsm', 'simulated'] as const;
type ProviderName = (typeof providerNames)[number];

export type ProviderOptions = {
  readonly tsmFolder: string;
  /** The path of the TPM's device or socket. The default is `defaultTpm`. */
  readonly tpm?: string;
  /** The manufacturer's collateral files for this machine. They are read again for every attestation, so that they can be renewed. */
  readonly collateralFiles: readonly string[];
  /** The path of the helper program that accesses /dev/nsm (see docs/server.md#choose-an-evidence-provider). */
  readonly nsmHelper: string | null;
  /** The 32-byte measurement that a simulated server reports. The default is the standard simulated measurement. */
  readonly simulatedMeasurement?: Uint8Array;
};

/** The kernel's TPM resource manager, through which several programs can share the TPM. */
export const defaultTpm = '/dev/tpmrm0';
export const defaultTsmFolder = '/sys/kernel/config/tsm/report';
