// Reads what a server starts from: either the single file that the study office made for the operator, or the study's own folder.

import { createPublicKey } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Failure, hasCode, orFail } from '../../common/base/failure.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { failureMessage } from '../../common/i18n/failure-messages.ts';
import { devicePublicBytes } from '../../security/channel/device-evidence.ts';
import { parseStudySecret, readTerms } from '../../security/channel/invitation.ts';
import { floatTensors, readSafetensorsFile } from '../../ml/model/weights/safetensors-file.ts';
import { studyFiles, type StudyTerms } from '../../common/schemas/study/study.ts';
import { readServerFile, serverFileSuffix, unreadable } from './server-file.ts';

export type StudyFiles = {
  readonly terms: StudyTerms;
  readonly initialAdapter: NamedTensors;
  readonly studySecret: Uint8Array;
  /** The office's public key, as 64 hexadecimal digits. Null if the folder was handed over without the office's key. */
  readonly officeKey: string | null;
  /** The attestation policy. Null if the folder has none, in which case the operator must supply one. */
  readonly policyBytes: Buffer | null;
  /** The URL that hospitals connect to. Null if the files were read from a study's folder rather than from a server file. */
  readonly server: string | null;
};

/** @throws Failure no-permission; option-invalid if the file is missing or cannot be read. */
export function readNamedFile(path: string, what: string): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    if (hasCode(error, 'EACCES', 'EPERM')) throw unreadable(path, error);
    throw new Failure('option-invalid', `Cannot read ${path}, which should be ${what}.`, { cause: error });
  }
}

/** Returns the server file in a folder, such as one mounted into a container. Returns null unless there is exactly one. */
function serverFileIn(folder: string): string | null {
  const [file, ...others] = readdirSync(folder).filter(
    (name) => name.endsWith(serverFileSuffix) && !name.startsWith('.'),
  );
  return file === undefined || others.length > 0 ? null : join(folder, file);
}

/**
 * @param named The server file, a folder that contains it, the folder of a study, or its study.json.
 * @throws Failure option-invalid, study-invalid, no-permission.
 */
export function readStudyFiles(named: string): StudyFiles {
  if (named.endsWith(serverFileSuffix)) {
    // Check first, so that a missing file is reported as missing rather than as damaged.
    readable(named);
    const { secret, policy, ...file } = readServerFile(named);
    return { ...file, studySecret: parseStudySecret(Buffer.from(secret)), policyBytes: Buffer.from(policy) };
  }
  const inside = isFolder(named) ? serverFileIn(named) : null;
  if (inside !== null) return readStudyFiles(inside);
  const terms = isFolder(named) ? join(named, studyFiles.terms) : named;
  const beside = (name: string): string => join(dirname(terms), name);
  return {
    terms: readTerms(readNamedFile(terms, 'a server file or a study folder')),
    initialAdapter: initialAdapterOf(beside(studyFiles.initialAdapter)),
    studySecret: parseStudySecret(
      readNamedFile(beside(studyFiles.secret), 'the study’s secret, in the same folder as study.json'),
    ),
    officeKey: officeKeyOf(beside(studyFiles.officeKey)),
    policyBytes: existsSync(beside(studyFiles.policy)) ? readNamedFile(beside(studyFiles.policy), 'a policy') : null,
    server: null,
  };
}

function readable(path: string): void {
  try {
    statSync(path);
  } catch (error) {
    if (hasCode(error, 'EACCES', 'EPERM')) throw unreadable(path, error);
    throw new Failure('option-invalid', `${path} does not exist. Use the server file that the study office created.`, {
      cause: error,
    });
  }
}

function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch (error) {
    if (hasCode(error, 'EACCES', 'EPERM')) throw unreadable(path, error);
    return false;
  }
}

function initialAdapterOf(path: string): NamedTensors {
  return orFail('study-invalid', failureMessage('studyFileUnreadable', { path }), () =>
    floatTensors(readSafetensorsFile(path)),
  );
}

/** Reads the office's public key from its key file, which is present if the office runs the server itself. Null if it is not. */
function officeKeyOf(path: string): string | null {
  if (!existsSync(path)) return null;
  try {
    return Buffer.from(devicePublicBytes(createPublicKey(readFileSync(path)))).toString('hex');
  } catch {
    return null;
  }
}
