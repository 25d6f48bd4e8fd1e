// Defines the errors with which evidence is rejected. A `VerificationError` means that the evidence is invalid for anyone; a `PolicyError`
// means that it is valid but this hospital does not accept what it shows. Each code has one meaning and one fixed message, which never
// quotes the untrusted evidence.

import type { Check } from './proved.ts';

const verificationMessages = {
  'malformed-evidence': 'The attestation evidence is not in the vendor’s format. Ask for new evidence.',
  'algorithm-not-allowed':
    'The attestation evidence is signed with an algorithm that is not allowed. Ask for evidence in the standard format.',
  'certificate-missing':
    'A certificate for the signing key is missing. Ask for the attestation evidence together with its certificates.',
  'certificate-chain-invalid': 'The certificate chain is invalid. Ask for the correct chain for the attested machine.',
  'root-not-pinned':
    'The attestation evidence does not chain to the vendor’s root key, so it cannot be trusted to come from genuine hardware.',
  'certificate-not-yet-valid': 'A certificate is not valid yet. Check this computer’s clock.',
  'certificate-expired':
    'A certificate has expired. Ask for new attestation evidence, and check this computer’s clock.',
  'signature-invalid':
    'The signature is invalid: the attestation evidence was altered, or was not signed by the key that it names.',
  'binding-mismatch':
    'The attestation evidence was made for a different connection or challenge (nonce). Ask for fresh evidence.',
  'collateral-missing':
    'The vendor’s firmware information (collateral) for the attested machine is missing. Download it from the vendor.',
  'collateral-signature-invalid':
    'The firmware information (collateral) is not signed by the vendor. Download it again.',
  'collateral-not-yet-valid':
    'The vendor’s firmware information (collateral) is not valid yet. Check this computer’s clock.',
  'collateral-expired': 'The vendor’s firmware information (collateral) has expired. Download the current version.',
  'collateral-mismatch':
    'The vendor’s firmware information (collateral) is for a different platform. Download the collateral for the attested machine.',
  'qe-identity-mismatch':
    'The quoting enclave that signed the attestation evidence does not match the identity published by the vendor.',
  'crl-missing':
    'A certificate revocation list is missing, so revocation cannot be checked. Download the current list.',
  'crl-issuer-mismatch':
    'A revocation list and its certificate have different issuers. Download the list of the certificate’s issuer.',
  'crl-invalid': 'A certificate revocation list is damaged or not signed by its issuer. Download it again.',
  'crl-not-yet-valid': 'A certificate revocation list is not valid yet. Check this computer’s clock.',
  'crl-expired':
    'A certificate revocation list has expired, so revocation cannot be checked. Download the current list.',
  'certificate-revoked': 'The vendor has revoked a key that the attestation evidence depends on.',
  'chip-id-mismatch': 'The chip ID in the attestation report does not match its certificate.',
  'tcb-extension-mismatch': 'The firmware version in the attestation report does not match its certificate.',
  'runtime-data-mismatch': 'The keys supplied with the hardware report do not match the hash in the report.',
  'pcr-digest-mismatch': 'The platform measurements (PCRs) supplied with the TPM quote do not match the signed values.',
  'token-expired': 'The attestation token has expired. Ask for a new token, and check this computer’s clock.',
  'token-not-yet-valid': 'The attestation token is not valid yet. Check this computer’s clock.',
  'issuer-mismatch': 'The token was not issued by the expected attestation service.',
  'inclusion-proof-invalid':
    'The inclusion proof is invalid: it does not show that the entry is in the transparency log.',
  'checkpoint-invalid': 'The transparency log’s signed checkpoint is not valid for this entry.',
  'payload-hash-mismatch': 'The supplied endorsement does not match the entry in the transparency log.',
  'endorser-mismatch': 'The endorsement was not signed with the expected key.',
  'endorsement-signature-invalid': 'The endorsement’s signature is invalid.',
  'endorsement-not-yet-valid': 'The endorsement is not valid yet.',
  'endorsement-expired': 'The endorsement has expired. Ask for a new endorsement.',
} as const;
type VerificationCode = keyof typeof verificationMessages;

