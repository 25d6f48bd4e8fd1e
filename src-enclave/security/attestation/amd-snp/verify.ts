// Verifies AMD SEV-SNP reports. It checks, in order, the format, the chain to AMD's root, the signature, the certificate's chip and
// firmware, the binding to the connection, debug mode, revocation and the policy. The Azure verifier reuses these steps for the report
// inside its evidence.

import { isBitSet, toHex } from '../bytes.ts';
import { readCertificates, sameBytes, verifyChain, verifyRevocation, type Certificate } from '../certificates.ts';
import { checking, type Checks } from '../checks.ts';
import { isAllowed, type VerifyContext } from '../context.ts';
import { parsing, permit, verify } from '../errors.ts';
import type { Fact, VerifiedEvidence } from '../proved.ts';
import { isSignedBy } from '../signatures.ts';
import { reachesTcb, readChipKey, sameTcb, tcbOf, type ChipKey, type Tcb } from './chip-key.ts';
import { readSnpReport, type SnpReport } from './report.ts';

/** The certificates and revocation list needed to verify a report, each as PEM or DER. A field is null if it was not supplied. */
export type SnpCollateral = {
  readonly vcek: Uint8Array | null;
  readonly vlek: Uint8Array | null;
  /** The issuer of the leaf certificate (the ASK for a VCEK, the ASVK for a VLEK), optionally followed by the root. */
  readonly issuers: Uint8Array | null;
  readonly crl: Uint8Array | null;
};

const p384Raw = { kind: 'ecdsa', hash: 'sha384', form: 'ieee-p1363' } as const;

const reservedOne = 17;
const migrationAgent = 18;
const debug = 19;
const aliasCheckComplete = 5;

/** A report whose format, chain and signature are valid, and whose chip and firmware match its certificate. */
type SignedReport = {
  readonly report: SnpReport;
  /** The chip ID from the report, or from the certificate if the host zeroes it in reports. */
  readonly chipId: Uint8Array;
  readonly chain: readonly Certificate[];
  readonly key: ChipKey;
  readonly reportedTcb: Tcb;
};

/** Verifies the report's format, certificate chain and signature, and that its chip and firmware match the certificate. */
export function verifySignedReport(
  bytes: Uint8Array,
  { vcek, vlek, issuers }: SnpCollateral,
  { roots, atMs }: VerifyContext,
  checks: Checks,
): SignedReport {
  const report = parsing(() => readSnpReport(bytes));
  checks.begin('root');
  const leafBytes = report.signingKey === 'vcek' ? vcek : vlek;
  verify(leafBytes !== null && leafBytes.length > 0, 'certificate-missing');
  const [leaf] = readCertificates(leafBytes);
  verify(leaf !== undefined && issuers !== null && issuers.length > 0, 'certificate-missing');
  const chain = verifyChain([leaf, ...readCertificates(issuers)], roots, atMs);
  const key = parsing(() => readChipKey(leaf), 'certificate-chain-invalid');
  checks.proved('root');
  checks.begin('report');
  verify(isSignedBy(leaf.key, p384Raw, report.signed, report.signature), 'signature-invalid');
  checks.proved('report');
  checks.begin('certificate');
  let { chipId } = report;
  if (report.signingKey === 'vcek') {
    verify(key.hwId !== null, 'chip-id-mismatch');
    // Turin's certificates contain only the first eight bytes of the chip ID.
    const length = key.product === 'Turin' ? 8 : 64;
    // A host with MASK_CHIP_ID set has zeros in place of the chip ID. The signature by the chip's key still identifies the chip (AMD, "SEV
    // Secure Nested Paging Firmware ABI Specification", SNP_CONFIG; go-sev-guest, validate).
    if (chipId.every((byte) => byte === 0)) chipId = Buffer.concat([key.hwId], chipId.length);
    else verify(sameBytes(key.hwId.subarray(0, length), chipId.subarray(0, length)), 'chip-id-mismatch');
  }
  const reportedTcb = tcbOf(report.reportedTcb, key.product);
  verify(sameTcb(reportedTcb, key.tcb), 'tcb-extension-mismatch');
  return { report, chipId, chain, key, reportedTcb };
}

type ReportAppraisal = { readonly facts: Readonly<Record<string, Fact>>; readonly validUntilMs: number };

