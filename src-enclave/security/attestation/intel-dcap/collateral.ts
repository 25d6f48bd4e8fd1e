// Parses and verifies Intel's TCB info and quoting enclave identity, which are signed JSON from its Provisioning Certification Service
// (PCS, API version 4). The signature covers the exact bytes of the JSON value, so the text is kept as it was received.

import { z } from 'zod';
import { readCertificates, verifyChain, type Certificate } from '../certificates.ts';
import type { VerifyContext } from '../context.ts';
import { parsing, verify } from '../errors.ts';
import { isSignedBy } from '../signatures.ts';
import { parseJsonBytes } from '../../../common/base/json.ts';

export type SignedJson = { readonly text: Uint8Array; readonly signature: Uint8Array };

/** Intel's collateral for a quote. A null or empty field was not supplied. Chains are PEM; revocation lists are DER or PEM. */
export type DcapCollateral = {
  readonly tcbInfo: SignedJson | null;
  readonly tcbSigningChain: Uint8Array | null;
  readonly qeIdentity: SignedJson | null;
  /** If this chain is missing, `tcbSigningChain` is used, because Intel signs both statements with the same key. */
  readonly qeIdentitySigningChain: Uint8Array | null;
  readonly pckCrl: Uint8Array | null;
  /** This chain is only compared with the quote's own chain, which is the authoritative one. */
  readonly pckCrlIssuerChain: Uint8Array | null;
  readonly rootCaCrl: Uint8Array | null;
};

const maxTextBytes = 2_000_000;
const svn = z.int().min(0).max(65_535);
const hexText = z
  .string()
  .regex(/^([0-9a-fA-F]{2})*$/)
  .max(256);
const moment = z.iso.datetime();
const status = z.enum([
  'UpToDate',
  'SWHardeningNeeded',
  'ConfigurationNeeded',
  'ConfigurationAndSWHardeningNeeded',
  'OutOfDate',
  'OutOfDateConfigurationNeeded',
  'Revoked',
]);
export type StatedStatus = z.infer<typeof status>;

const judged = { tcbDate: moment, tcbStatus: status, advisoryIDs: z.array(z.string().max(64)).max(1000).default([]) };
const components = z.array(z.object({ svn })).length(16);
const isvLevel = z.object({ tcb: z.object({ isvsvn: svn }), ...judged });
const moduleFields = { mrsigner: hexText, attributes: hexText, attributesMask: hexText };

const tcbInfoFields = z.object({
  id: z.enum(['SGX', 'TDX']),
  version: z.literal(3),
  issueDate: moment,
  nextUpdate: moment,
  fmspc: hexText,
  pceId: hexText,
  tcbEvaluationDataNumber: z.int().nonnegative(),
  tdxModule: z.object(moduleFields).optional(),
  tdxModuleIdentities: z
    .array(z.object({ id: z.string().max(64), ...moduleFields, tcbLevels: z.array(isvLevel).max(1000) }))
    .max(100)
    .optional(),
  tcbLevels: z
    .array(
      z.object({
        tcb: z.object({ sgxtcbcomponents: components, pcesvn: svn, tdxtcbcomponents: components.optional() }),
        ...judged,
      }),
    )
    .max(1000),
});

/**
 * Converts TCB info version 2 (from version 3 of Intel's PCS API) to the current format. It covers SGX only and has a separate field for
 * each component (`sgxtcbcomp01svn`).
 */
const tcbInfoV2Schema = z
  .looseObject({
    version: z.literal(2),
    tcbLevels: z.array(z.looseObject({ tcb: z.record(z.string(), svn) })).max(1000),
  })
  .transform((info): unknown => ({
    ...info,
    id: 'SGX',
    version: 3,
    tcbLevels: info.tcbLevels.map(({ tcb, ...level }) => {
      const componentAt = (index: number) => ({ svn: tcb[`sgxtcbcomp${String(index + 1).padStart(2, '0')}svn`] });
      const sgxtcbcomponents = Array.from({ length: 16 }, (_, index) => componentAt(index));
      return { ...level, tcb: { sgxtcbcomponents, pcesvn: tcb['pcesvn'] } };
    }),
  }));
const tcbInfoSchema = z.union([tcbInfoFields, tcbInfoV2Schema.pipe(tcbInfoFields)]);
export type TcbInfo = z.infer<typeof tcbInfoSchema>;

const qeIdentitySchema = z.object({
  id: z.string().max(64),
  version: z.literal(2),
  issueDate: moment,
  nextUpdate: moment,
  tcbEvaluationDataNumber: z.int().nonnegative(),
  miscselect: hexText,
  miscselectMask: hexText,
  attributes: hexText,
  attributesMask: hexText,
  mrsigner: hexText,
  isvprodid: svn,
  tcbLevels: z.array(isvLevel).max(1000),
});
export type QeIdentity = z.infer<typeof qeIdentitySchema>;

/** A statement whose signature and dates have been verified. `chain` is the signer's certificate chain. */
type VerifiedStatement<T> = {
  readonly value: T;
  readonly chain: readonly Certificate[];
  readonly validUntilMs: number;
};

export const isGiven = (bytes: Uint8Array | null | undefined): bytes is Uint8Array =>
  bytes !== null && bytes !== undefined && bytes.length > 0;

/**
 * Verifies a signed statement from Intel and parses it.
 * @throws VerificationError with a code of `verifyChain`, or collateral-signature-invalid, collateral-not-yet-valid, collateral-expired, or
 * collateral-mismatch if the signed text has an unexpected format.
 */
function verifyStatement<T extends { issueDate: string; nextUpdate: string }>(
  { text, signature }: SignedJson,
  chainBytes: Uint8Array,
  schema: z.ZodType<T>,
  { roots, atMs }: Pick<VerifyContext, 'roots' | 'atMs'>,
): VerifiedStatement<T> {
  const chain = verifyChain(readCertificates(chainBytes), roots, atMs);
  const [signer] = chain;
  const isSigned =
    text.length <= maxTextBytes &&
    signer !== undefined &&
    // The root certifies the signer of statements directly, whereas platform keys have an intermediate CA. Requiring a chain of two stops a
    // key extracted from an old platform from vouching for that platform's firmware.
    chain.length === 2 &&
    !signer.isCa &&
    isSignedBy(signer.key, { kind: 'ecdsa', hash: 'sha256', form: 'ieee-p1363' }, text, signature);
  verify(isSigned, 'collateral-signature-invalid');
  const value = parsing(() => schema.parse(parseJsonBytes(text)), 'collateral-mismatch');
  const validUntilMs = Date.parse(value.nextUpdate);
  verify(atMs >= Date.parse(value.issueDate), 'collateral-not-yet-valid');
  verify(atMs <= validUntilMs, 'collateral-expired');
  return { value, chain, validUntilMs };
}

export function verifyTcbInfo(json: SignedJson, chain: Uint8Array, context: VerifyContext): VerifiedStatement<TcbInfo> {
  return verifyStatement(json, chain, tcbInfoSchema, context);
}

export function verifyQeIdentity(
  json: SignedJson,
  chain: Uint8Array,
  context: VerifyContext,
): VerifiedStatement<QeIdentity> {
  return verifyStatement(json, chain, qeIdentitySchema, context);
}