const policyMessages = {
  'debug-enabled':
    'The enclave is running in debug mode, so its memory can be read. Ask the operator to restart the server without debug mode.',
  'tcb-evaluation-too-old':
    'The vendor’s firmware information (collateral) is older than your attestation policy allows. Download a newer version.',
  'tcb-level-not-found':
    'The server’s firmware is older than every version that the vendor lists. Ask the operator to update it.',
  'tcb-status-not-allowed':
    'Your attestation policy does not allow the security status (TCB status) of the server’s firmware. Ask the operator to update the firmware.',
  'advisory-not-allowed':
    'The attested machine is affected by a security advisory that your attestation policy does not accept.',
  'td-attributes-not-allowed': 'The enclave was started with settings that your attestation policy does not allow.',
  'measurement-not-allowed': 'The server is running software that your hospital has not approved.',
  'workload-not-allowed': 'Your attestation policy does not allow this type of enclave.',
  'memory-not-encrypted':
    'The server’s hardware does not encrypt its memory. Ask the operator to use confidential computing hardware.',
  'image-not-supported':
    'The cloud provider does not support the server’s system image, which is a test version or too old. Ask the operator to update it.',
  'relaunch-needed':
    'The enclave was started before the server’s firmware was updated. Ask the operator to restart the enclave.',
  'service-td-not-allowed':
    'The server’s enclave is bound to a service enclave (service TD) that could migrate or read it. Your attestation policy does not allow this.',
  'key-type-not-allowed': 'The attestation report is signed with a key type that your policy does not allow.',
  'product-not-allowed': 'Your attestation policy does not allow this processor generation.',
  'vmpl-not-allowed':
    'The attestation report was requested at a privilege level (VMPL) that your policy does not allow.',
  'tcb-below-minimum':
    'The server’s firmware is older than your attestation policy allows. Ask the operator to update it.',
  'platform-check-missing': 'The platform has not passed the memory alias check that your attestation policy requires.',
  'simulated-not-allowed':
    'The attestation evidence is simulated and gives no security guarantee. Your policy requires genuine hardware.',
  'hardware-not-proved':
    'This study sends hidden states, from which text can be recovered, so its server must pass hardware attestation.',
  'identity-pin-missing':
    'No key is enrolled for the attested machine, so its identity cannot be checked. Enrol its key first.',
  'identity-pin-mismatch': 'The attested machine’s key is not one that your hospital has enrolled.',
} as const;
export type PolicyCode = keyof typeof policyMessages;

export abstract class AttestationError extends Error {
  abstract readonly code: VerificationCode | PolicyCode;
  /** The checks made up to and including the one that failed, in order. The verifier fills this in. */
  checks: readonly Check[] = [];
}

export class VerificationError extends AttestationError {
  override readonly name = 'VerificationError';
  readonly code: VerificationCode;

  constructor(code: VerificationCode, options?: ErrorOptions) {
    super(verificationMessages[code], options);
    this.code = code;
  }
}

export class PolicyError extends AttestationError {
  override readonly name = 'PolicyError';
  readonly code: PolicyCode;

  constructor(code: PolicyCode) {
    super(policyMessages[code]);
    this.code = code;
  }
}

/** @throws VerificationError with `code` if the condition is false. */
export function verify(holds: boolean, code: VerificationCode): asserts holds {
  if (!holds) throw new VerificationError(code);
}

/** @throws PolicyError with `code` if the condition is false. */
export function permit(holds: boolean, code: PolicyCode): asserts holds {
  if (!holds) throw new PolicyError(code);
}

/** Runs a parser on untrusted bytes. Any error other than an `AttestationError` becomes a `VerificationError` with `code`. */
export function parsing<T>(read: () => T, code: VerificationCode = 'malformed-evidence'): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof AttestationError) throw error;
    throw new VerificationError(code, { cause: error });
  }
}
