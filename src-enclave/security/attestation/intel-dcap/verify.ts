// Verifies Intel SGX and TDX quotes. It checks the format, PCK chain, signatures, connection binding and debug mode, and then uses Intel's
// collateral to check revocation, the signed statements, the quoting enclave's identity, and the TCB level and status, followed by the
// measurements. The Azure verifier reuses these steps for the quote inside its evidence.

import { createHash } from 'node:crypto';
import { equalUnderMask, fromHex, isBitSet, toHex } from '../bytes.ts';
import { readCertificates, sameBytes, verifyChain, verifyRevocation, type Certificate } from '../certificates.ts';
import { checking, type Checks } from '../checks.ts';
import { isAllowed, type VerifyContext } from '../context.ts';
import { parsing, permit, verify, VerificationError } from '../errors.ts';
import type { Fact, VerifiedEvidence } from '../proved.ts';
import { isSignedBy, p256KeyOf } from '../signatures.ts';
import {
  isGiven,
  verifyQeIdentity,
  verifyTcbInfo,
  type DcapCollateral,
  type QeIdentity,
  type StatedStatus,
  type TcbInfo,
} from './collateral.ts';
import { readPck, type PckFacts } from './pck.ts';
import { readQuote, type Quote, type SgxReport } from './quote.ts';
import {
  isInGracePeriod,
  isRelaunchEnough,
  mergedAdvisories,
  mergedStatus,
  moduleLevel,
  platformLevel,
  qeLevel,
  type TcbStatus,
} from './tcb-level.ts';

const p256Raw = { kind: 'ecdsa', hash: 'sha256', form: 'ieee-p1363' } as const;

const septVeDisable = 28;
const migratable = 29;
const keyLocker = 31;
const perfmon = 63;

type SignedQuote = {
  readonly quote: Quote;
  readonly chain: readonly Certificate[];
  readonly pck: PckFacts;
};

/**
 * Verifies the quote's format, PCK certificate chain and signatures.
 * @param pckChain The chain as PEM, used if the quote does not contain one. May be null.
 */
export function verifySignedQuote(
  bytes: Uint8Array,
  pckChain: Uint8Array | null,
  { roots, atMs }: VerifyContext,
  checks: Checks,
): SignedQuote {
  const quote = parsing(() => readQuote(bytes));
  checks.begin('root');
  const pem = quote.certificates ?? pckChain;
  verify(isGiven(pem), 'certificate-missing');
  const given = readCertificates(pem);
  verify(given.length > 0, 'certificate-missing');
  const chain = verifyChain(given, roots, atMs);
  const [leaf] = chain;
  verify(leaf !== undefined, 'certificate-missing');
  const pck = parsing(() => readPck(leaf), 'certificate-chain-invalid');
  checks.proved('root');
  checks.begin('report');
  const { qeReport, qeReportSignature, attestationKey, qeAuthData } = quote;
  const isQeSigned = isSignedBy(leaf.key, p256Raw, qeReport.bytes, qeReportSignature);
  const keyHash = createHash('sha256').update(attestationKey).update(qeAuthData).digest();
  const isKeyVouchedFor =
    sameBytes(qeReport.reportData.subarray(0, 32), keyHash) &&
    qeReport.reportData.subarray(32).every((byte) => byte === 0);
  const isQuoteSigned =
    isQeSigned &&
    isKeyVouchedFor &&
    isSignedBy(
      parsing(() => p256KeyOf(attestationKey), 'signature-invalid'),
      p256Raw,
      quote.signed,
      quote.signature,
    );
  verify(isQuoteSigned, 'signature-invalid');
  checks.proved('report');
  return { quote, chain, pck };
}

/**
 * Rejects debug mode unless the policy allows it. The first eight attribute bits of a TDX guest enable debugging or profiling, so a guest
 * with any of them set cannot be trusted.
 */
function verifyNoDebug({ body }: Quote, allowDebug: boolean | undefined): void {
  const isDebug = body.tee === 'sgx' ? isBitSet(body.report.attributes, 1) : body.report.tdAttributes[0] !== 0;
  permit(allowDebug === true || !isDebug, 'debug-enabled');
}

function isQe(
  { mrsigner, isvprodid, attributes, attributesMask, miscselect, miscselectMask }: QeIdentity,
  qe: SgxReport,
) {
  return (
    mrsigner.toLowerCase() === toHex(qe.mrSigner) &&
    isvprodid === qe.isvProdId &&
    equalUnderMask(fromHex(attributesMask), fromHex(attributes), qe.attributes) &&
    equalUnderMask(fromHex(miscselectMask), fromHex(miscselect), qe.miscSelect)
  );
}

type QuoteAppraisal = { readonly facts: Readonly<Record<string, Fact>>; readonly validUntilMs: number };

