// Reads what ties a hospital's state folder to one study: its record of the approved terms, and its private keys.

import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject } from 'node:crypto';
import { join } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { orFail } from '../../common/base/failure.ts';
import { jsonOrNull } from '../../common/base/json.ts';
import { readTextIfThere } from '../../common/base/read-if-exists.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';

/** A sealed folder has this schema, so that the releases which cannot read it refuse it. */
export const sealedSchema = 2;

const recordSchema = z.strictObject({
  schema: z.number(),
  termsHash: z.string(),
  hospital: z.string(),
  /**
   * The key of the study office that signed the first invitation opened here. The policy and the server were trusted because of this key.
   */
  officeKey: z.string().optional(),
  approvedAt: z.iso.datetime(),
  policyVersion: z.int().nonnegative(),
  /** The ID of the key with which the folder is sealed, if it is. */
  keyId: z.string().optional(),
});
export type FolderRecord = z.infer<typeof recordSchema>;

/** Returns null if the study has not begun here. @throws Failure state-newer, run-invalid. */
export async function readFolderRecord(path: string): Promise<FolderRecord | null> {
  const text = await readTextIfThere(join(path, 'study.json'));
  if (text === null) return null;
  const json = jsonOrNull(text);
  if (z.object({ schema: z.number().gt(sealedSchema) }).safeParse(json).success)
    throw failureFor('state-newer', 'studyFolderNewer');
  return orFail('run-invalid', failureMessage('studyIdentityDamaged'), () => recordSchema.parse(json));
}

export const isSealedStudy = async (path: string): Promise<boolean> =>
  (await readFolderRecord(path))?.keyId !== undefined;

export async function writeFolderRecord(path: string, record: FolderRecord): Promise<void> {
  await writeFileAtomically(join(path, 'study.json'), `${JSON.stringify(record, null, 2)}\n`, 0o600);
}

/** @throws Failure not-approved if the folder was begun with another invitation. */
export function expectSameStudy(known: FolderRecord, invited: FolderRecord): void {
  if (known.termsHash !== invited.termsHash || known.hospital !== invited.hospital)
    throw failureFor('not-approved', 'folderOfOtherTerms');
  if (known.officeKey !== undefined && known.officeKey !== invited.officeKey)
    throw failureFor('not-approved', 'officeKeyChanged');
}

export type DeviceKey = { readonly privateKey: KeyObject; readonly publicKey: KeyObject };

/** Returns one of the folder's keys, and creates it if there is none. @throws Failure run-invalid, vault-locked. */
export async function privateKeyIn(path: string, kind: 'device' | 'member'): Promise<DeviceKey> {
  const file = join(path, `${kind}-key.pem`);
  const text = await readTextIfThere(file);
  if (text === null) {
    const pair = generateKeyPairSync('ed25519');
    await writeFileAtomically(file, pair.privateKey.export({ type: 'pkcs8', format: 'pem' }), 0o600);
    return pair;
  }
  return orFail('run-invalid', failureMessage('hospitalKeyDamaged', { kind }), () => {
    const privateKey = createPrivateKey(text);
    return { privateKey, publicKey: createPublicKey(privateKey) };
  });
}
