// What a server is started with: the one file that the office made for its operator, or the folder of the study itself.

import { createPrivateKey, createPublicKey } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Failure, hasCode, orFail } from '../base/failure.ts';
import type { NamedTensors } from '../base/named-tensors.ts';
import { devicePublicBytes } from '../channel/device-evidence.ts';
import { parseStudySecret, readTerms } from '../channel/invitation.ts';
import { floatTensors, readSafetensorsFile } from '../model/weights/safetensors-file.ts';
import { studyFiles, type StudyTerms } from '../protocol/study/study.ts';
import { readServerFile, serverFileSuffix, unreadable } from './server-file.ts';

export type StudyFiles = {
  readonly terms: StudyTerms;
  readonly initialAdapter: NamedTensors;
  readonly studySecret: Uint8Array;
  /** 64 hexadecimal digits; null where the folder has been handed over without it. */
  readonly officeKey: string | null;
  /** Null: it has to be named. */
  readonly policyBytes: Buffer | null;
  /** Where hospitals connect; null where nobody has said it yet. */
  readonly server: string | null;
};

/** @throws Failure no-permission; option-invalid for what is not there. */
export function readNamedFile(path: string, what: string): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    if (hasCode(error, 'EACCES', 'EPERM')) throw unreadable(path, error);
    throw new Failure('option-invalid', `${path} cannot be read: it should be ${what}.`, { cause: error });
  }
}

/** The one server file in a folder that was made for it, as a container mounts one; null where there is none, or several. */
function serverFileIn(folder: string): string | null {
  const [file, ...others] = readdirSync(folder).filter((name) => name.endsWith(serverFileSuffix));
  return file === undefined || others.length > 0 ? null : join(folder, file);
}

/**
 * @param named The file for the operator, a folder with it, the folder of a study, or its study.json.
 * @throws Failure option-invalid, study-invalid, no-permission.
 */
export function readStudyFiles(named: string): StudyFiles {
  if (named.endsWith(serverFileSuffix)) {
    // A missing file is said as one.
    readable(named);
    const { secret, policy, ...file } = readServerFile(named);
    return { ...file, studySecret: parseStudySecret(Buffer.from(secret)), policyBytes: Buffer.from(policy) };
  }
  const inside = isFolder(named) ? serverFileIn(named) : null;
  if (inside !== null) return readStudyFiles(inside);
  const terms = isFolder(named) ? join(named, studyFiles.terms) : named;
  const beside = (name: string): string => join(dirname(terms), name);
  return {
    terms: readTerms(readNamedFile(terms, 'the server file or the folder of a study')),
    initialAdapter: initialAdapterOf(beside(studyFiles.initialAdapter)),
    studySecret: parseStudySecret(readNamedFile(beside(studyFiles.secret), 'the secret beside study.json')),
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
    throw new Failure(
      'option-invalid',
      `There is no ${path}. Give the file that the study office made for the server.`,
      {
        cause: error,
      },
    );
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
  return orFail('study-invalid', `${path} cannot be read. Make the study again with cloister study.`, () =>
    floatTensors(readSafetensorsFile(path)),
  );
}

/** The public half, where the office serves its study itself. */
function officeKeyOf(path: string): string | null {
  if (!existsSync(path)) return null;
  try {
    return Buffer.from(devicePublicBytes(createPublicKey(createPrivateKey(readFileSync(path))))).toString('hex');
  } catch {
    return null;
  }
}
