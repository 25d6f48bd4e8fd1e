// Reads and writes the study office's folder of a study. It holds the files that stay at the office, and in `send` one file for the
// server's operator and one invitation for each hospital.

import type { KeyObject } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { approvesSoftware } from '../../security/attestation/context.ts';
import { hospitalRules } from '../../security/attestation/policy-file.ts';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { orFail } from '../../common/base/failure.ts';
import { devicePublicBytes } from '../../security/channel/device-evidence.ts';
import { makeInvitation, parseStudySecret, readTerms } from '../../security/channel/invitation.ts';
import {
  isServerAddress,
  nameInStudySchema,
  studyFiles,
  type InvitationBody,
  type StudyTerms,
} from '../../common/schemas/study/study.ts';
import { officeLocked, readOfficeKey, unlockOfficeKey } from './office-key.ts';
import { serverFileSuffix, writeServerFile } from './server-file.ts';
import { readStudyFiles } from './study-files.ts';
import { policyFacts } from './study-policy.ts';
import { everyoneIn } from '../../common/schemas/study/count-terms.ts';
import { noPolicy } from '../../common/schemas/study/unattested.ts';
import { hospitalNameIn } from '../../common/i18n/hospital-names.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';

const dayMs = 86_400_000;
const validatorsFile = 'validators.json';

export type OfficeFolder = {
  readonly path: string;
  readonly terms: StudyTerms;
  readonly studySecret: Uint8Array;
  /** The office's private key. Null if it is wrapped and was not unlocked. */
  readonly office: KeyObject | null;
  /** The office's public key, as 64 hexadecimal digits. */
  readonly officeKey: string;
  /** The server address and the policy that the latest invitations were made with. Null before the first invitation. */
  readonly server: string | null;
  readonly policy: string | null;
};

export type UnlockedFolder = OfficeFolder & { readonly office: KeyObject };

function readText(path: string): string | null {
  return existsSync(path) ? readFileSync(path, 'utf8') : null;
}

function readBeside(folder: string, name: string): Buffer {
  return orFail('study-invalid', failureMessage('officeFileMissing', { name }), () => readFileSync(join(folder, name)));
}

/** @param named The study's folder, or its study.json. @throws Failure study-invalid. */
export function officePath(named: string): string {
  const path = existsSync(join(named, studyFiles.terms)) ? named : dirname(named);
  if (existsSync(join(path, studyFiles.terms))) return path;
  throw failureFor('study-invalid', 'noStudyInFolder', { path: named });
}

/** @param named As for `officePath`. @throws Failure study-invalid. */
export function readOfficeFolder(named: string): OfficeFolder {
  const path = officePath(named);
  const { publicKey, privateKey } = readOfficeKey(path);
  return {
    path,
    terms: readTerms(readBeside(path, studyFiles.terms)),
    studySecret: parseStudySecret(readBeside(path, studyFiles.secret)),
    office: privateKey,
    officeKey: Buffer.from(devicePublicBytes(publicKey)).toString('hex'),
    server: readText(join(path, studyFiles.server))?.trim() ?? null,
    policy: readText(join(path, studyFiles.policy)),
  };
}

/** @param readings As for `unlockOfficeKey`. @throws Failure office-locked, passphrase-wrong, study-invalid. */
export async function unlocked(folder: OfficeFolder, readings: readonly string[]): Promise<UnlockedFolder> {
  return { ...folder, office: await unlockOfficeKey(folder.path, readings) };
}

/** Returns a policy for testing, valid for a year, that accepts a simulated server, which is not attested. */
export function testPolicy(now: Date): string {
  const at = (days: number): string => new Date(now.getTime() + days * dayMs).toISOString();
  const policy = {
    name: 'trial',
    version: 1,
    validFrom: at(-1),
    validUntil: at(365),
    accept: { allowSimulated: true },
  };
  return `${JSON.stringify({ schema: 1, policy, signatures: [] })}\n`;
}

/** The terms of a study, or the choices from which they will be made. */
export type ServerTerms = Pick<StudyTerms, 'isSimulated' | 'attestsHospitals'> & { readonly unattested?: unknown };

/** Returns the policy that follows from the kind of server, or null for an attested server, whose policy the office must supply. */
export const impliedPolicy = ({ unattested, isSimulated }: ServerTerms): string | null =>
  unattested ? noPolicy : isSimulated ? testPolicy(new Date()) : null;

/** Rejects settings that every hospital would refuse. @throws Failure option-invalid for the address, policy-refused for the policy. */
export function expectUsable(
  { isSimulated, attestsHospitals, unattested }: ServerTerms,
  server: string,
  policy: string,
): void {
  if (!isServerAddress(server)) throw failureFor('option-invalid', 'serverAddressInvalid');
  if (unattested !== undefined) {
    if (policy === noPolicy) return;
    throw failureFor('policy-refused', 'policyForUnattested');
  }
  const { policy: accepted, validUntilMs } = policyFacts(Buffer.from(policy));
  if (validUntilMs < Date.now()) throw failureFor('policy-refused', 'policyExpired');
  if (attestsHospitals && !approvesSoftware(hospitalRules(Buffer.from(policy)) ?? {}))
    throw failureFor('policy-refused', 'policyWithoutHospitals');
  if (isSimulated || approvesSoftware(accepted)) return;
  throw failureFor('policy-refused', 'policyWithoutServer');
}

