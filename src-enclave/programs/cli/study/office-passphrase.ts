// Chooses how a new study office's key is protected, asks for its passphrase, and implements `cloister office passphrase`.

import { Failure, hasCode } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { officePath } from '../../../federation/server/office-folder.ts';
import {
  hasPassphrase,
  protectOfficeKey,
  shareProtection,
  unlockOfficeKey,
} from '../../../federation/server/office-key.ts';
import { systemKeystore } from '../../../security/storage/keystore.ts';
import type { Passphrase } from '../../../security/storage/vault-key.ts';
import type { Wrapping } from '../../../security/storage/wrapped-key.ts';
import type { Invocation } from '../invocation.ts';
import { askPassphrase, newPassphrase, newPassphraseSource, passphraseOf, readPassphrase } from '../open-hospital.ts';
import { terminalPrompter } from '../prompter.ts';
import { optionalText } from '../read-flags.ts';
import { allOffices } from '../../../workflows/host/known-offices.ts';

const readingsOf = (typed: Passphrase | null): string[] =>
  typed === null ? [] : [typed.passphrase, ...(typed.otherReadings ?? [])];

/**
 * Chooses the protection of a new study's key in the same order as for new stored data: a passphrase file, the keystore, and then a prompt.
 * Returns null if the key stays plain, as that of a simulated study does unless it is given a passphrase of its own.
 * @throws Failure office-locked, option-invalid.
 */
export async function newOfficeWrapping(isSimulated: boolean, asked: Invocation): Promise<Wrapping | null> {
  const [file, isPlain] = [optionalText(asked.given, 'officePassphraseFile'), asked.given['plainOfficeKey'] === true];
  if (isPlain && file !== null)
    throw new Failure('option-invalid', 'Pass either --plain-office-key or --office-passphrase-file.');
  if (isPlain || (isSimulated && file === null)) return null;
  const keystore = systemKeystore();
  const given = await (file === null ? passphraseOf(asked) : readPassphrase(file));
  if (given !== null) return { passphrase: given.passphrase, keystore };
  if (await keystore.isAvailable()) return { passphrase: null, keystore };
  const prompter = terminalPrompter(asked);
  if (prompter === null) throw failureFor('office-locked', 'officeKeyNeedsPassphrase');
  asked.context.stdout.write(
    'This computer has no keystore, so the study office’s key needs a passphrase. A lost passphrase cannot be recovered.\n',
  );
  return { passphrase: await newPassphrase(prompter, 'The study was not created.'), keystore };
}

/** Says what the holder of a new study's folder must know about its key. */
export function describeWrapping(wrapping: Wrapping | null): string {
  if (wrapping === null)
    return 'The study office’s key is not protected, so a copy of the folder can control the study.';
  return wrapping.passphrase === null
    ? 'This computer’s keystore protects the study office’s key. Before you back up or move the folder, run cloister office passphrase.'
    : 'The passphrase protects the study office’s key. Without it, nobody can act as the study office.';
}

/**
 * Returns the readings of the passphrase: from its own file, from that of the stored data, or from a prompt. There are none if the key has
 * no passphrase, or if nobody can be asked.
 * @throws Failure study-invalid, option-invalid.
 */
export async function officePassphrase(study: string, asked: Invocation): Promise<string[]> {
  const folder = officePath(study);
  if (!hasPassphrase(folder)) return [];
  const file = optionalText(asked.given, 'officePassphraseFile');
  if (file !== null) return readingsOf(await readPassphrase(file));
  const shared = readingsOf(await passphraseOf(asked));
  const prompter = terminalPrompter(asked);
  if (prompter === null || (await opens(folder, shared))) return shared;
  return readingsOf(await askPassphrase(prompter, 'study office’s key'));
}

async function opens(folder: string, readings: readonly string[]): Promise<boolean> {
  try {
    await unlockOfficeKey(folder, readings);
    return true;
  } catch (error) {
    if (hasCode(error, 'office-locked', 'passphrase-wrong')) return false;
    throw error;
  }
}

/** Returns the new passphrase, or null to remove it. @throws Failure option-invalid. */
async function nextPassphrase(asked: Invocation): Promise<string | null> {
  const [file, removes] = [optionalText(asked.given, 'newPassphraseFile'), asked.given['remove'] === true];
  if (removes && file !== null) throw new Failure('option-invalid', 'Pass either --remove or --new-passphrase-file.');
  return removes ? null : await newPassphraseSource(asked)();
}

/** @throws Failure. */
export async function changeOfficePassphrase(study: string, asked: Invocation): Promise<void> {
  const readings = await officePassphrase(study, asked);
  const next = await nextPassphrase(asked);
  await protectOfficeKey(officePath(study), readings, next);
  const others = await shareProtection(officePath(study), await allOffices(asked.context.dataRoot));
  for (const other of others) asked.say(`The study in ${other} has the same key, and was changed too.`);
  asked.print(
    { hasPassphrase: next !== null },
    next === null
      ? 'The study office’s key has no passphrase now. A copy of its folder can control the study and download its results.'
      : [
          'The study office’s key is protected by this passphrase. Without it, nobody can act as the study office.',
          'Replace earlier copies of the folder, which still hold the key as it was. Downloaded results are not encrypted.',
        ],
  );
}
