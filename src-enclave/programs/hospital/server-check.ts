// Verifies the server's attestation evidence before a hospital sends any of its data. The evidence must satisfy the policy at the current
// time, and must be bound to this connection. If the terms say that the server is not attested, only its identity is verified.

import { verifyEvidenceFile } from '../../security/attestation/evidence-file.ts';
import { bindingFor } from '../../security/attestation/connection-binding.ts';
import { PolicyError, VerificationError, type PolicyCode } from '../../security/attestation/errors.ts';
import { acceptPolicy, PolicyFileError } from '../../security/attestation/policy-file.ts';
import type { Check, CheckId, VerifiedEvidence } from '../../security/attestation/proved.ts';
import type { Clock } from '../../common/base/clock.ts';
import { Failure, type FailureCode, type FailureMessage, type Phrase } from '../../common/base/failure.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { decodeEvidence } from '../../security/channel/evidence-message.ts';
import { isSignedByServer } from '../../security/channel/server-identity.ts';
import { clockToleranceMs, type StudyTerms } from '../../common/schemas/study/study.ts';

/** Returns a hint about clock skew if it is large enough to explain a rejected date, and otherwise null. */
function clockNote(clockSkewMs: number | null): Phrase | null {
  if (clockSkewMs === null || Math.abs(clockSkewMs) <= clockToleranceMs) return null;
  const count = Math.round(Math.abs(clockSkewMs) / 60_000);
  return sentence('failures.clockSkew', {
    count,
    direction: sentence(clockSkewMs > 0 ? 'failures.clockAhead' : 'failures.clockBehind'),
  });
}

const datesInCode = /expired|not-yet-valid/;

/** What the check needs of a study's terms. There is no recipe if the connection belongs to no study. */
export type CheckedTerms = Pick<StudyTerms, 'isSimulated' | 'unattested'> & {
  readonly recipe?: StudyTerms['recipe'] | undefined;
};

/** Evidence that was checked, with everything needed to check it again. */
export type SeenEvidence = {
  readonly atMs: number;
  /** The evidence message as received, with its kind, evidence and collateral. */
  readonly message: Uint8Array;
  /** The 64 bytes to which the evidence must be bound. */
  readonly reportData: Uint8Array;
  readonly policy: Uint8Array;
  readonly policyVersion: number | null;
  readonly verdict:
    | { readonly isAccepted: true; readonly proved: VerifiedEvidence }
    | { readonly isAccepted: false; readonly code: string; readonly checks: readonly Check[] };
};

/** The failure for a server whose evidence was rejected. It carries the verifier's error code and the results of the checks so far. */
export class ServerRefused extends Failure {
  readonly reason: string;
  readonly checks: readonly Check[];

  constructor(
    code: FailureCode,
    message: FailureMessage,
    error: PolicyFileError | VerificationError | PolicyError,
    options: ErrorOptions,
  ) {
    super(code, message, options);
    this.reason = error.code;
    this.checks = error instanceof PolicyFileError ? [] : error.checks;
  }
}

/** The result for a server that has shown only that it holds the key named in the terms. */
type IdentifiedServer = Omit<VerifiedEvidence, 'kind' | 'class'> & {
  readonly kind: 'server-key';
  readonly class: 'unattested';
};
export type VerifiedServer = VerifiedEvidence | IdentifiedServer;

type ServerCheck = (
  evidence: Uint8Array,
  reportData: Uint8Array,
  clockSkewMs: number | null,
) => Promise<VerifiedServer>;

function identityCheck(serverKey: string): ServerCheck {
  return async (message, reportData) => {
    if (!isSignedByServer(serverKey, message, reportData)) throw failureFor('server-key-wrong', 'serverKeyWrong');
    const facts = { serverKey };
    return await Promise.resolve({ kind: 'server-key', class: 'unattested', facts, validUntilMs: null, checks: [] });
  };
}

/**
 * Enforces the minimum that a real study requires of evidence, even if its policy omits it. A policy that lists the software for one kind
 * of machine says nothing about other kinds, and anybody can rent a genuine one of those and run arbitrary software on it.
 * @throws PolicyError.
 */
export function expectAttested(terms: CheckedTerms, proved: VerifiedEvidence): void {
  if (terms.isSimulated) return;
  const refuse = (code: PolicyCode, failed: CheckId): never => {
    const error = new PolicyError(code);
    error.checks = proved.checks.map((check) => (check.id === failed ? { id: failed, verdict: 'failed' } : check));
    throw error;
  };
  if (proved.class === 'simulated') refuse('simulated-not-allowed', 'root');
  if (terms.recipe?.federation.mode === 'split' && proved.class !== 'hardware') refuse('hardware-not-proved', 'root');
  if (!proved.checks.some(({ id, verdict }) => id === 'software' && verdict === 'proved'))
    refuse('measurement-not-allowed', 'software');
}

/**
 * Returns the function that checks a server's evidence against the invitation's policy. That function throws ServerRefused with
 * attestation-refused, policy-refused or clock-wrong. In an unattested study it throws Failure server-key-wrong.
 * @param lastVersion The highest policy version accepted here before, or 0 if there is none.
 * @param onSeen Receives the evidence and its verdict, and is awaited before the check returns or throws.
 */
export function serverCheck(
  { policy: policyText, terms }: { readonly policy: string; readonly terms: CheckedTerms },
  lastVersion: number,
  clock: Clock,
  onSeen: (seen: SeenEvidence) => Promise<void>,
): ServerCheck {
  if (terms.unattested) return identityCheck(terms.unattested.serverKey);
  const policyBytes = Buffer.from(policyText, 'utf8');
  return async (message, reportData, clockSkewMs) => {
    const atMs = clock.now();
    const seen = { atMs, message, reportData, policy: policyBytes };
    let policyVersion: number | null = null;
    const note = clockNote(clockSkewMs);
    const refused = (code: FailureCode, error: PolicyFileError | VerificationError | PolicyError): ServerRefused => {
      const isOfDates = note !== null && datesInCode.test(error.code);
      const refusal = failureMessage('serverNotAttested', {
        code: error.code,
        reason: error.message,
        clock: isOfDates && note,
      });
      return new ServerRefused(isOfDates ? 'clock-wrong' : code, refusal, error, { cause: error });
    };
    try {
      // The policy needs no signatures of its own, because the study office signed the invitation that carries it. It is checked each time,
      // because it may have expired.
      const { policy, version } = acceptPolicy(policyBytes, { trust: null, atMs, lastVersion });
      policyVersion = version;
      const { kind, evidence, collateral } = decodeEvidence(message);
      const binding = bindingFor(kind, reportData, reportData.subarray(0, 32));
      const proved = verifyEvidenceFile(kind, { evidence, collateral }, { atMs, binding, policy });
      expectAttested(terms, proved);
      await onSeen({ ...seen, policyVersion, verdict: { isAccepted: true, proved } });
      return proved;
    } catch (error) {
      const isOfPolicyFile = error instanceof PolicyFileError;
      if (!isOfPolicyFile && !(error instanceof VerificationError) && !(error instanceof PolicyError)) throw error;
      const refusal = refused(isOfPolicyFile ? 'policy-refused' : 'attestation-refused', error);
      const { reason, checks } = refusal;
      await onSeen({ ...seen, policyVersion, verdict: { isAccepted: false, code: reason, checks } });
      throw refusal;
    }
  };
}
