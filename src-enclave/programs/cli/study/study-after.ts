// Supports `cloister study --after`, which creates a further study of a consortium.

import { Failure } from '../../../common/base/failure.ts';
import { flagsOfOptions, optionsOfTerms } from '../../../common/schemas/study/study-options.ts';
import { readOfficeFolder, unlocked, type OfficeFolder } from '../../../federation/server/office-folder.ts';
import { serverOfConsortium } from '../../../workflows/studies/further-study.ts';
import type { Invocation } from '../invocation.ts';
import { optionalText, readPolicy } from '../read-flags.ts';
import { shellWord } from '../train/run-to-end.ts';
import { offerStudy, type Offered } from './offer-command.ts';
import { officePassphrase } from './office-passphrase.ts';

/**
 * Opens the study that `--after` names, or returns null without that flag. `flags` holds what the new study keeps unless it states
 * otherwise, and `server` is null if it gets a server of its own.
 * @throws Failure option-invalid, study-invalid, office-locked, passphrase-wrong.
 */
export async function earlierStudy(asked: Invocation) {
  const { given } = asked;
  const named = optionalText(given, 'after');
  const isSubmitted = named !== null && given['server'] === undefined;
  if (!isSubmitted && given['byFile'] !== undefined)
    throw new Failure('option-invalid', '--by-file requires --after, and cannot be combined with --server.');
  if (named === null && given['otherPatients'] === true)
    throw new Failure('option-invalid', '--other-patients requires --after.');
  if (named === null) return null;
  if (given['plainOfficeKey'] === true)
    throw new Failure(
      'option-invalid',
      'A further study keeps the protection of the office’s key. Remove --plain-office-key.',
    );
  const passphrase = await officePassphrase(named, asked);
  const folder = await unlocked(readOfficeFolder(named), passphrase);
  const { office, hospitals, simulated, unattested, attestedHospitals } = optionsOfTerms(folder.terms);
  const policy = optionalText(given, 'policy');
  return {
    folder,
    passphrase,
    flags: flagsOfOptions({ office, hospitals, simulated, ...(isSubmitted && { unattested, attestedHospitals }) }),
    server: isSubmitted ? serverOfConsortium(folder, policy === null ? null : readPolicy(policy)) : null,
  };
}

/** Submits a study that has just been created. @throws Failure, whose message says how to try again. */
export async function submit(folder: OfficeFolder, passphrase: string[], asked: Invocation): Promise<Offered> {
  return await offerStudy(folder.path, passphrase, asked).catch((error: unknown) => {
    if (!(error instanceof Failure)) throw error;
    const again = `The study was created, but is not on the server. To try again, run: cloister office offer ${shellWord(folder.path)}`;
    throw new Failure(error.code, `${error.message} ${again}`, { cause: error });
  });
}

export const followHint = (path: string): string =>
  `To follow the study and download its results, run: cloister office follow ${shellWord(path)}`;
