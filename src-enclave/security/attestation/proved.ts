// Defines the result of a successful verification. Instead of a plain yes, it holds the verified facts, their expiry time and the checks in
// the order they were made, for display on the Trust screen and for the record.

/** The eight checks shown on the Trust screen. */
export type CheckId =
  /** The evidence chains to the vendor's root key. */
  | 'root'
  /** The chip's certificate is valid and not revoked. */
  | 'certificate'
  /** The report is signed by that chip. */
  | 'report'
  /** Debug mode and similar settings comply with the policy. */
  | 'settings'
  | 'firmware'
  | 'software'
  /** The evidence is bound to this connection's challenge. */
  | 'connection'
  /** The machine is one of those that were enrolled. */
  | 'machine';

export type Check = {
  readonly id: CheckId;
  /** `not-checked` means that there was no expected value to compare with. */
  readonly verdict: 'proved' | 'not-checked' | 'failed';
};

export type EvidenceKind =
  | 'intel-dcap'
  | 'amd-snp'
  | 'aws-nitro'
  | 'azure-vtpm'
  | 'google-confidential-space'
  | 'tpm2'
  | 'rekor'
  | 'simulated';

/**
 * What backs the evidence: the chip's own signature (`hardware`), a cloud provider (`delegated`), a machine's key (`device`), a
 * transparency log (`transparency`), or nothing (`simulated`).
 */
type EvidenceClass = 'hardware' | 'delegated' | 'device' | 'transparency' | 'simulated';

export type Fact = string | number | boolean | null | readonly Fact[] | { readonly [name: string]: Fact };

export type VerifiedEvidence = {
  readonly kind: EvidenceKind;
  readonly class: EvidenceClass;
  /** The verified facts, mostly names and hexadecimal values, keyed in the terminology of this kind of evidence. */
  readonly facts: Readonly<Record<string, Fact>>;
  /** The earliest expiry of anything the evidence depends on, in milliseconds since 1970. Null if nothing expires. */
  readonly validUntilMs: number | null;
  readonly checks: readonly Check[];
};