/** Runs the checks that follow the binding check: debug mode, revocation, firmware, settings, measurements and machine identity. */
export function judgeQuote(
  { quote, chain, pck }: SignedQuote,
  collateral: DcapCollateral,
  context: VerifyContext,
  checks: Checks,
): QuoteAppraisal {
  const { policy, atMs } = context;
  const { body } = quote;
  checks.begin('settings');
  verifyNoDebug(quote, policy.allowDebug);
  checks.begin('firmware');
  const { tcbInfo, tcbSigningChain, qeIdentity, pckCrlIssuerChain } = collateral;
  verify(
    tcbInfo !== null &&
      isGiven(tcbInfo.text) &&
      qeIdentity !== null &&
      isGiven(qeIdentity.text) &&
      isGiven(tcbSigningChain),
    'collateral-missing',
  );
  checks.begin('certificate');
  const [leaf, issuer] = chain;
  const root = chain.at(-1);
  verify(leaf !== undefined && issuer !== undefined && root !== undefined, 'certificate-chain-invalid');
  const rootListMs = verifyRevocation(collateral.rootCaCrl, root, chain.slice(1), atMs);
  if (!isGiven(collateral.pckCrl)) throw new VerificationError('crl-missing');
  if (isGiven(pckCrlIssuerChain)) {
    const [named] = readCertificates(pckCrlIssuerChain);
    verify(named !== undefined && sameBytes(named.spki, issuer.spki), 'crl-issuer-mismatch');
  }
  const pckListMs = verifyRevocation(collateral.pckCrl, issuer, [leaf], atMs);
  checks.proved('certificate');
  checks.begin('firmware');
  const tcb = verifyTcbInfo(tcbInfo, tcbSigningChain, context);
  const qeChain = isGiven(collateral.qeIdentitySigningChain) ? collateral.qeIdentitySigningChain : tcbSigningChain;
  const qe = verifyQeIdentity(qeIdentity, qeChain, context);
  for (const signers of [tcb.chain, qe.chain]) verifyRevocation(collateral.rootCaCrl, root, signers.slice(0, 1), atMs);
  const isAboutThis =
    tcb.value.id === (body.tee === 'sgx' ? 'SGX' : 'TDX') &&
    qe.value.id === (body.tee === 'sgx' ? 'QE' : 'TD_QE') &&
    tcb.value.fmspc.toLowerCase() === pck.fmspc &&
    tcb.value.pceId.toLowerCase() === pck.pceId;
  verify(isAboutThis, 'collateral-mismatch');
  verify(isQe(qe.value, quote.qeReport), 'qe-identity-mismatch');
  const evaluation = Math.min(tcb.value.tcbEvaluationDataNumber, qe.value.tcbEvaluationDataNumber);
  permit(evaluation >= (policy.minTcbEvaluationDataNumber ?? 0), 'tcb-evaluation-too-old');
  const { status, advisories } = judgeFirmware(quote, pck, tcb.value, qe.value, context);
  // Intel serves several TCB evaluations at once, and the server supplies one of them. Without a minimum in the policy, the server can
  // choose the one that suits it.
  checks.compared('firmware', policy.minTcbEvaluationDataNumber !== undefined);
  checks.begin('settings');
  if (body.tee === 'tdx') {
    const { tdAttributes } = body.report;
    const isSealed = policy.requireSeptVeDisable === false || isBitSet(tdAttributes, septVeDisable);
    const isOpen = [migratable, keyLocker, perfmon].some((bit) => isBitSet(tdAttributes, bit));
    permit(isSealed && !isOpen, 'td-attributes-not-allowed');
    const { later } = body.report;
    for (const hash of later === null ? [] : [later.mrServiceTd, ...later.furtherServiceTds].map(toHex))
      permit(/^0*$/.test(hash) || isAllowed(policy.mrServiceTd ?? [], hash), 'service-td-not-allowed');
  }
  checks.proved('settings');
  judgeMeasurements(quote, context, checks);
  checks.begin('machine');
  permit(isAllowed(policy.ppid, pck.ppid), 'identity-pin-mismatch');
  checks.compared('machine', policy.ppid !== undefined);
  const dates = [...chain, ...tcb.chain, ...qe.chain].map(({ notAfterMs }) => notAfterMs);
  return {
    facts: {
      ...factsOf(quote, pck),
      tcbStatus: status,
      advisoryIds: advisories,
      tcbEvaluationDataNumber: tcb.value.tcbEvaluationDataNumber,
    },
    validUntilMs: Math.min(rootListMs, pckListMs, tcb.validUntilMs, qe.validUntilMs, ...dates),
  };
}

