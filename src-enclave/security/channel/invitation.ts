// Creates and reads invitation files. The study office signs them, and the hospital verifies the signature before it trusts their content.
// Each invitation's secret is derived from the study's secret, so the server needs no list of issued invitations.

import { createHmac, createPublicKey, hkdfSync, randomBytes, sign, verify, type KeyObject } from 'node:crypto';
import { canonicalJson, sha256OfJson } from '../../common/base/digest.ts';
import { Failure, orFail, translatable, type FailureMessage } from '../../common/base/failure.ts';
import {
  decodeTerms,
  invitationFileSchema,
  signedForm,
  summedStageOf,
  termsSchema,
  type HospitalClaim,
  type InvitationBody,
  type StudyTerms,
} from '../../common/schemas/study/study.ts';
import { devicePublicBytes, ed25519PrivateKey, ed25519PublicKey } from './device-evidence.ts';
import { membershipOf } from './membership.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import { everyoneIn } from '../../common/schemas/study/count-terms.ts';
import { isFromNewerRelease, newerReleaseMessage } from '../../common/schemas/study/newer-release.ts';
import type { Card } from '../../common/schemas/study/consortium.ts';

const maxFileBytes = 2_000_000;

/**
 * Parses the study's secret from its file.
 * @throws Failure study-invalid.
 */
export function parseStudySecret(bytes: Uint8Array): Uint8Array {
  const secret = Buffer.from(Buffer.from(bytes).toString('utf8').trim(), 'hex');
  if (secret.length === 32) return secret;
  throw failureFor('study-invalid', 'studySecretDamaged');
}

/** Returns the hash of the terms (64 hexadecimal digits), which is what a hospital approves. */
export function termsHash(terms: StudyTerms): string {
  return sha256OfJson(signedForm(terms));
}

/** The fields of an invitation from which its secret is derived: the study, the invitee, the validity period, a nonce and the role. */
type EnrolmentFields = Pick<HospitalClaim, 'study' | 'hospital' | 'issuedAt' | 'expiresAt' | 'nonce' | 'validates'>;

/** Derives an invitation's 32-byte enrolment secret, which the server can recompute from the study's secret. */
export function enrolmentSecretOf(
  studySecret: Uint8Array,
  { study, hospital, issuedAt, expiresAt, nonce, validates }: EnrolmentFields,
): Uint8Array {
  return createHmac('sha256', studySecret)
    .update('cloister/1 enrolment')
    .update(canonicalJson({ study, hospital, issuedAt, expiresAt, nonce, ...(validates && { validates }) }))
    .digest();
}

/** Derives the secret that the study office shares with its server. Both hold the study's secret. */
export function officeSecretOf(studySecret: Uint8Array, study: string): Uint8Array {
  return createHmac('sha256', studySecret).update('cloister/1 office').update(study).digest();
}

export function transferKeyOf(enrolmentSecret: Uint8Array): Uint8Array {
  return new Uint8Array(hkdfSync('sha256', enrolmentSecret, new Uint8Array(), 'cloister/1 transfer names', 32));
}

/** Derives 32 bytes from the study office's private key, which the server does not have. */
function fromOfficeKey(office: KeyObject, purpose: string): Buffer {
  const key = office.export({ format: 'der', type: 'pkcs8' });
  return Buffer.from(hkdfSync('sha256', key, new Uint8Array(), `cloister/1 ${purpose}`, 32));
}

/** Derives a secret that all hospitals in a study share. */
const peersSecretOf = (issuer: KeyObject, study: string): string =>
  fromOfficeKey(issuer, `hospitals ${study}`).toString('base64');

/** Returns the key that issues a study's credentials. A further study has its own, so that none of them is valid in another study. */
const issuerOf = (office: KeyObject, terms: StudyTerms): KeyObject =>
  terms.consortium?.nonce === undefined
    ? office
    : ed25519PrivateKey(fromOfficeKey(office, `study ${termsHash(terms)}`));

/** Derives the offer secret of one invitation. */
export function offerSecretOf(office: KeyObject, of: Card['invitation'] & Pick<Card, 'hospital'>): string {
  const { hospital, termsHash: hash, nonce, issuedAt } = of;
  return fromOfficeKey(office, `offers ${JSON.stringify([hospital, hash, nonce, issuedAt])}`).toString('base64');
}

type NewInvitation = Omit<
  InvitationBody,
  'schema' | 'issuedAt' | 'nonce' | 'enrolmentSecret' | 'peersSecret' | 'membership' | 'offerSecret'
> & { readonly issuedAt?: string; readonly isOffer?: true };

const signedInvitation = (body: InvitationBody): object => ({ ...body, terms: signedForm(body.terms) });

