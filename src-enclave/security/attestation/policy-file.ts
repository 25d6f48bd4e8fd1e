// Reads, signs and verifies attestation policy files, which state what evidence a hospital accepts. A policy is JSON, signed in canonical
// form (sorted keys, no white space) by k of n trusted Ed25519 keys. It has a validity period and a version that may never decrease.

import { createPublicKey, sign, verify as verifySignature, type KeyObject } from 'node:crypto';
import { z } from 'zod';
import { canonicalJson, sha256Hex } from '../../common/base/digest.ts';
import type { Release } from '../../common/base/release.ts';
import { isAllowed, type Policy } from './context.ts';
import { parseJsonBytes } from '../../common/base/json.ts';

const hex = z
  .string()
  .regex(/^([0-9a-fA-F]{2})*$/)
  .max(256);
const hexList = z.array(hex).max(1000);
const registers = (index: RegExp) =>
  z
    .record(z.string().regex(index), hexList)
    .refine((lists) => Object.keys(lists).length > 0, 'must name at least one register');
const svn = z.int().min(0).max(255);

export const acceptSchema = z.strictObject({
  allowSimulated: z.boolean().optional(),
  allowDebug: z.boolean().optional(),
  allowTcbStatus: z.array(z.string().max(64)).max(16).optional(),
  allowAdvisories: z.array(z.string().max(64)).max(1000).optional(),
  outOfDateGraceDays: z.int().min(0).max(366).optional(),
  minTcbEvaluationDataNumber: z.int().nonnegative().optional(),
  mrTd: hexList.optional(),
  rtmrs: registers(/^[0-3]$/).optional(),
  mrEnclave: hexList.optional(),
  requireSeptVeDisable: z.boolean().optional(),
  mrServiceTd: hexList.optional(),
  ppid: hexList.optional(),
  requireAmdCrl: z.boolean().optional(),
  allowMilan: z.boolean().optional(),
  allowVlek: z.boolean().optional(),
  allowVmpl: z.array(z.int().min(0).max(3)).max(4).optional(),
  minTcb: z
    .strictObject({
      fmc: svn.optional(),
      bl: svn.optional(),
      tee: svn.optional(),
      snp: svn.optional(),
      ucode: svn.optional(),
    })
    .optional(),
  minMitigations: z
    .strictObject({ launch: z.int().nonnegative(), current: z.int().nonnegative() })
    .partial()
    .optional(),
  requireAliasCheck: z.boolean().optional(),
  measurement: hexList.optional(),
  chipId: hexList.optional(),
  pcrs: registers(/^(\d|[1-3]\d)$/).optional(),
  imageDigest: z.array(z.string().max(256)).max(1000).optional(),
  akPublicSha256: hexList.optional(),
  subjectSha256: hexList.optional(),
});

const releaseSchema = z.strictObject({
  version: z.string().regex(/^[\w.+-]{1,64}$/),
  /** The digest of Cloister's own files (see base/release.ts). */
  digest: z.string().regex(/^[0-9a-f]{64}$/),
  /** The measurements of this release's images, as they appear in the policy's `accept` section. */
  measurements: hexList,
});

const policySchema = z.strictObject({
  name: z.string().min(1).max(200),
  /** The version, which increases with every change. */
  version: z.int().positive(),
  validFrom: z.iso.datetime(),
  validUntil: z.iso.datetime(),
  accept: acceptSchema,
  /**
   * The evidence that the server accepts from hospitals, if the terms require any. It is separate from `accept` so that a hospital cannot
   * pass as the server.
   */
  hospitals: acceptSchema.optional(),
  /**
   * The releases to which the measurements belong. This is only the policy author's claim, which anyone can check by rebuilding the image.
   */
  releases: z.array(releaseSchema).max(100).optional(),
});
export type PolicyBody = z.infer<typeof policySchema>;

const fileSchema = z.strictObject({
  schema: z.literal(1),
  policy: policySchema,
  signatures: z
    .array(
      z.strictObject({
        /** The SHA-256 hash of the signer's SubjectPublicKeyInfo, in hexadecimal. */
        key: z.string().regex(/^[0-9a-f]{64}$/),
        value: z.base64().max(256),
      }),
    )
    .max(32),
});

