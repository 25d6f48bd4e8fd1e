// Implements `cloister verify`, which checks a file of attestation evidence against the built-in roots of trust and a policy, at a given
// time. It opens no connection, and is loaded only when the command runs.

import { readFile } from 'node:fs/promises';
import { z } from 'zod';
import { AttestationError, PolicyError } from '../../../security/attestation/errors.ts';
import { kindOfEvidence, verifyEvidenceFile, type FileContext } from '../../../security/attestation/evidence-file.ts';
import {
  acceptPolicy,
  PolicyFileError,
  readPolicyTrust,
  type AcceptedPolicy,
} from '../../../security/attestation/policy-file.ts';
import type { Check, CheckId, Fact, VerifiedEvidence } from '../../../security/attestation/proved.ts';
import { isLogEntry, verifyEndorsementFiles } from '../../../security/attestation/rekor/endorsement-files.ts';
import { asFailure, Failure } from '../../../common/base/failure.ts';
import type { Invocation, GivenFlags } from '../invocation.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { localTime } from '../../../reports/local-time.ts';

const flagsSchema = z.object({
  collateral: z.array(z.string()).default([]),
  reportData: z
    .string()
    .regex(/^[0-9a-fA-F]{128}$/, '--report-data must be 128 hexadecimal digits')
    .optional(),
  nonce: z.string().max(512, '--nonce must be at most 512 characters').optional(),
  audience: z.string().max(2048, '--audience must be at most 2048 characters').optional(),
  at: z.iso.datetime({ offset: true, error: '--at must be an ISO 8601 time, such as 2026-11-27T12:00:00Z' }).optional(),
  policy: z.string().optional(),
  policyKeys: z.string().optional(),
});
type Flags = z.infer<typeof flagsSchema>;

const maxFileBytes = 8_000_000;

async function read(path: string): Promise<Uint8Array> {
  try {
    const bytes = await readFile(path);
    if (bytes.length <= maxFileBytes) return new Uint8Array(bytes);
  } catch (error) {
    const failure = asFailure(error, `reading ${path}`, 'try again');
    throw failure instanceof Failure
      ? failure
      : new Failure('option-invalid', `Cannot read ${path}. Check that the path is a file.`, { cause: error });
  }
  throw new Failure(
    'option-invalid',
    `${path} is larger than 8 MB, which is too large for evidence, collateral or a policy.`,
  );
}

function parseFlags(given: GivenFlags): Flags {
  const parsed = flagsSchema.safeParse(given);
  if (parsed.success) return parsed.data;
  throw new Failure('option-invalid', `${parsed.error.issues[0]?.message ?? 'An option is not valid'}.`);
}

async function policyOf({ policy, policyKeys }: Flags, atMs: number): Promise<AcceptedPolicy | null> {
  if (policy === undefined) {
    if (policyKeys === undefined) return null;
    throw new Failure('option-invalid', '--policy-keys requires --policy.');
  }
  try {
    const trust = policyKeys === undefined ? null : readPolicyTrust(await read(policyKeys));
    return acceptPolicy(await read(policy), { trust, atMs, lastVersion: 0 });
  } catch (error) {
    if (error instanceof PolicyFileError) throw new Failure('option-invalid', error.message, { cause: error });
    throw error;
  }
}

/** @throws Failure option-invalid if a file is unreadable, or is not recognised as evidence or as a policy. */
export async function verifyEvidence(path: string, { given, print }: Invocation): Promise<ExitCode> {
  const flags = parseFlags(given);
  const atMs = flags.at === undefined ? Date.now() : Date.parse(flags.at);
  const accepted = await policyOf(flags, atMs);
  const evidence = await read(path);
  const kind = isLogEntry(evidence) ? 'rekor' : kindOfEvidence(evidence);
  if (kind === null)
    throw new Failure(
      'option-invalid',
      `${path} is not in a supported evidence format. Expected an Intel quote, an AMD report, an AWS Nitro document, an Azure or TPM container, a Google token or a Rekor log entry.`,
    );
  const collateral = await Promise.all(flags.collateral.map(read));
  const { reportData, nonce, audience } = flags;
  const binding = Object.fromEntries(
    Object.entries({ reportData, nonce, audience }).filter(([, value]) => value !== undefined),
  );
  const context: FileContext = { atMs, binding, policy: accepted?.policy ?? {}, pinsGivenKeys: true };
  const policy =
    accepted === null ? null : { name: accepted.name, version: accepted.version, signers: accepted.signers };
  const about = { kind, at: new Date(atMs).toISOString(), policy };
  try {
    const proved =
      kind === 'rekor'
        ? verifyEndorsementFiles(evidence, collateral, context)
        : verifyEvidenceFile(kind, { evidence, collateral }, context);
    const validUntil = proved.validUntilMs === null ? null : new Date(proved.validUntilMs).toISOString();
    const { class: evidenceClass, facts, checks } = proved;
    print(
      { verdict: 'accepted', evidence: { ...about, class: evidenceClass, facts, validUntil, checks } },
      describeProved(proved, validUntil),
    );
    return exitCodes.ok;
  } catch (error) {
    if (!(error instanceof AttestationError)) throw error;
    const isPolicy = error instanceof PolicyError;
    const { code, message, checks } = error;
    print({ verdict: isPolicy ? 'policy-refused' : 'evidence-bad', code, message, evidence: { ...about, checks } }, [
      `Rejected: ${message} (${code})`,
      ...describeChecks(checks),
    ]);
    return isPolicy ? exitCodes.policyRefuses : exitCodes.evidenceBad;
  }
}

const checkNames: Readonly<Record<CheckId, string>> = {
  root: "Manufacturer's root key",
  certificate: 'Certificates, revocation',
  report: 'Report',
  settings: 'Settings',
  firmware: 'Firmware',
  software: 'Software',
  connection: 'Connection binding',
  machine: 'Machine identity',
};
const verdictMessages: Readonly<Record<Check['verdict'], string>> = {
  proved: 'verified',
  failed: 'FAILED',
  'not-checked': 'not checked (no expected value was given)',
};

function describeChecks(checks: readonly Check[]): readonly string[] {
  return checks.map(({ id, verdict }) => `  ${checkNames[id].padEnd(26)}${verdictMessages[verdict]}`);
}

function describeFact(fact: Fact): string {
  return typeof fact === 'string' ? fact : JSON.stringify(fact);
}

function describeProved(
  { kind, class: evidenceClass, facts, checks }: VerifiedEvidence,
  validUntil: string | null,
): readonly string[] {
  return [
    `Accepted: ${kind} (${evidenceClass}).`,
    ...describeChecks(checks),
    'Facts:',
    ...Object.entries(facts).map(([name, fact]) => `  ${name.padEnd(26)}${describeFact(fact)}`),
    ...(validUntil === null ? [] : [`Valid until ${localTime(validUntil)}.`]),
  ];
}
