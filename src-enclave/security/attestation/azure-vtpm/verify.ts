// Verifies evidence from Azure confidential VMs. A hardware report (SEV-SNP, or an accompanying TDX quote) vouches for a JSON list of keys,
// one of which signs the quote of the VM's virtual TPM. Source: Microsoft, "Azure confidential VM guest attestation design".

import { createHash, createPublicKey, type KeyObject } from 'node:crypto';
import { z } from 'zod';
import { Bytes } from '../bytes.ts';
import { sameBytes } from '../certificates.ts';
import { judgeReport, verifySignedReport, type SnpCollateral } from '../amd-snp/verify.ts';
import { snpReportBytes } from '../amd-snp/report.ts';
import { checking, type Checks } from '../checks.ts';
import type { VerifyContext } from '../context.ts';
import { parsing, permit, verify } from '../errors.ts';
import { judgeQuote, verifySignedQuote } from '../intel-dcap/verify.ts';
import type { DcapCollateral } from '../intel-dcap/collateral.ts';
import type { VerifiedEvidence } from '../proved.ts';
import { judgePcrs, verifyTpmQuote, type QuoteFacts, type TpmQuote } from '../tpm2/quote.ts';
import type { AzureEvidence } from './evidence.ts';

type AzureCollateral = { readonly snp: Omit<SnpCollateral, 'vcek' | 'vlek'>; readonly dcap: DcapCollateral };

const headerBytes = 32;
const signature = 'HCLA';
const snpType = 2;
const tdxType = 4;
const sha256Type = 1;
/**
 * The privilege level (VMPL) of the paravisor, which hosts the virtual TPM. A report from any other level comes from the guest, which could
 * vouch for a fake TPM.
 */
const paravisorLevel = 0;

type HclReport = {
  readonly type: 'snp' | 'tdx';
  /** The SNP report. With TDX this is an unsigned report, and the TDX quote is verified instead. */
  readonly hardware: Uint8Array;
  readonly runtimeJson: Uint8Array;
};

function readHclReport(bytes: Uint8Array): HclReport {
  const reader = new Bytes(bytes);
  if (Buffer.from(reader.take(4)).toString('latin1') !== signature)
    throw new TypeError('the data is not an Azure HCL report');
  reader.take(headerBytes - 4);
  const hardware = reader.take(snpReportBytes);
  reader.take(8);
  const type = reader.u32();
  const hash = reader.u32();
  if ((type !== snpType && type !== tdxType) || hash !== sha256Type)
    throw new TypeError('the Azure HCL report has an unsupported report type or hash type');
  return { type: type === snpType ? 'snp' : 'tdx', hardware, runtimeJson: reader.take(reader.u32()) };
}

const runtimeSchema = z.object({
  keys: z.array(
    z.looseObject({ kid: z.string(), kty: z.string(), n: z.string().optional(), e: z.string().optional() }),
  ),
});

/** Returns the virtual TPM's attestation key from the runtime JSON. Throws if it is missing. */
function attestationKey(json: Uint8Array): KeyObject {
  const { keys } = runtimeSchema.parse(JSON.parse(Buffer.from(json).toString('utf8')));
  const key = keys.find(({ kid, kty }) => kid === 'HCLAkPub' && kty === 'RSA');
  if (key?.n === undefined || key.e === undefined) throw new TypeError('the attestation key is missing');
  return createPublicKey({ key: { kty: 'RSA', n: key.n, e: key.e }, format: 'jwk' });
}

function verifyInner(
  { runtimeJson }: HclReport,
  reportData: Uint8Array,
  quote: TpmQuote,
  { binding }: VerifyContext,
  checks: Checks,
): QuoteFacts {
  checks.begin('report');
  const hash = createHash('sha256').update(runtimeJson).digest();
  verify(sameBytes(reportData.subarray(0, 32), hash), 'runtime-data-mismatch');
  const key = parsing(() => attestationKey(runtimeJson), 'runtime-data-mismatch');
  return verifyTpmQuote(quote, key, binding, checks);
}

/**
 * Verifies the hardware report and the virtual TPM's quote, and checks both against the policy.
 * @throws VerificationError, PolicyError.
 */
export function verifyAzure(
  evidence: AzureEvidence,
  collateral: AzureCollateral,
  context: VerifyContext,
): VerifiedEvidence {
  return checking((checks) => {
    const hcl = parsing(() => readHclReport(evidence.hclReport));
    const judge = hcl.type === 'snp' ? verifySnpInside : verifyTdxInside;
    const { inner, judged } = judge(hcl, evidence, collateral, context, checks);
    checks.begin('software');
    judgePcrs(evidence.quote.pcrs, inner, context.policy);
    const { pcrs, measurement, mrTd } = context.policy;
    // PCR values can be trusted only if the policy also pins the firmware that maintains them, because any guest can vouch for a fake
    // virtual TPM.
    checks.compared('software', pcrs !== undefined && (hcl.type === 'snp' ? measurement : mrTd) !== undefined);
    const { nonce, pcrDigest, pcrSelection } = inner;
    return {
      kind: 'azure-vtpm',
      class: 'hardware',
      facts: { ...judged.facts, nonce, pcrDigest, pcrSelection },
      validUntilMs: judged.validUntilMs,
      checks: checks.list,
    };
  });
}

function verifySnpInside(
  hcl: HclReport,
  { vcek, quote }: AzureEvidence,
  { snp }: AzureCollateral,
  context: VerifyContext,
  checks: Checks,
) {
  const signed = verifySignedReport(hcl.hardware, { ...snp, vcek, vlek: null }, context, checks);
  const inner = verifyInner(hcl, signed.report.reportData, quote, context, checks);
  checks.begin('settings');
  permit(signed.report.vmpl === paravisorLevel, 'vmpl-not-allowed');
  return { inner, judged: judgeReport(signed, snp.crl, context, checks) };
}

function verifyTdxInside(
  hcl: HclReport,
  { tdQuote, quote }: AzureEvidence,
  { dcap }: AzureCollateral,
  context: VerifyContext,
  checks: Checks,
) {
  verify(tdQuote !== null, 'malformed-evidence');
  const signed = verifySignedQuote(tdQuote, null, context, checks);
  const inner = verifyInner(hcl, signed.quote.body.report.reportData, quote, context, checks);
  // Azure starts all TDX guests without SEPT_VE_DISABLE, because its paravisor, not the guest, handles these exceptions.
  const policy = { requireSeptVeDisable: false, ...context.policy };
  return { inner, judged: judgeQuote(signed, dcap, { ...context, policy }, checks) };
}