/** Determines the firmware's TCB status and advisories, and checks both against the policy. */
function judgeFirmware(
  { body, qeReport }: Quote,
  pck: PckFacts,
  tcb: TcbInfo,
  qe: QeIdentity,
  { policy, atMs }: VerifyContext,
): { readonly status: TcbStatus; readonly advisories: readonly string[] } {
  const module = body.tee === 'tdx' ? moduleLevel(tcb, body.report) : null;
  const enclave = qeLevel(qe, qeReport);
  const levels = [platformLevel(tcb, pck, body), module, enclave].filter((level) => level !== null);
  const stated = mergedStatus(levels.map(({ tcbStatus }) => tcbStatus));
  const allowed = policy.allowTcbStatus ?? ['UpToDate'];
  const graceMs = (policy.outOfDateGraceDays ?? 0) * 86_400_000;
  // The grace period excuses only being out of date. The rest of a level's status must still be allowed.
  const forgiven = mergedStatus(
    levels.map((level) =>
      graceMs > 0 && isInGracePeriod(tcb.tcbLevels, level, atMs, graceMs)
        ? withoutAge(level.tcbStatus)
        : level.tcbStatus,
    ),
  );
  const isGuestOld = body.tee === 'tdx' && isRelaunchEnough(tcb, pck, body.report, module, enclave);
  const status = !isGuestOld
    ? stated
    : stated.includes('Configuration')
      ? 'TDRelaunchAdvisedConfigurationNeeded'
      : 'TDRelaunchAdvised';
  permit(
    [status, stated, forgiven].some((one) => allowed.includes(one)),
    isGuestOld ? 'relaunch-needed' : 'tcb-status-not-allowed',
  );
  const advisories = mergedAdvisories(levels);
  permit(
    advisories.every((advisory) => isAllowed(policy.allowAdvisories, advisory)),
    'advisory-not-allowed',
  );
  return { status, advisories };
}

function withoutAge(status: StatedStatus): StatedStatus {
  if (status === 'OutOfDate') return 'UpToDate';
  return status === 'OutOfDateConfigurationNeeded' ? 'ConfigurationNeeded' : status;
}

function judgeMeasurements({ body }: Quote, { policy }: VerifyContext, checks: Checks): void {
  checks.begin('software');
  if (body.tee === 'sgx') {
    permit(isAllowed(policy.mrEnclave, toHex(body.report.mrEnclave)), 'measurement-not-allowed');
    return checks.compared('software', policy.mrEnclave !== undefined);
  }
  const { mrTd, rtmrs } = body.report;
  permit(isAllowed(policy.mrTd, toHex(mrTd)), 'measurement-not-allowed');
  for (const [index, allowed] of Object.entries(policy.rtmrs ?? {}))
    permit(isAllowed(allowed, toHex(rtmrs[Number(index)] ?? new Uint8Array())), 'measurement-not-allowed');
  // MRTD measures only the virtual firmware, which can boot any kernel. The RTMRs record what it booted.
  checks.compared('software', policy.mrTd !== undefined && policy.rtmrs !== undefined);
}

function factsOf({ version, body }: Quote, pck: PckFacts): Readonly<Record<string, Fact>> {
  const shared = { teeType: body.tee, quoteVersion: version, fmspc: pck.fmspc, ppid: pck.ppid };
  if (body.tee === 'sgx') {
    const { mrEnclave, mrSigner, reportData } = body.report;
    return { ...shared, mrEnclave: toHex(mrEnclave), mrSigner: toHex(mrSigner), reportData: toHex(reportData) };
  }
  const { mrTd, tdAttributes, rtmrs, reportData, later } = body.report;
  return {
    ...shared,
    mrTd: toHex(mrTd),
    rtmrs: rtmrs.map(toHex),
    tdAttributes: toHex(tdAttributes),
    reportData: toHex(reportData),
    ...(later === null ? {} : { mrServiceTd: toHex(later.mrServiceTd) }),
  };
}

/**
 * Verifies a quote and checks it against the policy.
 * @param pckChain The chain as PEM, used if the quote does not contain one.
 * @throws VerificationError, PolicyError.
 */
export function verifyDcap(
  quoteBytes: Uint8Array,
  pckChain: Uint8Array | null,
  collateral: DcapCollateral,
  context: VerifyContext,
): VerifiedEvidence {
  return checking((checks) => {
    const signed = verifySignedQuote(quoteBytes, pckChain, context, checks);
    checks.begin('connection');
    const { reportData } = context.binding;
    if (reportData === undefined) checks.notChecked('connection');
    else {
      verify(toHex(signed.quote.body.report.reportData) === reportData.toLowerCase(), 'binding-mismatch');
      checks.proved('connection');
    }
    const { facts, validUntilMs } = judgeQuote(signed, collateral, context, checks);
    return { kind: 'intel-dcap', class: 'hardware', facts, validUntilMs, checks: checks.list };
  });
}
