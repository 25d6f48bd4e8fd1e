// Asks for the passphrase of the study office's key, and implements `cloister office passphrase`.

import { Failure } from '../../common/base/failure.ts';
import { officePath } from '../../federation/server/office-folder.ts';
import { hasPassphrase, protectOfficeKey } from '../../federation/server/office-key.ts';
import type { Invocation } from './invocation.ts';
import { askPassphrase, newPassphrase, readPassphrase } from './open-hospital.ts';
import { terminalPrompter } from './prompter.ts';
import { optionalText } from './read-flags.ts';

/**
 * Returns the readings of the passphrase, from its file or from a prompt. There are none if the key has no passphrase, or if nobody can be
 * asked.
 * @throws Failure study-invalid, option-invalid.
 */
export async function officePassphrase(study: string, asked: Invocation): Promise<string[]> {
  if (!hasPassphrase(officePath(study))) return [];
  const file = optionalText(asked.given, 'officePassphraseFile');
  const typed = await (file === null
    ? askPassphrase(terminalPrompter(asked), 'study office’s key')
    : readPassphrase(file));
  return typed === null ? [] : [typed.passphrase, ...(typed.otherReadings ?? [])];
}

/** Returns the new passphrase, or null to remove it. @throws Failure option-invalid. */
async function nextPassphrase(asked: Invocation): Promise<string | null> {
  const [file, removes] = [optionalText(asked.given, 'newPassphraseFile'), asked.given['remove'] === true];
  if (removes && file !== null) throw new Failure('option-invalid', 'Pass either --remove or --new-passphrase-file.');
  if (removes) return null;
  if (file !== null) return (await readPassphrase(file)).passphrase;
  const prompter = terminalPrompter(asked);
  if (prompter !== null) return await newPassphrase(prompter, 'The passphrase was not changed.');
  throw new Failure('option-invalid', 'Run this command in a terminal, or pass --new-passphrase-file FILE.');
}

/** @throws Failure. */
export async function changeOfficePassphrase(study: string, asked: Invocation): Promise<void> {
  const readings = await officePassphrase(study, asked);
  const next = await nextPassphrase(asked);
  await protectOfficeKey(officePath(study), readings, next);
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