/** Runs the checks that follow the binding check: debug mode, revocation and the rest of the policy. */
export function judgeReport(
  { report, chipId, chain, key, reportedTcb }: SignedReport,
  crl: Uint8Array | null,
  { policy, atMs }: VerifyContext,
  checks: Checks,
): ReportAppraisal {
  checks.begin('settings');
  permit(policy.allowDebug === true || !isBitSet(report.guestPolicy, debug), 'debug-enabled');
  checks.begin('certificate');
  const root = chain.at(-1);
  let listMs = Infinity;
  if (root !== undefined && (crl !== null || policy.requireAmdCrl !== false))
    // AMD's revocation list is issued by the root and covers the certificates below it.
    listMs = verifyRevocation(crl, root, chain.slice(0, -1), atMs);
  if (listMs === Infinity) checks.notChecked('certificate');
  else checks.proved('certificate');
  checks.begin('settings');
  permit(
    isBitSet(report.guestPolicy, reservedOne) && !isBitSet(report.guestPolicy, migrationAgent),
    'workload-not-allowed',
  );
  permit(report.signingKey === 'vcek' || policy.allowVlek !== false, 'key-type-not-allowed');
  permit(key.product !== 'Milan' || policy.allowMilan === true, 'product-not-allowed');
  permit(policy.allowVmpl === undefined || policy.allowVmpl.includes(report.vmpl), 'vmpl-not-allowed');
  checks.begin('firmware');
  const { minTcb } = policy;
  const versions = [report.reportedTcb, report.committedTcb, report.launchTcb].map((tcb) => tcbOf(tcb, key.product));
  permit(minTcb === undefined || versions.every((tcb) => reachesTcb(tcb, minTcb)), 'tcb-below-minimum');
  // Each bit stands for one mitigation, so a larger number is not enough (go-sev-guest, `MinimumLaunchMitigationVector`).
  for (const time of ['launch', 'current'] as const) {
    const required = BigInt(policy.minMitigations?.[time] ?? 0);
    permit((report.mitigations[time] & required) === required, 'tcb-below-minimum');
  }
  if (minTcb === undefined) checks.notChecked('firmware');
  else checks.proved('firmware');
  checks.begin('settings');
  const hasAliasCheck = isBitSet(report.platformInfo, aliasCheckComplete);
  permit(policy.requireAliasCheck !== true || hasAliasCheck, 'platform-check-missing');
  checks.proved('settings');
  checks.begin('software');
  permit(isAllowed(policy.measurement, toHex(report.measurement)), 'measurement-not-allowed');
  checks.compared('software', policy.measurement !== undefined);
  checks.begin('machine');
  permit(isAllowed(policy.chipId, toHex(chipId)), 'identity-pin-mismatch');
  if (policy.chipId === undefined) checks.notChecked('machine');
  else checks.proved('machine');
  return {
    facts: {
      product: key.product,
      signingKey: report.signingKey,
      reportVersion: report.version,
      vmpl: report.vmpl,
      measurement: toHex(report.measurement),
      hostData: toHex(report.hostData),
      reportData: toHex(report.reportData),
      chipId: toHex(chipId),
      reportedTcb: { ...reportedTcb },
      aliasCheckComplete: hasAliasCheck,
      ...(key.cspId === null ? {} : { cspId: key.cspId }),
    },
    validUntilMs: Math.min(listMs, ...chain.map(({ notAfterMs }) => notAfterMs)),
  };
}

/**
 * Verifies an SEV-SNP report and checks it against the policy.
 * @throws VerificationError, PolicyError.
 */
export function verifySnp(bytes: Uint8Array, collateral: SnpCollateral, context: VerifyContext): VerifiedEvidence {
  return checking((checks) => {
    const signed = verifySignedReport(bytes, collateral, context, checks);
    checks.begin('connection');
    const { reportData } = context.binding;
    if (reportData === undefined) checks.notChecked('connection');
    else {
      verify(toHex(signed.report.reportData) === reportData.toLowerCase(), 'binding-mismatch');
      checks.proved('connection');
    }
    const judged = judgeReport(signed, collateral.crl, context, checks);
    return { kind: 'amd-snp', class: 'hardware', ...judged, checks: checks.list };
  });
}