type PolicyFileCode =
  | 'policy-malformed'
  | 'policy-not-signed'
  | 'policy-not-yet-valid'
  | 'policy-expired'
  | 'policy-older';

const errorMessages: Readonly<Record<PolicyFileCode, string>> = {
  'policy-malformed':
    'This file is not an attestation policy, or it is for a different version of Cloister. Ask for the file again.',
  'policy-not-signed':
    'The attestation policy was rejected because too few trusted keys have signed it. Ask for the signed file.',
  'policy-not-yet-valid': 'The attestation policy is not valid yet. Check this computer’s clock.',
  'policy-expired': 'The attestation policy has expired. Ask its author for a new policy.',
  'policy-older':
    'The attestation policy was rejected because this computer has already used a newer version. Ask for the latest file.',
};

export class PolicyFileError extends Error {
  override readonly name = 'PolicyFileError';
  readonly code: PolicyFileCode;

  constructor(code: PolicyFileCode, options?: ErrorOptions) {
    super(errorMessages[code], options);
    this.code = code;
  }
}

/**
 * The keys that may sign a policy, and the number of signatures required. Null if the local user vouches for the file, so that it needs no
 * signature.
 */
type PolicyTrust = { readonly keys: readonly KeyObject[]; readonly threshold: number } | null;

type PolicyContext = {
  readonly trust: PolicyTrust;
  readonly atMs: number;
  /** The last version of this policy that was used on this computer, or 0 if there was none. */
  readonly lastVersion: number;
};

export type AcceptedPolicy = {
  readonly name: string;
  readonly version: number;
  readonly policy: Policy;
  readonly validUntilMs: number;
  readonly signers: number;
};

const maxFileBytes = 1_000_000;

export function keyIdOf(key: KeyObject): string {
  return sha256Hex(key.export({ format: 'der', type: 'spki' }));
}

export function policyBytes(policy: PolicyBody): Uint8Array {
  return new Uint8Array(Buffer.from(canonicalJson(policy), 'utf8'));
}

/**
 * Signs a policy and returns the text of its file.
 * @param signers Ed25519 private keys.
 * @throws ZodError if the result is not a valid policy file.
 */
export function signedPolicy(policy: PolicyBody, signers: readonly KeyObject[]): string {
  const signatures = signers.map((key) => ({
    key: keyIdOf(createPublicKey(key)),
    value: sign(null, policyBytes(policy), key).toString('base64'),
  }));
  return `${JSON.stringify(fileSchema.parse({ schema: 1, policy, signatures }), null, 2)}\n`;
}

/**
 * Parses a policy file without checking its signatures or dates.
 * @throws PolicyFileError.
 */
export function readPolicyFile(bytes: Uint8Array): z.infer<typeof fileSchema> {
  try {
    if (bytes.length > maxFileBytes) throw new RangeError('the policy file is too large');
    return fileSchema.parse(parseJsonBytes(bytes));
  } catch (error) {
    throw new PolicyFileError('policy-malformed', { cause: error });
  }
}

/**
 * Returns the content of a policy without checking its signatures or dates. Use it for display, never for trust decisions.
 * @throws PolicyFileError.
 */
export function describePolicy(bytes: Uint8Array): Omit<AcceptedPolicy, 'signers'> {
  const { name, version, accept, validUntil } = readPolicyFile(bytes).policy;
  return { name, version, policy: withoutUndefined(accept), validUntilMs: Date.parse(validUntil) };
}

/**
 * Returns the rules that a server applies to hospitals' evidence, or null if the policy has none.
 * @throws PolicyFileError.
 */
export function hospitalRules(bytes: Uint8Array): Policy | null {
  const { hospitals } = readPolicyFile(bytes).policy;
  return hospitals === undefined ? null : withoutUndefined(hospitals);
}

