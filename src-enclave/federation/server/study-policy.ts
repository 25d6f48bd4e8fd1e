// Holds the attestation policy against which hospitals verify this server. It is the policy that the server was started with, or a newer
// one that the study office has since sent and that hospitals fetch from the server.

import { describePolicy, PolicyFileError } from '../../security/attestation/policy-file.ts';
import { Failure } from '../../common/base/failure.ts';
import { readRenewal } from '../../security/channel/policy-renewal.ts';
import type { OfficeView } from '../../common/schemas/study/office.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';
import type { StudyHistory } from './study-history.ts';

type StudyPolicyOptions = {
  /** The content of the policy file that the server was started with. */
  readonly policyBytes: Uint8Array;
  readonly terms: Pick<StudyTerms, 'id' | 'unattested'>;
  readonly officeKey: string | null;
  readonly history: StudyHistory;
};

/** Parses a policy file. @throws Failure policy-refused if it is not a valid policy. */
export function policyFacts(bytes: Uint8Array): ReturnType<typeof describePolicy> {
  try {
    return describePolicy(bytes);
  } catch (error) {
    if (error instanceof PolicyFileError) throw new Failure('policy-refused', error.message, { cause: error });
    throw error;
  }
}

export class StudyPolicy {
  readonly #options: StudyPolicyOptions;
  #bytes: Uint8Array;
  /** The current policy as the office signed it. Null if the server's original policy is still in force. */
  #renewal: string | null = null;

  /** @throws Failure policy-refused if the file is not a valid policy. */
  constructor(options: StudyPolicyOptions) {
    this.#options = options;
    this.#bytes = options.policyBytes;
    const kept = options.history.policyRenewal();
    if (kept !== null) this.#take(kept);
    this.#facts();
  }

  /** Returns null for an unattested server, which has no policy. */
  #facts(): ReturnType<typeof policyFacts> | null {
    return this.#options.terms.unattested ? null : policyFacts(this.#bytes);
  }

  get bytes(): Uint8Array {
    return this.#bytes;
  }

  get renewal(): string | null {
    return this.#renewal;
  }

  get version(): number {
    return this.#facts()?.version ?? 0;
  }

  get summary(): OfficeView['policy'] {
    const facts = this.#facts();
    return facts && { version: facts.version, validUntil: new Date(facts.validUntilMs).toISOString() };
  }

  /** Adopts and stores a renewed policy. @throws Failure policy-refused if it is not newer, or is not signed by the study office. */
  renew(renewal: string): void {
    const { history } = this.#options;
    if (!this.#take(renewal))
      throw new Failure(
        'policy-refused',
        `The attestation policy was rejected. It must be signed by the study office and have a higher version than the current policy (${this.version}).`,
      );
    history.keepPolicy(this.version, renewal);
  }

  #take(renewal: string): boolean {
    const { officeKey, terms } = this.#options;
    const text = officeKey === null ? null : readRenewal(Buffer.from(renewal), terms.id, officeKey);
    if (text === null || this.#facts() === null) return false;
    const bytes = Buffer.from(text);
    if (policyFacts(bytes).version <= this.version) return false;
    this.#bytes = bytes;
    this.#renewal = renewal;
    return true;
  }
}
