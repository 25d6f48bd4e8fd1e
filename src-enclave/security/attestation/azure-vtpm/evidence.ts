// Parses the JSON in which attesters deliver Azure's evidence. The first Confidential Containers format has no version, uses byte arrays
// and has a PEM certificate; later formats use encoded strings (trustee, az_snp_vtpm/compat.rs and az_tdx_vtpm/compat.rs).

import { z } from 'zod';
import { pemBlocks } from '../certificates.ts';
import { parsing } from '../errors.ts';
import type { TpmQuote } from '../tpm2/quote.ts';

export type AzureEvidence = {
  readonly hclReport: Uint8Array;
  readonly quote: TpmQuote;
  readonly tdQuote: Uint8Array | null;
  /** The VCEK certificate (DER) that accompanies an SNP report. Null if the evidence has none. */
  readonly vcek: Uint8Array | null;
};

const bytesIn = (encoding: 'base64url' | 'hex', most: number) =>
  z
    .union([z.string().max(2 * most), z.array(z.int().min(0).max(255)).max(most)])
    .transform((given) => new Uint8Array(typeof given === 'string' ? Buffer.from(given, encoding) : given));

const report = bytesIn('base64url', 32_768);
const quote = z.object({
  message: bytesIn('hex', 8192),
  signature: bytesIn('hex', 8192),
  pcrs: z.array(bytesIn('hex', 64)).max(32),
});
const vcek = z
  .string()
  .max(65_536)
  .transform((text) => pemBlocks(text)[0] ?? new Uint8Array(Buffer.from(text, 'base64url')));

const schema = z.union([
  z.object({ hcl_report: report, tpm_quote: quote, td_quote: report.optional(), vcek: vcek.optional() }),
  z.object({ report, quote, vcek }).transform((first) => ({
    hcl_report: first.report,
    tpm_quote: first.quote,
    td_quote: undefined,
    vcek: first.vcek,
  })),
]);

export function isAzureEvidence(text: string): boolean {
  return text.includes('"hcl_report"') || (text.includes('"report"') && text.includes('"vcek"'));
}

/** @throws VerificationError malformed-evidence. */
export function readAzureEvidence(json: Uint8Array): AzureEvidence {
  return parsing(() => {
    const given = schema.parse(JSON.parse(Buffer.from(json).toString('utf8')));
    return {
      hclReport: given.hcl_report,
      quote: given.tpm_quote,
      tdQuote: given.td_quote ?? null,
      vcek: given.vcek ?? null,
    };
  });
}