export type AcceptedSoftware = {
  /** The releases for which the policy accepts at least one measurement. */
  readonly releases: readonly Release[];
  /** True if the policy also accepts measurements that belong to no listed release. */
  readonly hasUnnamed: boolean;
};

/**
 * Returns the Cloister releases that a server may run under this policy.
 * @throws PolicyFileError.
 */
export function acceptedSoftware(bytes: Uint8Array): AcceptedSoftware {
  const { accept, releases = [] } = readPolicyFile(bytes).policy;
  const { pcrs, rtmrs, measurement = [], mrEnclave = [], imageDigest = [] } = accept;
  // PCR 4 measures the program that the firmware booted. The other registers only add restrictions.
  const started = pcrs?.['4'] ?? Object.values(pcrs ?? {}).flat();
  const accepted = [started, ...Object.values(rtmrs ?? {}), measurement, mrEnclave, imageDigest].flat();
  const releasesOf = (value: string) => releases.filter(({ measurements }) => isAllowed(measurements, value));
  const named = accepted.flatMap(releasesOf).map(({ version, digest }) => [digest, { version, digest }] as const);
  return {
    releases: [...new Map(named).values()],
    hasUnnamed: accepted.some((value) => releasesOf(value).length === 0),
  };
}

/**
 * Checks a policy's signatures, validity period and version, and returns it for use.
 * @throws PolicyFileError.
 */
export function acceptPolicy(bytes: Uint8Array, { trust, atMs, lastVersion }: PolicyContext): AcceptedPolicy {
  const { policy, signatures } = readPolicyFile(bytes);
  const signed = policyBytes(policy);
  // Each key counts once, however many times it signed.
  const signers = (trust?.keys ?? []).filter((key) =>
    signatures.some(
      (signature) =>
        signature.key === keyIdOf(key) && verifySignature(null, signed, key, Buffer.from(signature.value, 'base64')),
    ),
  ).length;
  if (trust !== null && signers < Math.max(1, trust.threshold)) throw new PolicyFileError('policy-not-signed');
  if (atMs < Date.parse(policy.validFrom)) throw new PolicyFileError('policy-not-yet-valid');
  if (atMs > Date.parse(policy.validUntil)) throw new PolicyFileError('policy-expired');
  if (policy.version < lastVersion) throw new PolicyFileError('policy-older');
  return {
    name: policy.name,
    version: policy.version,
    policy: withoutUndefined(policy.accept),
    validUntilMs: Date.parse(policy.validUntil),
    signers,
  };
}

/** Drops undefined fields to satisfy the `Policy` type. Parsed JSON never contains any, but the schema's type allows them. */
function withoutUndefined(accept: z.infer<typeof acceptSchema>): Policy {
  return Object.fromEntries(Object.entries(accept).filter(([, value]) => value !== undefined));
}

/**
 * Parses the trusted keys from `{"threshold": 2, "keys": [PEM, …]}`.
 * @throws PolicyFileError policy-malformed.
 */
export function readPolicyTrust(bytes: Uint8Array): NonNullable<PolicyTrust> {
  try {
    const schema = z.strictObject({
      threshold: z.int().positive(),
      keys: z.array(z.string().max(4096)).min(1).max(32),
    });
    const { threshold, keys } = schema.parse(JSON.parse(Buffer.from(bytes).toString('utf8')));
    const read = keys.map((pem) => createPublicKey(pem));
    const different = new Map(read.map((key) => [keyIdOf(key), key]));
    if (read.some((key) => key.asymmetricKeyType !== 'ed25519') || threshold > different.size)
      throw new TypeError('the trusted keys are not all Ed25519 keys, or there are fewer than the threshold');
    return { threshold, keys: [...different.values()] };
  } catch (error) {
    throw new PolicyFileError('policy-malformed', { cause: error });
  }
}

/** Returns true if the policy `text` has a higher version than `than`. Signatures are not checked. @throws PolicyFileError. */
export const isNewerPolicy = (text: string, than: string): boolean =>
  describePolicy(Buffer.from(text)).version > describePolicy(Buffer.from(than)).version;
