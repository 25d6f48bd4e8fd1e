// Verifies evidence together with its collateral files, which are classified by their content. It can also detect the kind of an evidence
// file that a user supplies; on a connection, the peer states the kind.

import { z } from 'zod';
import { isAzureEvidence, readAzureEvidence } from './azure-vtpm/evidence.ts';
import { verifyAzure } from './azure-vtpm/verify.ts';
import { verifyNitro } from './aws-nitro/verify.ts';
import { snpReportBytes } from './amd-snp/report.ts';
import { verifySnp, type SnpCollateral } from './amd-snp/verify.ts';
import { pemBlocks, readCertificate } from './certificates.ts';
import type { Binding, Policy } from './context.ts';
import { fromHex } from './bytes.ts';
import { parsing } from './errors.ts';
import { readPinnedKeys, verifyConfidentialSpace, type PinnedKeys } from './google-confidential-space/verify.ts';
import { isGiven, type DcapCollateral } from './intel-dcap/collateral.ts';
import { verifyDcap } from './intel-dcap/verify.ts';
import { pinnedRoots } from './pinned-roots.ts';
import type { EvidenceKind, VerifiedEvidence } from './proved.ts';
import { isSimulated, verifySimulated } from './simulated/verify.ts';
import { readTpmEvidence, verifyTpm } from './tpm2/verify.ts';

export type FileKind = Exclude<EvidenceKind, 'rekor'>;

const maxFileBytes = 4_000_000;

/** Detects the kind of evidence from its content. Returns null if the format is not recognised. */
export function kindOfEvidence(bytes: Uint8Array): FileKind | null {
  if (bytes.length > maxFileBytes || bytes.length < 32) return null;
  const start = Buffer.from(bytes.subarray(0, 64)).toString('latin1').trimStart();
  if (start.startsWith('eyJ')) return 'google-confidential-space';
  if (start.startsWith('{')) {
    if (isSimulated(bytes)) return 'simulated';
    const text = Buffer.from(bytes).toString('utf8');
    return isAzureEvidence(text) ? 'azure-vtpm' : text.includes('"ak_public"') ? 'tpm2' : null;
  }
  const version = (bytes[0] ?? 0) + 256 * (bytes[1] ?? 0);
  // These are the first bytes of an untagged and a tagged COSE_Sign1 structure.
  if (bytes[0] === 0x84 || bytes[0] === 0xd2) return 'aws-nitro';
  if (bytes.length === snpReportBytes) return 'amd-snp';
  return version >= 3 && version <= 5 ? 'intel-dcap' : null;
}

const bundleSchema = z.object({
  pck_crl_issuer_chain: z.string().optional(),
  root_ca_crl: z.string().optional(),
  pck_crl: z.string().optional(),
  tcb_info_issuer_chain: z.string().optional(),
  tcb_info: z.string().optional(),
  tcb_info_signature: z.string().optional(),
  qe_identity_issuer_chain: z.string().optional(),
  qe_identity: z.string().optional(),
  qe_identity_signature: z.string().optional(),
});

const utf8 = (text: string | undefined): Uint8Array | null =>
  text === undefined ? null : new Uint8Array(Buffer.from(text, 'utf8'));

/** Parses Intel's collateral from the single JSON bundle that quoting libraries produce. Throws if it is malformed. */
function readDcapBundle(bytes: Uint8Array): DcapCollateral {
  const bundle = bundleSchema.parse(JSON.parse(Buffer.from(bytes).toString('utf8')));
  const hex = (text: string | undefined): Uint8Array | null => (text === undefined ? null : fromHex(text));
  const signed = (text: string | undefined, signature: string | undefined) =>
    text === undefined ? null : { text: utf8(text) ?? new Uint8Array(), signature: fromHex(signature ?? '') };
  return {
    tcbInfo: signed(bundle.tcb_info, bundle.tcb_info_signature),
    tcbSigningChain: utf8(bundle.tcb_info_issuer_chain),
    qeIdentity: signed(bundle.qe_identity, bundle.qe_identity_signature),
    qeIdentitySigningChain: utf8(bundle.qe_identity_issuer_chain),
    pckCrl: hex(bundle.pck_crl),
    pckCrlIssuerChain: utf8(bundle.pck_crl_issuer_chain),
    rootCaCrl: hex(bundle.root_ca_crl),
  };
}

