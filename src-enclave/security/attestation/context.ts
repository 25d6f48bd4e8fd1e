// Defines what every verifier receives besides the evidence: the time, the pinned roots, the values that the evidence must be bound to, and
// the policy. Nothing here reads a clock, the network or a file.

import type { Certificate } from './certificates.ts';

/**
 * The values that the evidence must contain. They are hexadecimal, except for the audience and Google's nonce, which are text. An absent
 * value is not compared.
 */
export type Binding = {
  /** The expected report data (64 bytes). */
  readonly reportData?: string;
  readonly nonce?: string;
  readonly userData?: string;
  readonly publicKey?: string;
  readonly audience?: string;
};

export type TcbParts = {
  readonly fmc?: number;
  readonly bl?: number;
  readonly tee?: number;
  readonly snp?: number;
  readonly ucode?: number;
};

/**
 * The evidence that a hospital accepts. Lists are allow-lists: an empty list allows nothing, and an absent one imposes no restriction
 * unless its field says otherwise.
 */
export type Policy = {
  /** Accepts simulated evidence, which gives no security guarantee. For simulations only. */
  readonly allowSimulated?: boolean;
  readonly allowDebug?: boolean;
  /** The Intel TCB statuses to accept. If absent, only UpToDate is accepted. */
  readonly allowTcbStatus?: readonly string[];
  readonly allowAdvisories?: readonly string[];
  /**
   * The number of days for which firmware is still accepted after Intel marks it out of date. The rest of its status must still be allowed.
   */
  readonly outOfDateGraceDays?: number;
  /**
   * The oldest Intel TCB evaluation that may be used to assess the firmware. If absent, the server can choose the evaluation, so the
   * firmware does not count as verified.
   */
  readonly minTcbEvaluationDataNumber?: number;
  readonly mrTd?: readonly string[];
  /** The allowed values of the TDX runtime measurement registers (0 to 3), by index. They record what the guest has booted. */
  readonly rtmrs?: Readonly<Record<string, readonly string[]>>;
  readonly mrEnclave?: readonly string[];
  /** Whether a TDX guest must have SEPT_VE_DISABLE set. Defaults to true, except on Azure. */
  readonly requireSeptVeDisable?: boolean;
  /** The hashes of the service TDs that may be bound to a TDX guest. If absent, none is allowed. */
  readonly mrServiceTd?: readonly string[];
  /** The allowed Intel machines, by the platform ID (PPID) in their certificate. */
  readonly ppid?: readonly string[];
  /** Whether AMD's revocation list is required. Defaults to true. */
  readonly requireAmdCrl?: boolean;
  readonly allowMilan?: boolean;
  readonly allowVlek?: boolean;
  readonly allowVmpl?: readonly number[];
  readonly minTcb?: TcbParts;
  /** The bits that an AMD report must have in its vectors of mitigations. */
  readonly minMitigations?: { readonly launch?: number | undefined; readonly current?: number | undefined };
  readonly requireAliasCheck?: boolean;
  readonly measurement?: readonly string[];
  readonly chipId?: readonly string[];
  /** The allowed values of the platform configuration registers (PCRs), by index. */
  readonly pcrs?: Readonly<Record<string, readonly string[]>>;
  readonly imageDigest?: readonly string[];
  readonly akPublicSha256?: readonly string[];
  readonly subjectSha256?: readonly string[];
};

export type VerifyContext = {
  /** The time at which the evidence must be valid, in milliseconds since 1970. */
  readonly atMs: number;
  /** The pinned root certificates. They are matched by public key, not by name. */
  readonly roots: readonly Certificate[];
  readonly binding: Binding;
  readonly policy: Policy;
};

/** Returns true if the policy has an allow-list of software. A server's software counts as approved only if the policy lists it. */
export function approvesSoftware({ mrEnclave, mrTd, rtmrs, measurement, pcrs, imageDigest }: Policy): boolean {
  const isTdxListed = mrTd !== undefined && rtmrs !== undefined;
  return isTdxListed || [mrEnclave, measurement, pcrs, imageDigest].some((list) => list !== undefined);
}

/** Returns true if the list contains the value, ignoring case, or if there is no list. */
export function isAllowed(list: readonly string[] | undefined, value: string): boolean {
  return list === undefined || list.some((one) => one.toLowerCase() === value.toLowerCase());
}