export function makeInvitation(
  { isOffer, ...given }: NewInvitation,
  studySecret: Uint8Array,
  office: KeyObject,
): string {
  const { issuedAt = new Date().toISOString() } = given;
  const nonce = randomBytes(16).toString('base64');
  const { terms, hospital, expiresAt } = given;
  const { mode, isSecure, hasValidationSums, ownKeys, unattested, flower } = decodeTerms(terms);
  const hasMemberSums = hasValidationSums || summedStageOf(terms) !== undefined || (mode === 'steps' && isSecure);
  const isValidator =
    given.validates ?? (terms.counts?.given !== undefined || terms.counts?.validators?.includes(hospital));
  const role = isValidator ? { validates: true as const } : {};
  const seat = { study: terms.id, hospital, issuedAt, expiresAt, nonce, ...role };
  const enrolmentSecret = Buffer.from(enrolmentSecretOf(studySecret, seat)).toString('base64');
  const issuer = issuerOf(office, terms);
  const body: InvitationBody = {
    schema: 1,
    ...given,
    ...role,
    ...(terms.counts && { peersSecret: peersSecretOf(issuer, terms.id) }),
    issuedAt,
    nonce,
    enrolmentSecret,
    ...(mode === 'rounds' && isSecure && { peersSecret: peersSecretOf(issuer, terms.id) }),
    ...((ownKeys ?? unattested ?? flower?.officeKey ?? hasMemberSums) && {
      membership: membershipOf(issuer, hospital),
    }),
    ...(terms.consortium &&
      !isOffer && { offerSecret: offerSecretOf(office, { hospital, termsHash: termsHash(terms), nonce, issuedAt }) }),
  };
  const invitation = signedInvitation(body);
  const value = sign(null, Buffer.from(canonicalJson(invitation)), office).toString('base64');
  const key = Buffer.from(devicePublicBytes(createPublicKey(office))).toString('base64');
  return `${JSON.stringify({ invitation, signature: { key, value } }, null, 2)}\n`;
}

export type CheckedInvitation = {
  readonly invitation: InvitationBody;
  /** The study office's public key (64 hexadecimal digits), to be confirmed with the office out of band. */
  readonly officeKey: string;
  readonly termsHash: string;
};

/**
 * Parses an invitation and verifies its signature.
 * @param officeKey The key that must have signed it. If null, the key in the file is used, and the user compares its confirmation code.
 * @throws Failure invitation-invalid.
 */
export function readInvitation(bytes: Uint8Array, officeKey: string | null = null): CheckedInvitation {
  const refused = (what: FailureMessage, error?: unknown): Failure =>
    failureFor('invitation-invalid', 'invitationRefused', { problem: what.sentence }, { cause: error });
  // Recognise a safetensors file, which starts with the length of its header followed by JSON.
  if (Buffer.from(bytes.subarray(8, 100_000)).includes('{"cloister":'))
    throw failureFor('invitation-invalid', 'invitationIsServerFile');
  if (bytes.length > maxFileBytes) throw refused(failureMessage('invitationTooLarge'));
  let json: unknown;
  try {
    json = parseJsonBytes(bytes);
  } catch (error) {
    throw refused(failureMessage('notAnInvitation'), error);
  }
  const parsed = invitationFileSchema.safeParse(json);
  if (isFromNewerRelease(invitationFileSchema, json))
    throw new Failure(
      'invitation-invalid',
      translatable(newerReleaseMessage('This invitation'), 'fileOfNewerRelease'),
      { cause: parsed.error },
    );
  if (!parsed.success) throw refused(failureMessage('invitationMalformed'), parsed.error);
  const { invitation, signature } = parsed.data;
  const key = Buffer.from(signature.key, 'base64');
  const isSigned = verify(
    null,
    Buffer.from(canonicalJson(signedInvitation(invitation))),
    ed25519PublicKey(key),
    Buffer.from(signature.value, 'base64'),
  );
  if (!isSigned) throw refused(failureMessage('invitationUnsigned', { office: invitation.terms.office }));
  if (officeKey !== null && officeKey.toLowerCase() !== key.toString('hex'))
    throw refused(failureMessage('invitationOfOtherKey'));
  if (!everyoneIn(invitation.terms).includes(invitation.hospital) && invitation.terms.mayAddHospitals !== true)
    throw refused(failureMessage('invitationForOutsider'));
  return { invitation, officeKey: key.toString('hex'), termsHash: termsHash(invitation.terms) };
}

/**
 * Parses the study terms that the office wrote.
 * @throws Failure study-invalid.
 */
export function readTerms(bytes: Uint8Array): StudyTerms {
  const invalid = failureMessage('studyFileInvalid');
  const json = orFail('study-invalid', invalid, () => parseJsonBytes(bytes));
  const message = isFromNewerRelease(termsSchema, json)
    ? translatable(newerReleaseMessage('This study file'), 'fileOfNewerRelease')
    : invalid;
  return orFail('study-invalid', message, () => termsSchema.parse(json));
}