/** Empty Intel collateral, for evidence that comes without any. */
export const noDcap: DcapCollateral = {
  tcbInfo: null,
  tcbSigningChain: null,
  qeIdentity: null,
  qeIdentitySigningChain: null,
  pckCrl: null,
  pckCrlIssuerChain: null,
  rootCaCrl: null,
};

type SortedCollateral = {
  readonly dcap: DcapCollateral;
  readonly snp: SnpCollateral;
  readonly keys: PinnedKeys | null;
  /** The supplied certificates as PEM, leaf first, for use as a PCK chain. Null if there are none. */
  readonly certificates: Uint8Array | null;
};

/**
 * Classifies collateral files by their content. Throws for malformed JSON or PEM; any other unrecognised file is taken for a revocation
 * list.
 */
function sortCollateral(files: readonly Uint8Array[]): SortedCollateral {
  let dcap = noDcap;
  let keys: PinnedKeys | null = null;
  let crl: Uint8Array | null = null;
  const certificates: Uint8Array[] = [];
  for (const file of files) {
    const text = Buffer.from(file).toString('latin1');
    if (text.trimStart().startsWith('{')) {
      if (text.includes('"keys"')) keys = readPinnedKeys(file);
      else dcap = readDcapBundle(file);
    } else if (text.includes('-----BEGIN X509 CRL-----')) crl = file;
    else if (text.includes('-----BEGIN CERTIFICATE-----')) certificates.push(...pemBlocks(text));
    else
      try {
        readCertificate(file);
        certificates.push(file);
      } catch {
        // The only other DER input is a revocation list. If the file is not one, the verifier reports that.
        crl = file;
      }
  }
  const read = certificates.map((der) => ({ der, certificate: readCertificate(der) }));
  const leaf = read.find(({ certificate }) => !certificate.isCa)?.der ?? null;
  const authorities = read.filter(({ certificate }) => certificate.isCa).map(({ der }) => der);
  const pem = (ders: readonly Uint8Array[]): Uint8Array | null =>
    ders.length === 0
      ? null
      : utf8(
          ders
            .map(
              (der) =>
                `-----BEGIN CERTIFICATE-----\n${Buffer.from(der).toString('base64')}\n-----END CERTIFICATE-----\n`,
            )
            .join(''),
        );
  return {
    dcap,
    snp: { vcek: leaf, vlek: leaf, issuers: pem(authorities), crl },
    keys,
    certificates: pem(leaf === null ? authorities : [leaf, ...authorities]),
  };
}

type EvidenceFiles = {
  readonly evidence: Uint8Array;
  /** The collateral files (certificates, revocation lists and the like), in any order. */
  readonly collateral: readonly Uint8Array[];
};

export type FileContext = {
  readonly atMs: number;
  readonly binding: Binding;
  readonly policy: Policy;
  /**
   * Whether to trust keys of Google's attestation service that are among the collateral files. Set this only if the verifying party
   * supplied the files. Never set it on a connection, where the peer supplies them and could vouch for itself.
   */
  readonly pinsGivenKeys?: boolean;
};

/**
 * Verifies evidence against the root certificates that are bundled with this program.
 * @throws VerificationError, PolicyError.
 */
export function verifyEvidenceFile(
  kind: FileKind,
  { evidence, collateral }: EvidenceFiles,
  given: FileContext,
): VerifiedEvidence {
  const { dcap, snp, keys, certificates } = parsing(() => sortCollateral(collateral), 'collateral-mismatch');
  switch (kind) {
    case 'intel-dcap':
      return verifyDcap(evidence, certificates, dcap, { ...given, roots: pinnedRoots('intel') });
    case 'amd-snp':
      return verifySnp(evidence, snp, { ...given, roots: pinnedRoots('amd') });
    case 'aws-nitro':
      return verifyNitro(evidence, { ...given, roots: pinnedRoots('aws') });
    case 'azure-vtpm': {
      const container = readAzureEvidence(evidence);
      const vcek = isGiven(container.vcek) ? container.vcek : snp.vcek;
      const roots = pinnedRoots('amd', 'intel');
      return verifyAzure({ ...container, vcek }, { snp, dcap }, { ...given, roots });
    }
    case 'google-confidential-space':
      return verifyConfidentialSpace(evidence, given.pinsGivenKeys === true ? keys : null, {
        ...given,
        roots: pinnedRoots('google'),
      });
    case 'simulated':
      return verifySimulated(evidence, given);
    case 'tpm2':
      return verifyTpm(readTpmEvidence(evidence), { ...given, roots: [] });
  }
}
