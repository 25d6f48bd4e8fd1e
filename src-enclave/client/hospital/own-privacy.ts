// The noise that a hospital asked for itself (`join --epsilon`): kept in its folder, so that no later start trains without it.

import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { writeFileAtomically } from '../../base/atomic-file.ts';
import { Failure, orFail } from '../../base/failure.ts';
import { readTextIfThere } from '../../base/read-if-there.ts';
import { hasNoiseKey } from '../../privacy/noise-key.ts';
import { toldLoss, wantedPrivacySchema, type WantedPrivacy } from '../../protocol/dp/dp-plan.ts';
import type { HospitalFolder } from './hospital-folder.ts';

const fileName = 'own-privacy.json';

type Wishes = {
  /** At this start. */
  readonly given: WantedPrivacy | undefined;
  readonly ofTerms: WantedPrivacy | undefined;
};

const refusal = (message: string): Failure => new Failure('option-invalid', message);

/** What was asked for before where nothing is given. @throws Failure option-invalid for a change after training began. */
export async function ownPrivacyIn(
  folder: Pick<HospitalFolder, 'path' | 'earlierEvents'>,
  { given, ofTerms }: Wishes,
): Promise<WantedPrivacy | null> {
  const file = join(folder.path, fileName);
  const text = await readTextIfThere(file);
  const kept =
    text === null
      ? undefined
      : orFail('run-invalid', `${fileName} in this folder is damaged. Restore it from a backup.`, () =>
          wantedPrivacySchema.nullable().parse(JSON.parse(text)),
        );
  if (kept !== undefined && (given === undefined || isDeepStrictEqual(given, kept))) return kept;
  // Earlier versions kept the key of their noise, and not its ε. If a withdrawal has deleted the key, the missing losses show it.
  const hasHiddenLoss = async (): Promise<boolean> =>
    (await folder.earlierEvents()).some(({ event }) => event.kind === 'contributed' && toldLoss(event.loss) === null);
  const hadNoise = kept === undefined && (hasNoiseKey(folder.path) || (await hasHiddenLoss()));
  if (hadNoise && given === undefined && ofTerms === undefined)
    throw refusal('This hospital began the study with noise of its own. Give the same --epsilon again.');
  const hasBegun = async (): Promise<boolean> =>
    (await folder.earlierEvents()).some(({ event }) => event.kind === 'step');
  if (given !== undefined && !hadNoise && (await hasBegun())) {
    const before = (kept ?? ofTerms)?.epsilon;
    throw refusal(
      `This hospital began the study ${before === undefined ? 'without noise' : `with ε ${before}`}, and another ε would not hold for what has left. Leave --epsilon out to go on as before.`,
    );
  }
  await writeFileAtomically(file, `${JSON.stringify(given ?? null)}\n`, 0o600);
  return given ?? null;
}