/** @throws Failure option-invalid if the terms that the other hospitals agreed to do not allow this hospital to be invited. */
export function expectInvitable(terms: StudyTerms, hospital: string, validates = false): void {
  const { counts, mayAddHospitals } = terms;
  const hospitals = everyoneIn(terms);
  if (validates && counts?.results === undefined) throw failureFor('option-invalid', 'validatorsNotAllowed');
  if (validates && terms.hospitals.includes(hospital) && counts?.given === undefined)
    throw failureFor('option-invalid', 'trainerCannotValidate', { hospital: hospitalNameIn(terms, hospital) });
  if (hospitals.includes(hospital) || (mayAddHospitals === true && nameInStudySchema.safeParse(hospital).success))
    return;
  throw mayAddHospitals === true
    ? failureFor('option-invalid', 'hospitalIdInvalid', { hospital })
    : failureFor('option-invalid', 'hospitalNotInTerms', {
        hospital,
        hospitals: hospitals.map((id) => hospitalNameIn(terms, id)),
      });
}

export function invitationOf(
  { terms, studySecret, office }: OfficeFolder,
  given: Pick<InvitationBody, 'hospital' | 'server' | 'policy' | 'authority' | 'validates'> & {
    readonly days: number;
    readonly isOffer?: true;
  },
): { readonly text: string; readonly expiresAt: string } {
  if (office === null) throw officeLocked();
  const { days, ...invitation } = given;
  const expiresAt = new Date(Date.now() + days * dayMs).toISOString();
  return { text: makeInvitation({ ...invitation, terms, expiresAt }, studySecret, office), expiresAt };
}

/**
 * Returns the validators invited since the study was created, with the expiry of each invitation. The server does not know of a validator
 * until it connects.
 */
export function invitedValidators({ path }: Pick<OfficeFolder, 'path'>): Readonly<Record<string, string>> {
  return orFail('study-invalid', failureMessage('validatorsFileDamaged', { file: validatorsFile, path }), () =>
    z.record(z.string(), z.string()).parse(JSON.parse(readText(join(path, validatorsFile)) ?? '{}')),
  );
}

/** Records an invited validator. @param expiresAt When the invitation expires. Null removes the validator from the list. */
export async function awaitValidator(folder: OfficeFolder, hospital: string, expiresAt: string | null): Promise<void> {
  const all = { ...invitedValidators(folder), [hospital]: expiresAt ?? undefined };
  await writeFileAtomically(join(folder.path, validatorsFile), `${JSON.stringify(all)}\n`);
}

/**
 * Saves the server's address and attestation policy, and writes the file for the server's operator.
 * @returns The path of that file, or null for a study that is submitted to a running server.
 */
export async function writeForOperator(folder: OfficeFolder, server: string, policy: string): Promise<string | null> {
  const { path, terms, officeKey } = folder;
  await writeFileAtomically(join(path, studyFiles.server), `${server}\n`);
  await writeFileAtomically(join(path, studyFiles.policy), policy);
  if (terms.consortium?.isSubmitted) return null;
  const file = join(await sendFolder(path), `${terms.id}${serverFileSuffix}`);
  const { initialAdapter } = readStudyFiles(path);
  const secret = Buffer.from(folder.studySecret).toString('hex');
  await writeServerFile(file, { terms, server, policy, secret, officeKey, initialAdapter });
  return file;
}

/** Writes a hospital's invitation as a file in `send`. @returns The path of that file. */
export async function writeInvitation(
  folder: OfficeFolder,
  given: Parameters<typeof invitationOf>[1],
): Promise<string> {
  const file = join(await sendFolder(folder.path), `${given.hospital}.cloister-study`);
  const { text, expiresAt } = invitationOf(folder, given);
  await writeFileAtomically(file, text, 0o600);
  if (given.validates) await awaitValidator(folder, given.hospital, expiresAt);
  return file;
}

/** The paths of the files to send. `forOperator` is null in a Flower study, whose server receives Flower's files instead. */
export type SentFiles = { readonly forOperator: string | null; readonly invitations: readonly string[] };

/** Writes the file for the server's operator and an invitation for each hospital. */
export async function writeFilesToSend(
  folder: OfficeFolder,
  place: Omit<Parameters<typeof invitationOf>[1], 'hospital'>,
): Promise<SentFiles> {
  const { terms } = folder;
  const forOperator = terms.flower === undefined ? await writeForOperator(folder, place.server, place.policy) : null;
  const invitations: string[] = [];
  for (const hospital of everyoneIn(terms)) invitations.push(await writeInvitation(folder, { ...place, hospital }));
  return { forOperator, invitations };
}

async function sendFolder(path: string): Promise<string> {
  const folder = join(path, 'send');
  await mkdir(folder, { recursive: true, mode: 0o700 });
  return folder;
}
