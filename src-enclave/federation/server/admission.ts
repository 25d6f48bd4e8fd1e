// Decides who may connect: the study office, or a hospital of the study with the device key that is enrolled under its name. Enrolling
// requires the secret from an invitation. Only the handshake's `finished` messages prove that secret, so a key is stored after them and
// never before.

import { z } from 'zod';
import type { Clock } from '../../common/base/clock.ts';
import { Failure } from '../../common/base/failure.ts';
import { verifyDeviceEvidence } from '../../security/channel/device-evidence.ts';
import { ChannelError } from '../../security/channel/errors.ts';
import { enrolmentSecretOf, officeSecretOf } from '../../security/channel/invitation.ts';
import { officeClaimSchema } from '../../common/schemas/study/office.ts';
import { claimSchema, type StudyTerms } from '../../common/schemas/study/study.ts';
import { expectAttestedHospital } from './hospital-evidence.ts';
import type { StudyDatabase } from './study-database.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import { everyoneIn } from '../../common/schemas/study/count-terms.ts';
import type { Card } from '../../common/schemas/study/consortium.ts';

type Device = {
  /** The public key of the peer's device, as 64 hexadecimal digits. */
  readonly deviceKey: string;
  readonly enrolmentSecret: Uint8Array;
};
export type AdmittedHospital = Device & {
  readonly hospital: string;
  /** A random id that the hospital's process generated. */
  readonly process: string;
  readonly validates?: true | undefined;
  readonly card?: Card | undefined;
};
/** The study office has no hospital's name. */
export type Admitted = AdmittedHospital | (Device & { readonly hospital: null });

type AdmissionOptions = {
  readonly terms: StudyTerms;
  readonly studySecret: Uint8Array;
  /** The study office's public key, as 64 hexadecimal digits. Null if the server was not given it. */
  readonly officeKey: string | null;
  readonly clock: Clock;
  readonly database: StudyDatabase;
};

export class Admission {
  readonly #options: AdmissionOptions;
  readonly #devices: Map<string, string>;
  /** When each hospital's enrolment was last reset by `free`. Invitations issued before that time are void. */
  #closed: ReadonlyMap<string, string>;

  constructor(options: AdmissionOptions) {
    this.#options = options;
    this.#devices = new Map(options.database.devices());
    this.#closed = options.database.closedPlaces();
  }

  /**
   * Checks a peer's claim during the handshake, without enrolling it.
   * @throws ChannelError message-malformed, evidence-forged; Failure enrolment-refused, invitation-expired, machine-refused.
   */
  check(evidence: Uint8Array, reportData: Uint8Array, policyBytes: Uint8Array): Admitted {
    const { terms, studySecret, clock, officeKey } = this.#options;
    const claim = readClaim(evidence);
    const deviceKey = verifyDeviceEvidence(new Uint8Array(Buffer.from(claim.device, 'base64')), reportData);
    if ('isOffice' in claim) {
      if (claim.study !== terms.id || deviceKey !== officeKey)
        throw refused(
          'The key does not belong to this study’s office. Start the server with the file created by cloister study.',
        );
      const enrolmentSecret = officeSecretOf(studySecret, claim.study);
      return { hospital: null, deviceKey, enrolmentSecret };
    }
    const mayTakePart = everyoneIn(terms).includes(claim.hospital) || terms.mayAddHospitals === true;
    if (claim.study !== terms.id || !mayTakePart)
      throw refused('This hospital is not part of the study. Ask the study office for an invitation.');
    const enrolled = this.#devices.get(claim.hospital);
    if (enrolled !== undefined && enrolled !== deviceKey)
      throw refused(
        `Another computer has already joined as ${claim.hospital}. Use that computer, or ask the study office to free the hospital’s place.`,
      );
    const closedAt = this.#closed.get(claim.hospital);
    if (enrolled === undefined && closedAt !== undefined && claim.issuedAt <= closedAt)
      throw refused('The study office has revoked this invitation. Ask the study office for a new invitation.');
    if (enrolled === undefined && clock.now() > Date.parse(claim.expiresAt))
      throw new Failure(
        'invitation-expired',
        'The invitation expired before it was used. Ask the study office for a new invitation.',
      );
    if (terms.attestsHospitals) expectAttestedHospital(claim.machine, reportData, policyBytes, clock.now());
    const enrolmentSecret = enrolmentSecretOf(studySecret, claim);
    return {
      hospital: claim.hospital,
      deviceKey,
      enrolmentSecret,
      process: claim.process,
      validates: claim.validates,
      card: claim.card,
    };
  }

  /** Enrols this device as the hospital's only computer. Call it only after the handshake has finished. */
  enrol(hospital: string, deviceKey: string): void {
    const taken = this.#devices.get(hospital);
    if (taken === deviceKey) return;
    // If two computers with the same invitation have both passed `check`, the first to enrol is kept and the second is refused.
    if (taken !== undefined) throw refused(`Another computer has just joined as ${hospital}.`);
    this.#options.database.enrol(hospital, deviceKey, new Date(this.#options.clock.now()));
    this.#devices.set(hospital, deviceKey);
  }

  isTaken(hospital: string): boolean {
    return this.#devices.has(hospital);
  }

  /** Returns when the hospital's place was reset, unless it has joined again since. */
  resetAt(hospital: string): string | undefined {
    return this.isTaken(hospital) ? undefined : this.#closed.get(hospital);
  }

  /** Removes the device that is enrolled for a hospital, and voids the hospital's earlier invitations. */
  free(hospital: string): void {
    this.#options.database.freePlace(hospital, new Date(this.#options.clock.now()));
    this.#devices.delete(hospital);
    this.#closed = this.#options.database.closedPlaces();
  }
}

function refused(message: string): Failure {
  return new Failure('enrolment-refused', message);
}

const anyClaimSchema = z.union([claimSchema, officeClaimSchema]);

function readClaim(evidence: Uint8Array): z.infer<typeof anyClaimSchema> {
  try {
    return anyClaimSchema.parse(parseJsonBytes(evidence));
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof TypeError || error instanceof z.ZodError)
      throw new ChannelError('message-malformed', { cause: error });
    throw error;
  }
}
