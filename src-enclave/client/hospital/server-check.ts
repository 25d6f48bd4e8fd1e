// What a hospital asks of the server's evidence before a byte leaves: its policy, now, and that the evidence answers this
// connection.

import { verifyEvidenceFile } from '../../attestation/evidence-file.ts';
import { bindingFor } from '../../attestation/connection-binding.ts';
import { PolicyError, VerificationError, type PolicyCode } from '../../attestation/errors.ts';
import { acceptPolicy, PolicyFileError } from '../../attestation/policy-file.ts';
import type { Check, CheckId, Proved } from '../../attestation/proved.ts';
import type { Clock } from '../../base/clock.ts';
import { Failure, type FailureCode } from '../../base/failure.ts';
import { decodeEvidence } from '../../channel/evidence-message.ts';
import { clockToleranceMs, type InvitationBody, type StudyTerms } from '../../protocol/study/study.ts';

const minutes = (milliseconds: number): string => {
  const count = Math.round(Math.abs(milliseconds) / 60_000);
  return `${count} minute${count === 1 ? '' : 's'} ${milliseconds > 0 ? 'ahead of' : 'behind'}`;
};

/** The clock, where it may be why something is refused for its dates. */
function clockNote(clockSkewMs: number | null): string {
  if (clockSkewMs === null || Math.abs(clockSkewMs) <= clockToleranceMs) return '';
  return ` The clock of this computer is ${minutes(clockSkewMs)} the server's: correct it first.`;
}

const datesInCode = /expired|not-yet-valid/;

/** Evidence that was looked at, with everything that is needed to look at it again. */
export type SeenEvidence = {
  readonly atMs: number;
  /** As it came: kind, evidence, collateral. */
  readonly message: Uint8Array;
  /** What it must answer, 64 bytes. */
  readonly reportData: Uint8Array;
  readonly policy: Uint8Array;
  readonly policyVersion: number | null;
  readonly verdict:
    | { readonly isAccepted: true; readonly proved: Proved }
    | { readonly isAccepted: false; readonly code: string; readonly checks: readonly Check[] };
};

/** What a refusal for its evidence carries: the code of the verifier, and how far it got. */
export class ServerRefused extends Failure {
  readonly reason: string;
  readonly checks: readonly Check[];

  constructor(
    code: FailureCode,
    message: string,
    error: PolicyFileError | VerificationError | PolicyError,
    options: ErrorOptions,
  ) {
    super(code, message, options);
    this.reason = error.code;
    this.checks = error instanceof PolicyFileError ? [] : error.checks;
  }
}

type ServerCheck = (evidence: Uint8Array, reportData: Uint8Array, clockSkewMs: number | null) => Promise<Proved>;

const nothing = 'Nothing of this hospital was sent.';

/**
 * What a study asks of evidence, whatever its policy leaves out. A policy that lists the software of one kind of machine is
 * silent on the others, and anybody can rent a genuine one of those and run on it what he likes.
 * @throws PolicyError.
 */
export function expectProved(
  { isSimulated, recipe }: Pick<StudyTerms, 'isSimulated' | 'recipe'>,
  proved: Proved,
): void {
  if (isSimulated) return;
  const refuse = (code: PolicyCode, failed: CheckId): never => {
    const error = new PolicyError(code);
    error.checks = proved.checks.map((check) => (check.id === failed ? { id: failed, verdict: 'failed' } : check));
    throw error;
  };
  if (proved.class === 'simulated') refuse('simulated-not-allowed', 'root');
  if (recipe.split !== undefined && proved.class !== 'hardware') refuse('hardware-not-proved', 'root');
  if (!proved.checks.some(({ id, verdict }) => id === 'software' && verdict === 'proved'))
    refuse('measurement-not-allowed', 'software');
}

/**
 * The check of a hospital that goes by its invitation. It throws ServerRefused with attestation-refused, policy-refused or
 * clock-wrong.
 * @param lastVersion Of the policy, used here before; 0 for none.
 * @param onSeen Is waited for before the answer is given.
 */
export function serverCheck(
  { policy: policyText, terms }: Pick<InvitationBody, 'policy' | 'terms'>,
  lastVersion: number,
  clock: Clock,
  onSeen: (seen: SeenEvidence) => Promise<void>,
): ServerCheck {
  const policyBytes = Buffer.from(policyText, 'utf8');
  return async (message, reportData, clockSkewMs) => {
    const atMs = clock.now();
    const seen = { atMs, message, reportData, policy: policyBytes };
    let policyVersion: number | null = null;
    const note = clockNote(clockSkewMs);
    const refused = (code: FailureCode, error: PolicyFileError | VerificationError | PolicyError): ServerRefused => {
      const isOfDates = note !== '' && datesInCode.test(error.code);
      const sentence = `The server was refused (${error.code}): ${error.message} ${nothing}${isOfDates ? note : ''}`;
      return new ServerRefused(isOfDates ? 'clock-wrong' : code, sentence, error, { cause: error });
    };
    try {
      // The invitation that carries it is signed by the study office. Each time: it may have run out since.
      const { policy, version } = acceptPolicy(policyBytes, { trust: null, atMs, lastVersion });
      policyVersion = version;
      const { kind, evidence, collateral } = decodeEvidence(message);
      const binding = bindingFor(kind, reportData, reportData.subarray(0, 32));
      const proved = verifyEvidenceFile(kind, { evidence, collateral }, { atMs, binding, policy });
      expectProved(terms, proved);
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
